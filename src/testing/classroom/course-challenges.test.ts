// @module-tag slow
/** Every challenge of the course and every kind of incident can be graded by replay. */
import { describe, expect, test } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { challengeOf, gradedSteps } from '../../course/grading/challenge.ts';
import { incidentKinds, plainIncident } from '../../course/incidents/incident.ts';
import { courseLessons } from '../lessons/course-files.ts';
import { Student } from './student.ts';

const lessons = [...courseLessons(), ...incidentKinds().map((kind) => plainIncident(kind, 5))];
const challenges = lessons.flatMap((lesson) =>
  gradedSteps(lesson).map((step) => [lesson.id, step, challengeOf(lesson, step)] as const),
);

describe.each(challenges)('%s, step %i', { tags: ['long'], timeout: 300_000 }, (_id, _step, challenge) => {
  test('is passed by its solution, and neither by waiting nor by its first wrong solution', async () => {
    const student = new Student(challenge);
    const run = async (seed, moves, seconds) => {
      await (await (await student.begin(seed)).play(moves)).wait(seconds);
      return student.replay(await student.record());
    };
    const solved = await run(1, solutionOf(challenge.step), 90);
    expect(solved.goals.filter(({ isMet }) => !isMet)).toEqual([]);
    expect(solved).toMatchObject({ isSolved: true, match: 'exact' });
    expect(await run(2, [], 20)).toMatchObject({ isSolved: false, match: 'exact' });
    const [wrong = []] = challenge.step.wrong ?? [];
    expect(await run(3, wrong.map(parseMove), 20)).toMatchObject({ isSolved: false, match: 'exact' });
  });
});
