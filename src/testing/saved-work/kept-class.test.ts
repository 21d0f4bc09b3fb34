// @module-tag slow
/** One lecture as release 2.0.0 handed it out: a lesson's link, an assignment, and a student's result. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { readAssignment } from '../../course/grading/assignment-file.ts';
import { gradeFile, markingSchemeOf, rosterOf } from '../../course/grading/roster.ts';
import { unpackLesson } from '../../course/links/lesson-link.ts';
import { solve } from '../lessons/solve.ts';
import { connect } from './page-calls.ts';
import { everything, together } from './perturbations.ts';

const sample = (name) => readFileSync(new URL(`../testdata/saved-2.0.0/${name}`, import.meta.url), 'utf8');
const noCourse = () => undefined;

test("the lesson's link keeps its exercise with its hints, its fault and its experiment", async () => {
  const lesson = readLessonFile(unpackLesson(sample('kept.lesson-link.txt').trim().split('#l=')[1]), 'own-a');
  expect(lesson.steps).toMatchObject([
    { title: 'web scales to 8', kind: 'challenge' },
    { title: 'node5 loses power' },
    { predict: { experiment: { about: ['power-off node5'], setting: 'heartbeat', value: '1' } } },
  ]);
  expect(lesson.steps[0].clues).toEqual(['Use `docker service scale`.']);
  expect((await solve(lesson, 'solution')).problem).toBeNull();
});

test.each([
  ['this engine', together()],
  ['an engine with every change', everything],
])('the result keeps its score on %s', async (_name, perturbation) => {
  onTestFinished(perturbation());
  const scheme = markingSchemeOf(readAssignment(sample('kept.assignment.md'), noCourse), noCourse);
  const call = connect();
  const replay = async (challenge, recording) =>
    (await call({ call: 'replay-challenge', challenge, recording })).replay;
  const [{ grade, remarks }] = rosterOf([await gradeFile(scheme, 'result', sample('kept.result.json'), replay)]).rows;
  expect([grade.points, grade.percent]).toEqual([3, 100]);
  expect(remarks.filter(({ level }) => level === 'warning')).toEqual([]);
});
