/** Plays a lesson as its author would, to see which values its commands really send. */
import { type Lesson, solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { MovePlayer } from '../../course/trials/move-player.ts';
import { openCluster } from '../../course/trials/open-cluster.ts';
import { createCluster } from '../../images/clusters.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { quickOutcomeOf, withUnaccepted } from '../../sandbox/saved/outcome.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';

const SECONDS_AFTER_STEP = 8;

const platform: SandboxPlatform = {
  createWorld: (start) => createCluster(start),
  turn: () => new Promise((resolve) => void setImmediate(resolve)),
  wallNow: () => 0,
};

export async function playedLesson(
  lesson: Lesson,
): Promise<Pick<SavedSession, 'start' | 'inputs' | 'files' | 'outcome'>> {
  const { start, travel, files } = await openCluster(lesson, platform, () => {});
  const { world, recording } = travel.branch;
  world.observer = null;
  const player = new MovePlayer(sandboxOf(world, start, files, platform, (input) => recording.note(world, input)));
  for (const text of lesson.setup ?? []) await player.playIfPossible(parseMove(text));
  for (const step of lesson.steps) {
    const moves = [...(step.run ?? []).map(parseMove), ...solutionOf(step)];
    for (const move of moves) await player.playIfPossible(move);
    if (moves.length > 0) await player.pass(SECONDS_AFTER_STEP);
  }
  const outcome = withUnaccepted(quickOutcomeOf(world, recording.inputs), world);
  return { start, inputs: [...recording.inputs], files: player.sandbox.runner.changedFiles(), outcome };
}
