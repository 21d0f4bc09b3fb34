/** Finds out whether a kept lesson ends differently for a student who takes a long time between two chapters. */
import type { ClusterState, PauseDifference, ReplayPlan } from '../../protocol/kept-lecture.ts';
import { summarize } from '../../sandbox/saved/outcome.ts';
import { buttonsOf, type Step } from '../format/lesson.ts';
import type { StepPlayer } from '../playtest/step-player.ts';
import { clusterStateOf, differingNames, stateDifference } from './cluster-state.ts';

/** This outlasts an election, a node's timeout, and a health check with a minute's start period. */
const PAUSE_SECONDS = 120;

/** Returns a copy after the pause, or null if nothing happens in it. */
export async function changedByPause(player: StepPlayer): Promise<StepPlayer | null> {
  const before = player.world.snapshot();
  // Time stands still while Raft messages are held.
  if (before.raftHold) return null;
  const copy = player.fork({ keepsDecisions: true });
  await copy.pass(PAUSE_SECONDS);
  // The digest also shows a task that was replaced on its own host.
  const isSame =
    summarize(before).digest === summarize(copy.world.snapshot()).digest &&
    differingNames(clusterStateOf(player.world), clusterStateOf(copy.world)).length === 0;
  return isSame ? null : copy;
}

/**
 * Plays on from each of the `paused` copies, which stand before the step of their index, until it has caught up with the
 * replay without pauses, whose steps had these `ends`. Returns the first one that never does.
 */
export async function firstPauseDifference(
  paused: readonly (StepPlayer | null)[],
  steps: readonly Step[],
  ends: readonly ClusterState[],
  { unsteady }: Pick<ReplayPlan, 'unsteady'>,
): Promise<PauseDifference | null> {
  for (const [chapter, player] of paused.entries()) {
    if (!player) continue;
    for (let index = chapter; index < steps.length; index++) {
      for (const move of buttonsOf(steps[index]!)) await player.playIfPossible(move);
      const end = clusterStateOf(player.world);
      const [name] = differingNames(ends[index]!, end, unsteady);
      if (name === undefined) break;
      if (index === steps.length - 1) return { chapter, ...stateDifference(name, ends[index]!, end) };
    }
  }
  return null;
}
