/**
 * Switches between activities (free play, a lesson, a talk and so on). Every switch is a `transition`, which aborts the
 * signal of the old activity. Each activity has its cluster in its own autosave entry, so that Back, Forward and
 * leaving can reopen it, and no data of one activity is saved with the cluster of another.
 */

import type { AutosaveSummary, SavedView } from '../../../protocol/autosave.ts';
import { abortable, unlessAborted } from '../abortable.ts';
import { useCluster } from '../cluster-store.ts';
import { ensureCluster } from '../first-cluster.ts';
import { waitForClusterState } from '../first-paint.ts';
import { dismissAutosaveNotice } from '../opening.ts';
import { overridePresentationMode } from '../settings.ts';
import { call } from '../worker-client.ts';
import {
  type ActivityState,
  INITIAL_ACTIVITY_STATE,
  markActivityReady,
  replaceActivity,
  setHomeCluster,
  useActivity,
} from './activity.ts';
import { enterHistory, type HistoryMode } from './browser-history.ts';
import { isAutosaved } from './first-record.ts';
import { type Activity, type ActivityRecord, FREE_PLAY, recordIn } from './record.ts';

const get = useActivity.getState;

/**
 * Runs an activity from its record. `view` was saved with the cluster that is shown. If it is null, the activity has to
 * build its cluster.
 */
export type ActivityRunner = (record: ActivityRecord, view: SavedView | null, signal: AbortSignal) => Promise<void>;

let run: ActivityRunner = async () => {};

/** Injects the function that runs activities, which lives in a layer that this module must not import. */
export function setRunner(runner: ActivityRunner): void {
  run = runner;
}

/** Cleans up after an activity. The cluster is not replaced until its promise has settled. */
type Cleanup = (isClusterGone: boolean) => Promise<unknown> | undefined;

let lifetime = { controller: new AbortController(), cleanups: [] as Cleanup[] };

/** Registers a cleanup, which runs once, after the current activity's signal has been aborted. */
export function atActivityEnd(cleanup: Cleanup): void {
  lifetime.cleanups.push(cleanup);
}

/** The activities that force presentation mode on or off. The others follow the user's setting. */
const PRESENTATION_MODE: Partial<Record<Activity['kind'], boolean>> = {
  talk: true,
  lesson: false,
  homework: false,
  sheet: false,
};

interface TransitionOptions extends Partial<typeof INITIAL_ACTIVITY_STATE> {
  /** Without it, the activity gets no entry in the browser's history yet. */
  move?: HistoryMode;
  /** Another cluster has already replaced that of the activity that is left. */
  isClusterGone?: boolean;
}

export interface Transition {
  signal: AbortSignal;
  /** Resolves when the activity that was left needs its cluster no longer. */
  ended: Promise<unknown>;
}

/** Ends the current activity, and makes `record` the current one. */
export function transition(
  record: ActivityRecord,
  { move, isClusterGone = false, ...state }: TransitionOptions,
): Transition {
  const previous = get().activity;
  const { controller, cleanups } = lifetime;
  const { kind } = record.activity;
  lifetime = { controller: new AbortController(), cleanups: [] };
  const { signal } = lifetime.controller;
  controller.abort();
  replaceActivity({ ...record, ...INITIAL_ACTIVITY_STATE, ...state, signal });
  if (previous.kind === 'free' && useCluster.getState().isRecorded && isAutosaved()) void setHomeWhenLoaded();
  if (kind !== previous.kind) overridePresentationMode(PRESENTATION_MODE[kind] ?? null);
  const ended = Promise.all(cleanups.map((cleanup) => cleanup(isClusterGone)));
  if (move) enterHistory(move);
  return { signal, ended };
}

/** Runs work that ends with the current activity. */
export function duringActivity<Value>(work: (signal: AbortSignal) => Promise<Value>): Promise<Value | undefined> {
  const { signal } = get();
  return abortable(signal, () => work(signal));
}

/** Sets the cluster to return to. The prerecorded first cluster has no autosave id until the engine has loaded. */
async function setHomeWhenLoaded(): Promise<void> {
  await waitForClusterState(() => !useCluster.getState().isRecorded);
  if (get().activity.kind !== 'free') setHomeCluster(get().home ?? useCluster.getState().entry);
}

/** Returns the home cluster: the autosave of free play, to which leaving an activity returns. */
const homeOf = ({ activity, cluster, home }: ActivityRecord): string | null =>
  activity.kind === 'free' ? cluster : home;

/** Begins an activity that the caller runs. It gets a new history entry, unless it repeats the current one. */
export function enterActivity(activity: Activity, title: string, isRepeated = false): Transition {
  const before = get();
  const wasRequested = before.phase === 'requested' && before.activity.kind === activity.kind;
  const record = { ...FREE_PLAY, activity, home: isAutosaved() ? homeOf(before) : null };
  const newMove = isRepeated ? 'replace' : 'push';
  const move = wasRequested ? 'revisit' : newMove;
  return transition(record, { move, title, phase: 'preparing', hidesCluster: wasRequested && before.hidesCluster });
}

/** Begins an activity whose code may not have loaded yet. */
export function requestActivity(activity: Activity): Promise<void> {
  return goToActivity({ ...FREE_PLAY, activity, home: homeOf(get()) }, 'push');
}

/** Continues saved work in place of what was asked for. If it does not open, its activity turns to `resumed.begin`. */
export function resumeWork({ id, view }: AutosaveSummary, resumed: ActivityState['resumed']): Promise<void> {
  const before = get();
  const { activity } = recordIn(view);
  const isSame = before.cluster === id || (before.phase !== 'ready' && before.activity.kind === activity.kind);
  const record = { ...FREE_PLAY, activity, cluster: id, home: homeOf(before) };
  return goToActivity(record, isSame ? 'replace' : 'push', { resumed, hidesCluster: before.hidesCluster });
}

/** Returns to free play with the cluster from before the activity, or with the current one if there was none. */
export async function leaveActivity({ keepsCluster = false, isFailure = false } = {}): Promise<void> {
  const { activity, home } = get();
  if (activity.kind !== 'free')
    await goToActivity({ ...FREE_PLAY, cluster: keepsCluster ? null : home }, isFailure ? 'replace' : 'push');
}

/** Opens a record's cluster and continues its activity there. */
export function goToActivity(
  record: ActivityRecord,
  move: HistoryMode,
  state: Partial<typeof INITIAL_ACTIVITY_STATE> = {},
): Promise<void> {
  const isFree = record.activity.kind === 'free';
  const cluster = isAutosaved() ? record.cluster : null;
  const { ended } = transition(record, { move, hidesCluster: !isFree && move === 'revisit', ...state });
  return duringActivity(async (signal) => {
    await unlessAborted(signal, Promise.all([ended, cluster ?? ensureCluster()]));
    // Nothing needs reopening if an activity has failed before it replaced the user's cluster.
    if (isFree && move === 'replace' && record.cluster === useCluster.getState().entry) return markActivityReady();
    // The activity's runner takes over, unless free play has nothing to reopen and so goes on in the shown cluster.
    const view = cluster === null ? null : await unlessAborted(signal, reopen(cluster));
    if (view || !isFree || move === 'revisit') return run(record, view, signal);
    await unlessAborted(signal, continueInCopy());
    markActivityReady();
  });
}

/** Opens an autosave and returns its page state, or null. A notice reports any failure but a missing entry. */
async function reopen(cluster: string): Promise<SavedView | null> {
  const { kept } = await call({ call: 'open', moment: { copy: cluster } });
  if (kept?.is !== 'here') return null;
  // The user has gone back to it, so it needs no introduction.
  dismissAutosaveNotice();
  return kept.view;
}

/** Lets the cluster of the activity that was left go on, while its autosave entry stays as it is. */
export async function continueInCopy(): Promise<void> {
  const { entry, crash } = useCluster.getState();
  if (isAutosaved() && entry !== null && entry !== get().home && !crash) await call({ call: 'keep-copy' });
}

/** Continues an activity in the cluster that has just opened, or builds its cluster if `view` is null. */
export const runActivity = (view: SavedView | null): Promise<void> =>
  duringActivity((signal) => run(get(), view, signal));
