// @module-tag slow
/** Built-in content holds no private value, so sharing it changes nothing, even without the lesson beside it. */
import { expect, test } from 'vitest';
import { scenarios } from '../../content/scenarios/scenarios.ts';
import { type Lesson, solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { MovePlayer } from '../../course/trials/move-player.ts';
import { openCluster } from '../../course/trials/open-cluster.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { generate } from '../../tooling/generate/built-in-values.ts';
import { valuesOf } from '../../worker/sharing/masked-work.ts';
import { expectCurrent } from '../fixtures/expect-current.ts';
import { platform } from '../fixtures/lesson-player.ts';
import { longUnless } from '../fixtures/sample.ts';
import { shippedScenes } from '../talks/shipped.ts';
import { courseLessons } from './course-files.ts';

const SECONDS_AFTER_STEP = 8;

const replacedIn = (work: Parameters<typeof valuesOf>[0]): string[] => valuesOf(work, undefined).listedIn(work);

test('the built-in values are those of the content', { timeout: 60_000 }, () => expectCurrent(generate()));

test('every scenario', () => {
  expect(scenarios.flatMap((start) => replacedIn({ start, inputs: [] }))).toEqual([]);
});

async function replacedAfter(lesson: Lesson): Promise<string[]> {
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
  return replacedIn({ start, inputs: [...recording.inputs], files: player.sandbox.runner.changedFiles() });
}

// A talk is made of scenes.
for (const [index, lesson] of [...courseLessons(), ...shippedScenes()].entries())
  test(`${lesson.id} (${index})`, {
    ...longUnless(['secrets-and-configs', 'rotate-a-secret', 'reverse-proxy'].includes(lesson.id)),
    timeout: 120_000,
  }, async () => {
    expect(await replacedAfter(lesson)).toEqual([]);
  });
