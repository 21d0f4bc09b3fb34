// @module-tag slow
/** Every challenge of the course and every kind of incident can be graded by replay. */
import { expect, test } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { challengeOf, gradedSteps } from '../../course/grading/challenge.ts';
import { incidentKinds, plainIncident } from '../../course/incidents/incident.ts';
import { courseLessons } from '../lessons/course-files.ts';
import { Student } from './student.ts';

const lessons = [...courseLessons(), ...incidentKinds().map((kind) => plainIncident(kind, 5))];
const challenges = lessons.flatMap((lesson) =>
  gradedSteps(lesson).map((step) => [lesson.id, step, challengeOf(lesson, step)] as const),
);

// The tests in `lessons` try waiting and the wrong solutions, and `grading.test.ts` replays failed attempts.
test.each(challenges)('%s, step %i is passed by its solution', async (_id, _step, challenge) => {
  const student = await new Student(challenge).begin(1);
  await (await student.play(solutionOf(challenge.step))).wait(90);
  const solved = await student.replay(await student.record());
  expect(solved.goals.filter(({ isMet }) => !isMet)).toEqual([]);
  expect(solved).toMatchObject({ isSolved: true, match: 'exact' });
});
