/**
 * The state of a side-by-side comparison. The right side is a page in an iframe with its own port to the same worker.
 * It registers its store here, so that this page can list the differences and keep view and theme in step.
 * The worker and the iframe call the right side `beside`. While `both` is set, the worker mirrors each action on the
 * other side, and `repeated` holds the result of a mirrored command.
 */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { ObjectRef } from '../../protocol/events.ts';
import type { KeptValues } from '../../protocol/own-text.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Compared, CompareWith } from '../../protocol/worker-messages.ts';
import { unlessAborted } from './abortable.ts';
import { markActivityReady, setActivityTitle, useActivity } from './activity/activity.ts';
import { atActivityEnd, continueInCopy, duringActivity, enterActivity, leaveActivity } from './activity/switching.ts';
import { type ClusterState, isPast, useCluster } from './cluster-store.ts';
import type { Comparison, ComparisonAction } from './comparison-plan.ts';
import { useDock } from './dock.ts';
import { splitRef } from './rows.ts';
import { printNote } from './terminal-sessions.ts';
import { throttled } from './throttle.ts';
import { call, causeFault, hasOwnWorker, onMessage, openComparisonPort, type send } from './worker-client.ts';

/** The interface that the iframe finds on its parent window. */
export interface ComparisonHost {
  /** The iframe's port to the worker. */
  port: MessagePort;
  /** The left side's store. */
  left: typeof useCluster;
  /** Registers the iframe's store. Returns a function that unregisters it. */
  attach(rightStore: typeof useCluster, controls: FrameControls): () => void;
}

/** What the outer page can do in an iframe. */
export interface FrameControls {
  call: typeof call;
  send: typeof send;
  /** Loads `views/shared/export/side-exports.ts` there. */
  exports(): Promise<unknown>;
}

declare global {
  interface Window {
    swarmscopeBeside?: ComparisonHost;
    /** One for each run that What if plays. */
    swarmscopeWatched?: ComparisonHost[] | undefined;
  }
}

/** The result of a command that was mirrored to the other side. */
export interface MirroredResult {
  exit: number;
  screen: string;
}

export interface ComparisonState {
  /** Null while nothing is compared. */
  active: Plan | null;
  /** Counts the comparisons that were started. */
  count: number;
  /** Actions apply to both sides. */
  both: boolean;
  /** Recent snapshots of both sides, read together. Null until the right side has one. */
  snapshots: { left: Snapshot; right: Snapshot } | null;
  rightStore: typeof useCluster | null;
  rightControls: FrameControls | null;
  /** The right side's output of the latest mirrored command. */
  repeated: MirroredResult | null;
  /** On a narrow screen one side is shown at a time. */
  shownSide: 'left' | 'right';
}

export const useComparison = create<ComparisonState>()(() => ({
  active: null,
  count: 0,
  both: true,
  snapshots: null,
  rightStore: null,
  rightControls: null,
  repeated: null,
  shownSide: 'left',
}));

const set = useComparison.setState;

export const showSide = (shownSide: ComparisonState['shownSide']): void => set({ shownSide });

type Plan = Omit<Comparison, 'id'> & { id?: string };

/** Starts a comparison as the page's activity. Resolves to false and says why in the terminal if it cannot. */
export async function compare(plan: Plan): Promise<boolean> {
  if (!hasOwnWorker()) {
    reportFailure(t`A served cluster cannot be compared with another one.`);
    return false;
  }
  const comparesBranches = 'branch' in plan.with;
  // Entering runs the previous activity's cleanups, so ours is registered after it, and the work waits for theirs.
  const { ended: previousEnded } = enterActivity({ kind: 'comparison', preset: plan.id ?? '', plan }, plan.title);
  atActivityEnd(endComparison);
  const isStarted = await duringActivity(async (signal) => {
    await unlessAborted(signal, previousEnded);
    // The left side is the cluster that is shown.
    await unlessAborted(signal, continueInCopy());
    if (await unlessAborted(signal, connect(plan, plan.with, !comparesBranches))) return true;
    await leaveActivity({ isFailure: true });
    return false;
  });
  return isStarted ?? false;
}

function reportFailure(message: string): void {
  const host = useDock.getState().terminalHost ?? useCluster.getState().snapshot?.machines[0]?.name;
  if (host) printNote(host, message);
}

/** Continues the comparison that was saved with the cluster. Resolves to false if its right side is gone. */
export async function resumeComparison(plan: Plan, both: boolean): Promise<boolean> {
  const { signal } = useActivity.getState();
  atActivityEnd(endComparison);
  setActivityTitle(plan.title);
  const isResumed = await connect(plan, 'branch' in plan.with ? plan.with : { autosaved: true }, both);
  return isResumed || signal.aborted;
}

/** Has the worker create the right side, and opens the iframe's port. Resolves to false if that fails or is aborted. */
function connect(plan: Plan, rightSide: CompareWith, both: boolean): Promise<boolean> {
  const { signal } = useActivity.getState();
  const prepare = async (): Promise<boolean> => {
    await call({ call: 'compare', with: rightSide });
    await call({ call: 'compare-both', on: both });
    if (signal.aborted) return false;
    const { port1, port2 } = new MessageChannel();
    openComparisonPort(port2);
    window.swarmscopeBeside = { port: port1, left: useCluster, attach };
    onMessage('compare-over', clearComparison);
    onMessage('ran-beside', (repeated) => set({ repeated }));
    const count = useComparison.getState().count + 1;
    set({ active: plan, count, both, snapshots: null, repeated: null, shownSide: 'left' });
    return true;
  };
  const preparing = prepare().catch((error: Error) => {
    reportFailure(error.message);
    return false;
  });
  // If the activity ends meanwhile, the next one waits for these calls to settle.
  atActivityEnd(() => preparing);
  return preparing;
}

/** Describes the comparison for a link or a file. The other side is a branch of the same history, or a link of its own. */
export async function sharedComparison(privateValues: KeptValues): Promise<Compared | undefined> {
  const { active, rightControls } = useComparison.getState();
  if (!active) return undefined;
  const { title, about, left, right } = active;
  if ('branch' in active.with) return { title, about, left, right, with: active.with };
  if (!rightControls) throw new Error(t`The other side has not loaded yet.`);
  const { link } = await rightControls.call({ call: 'share', view: '', privateValues });
  return { title, about, left, right, with: { link } };
}

/** Compares the branch shown with another one. */
export function compareBranch(id: number): Promise<boolean> {
  return compare(branchComparison(useCluster.getState().branch, id));
}

function branchComparison(branch: number, id: number): Omit<Comparison, 'id'> {
  return {
    title: t`Branch ${branch} vs. branch ${id}`,
    about: t`Two branches of the same cluster at the same time.`,
    left: t`Branch ${branch}`,
    right: t`Branch ${id}`,
    with: { branch: id },
    moves: [],
  };
}

useComparison.subscribe(({ active, both }, before) => {
  const hasChanged = active?.title !== before.active?.title || both !== before.both;
  if (!active || !hasChanged) return;
  setActivityTitle(active.title);
  markActivityReady({ activity: { kind: 'comparison', preset: active.id ?? '', plan: active, both } });
});

function endComparison(): undefined {
  clearComparison();
  // The worker ends the comparison only once its autosave is closed. A talk's slide has no cluster, and leaves it open.
  const stop = useActivity.subscribe(({ phase, activity, cluster }) => {
    if (phase !== 'ready' || (activity.kind === 'talk' && cluster === null)) return;
    stop();
    if (activity.kind !== 'comparison' && !useCluster.getState().crash) void call({ call: 'compare-end' });
  });
}

function clearComparison(): void {
  delete window.swarmscopeBeside;
  set({ active: null, snapshots: null, rightStore: null, rightControls: null, repeated: null });
}

/** Sets whether later commands, faults and load apply to both sides. */
export async function setMirrored(on: boolean): Promise<void> {
  set({ both: on });
  await call({ call: 'compare-both', on });
}

export async function applyComparisonAction({ command, faults = [], load }: ComparisonAction): Promise<void> {
  await Promise.all(faults.map((fault, index) => causeFault(fault, { continues: index > 0 })));
  if (load) await call({ call: 'load-start', order: load });
  if (command) await call({ call: 'run', ...command });
}

export function selectBoth(refs: { left: ObjectRef | null; right: ObjectRef | null }): void {
  if (refs.left) useCluster.getState().select(refs.left);
  const { rightStore } = useComparison.getState();
  if (rightStore && refs.right) rightStore.getState().select(refs.right);
}

/** Snapshots arrive at display rate; the list of differences needs fewer. */
const READ_INTERVAL_MS = 200;

/** Reads both snapshots. It also updates the branch names, because a side can switch or begin a branch. */
function readSides(rightStore: typeof useCluster): void {
  const left = useCluster.getState();
  const right = rightStore.getState();
  const { active } = useComparison.getState();
  if (!active || !left.snapshot || !right.snapshot) return;
  set({
    snapshots: { left: left.snapshot, right: right.snapshot },
    active: 'branch' in active.with ? branchComparison(left.branch, right.branch) : active,
  });
}

function attach(rightStore: typeof useCluster, rightControls: FrameControls): () => void {
  set({ rightStore, rightControls });
  readSides(rightStore);
  const readSoon = throttled(readSides, READ_INTERVAL_MS);
  const onChange = (state: ClusterState, before: ClusterState): void => {
    if (state.snapshot !== before.snapshot || state.branch !== before.branch) readSoon(rightStore);
  };
  const stopReadingRight = rightStore.subscribe((state, before) => {
    onChange(state, before);
    if (state.view !== before.view) useCluster.getState().setView(state.view);
  });
  const syncRight = (state = useCluster.getState()) => {
    const right = rightStore.getState();
    if (right.view !== state.view) right.setView(state.view);
    if (right.theme !== state.theme) right.setTheme(state.theme);
  };
  syncRight();
  const stopReadingLeft = useCluster.subscribe((state, before) => {
    syncRight(state);
    onChange(state, before);
    if (isPast(state) && !isPast(before)) set({ repeated: null });
    // A machine is the same on both sides; tasks and services have ids of their own.
    if (state.selection === before.selection || state.selection === null) return;
    if (splitRef(state.selection).kind === 'machine') rightStore.getState().select(state.selection);
  });
  return () => {
    readSoon.cancel();
    stopReadingRight();
    stopReadingLeft();
  };
}
