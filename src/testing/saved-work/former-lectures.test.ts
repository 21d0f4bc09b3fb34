// @module-tag slow
/** The lectures that 2.0.0 kept on the student's clock, with their links, a draft, results and a student's cluster, and a later one. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { readAssignment } from '../../course/grading/assignment-file.ts';
import { gradeFile, markingSchemeOf, rosterOf } from '../../course/grading/roster.ts';
import { clusterStateOf, differingNames } from '../../course/keep/cluster-state.ts';
import { editedDraft } from '../../course/keep/edits.ts';
import { unpackLesson } from '../../course/links/lesson-link.ts';
import { takeLecture } from '../keep/student-pace.ts';
import { connect } from './page-calls.ts';

vi.setConfig({ testTimeout: 120_000 });

const sample = (name) => readFileSync(new URL(`../testdata/saved-lectures/${name}`, import.meta.url), 'utf8');
const noCourse = () => undefined;

test.each(['quorum', 'moment', 'blog'])('the lecture %s opens whole, and ends as it did', async (name) => {
  const facts = JSON.parse(sample(`${name}.facts.json`));
  const linked = readLessonFile(unpackLesson(sample(`${name}.lesson-link.txt`).trim().split('#l=')[1]), 'own');
  for (const { steps } of [readLessonFile(sample(`${name}.lesson.md`), 'own'), linked])
    expect(
      steps.map((step) => ({
        title: step.title,
        kind: step.kind,
        answers: step.predict?.answers,
        goals: step.goals?.length,
        moves: solutionOf(step).length,
      })),
    ).toEqual(facts.steps);
  const { world, differences } = await takeLecture(linked);
  expect([differences, differingNames(facts.end, clusterStateOf(world))]).toEqual([[], []]);
});

test('a lecture that is a recording ends as its class did', async () => {
  const { world, differences } = await takeLecture(readLessonFile(sample('recording.lesson.md'), 'own'));
  expect([differences, clusterStateOf(world)]).toEqual([[], JSON.parse(sample('recording.facts.json')).end]);
});

test('a lecture that cannot end as it did says so', async () => {
  const source = sample('quorum.lesson.md').replace('leaders: node1 node2 node2', 'leaders: node1 node2 node4');
  expect((await takeLecture(readLessonFile(source, 'own'))).differences).toContainEqual(
    expect.objectContaining({ code: 'leader', saved: 'node4' }),
  );
});

test('a draft keeps its edits', async () => {
  const call = connect();
  await call({ call: 'open', moment: { file: sample('quorum.session.json') } });
  const { lecture } = await call({ call: 'read-lecture', run: '', privateValues: true });
  const { keepDraft, chapters } = JSON.parse(sample('quorum.draft.json'));
  expect(editedDraft(lecture, '', keepDraft.edits)).toMatchObject({ title: 'Week 8', chapters });
});

test("a student's cluster in the middle of such a lesson opens as it was", async () => {
  const { failure, replay } = await connect()({ call: 'open', moment: { file: sample('student.session.json') } });
  expect([failure, replay.differences]).toEqual([null, []]);
});

const call = connect();
async function graded(assignment, result) {
  const scheme = markingSchemeOf(readAssignment(assignment, noCourse), noCourse);
  const replay = async (challenge, recording) =>
    (await call({ call: 'replay-challenge', challenge, recording })).replay;
  const [{ grade, remarks }] = rosterOf([await gradeFile(scheme, 'result', sample(result), replay)]).rows;
  return [grade.percent, remarks.some(({ text }) => text.includes('taken from the file'))];
}

test.each([
  ['quorum.result-1.json', 85],
  ['quorum.result-2.json', 42],
])('%s keeps its score by its replay', async (result, percent) => {
  expect(await graded(sample('quorum.assignment.md'), result)).toEqual([percent, false]);
});

test("a result that now replays differently keeps its score, flagged, only if the teacher's lecture is as old", async () => {
  // This goal stands for a cluster that has turned out differently.
  const changed = sample('quorum.assignment.md').replace('desired: 8, running: 8', 'desired: 8, running: 9');
  expect(await graded(changed, 'quorum.result-2.json')).toEqual([42, true]);
  const newer = changed.replace(/decisions:[\s\S]*?---/, 'recording: { engine: 17 }\n---');
  expect(await graded(newer, 'quorum.result-2.json')).toEqual([0, false]);
});
