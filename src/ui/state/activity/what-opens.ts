/**
 * Decides which activity and cluster a page load opens. Reload, Back and Forward restore their history entry. Otherwise
 * a link wins, and only a plain URL continues the last work. If the link names a lesson or a sheet, `findSavedWork`
 * later picks the user's saved work on it.
 */
import { assignmentInUrl, sessionInUrl } from '../requested-session.ts';
import { activityInUrl } from './address.ts';
import { type ActivityRecord, FREE_PLAY } from './record.ts';

export interface PageLoad {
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
  /** The work to open: the first available of some autosave ids, an autosave or its copy, or a share link. */
  from: { kept: string[] } | { copy: string } | { link: string } | null;
  /** The activity is the one that was saved with the cluster, and `record` applies only if none opens. */
  followsAutosave: boolean;
}

/** Returns true if the address names an assignment, a lesson's file or a stack, which a dialog reads over free play. */
export const linksToFile = (address: Pick<PageLoad, 'search' | 'hash'>): boolean =>
  assignmentInUrl(address) !== null || /[?&]stack=/.test(address.search);

export function whatOpens(pageLoad: PageLoad, { own: ofThisTab, last, home }: RecentWork): Opening {
  const { search, hash, known } = pageLoad;
  const activity = known?.activity ?? activityInUrl(search, hash);
  // A sheet opens its link's cluster itself, unless the user has work on it.
  const link = activity.kind === 'sheet' ? null : sessionInUrl(hash);
  const record = known ?? { ...FREE_PLAY, activity, home: activity.kind === 'free' ? null : home };
  const fromUrl: Opening = { record, from: link === null ? null : { link }, followsAutosave: false };
  if (known) return known.cluster ? { ...fromUrl, from: { copy: known.cluster } } : fromUrl;
  const namesCluster = activity.kind !== 'free' || link !== null || /[?&](start=|simulate\b)/.test(search);
  if (linksToFile(pageLoad)) return namesCluster || !home ? fromUrl : { ...fromUrl, from: { copy: home } };
  // This tab's own autosave comes first. The last one of any tab counts only if the URL names no cluster.
  const candidates = [activity.kind === 'talk' ? null : ofThisTab, namesCluster ? null : last];
  const autosaveIds = [...new Set(candidates)].flatMap((id) => id ?? []);
  return autosaveIds.length > 0 ? { record, from: { kept: autosaveIds }, followsAutosave: true } : fromUrl;
}
