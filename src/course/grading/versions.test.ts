import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAssignment, writeAssignment } from './assignment-file.ts';
import { missedQuestions } from './missed.ts';
import { writeResult } from './result.ts';
import { gradeFile, markingSchemeOf, rosterOf } from './roster.ts';
import { rosterCsv } from './roster-table.ts';
import { layoutOf } from './work.ts';

const noCourse = () => undefined;
const question = (text, right = 0) => {
  const answers = ['A', 'B'].map((say, index) => ({ say, right: index === right, feedback: 'So.' }));
  return `## Q\n\n\`\`\`predict\n${JSON.stringify({ question: text, answers })}\n\`\`\`\n`;
};
const exercise = (managers) =>
  `## C\n\n\`\`\`step\nkind: challenge\n\`\`\`\n\n\`\`\`goals\n- { say: G, check: { managers: ${managers} } }\n\`\`\`\n`;
const item = (id, ...steps) => ({ id, source: `---\ntitle: ${id}\n---\n\n${steps.join('\n')}` });
const assignmentOf = ([items, ...earlier]) => ({ id: 'hw', title: 'Homework', format: 2, items, earlier });

/** Answers A to every question, and makes this many managers in every exercise. */
function resultOf(items, { managers = 0, isSolved = true, namesLessons = true, skips = '' } = {}) {
  const lessons = markingSchemeOf(assignmentOf([items]), noCourse).items.filter(({ id }) => id !== skips);
  const stepWork = ({ predict }) => (predict ? { answer: [0] } : isSolved ? { solved: true } : {});
  const workOn = (lesson) => ({
    layout: layoutOf(lesson),
    work: { ...lesson.steps.map(stepWork) },
    recordings: { ...lesson.steps.map(() => ({ link: `${managers}`, seal: '' })) },
  });
  return writeResult({
    assignment: { id: 'hw', title: 'Homework', ...(namesLessons && { lessons: items.map(({ id }) => id) }) },
    ...{ id: 'a', name: 'Ada', date: '2026-03-04T05:06:07.000Z', percent: 0 },
    items: Object.fromEntries(lessons.map(({ id, lesson }) => [id, workOn(lesson)])),
  });
}

/** Grades with the teacher's downloaded file. The versions are given newest first. */
async function graded(versions, result) {
  const scheme = markingSchemeOf(readAssignment(writeAssignment(assignmentOf(versions)), noCourse), noCourse);
  const replay = async ({ step }, { link }) => {
    const isSolved = step.goals[0].check.managers === Number(link);
    return { isSolved, goals: [{ isMet: isSolved, saw: '' }], match: 'exact', hints: 0, seed: 0, hash: '' };
  };
  const roster = rosterOf([await gradeFile(scheme, 'ada.json', result, replay)]);
  const [{ grade, remarks }] = roster.rows;
  const isEarlier = remarks.some(({ level, text }) => level === 'note' && text.includes('earlier version'));
  return { scheme, roster, score: `${grade.points}/${grade.total}${isEarlier ? ' earlier' : ''}` };
}

const ONE = item('quiz', question('One?'));
const TWO = item('quiz', question('New?', 1), question('One?'));
const CORRECTED = item('quiz', question('One?', 1));
const OTHER = item('other', question('Other?'));
const [EASY, HARD] = [item('lab', exercise(1)), item('lab', exercise(3))];

test.each([
  ['a step was added since', [[TWO], [ONE]], resultOf([ONE]), '1/1 earlier'],
  ['the same, in a result of 2.0.0', [[TWO], [ONE]], resultOf([ONE], { namesLessons: false }), '1/1 earlier'],
  ['the current version', [[TWO], [ONE]], resultOf([TWO]), '1/2'],
  ['a version that was never shared', [[TWO]], resultOf([ONE]), '0/2'],
  ['a lesson was added since', [[ONE, OTHER], [ONE]], resultOf([ONE]), '1/1 earlier'],
  ['the added lesson was skipped', [[ONE, OTHER], [ONE]], resultOf([ONE, OTHER], { skips: 'other' }), '1/2'],
  ['a lesson was removed since', [[ONE], [ONE, OTHER]], resultOf([ONE, OTHER], { namesLessons: false }), '2/2 earlier'],
  [
    'a list that was never shared',
    [
      [ONE, OTHER],
      [TWO, OTHER],
    ],
    resultOf([OTHER]),
    '1/2',
  ],
  ['the right answer was corrected', [[CORRECTED], [ONE]], resultOf([ONE]), '0/1'],
  ['it was corrected, and then a step added', [[TWO], [CORRECTED], [ONE]], resultOf([ONE]), '0/1 earlier'],
  ['a goal has changed since', [[HARD], [EASY]], resultOf([EASY], { managers: 1 }), '3/3 earlier'],
  ['only the old goal is met', [[HARD], [EASY]], resultOf([HARD], { managers: 1, isSolved: false }), '0/3'],
  ['no goal is met, whatever the file says', [[HARD], [EASY]], resultOf([EASY], { managers: 2 }), '0/3'],
])('a result is graded by its own version: %s', async (_name, versions, result, score) => {
  expect((await graded(versions, result)).score).toBe(score);
});

test('the CSV and the missed questions follow the version of each result', async () => {
  const wrong = item('gone', question('Gone?', 1));
  const { scheme, roster } = await graded([[TWO], [wrong, ONE]], resultOf([wrong, ONE]));
  expect(rosterCsv(scheme, roster)).toMatch(/Show me,Points: quiz,Points: gone,Check.*\r\nAda,50,1,2,1,2,0,0,0,0,1,0,/);
  expect(missedQuestions(scheme, roster.rows)).toMatchObject([{ text: 'Gone?', missed: 1 }]);
});

test('a file holds each text once, and opens with all its versions', () => {
  const incident = { id: 'incident-18-easy' };
  const assignment = assignmentOf([[TWO, OTHER], [ONE, OTHER, incident], [ONE], [EASY]]);
  const file = writeAssignment(assignment);
  expect(file.match(/^`+lesson /gm)).toHaveLength(4);
  expect(readAssignment(`\uFEFF${file.replaceAll('\n', '\r\n')}`, noCourse)).toEqual(assignment);
  expect(() => readAssignment(file.replace('id=quiz@1', 'id=quiz@7'), noCourse)).toThrow('“quiz@7” must be listed');
});

test('the saved sample of an edited assignment keeps its score', async () => {
  const sample = (name) =>
    readFileSync(new URL(`../../testing/testdata/saved-results/${name}`, import.meta.url), 'utf8');
  const scheme = markingSchemeOf(readAssignment(sample('edited.assignment.md'), noCourse), noCourse);
  const { grade } = await gradeFile(scheme, 'ada.json', sample('edited.result.json'), async () => 'no replay');
  expect(grade).toMatchObject({ points: 1, total: 1 });
});
