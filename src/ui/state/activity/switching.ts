/**
 * Switches between activities. The one that is left keeps its cluster in its own autosave entry, so that Back, Forward
 * and leaving can reopen it. Nothing of one activity is ever saved with the cluster of another.
 */
import type { SavedView } from '../../../protocol/autosave.ts';
import { useCluster } from '../cluster-store.ts';
import { anyCluster } from '../first-cluster.ts';
import { storeUntil } from '../first-paint.ts';
import { useOpening } from '../opening.ts';
import { overridePresentationMode } from '../settings.ts';
import { call } from '../worker-client.ts';
import { type ActivityState, settleActivity, useActivity } from './activity.ts';
import { enterHistory, type HistoryMove } from './browser-history.ts';
import { isAutosaved } from './first-record.ts';
import { type Activity, type ActivityRecord, FREE_PLAY } from './record.ts';

const get = useActivity.getState;

/**
 * Runs an activity from its record. `view` was saved with the cluster that is shown. If it is null, the activity has to
 * build its cluster.
 */
export type Runner = (record: ActivityRecord, view: SavedView | null, isWanted: () => boolean) => Promise<void>;

let run: Runner = async () => {};

/** The code of the activities is in the layers above. */
export function setRunner(runner: Runner): void {
  run = runner;
}

/** Ends an activity's own work. The cluster is not replaced before the result has settled. */
type Ending = (left: Activity, isClusterGone: boolean) => Promise<unknown> | undefined;

const endings = new Set<Ending>();

export function onActivityEnd(ending: Ending): void {
  endings.add(ending);
}

const PRESENTATION_MODE: Partial<Record<Activity['kind'], boolean>> = {
  talk: true,
  lesson: false,
  homework: false,
  sheet: false,
};

export interface Switch {
  /** Returns false once another switch has followed. */
  isWanted(): boolean;
  ended: Promise<unknown>;
}

/** Makes `record` the current one, without an entry in the browser's history. */
export function switchTo(record: ActivityRecord, more: Partial<ActivityState> = {}, isClusterGone = false): Switch {
  const { activity: left, turn: last } = get();
  const turn = last + 1;
  const { kind } = record.activity;
  useActivity.setState({ ...record, phase: 'requested', hidesCluster: false, title: '', details: {}, ...more, turn });
  if (left.kind === 'free' && useCluster.getState().isRecorded && isAutosaved()) void awaitHome();
  if (kind !== left.kind) overridePresentationMode(PRESENTATION_MODE[kind] ?? null);
  const ended = Promise.all([...endings].map((ending) => ending(left, isClusterGone)));
  return { isWanted: () => get().turn === turn, ended };
}

/** The recorded first cluster gets its autosave entry only when the engine takes over. */
async function awaitHome(): Promise<void> {
  await storeUntil(() => !useCluster.getState().isRecorded);
  if (get().activity.kind !== 'free') useActivity.setState({ home: get().home ?? useCluster.getState().entry });
}

const homeOf = ({ activity, cluster, home }: ActivityRecord): string | null =>
  activity.kind === 'free' ? cluster : home;

/** Begins an activity that the caller runs. It becomes a new entry of the browser's history, unless it repeats the current one. */
export function enterActivity(activity: Activity, title: string, isRepeated = false): Switch {
  const before = get();
  const wasRequested = before.phase === 'requested' && before.activity.kind === activity.kind;
  const record = { ...FREE_PLAY, activity, home: isAutosaved() ? homeOf(before) : null };
  const entered = switchTo(record, { title, phase: 'preparing', hidesCluster: wasRequested && before.hidesCluster });
  enterHistory(wasRequested ? 'revisit' : isRepeated ? 'replace' : 'push');
  return entered;
}

/** Begins an activity whose code may not have loaded yet, or continues it in the autosave entry `cluster`. */
export function requestActivity(activity: Activity, cluster: string | null = null): Promise<void> {
  return goTo({ ...FREE_PLAY, activity, cluster, home: homeOf(get()) }, 'push');
}

/** Returns to free play with the cluster from before the activity, or with the current one if there was none. */
export async function leaveActivity({ keepsCluster = false, isFailure = false } = {}): Promise<void> {
  const { activity, home } = get();
  if (activity.kind !== 'free')
    await goTo({ ...FREE_PLAY, cluster: keepsCluster ? null : home }, isFailure ? 'replace' : 'push');
}

/** Opens a record's cluster and continues its activity there. */
export async function goTo(record: ActivityRecord, move: HistoryMove): Promise<void> {
  const isFree = record.activity.kind === 'free';
  const { isWanted, ended } = switchTo(record, { hidesCluster: !isFree && move === 'revisit' });
  enterHistory(move);
  await Promise.all([ended, anyCluster()]);
  if (!isWanted()) return;
  // An activity that has failed to start may not have replaced the user's cluster.
  if (isFree && move === 'replace' && record.cluster === useCluster.getState().entry) return settleActivity();
  const view = record.cluster !== null && isAutosaved() ? await reopen(record.cluster) : null;
  if (!isWanted()) return;
  if (view || !isFree || move === 'revisit') return run(record, view, isWanted);
  await continueInCopy();
  if (isWanted()) settleActivity();
}

/** Returns null if the entry is gone. Any other reason is shown in a notice. */
async function reopen(cluster: string): Promise<SavedView | null> {
  const { kept } = await call({ call: 'open', moment: { kept: [cluster] } });
  if (kept?.is !== 'here') return null;
  // The user has gone back to it, so it needs no introduction.
  useOpening.setState({ autosaveNotice: null });
  return kept.view;
}

/** Lets the cluster of the activity that was left go on, while its autosave entry stays as it is. */
export async function continueInCopy(): Promise<void> {
  const { entry, crash } = useCluster.getState();
  if (isAutosaved() && entry !== null && entry !== get().home && !crash) await call({ call: 'keep-copy' });
}

/** Continues an activity in the cluster that has just opened, or builds its cluster if `view` is null. */
export const runActivity = (view: SavedView | null, { isWanted }: Pick<Switch, 'isWanted'>): Promise<void> =>
  run(get(), view, isWanted);
