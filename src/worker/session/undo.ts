/**
 * Undo cuts the user's last action off the current branch of the history, with all that followed it, and Redo replays
 * that part. In a comparison, two clusters (the "sides": a leader and its follower) share a clock, so both are cut.
 */
import { deepEqual } from '../../lib/deep-equal.ts';
import type { UndoState, UserAction } from '../../protocol/undo.ts';
import { afterRedo, afterUndo, type LoggedAction } from '../../sandbox/history/action-log.ts';
import { sampleOutages } from '../../sandbox/history/sample-outages.ts';
import type { Branch } from '../../sandbox/history/time-travel.ts';
import { type Position, Replayer } from '../../sandbox/simulation/recording.ts';
import type { SessionContext } from './session-context.ts';

const sidesOf = (leader: SessionContext): SessionContext[] => [leader, leader.follower()].flatMap((side) => side ?? []);
const branchOf = (side: SessionContext): Branch => side.current().loaded.travel.branch;
const lastActionOf = (side: SessionContext): LoggedAction | undefined => branchOf(side).actions.done.at(-1);

/** Returns the side whose last action is the latest. */
function actingSide(sides: readonly SessionContext[]): SessionContext {
  const timeOf = (side: SessionContext): number => lastActionOf(side)?.position.at ?? -1;
  return sides.reduce((latest, side) => (timeOf(side) > timeOf(latest) ? side : latest));
}

export function undoState(leader: SessionContext): UndoState {
  const stateOf = (side: SessionContext): UndoState => side.current().loaded.undoState;
  const [state, follower] = [stateOf(leader), leader.follower()];
  if (!follower) return state;
  return { ...state, undo: stateOf(actingSide([leader, follower])).undo, redo: state.redo ?? stateOf(follower).redo };
}

/** Runs `work` for the follower, under its lock, and then for the leader, whose lock the caller holds. */
async function onBothSides(
  leader: SessionContext,
  work: (side: SessionContext) => Promise<void> | void,
): Promise<void> {
  const follower = leader.follower();
  await follower?.exclusive(async () => work(follower));
  await work(leader);
}

/** Must run in `leader.exclusive`. Returns null if there is nothing to undo, or if the action began before `floor`. */
export async function undo(leader: SessionContext, floor: number): Promise<UserAction | null> {
  const { undo: last } = undoState(leader);
  if (!last || last.after < floor) return null;
  const sides = sidesOf(leader);
  const latest = lastActionOf(actingSide(sides))!;
  // The action may have run on both sides. A side without it is cut at the time at which it began on the other.
  const mirrored = sides.map(lastActionOf).filter((one) => one && isMirrorOf(one, latest));
  const at = Math.min(...mirrored.map((one) => one!.position.at));
  await onBothSides(leader, (side) => {
    const playback = side.current();
    const { travel, terminals } = playback.loaded;
    const lastAction = lastActionOf(side);
    const logged = lastAction && mirrored.includes(lastAction) ? lastAction : null;
    if (logged?.action.kind === 'command') terminals?.interrupt(logged.action.host, logged.action.command);
    travel.lookNow();
    const { actions, recording } = travel.branch;
    const end = travel.position;
    if (!logged) travel.look({ at });
    const from = logged?.position ?? travel.position;
    const cut = { logged, from, inputs: recording.inputs.slice(from.inputs), end };
    playback.continueOnRewritten(() => {
      travel.cutAt(from).actions = afterUndo(actions, cut);
      playback.loaded.notes.noteUndo(cut);
    });
  });
  return last.action;
}

/** An action that is mirrored to the other side starts at most this much later, once that side's code has loaded. */
const MIRROR_LAG = 1_000_000;

const isMirrorOf = (one: LoggedAction, other: LoggedAction): boolean =>
  deepEqual(one.action, other.action) && Math.abs(one.position.at - other.position.at) <= MIRROR_LAG;

/** Must run in `leader.exclusive`. Returns null if there is nothing to redo. */
export async function redo(leader: SessionContext): Promise<UserAction | null> {
  const { redo: next } = undoState(leader);
  if (!next) return null;
  await onBothSides(leader, (side) => {
    const playback = side.current();
    const { travel } = playback.loaded;
    const { actions } = travel.branch;
    const cut = actions.undone.at(-1);
    if (!cut) return;
    const { from, inputs, end } = cut;
    playback.continueOnRewritten(() => {
      const branch = travel.cutAt(from, inputs);
      branch.actions = afterRedo(actions);
      replayTo(branch, from.inputs, end, () => side.platform.wallNow());
    });
  });
  return next.action;
}

const REPLAY_SLICE = 250_000;

/** Replays in one go, so that no input meets the branch halfway. It leaves checkpoints and outages as playing does. */
export function replayTo(branch: Branch, firstInput: number, end: Position, wallNow: () => number): void {
  const { world, recording, checkpoints } = branch;
  const replayer = new Replayer(world, recording.inputs, firstInput);
  while (world.now + REPLAY_SLICE < end.at) {
    replayer.playTo(world.now + REPLAY_SLICE);
    checkpoints.saveCheckpoint(world, replayer.position.inputs, wallNow);
    sampleOutages(branch);
  }
  replayer.playToPosition(end);
}
