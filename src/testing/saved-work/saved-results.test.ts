// @module-tag slow
/** Assignments and results keep opening, and keep their scores when the engine changes. The samples are never written again. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { readAssignment, writeAssignment } from '../../course/grading/assignment-file.ts';
import { claimedGrade } from '../../course/grading/grade.ts';
import { gradeFile, markingSchemeOf, rosterOf } from '../../course/grading/roster.ts';
import { layoutOf } from '../../course/grading/work.ts';
import { courseFiles } from '../lessons/course-files.ts';
import { connect } from './page-calls.ts';
import { everyday, everything, shiftedIds, together } from './perturbations.ts';

const sample = (path: string) => readFileSync(new URL(`../testdata/saved-results/${path}`, import.meta.url), 'utf8');
const OLD_PROJECT = sample('final-project/old-volume-name.json');
const noCourse = () => undefined;

function replayer() {
  const call = connect();
  return async (challenge, recording) => (await call({ call: 'replay-challenge', challenge, recording })).replay;
}

/** A replay of the final project runs many failure tests, and most of the tests below ask for the same one. */
const projectReplays = new Map();
const replayProject = (challenge, recording) =>
  projectReplays.getOrInsertComputed(JSON.stringify([challenge, recording]), () => replayer()(challenge, recording));

test.each([
  ['this engine', together()],
  ['an engine with other timing', everyday],
  ['an engine with other ids', shiftedIds],
  ['an engine with every change', everything],
])('the results score the same on %s', async (_name, perturbation) => {
  onTestFinished(perturbation());
  const scheme = markingSchemeOf(readAssignment(sample('assignment.md'), noCourse), noCourse);
  const replay = replayer();
  const graded = [];
  for (const file of ['results/student-01.json', 'results/student-02.json', '../saved-homework/corrected-name.json'])
    graded.push(await gradeFile(scheme, file, sample(file), replay));
  const rows = rosterOf(graded).rows.map(({ result, grade, remarks }) => ({
    name: result.name,
    points: grade.items.map(({ points }) => points),
    warnings: remarks.filter(({ level }) => level === 'warning'),
  }));
  expect(rows).toEqual([
    { name: 'Student 01', points: [4, 8, 4], warnings: [] },
    { name: 'Student 02', points: [0, 0, 0], warnings: [] },
    { name: 'Student 03', points: [4, 8, 4], warnings: [] },
  ]);
});

test.each([
  ['holds', sample('final-project/assignment.md')],
  ['only names', '---\nswarmscopeAssignment: 1\nassignment: project\ntitle: Project\nlessons: [final-project]\n---\n'],
])(
  'a final project that only release a6967708 passes keeps its score if the assignment %s the lesson',
  async (_how, file) => {
    const course = (id) => courseFiles('en').get(id);
    const scheme = markingSchemeOf(readAssignment(file, course), course);
    const [{ grade, remarks }] = rosterOf([await gradeFile(scheme, 'result', OLD_PROJECT, replayProject)]).rows;
    expect(grade.percent).toBe(100);
    expect(remarks).toContainEqual({ level: 'note', text: expect.stringContaining('taken from the file') });
  },
);

const project = sample('final-project/assignment.md');
test.each([
  [
    'the assignment is of format 2',
    project.replace(/^---\n(swarmscopeAssignment: 1\n)?/, '---\nswarmscopeAssignment: 2\n'),
    OLD_PROJECT,
  ],
  ['the file does not say that it passed', project, OLD_PROJECT.replaceAll(/"solved": ?true/g, '"hints": 0')],
  ['it misses another goal', project.replace('running: { min: 2 }', 'running: { min: 9 }'), OLD_PROJECT],
])('that project fails if %s', async (_why, file, result) => {
  const { grade } = await gradeFile(
    markingSchemeOf(readAssignment(file, noCourse), noCourse),
    'result',
    result,
    replayProject,
  );
  expect(grade.items[0].challenges).toMatchObject([{ state: 'unmet', points: 0 }]);
});

test('that project fails, with a note, if the assignment states no format', async () => {
  const scheme = markingSchemeOf(readAssignment(project.replace('swarmscopeAssignment: 1\n', ''), noCourse), noCourse);
  const [{ grade, remarks }] = rosterOf([await gradeFile(scheme, 'result', OLD_PROJECT, replayProject)]).rows;
  expect(grade.items[0].challenges).toMatchObject([{ state: 'unmet', points: 0 }]);
  expect(remarks).toContainEqual({ level: 'note', text: expect.stringContaining("Only today's failure test") });
});

test.each([
  ['with `curl api api api` and Traefik 3.3', 'network', 'ports, reverse-proxy, websockets'],
  [
    'whose lessons held no Raft messages',
    'raft',
    'votes-and-timers, log-replication, up-to-date-log, log-repair, figure-8, pre-vote',
  ],
])('a result of release a6967708 %s keeps its score', async (_what, name, lessons) => {
  const course = (id) => courseFiles('en').get(id);
  const file = `---\nassignment: ${name}\ntitle: Homework\nlessons: [${lessons}]\n---\n`;
  const scheme = markingSchemeOf(readAssignment(file, course), course);
  const [{ grade, remarks }] = rosterOf([await gradeFile(scheme, 'result', sample(`${name}.json`), replayer())]).rows;
  expect(grade.percent).toBe(100);
  expect(remarks.filter(({ level }) => level === 'warning')).toEqual([]);
});

test('an assignment of format 2 opens', () => {
  const assignment = readAssignment(sample('format-2.md'), (id) => courseFiles('en').get(id));
  expect(assignment).toMatchObject({ id: 'project-qwerty', format: 2, items: [{ id: 'final-project' }] });
});

test('a lesson with both verdicts of the failure test opens', () => {
  const { steps } = readLessonFile(sample('../saved-v2/failure-test.lesson.md'), 'sample');
  expect(steps[0].goals.map(({ check }) => check)).toEqual([{ failureTest: 'passes' }, { failureTest: 'survives' }]);
});

test.each([
  ['no points with', sample('unscored-predictions.md'), ['1/1', '1/1']],
  ['points without', sample('unscored-predictions.md').replace('predictions: unscored\n', ''), ['3/3', '1/1']],
])('predictions outside a test earn %s `predictions: unscored`', (_how, file, expected) => {
  const { items } = markingSchemeOf(readAssignment(file, noCourse), noCourse);
  const work = { 0: { answer: [0] }, 1: { answer: [0] }, 2: { answer: [0] } };
  const results = items.map(({ id, lesson }) => [id, { layout: layoutOf(lesson), work, recordings: {} }]);
  const grade = claimedGrade(items, { items: Object.fromEntries(results) });
  expect(grade.items.map(({ points, total }) => `${points}/${total}`)).toEqual(expected);
});

test('with `predictions: unscored`, no question of a lesson of the course earns points', () => {
  const items = [{ id: 'ten-minutes', source: courseFiles('en').get('ten-minutes') }];
  const scheme = markingSchemeOf({ id: 'new', title: 'New', predictions: 'unscored', items }, noCourse);
  expect(claimedGrade(scheme.items, { items: {} }).total).toBe(3);
});

test('an assignment keeps its instructions', () => {
  const assignment = readAssignment(sample('instructions.md'), noCourse);
  expect(assignment.instructions).toBe('Due on Friday: 12:00.\n---\nWork alone.');
  expect(writeAssignment(assignment)).toBe(sample('instructions.md'));
});
