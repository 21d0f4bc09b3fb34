/** Takes a kept lesson as a student does, with pauses that no replay on the Keep screen has had. */
import { openCluster } from '../../course/challenges/prepare-challenge.ts';
import { type Lesson, solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { clusterStateOf } from '../../course/keep/cluster-state.ts';
import { StepPlayer } from '../../course/playtest/step-player.ts';
import { localPlatform } from '../../node/library/local-session.ts';
import type { ClusterState } from '../../protocol/kept-lecture.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';

/** The seconds for which a student reads each step, or only the steps with these titles. */
type Pace = number | Readonly<Record<string, number>>;

/** Returns a player after the first `steps` steps. */
export async function playedUpTo(lesson: Lesson, steps: number, pace: Pace = 0): Promise<StepPlayer> {
  const { start, travel, files } = await openCluster(lesson, localPlatform, () => {});
  travel.branch.world.observer = null;
  const player = new StepPlayer(sandboxOf(travel.branch.world, start, files, localPlatform));
  for (const text of lesson.setup ?? []) await player.playIfPossible(parseMove(text));
  for (const step of lesson.steps.slice(0, steps)) {
    const readingSeconds = typeof pace === 'number' ? pace : (pace[step.title] ?? 0);
    await player.sandbox.runner.driver.advance(player.world.now + Math.round(readingSeconds * 1e6));
    for (const move of solutionOf(step)) await player.playIfPossible(move);
  }
  return player;
}

export const endAtStudentPace = async (lesson: Lesson, pace: Pace): Promise<ClusterState> =>
  clusterStateOf((await playedUpTo(lesson, lesson.steps.length, pace)).world);
