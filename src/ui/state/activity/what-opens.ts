/**
 * Decides which activity and cluster a page load opens. Reload, Back and Forward restore their history entry. Otherwise
 * a link wins, and only a plain URL continues the last work. If the link names a lesson or a sheet, `findSavedWork`
 * later picks the user's saved work on it.
 */
import { assignmentInUrl, sessionInUrl } from '../requested-session.ts';
import { activityInAddress } from './address.ts';
import { type ActivityRecord, FREE_PLAY } from './record.ts';

export interface Visit {
  search: string;
  hash: string;
  /** The record that this entry of the browser's history has from an earlier load. */
  known: ActivityRecord | null;
}

/** Ids of autosave entries. */
export interface RecentWork {
  /** This tab's entry, after a reload. It matters only for tabs of an earlier release, which have no record. */
  own: string | null;
  /** The one in which the user has acted last. */
  last: string | null;
  /** The free-play entry in which the user has acted last. */
  home: string | null;
}

export const NO_RECENT_WORK: RecentWork = { own: null, last: null, home: null };

export interface Opening {
  record: ActivityRecord;
  /** What to open first: the first available of some autosave ids, an autosave or its copy, or a share link. */
  from: { kept: string[] } | { copy: string } | { link: string } | null;
  /** The activity is the one that was saved with the cluster, and `record` applies only if none opens. */
  followsAutosave: boolean;
}

/** Returns true if the address names an assignment, a lesson's file or a stack, which a dialog reads over free play. */
export const namesFile = (address: Pick<Visit, 'search' | 'hash'>): boolean =>
  assignmentInUrl(address) !== null || /[?&]stack=/.test(address.search);

export function whatOpens(visit: Visit, { own, last, home }: RecentWork): Opening {
  const { search, hash, known } = visit;
  const activity = known?.activity ?? activityInAddress(search, hash);
  // A sheet opens its link's cluster itself, unless the user has work on it.
  const link = activity.kind === 'sheet' ? null : sessionInUrl(hash);
  const record = known ?? { ...FREE_PLAY, activity, home: activity.kind === 'free' ? null : home };
  const named: Opening = { record, from: link === null ? null : { link }, followsAutosave: false };
  if (known) return known.cluster ? { ...named, from: { copy: known.cluster } } : named;
  const namesCluster = activity.kind !== 'free' || link !== null || /[?&](start=|simulate\b)/.test(search);
  if (namesFile(visit)) return namesCluster || !home ? named : { ...named, from: { copy: home } };
  const kept = [...new Set([activity.kind === 'talk' ? null : own, namesCluster ? null : last])].flatMap(
    (id) => id ?? [],
  );
  return kept.length > 0 ? { record, from: { kept }, followsAutosave: true } : named;
}
