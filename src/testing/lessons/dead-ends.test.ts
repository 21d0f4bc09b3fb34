// @module-tag slow
/** No lesson has a dead end: after mischief, either a step's solution still works, or the lesson says what is wrong. */
import { describe, expect, test } from 'vitest';
import { type Lesson, solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { Rng } from '../../course/incidents/rng.ts';
import { isPuzzle } from '../../course/outline.ts';
import { seeds } from '../fixtures/seeds.ts';
import { courseLessons, isInSample } from './course-files.ts';
import { mischiefFor } from './mischief.ts';
import { WatchedLesson } from './watched-lesson.ts';

// A puzzle's solution fits only its starting position. `puzzles.test.ts` has their dead ends.
const lessons = courseLessons().filter(({ id }) => !isPuzzle(id));
const table = lessons.map((lesson, index) => [lesson.id, lesson, index] as const);

async function playWithMischief(lesson: Lesson, seed: number): Promise<void> {
  const rng = new Rng(seed);
  let run = await WatchedLesson.begin(lesson);
  for (const [index, step] of lesson.steps.entries()) {
    if (step.goals && rng.below(3) > 0) {
      const mischief = mischiefFor(run.snapshot, rng);
      run.log.push(`## Mischief: ${mischief.join('; ')}`);
      await run.play([...mischief, `wait ${rng.pick([1, 10, 40])}`].map(parseMove));
    }
    await run.open(index);
    // The page shows the notice if something differs and the solution, tried on a copy, does not work.
    const obstacle = run.obstacle && !(await run.rehearse()) ? run.obstacle : null;
    if (await run.solve(solutionOf(step))) continue;
    expect(obstacle?.symptoms ?? [], `seed ${seed}: a silent dead end\n${run.log.slice(-40).join('\n')}`).not.toEqual(
      [],
    );
    run = await WatchedLesson.restore(lesson, index);
    expect(run.obstacle).toBeNull();
    expect(await run.solve(solutionOf(step)), `"${step.title}" after restoring`).toBe(true);
  }
}

async function expectNoDifference(lesson: Lesson): Promise<void> {
  const run = await WatchedLesson.begin(lesson);
  for (const [index, step] of lesson.steps.entries()) {
    await run.open(index);
    // A slow reader sees the late effects of the earlier steps.
    if (step.time !== 'paused') await run.play([parseMove('wait 20')]);
    await run.solve(step.alternative ? step.alternative.map(parseMove) : solutionOf(step));
  }
  expect([...run.everDiffered]).toEqual([]);
}

test.each([
  ['figure-8', 46, 'a manager leaves while it is still starting'],
  ['pre-vote', 3049, 'the learner does a step early, and later undoes it'],
  ['log-repair', 46, 'the leader restarts while its messages are held'],
  ['commit-rule', 3048, 'the leader restarts before the first step'],
  ['test-raft', 50, 'a goal that holds at first is lost by the solution'],
])('%s has no dead end with seed %i, in which %s', (id, seed) =>
  playWithMischief(lessons.find((lesson) => lesson.id === id)!, seed),
);

describe.each(table.filter(isInSample))('%s', (_, lesson, index) => {
  test.for(seeds(1))('has no dead end after mischief, in round %i', (round) =>
    playWithMischief(lesson, (round - 1) * 1000 + index),
  );
  test('raises no notice by its alternative, or else its solution', () => expectNoDifference(lesson));
});

test('a challenge about faults raises no notice when it is solved with other faults', async () => {
  const lesson = lessons.find(({ id }) => id === 'test-raft')!;
  const run = await WatchedLesson.restore(
    lesson,
    lesson.steps.findIndex(({ kind }) => kind === 'challenge'),
  );
  const three = (fault: string): string[] => ['node3', 'node4', 'node5'].map((host) => `!${fault} ${host}`);
  const create = 'node1: docker service create -d --name shop nginx:1.26';
  const moves = [...three('power-off'), create, '!power-off node1', ...three('power-on'), 'wait 90', '!power-on node1'];
  const isSolved = await run.solve(moves.map(parseMove));
  expect({ isSolved, differed: [...run.everDiffered] }).toEqual({ isSolved: true, differed: [] });
});
