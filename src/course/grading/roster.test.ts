import { readFileSync } from 'node:fs';
import { dsvFormat } from 'd3-dsv';
import { expect, test } from 'vitest';
import { studentSeed } from './assignment.ts';
import { missedGoals, missedQuestions } from './missed.ts';
import { writeResult } from './result.ts';
import { gradeFile, markingSchemeOf, rosterOf } from './roster.ts';
import { rosterCsv } from './roster-table.ts';
import { layoutOf } from './work.ts';

const source = readFileSync(new URL('../../testing/testdata/saved-v2/written.lesson.md', import.meta.url), 'utf8');
const scheme = markingSchemeOf({ id: 'hw', title: 'Homework', items: [{ id: 'own', source }] }, () => undefined);

/** The recording carries the outcome of its replay, because these tests are about what follows from it. */
function file(name, { by = name, isSolved = true, answer = 1, hints = 0, ...more } = {}) {
  const goals = [{ isMet: isSolved, saw: isSolved ? '' : 'web has 3 tasks.' }];
  const replay = { isSolved, goals, match: 'exact', hints, seed: studentSeed('hw', by), hash: by };
  const own = {
    layout: layoutOf(scheme.items[0].lesson),
    work: { 0: { answer: [answer] } },
    recordings: { 1: { link: JSON.stringify(replay), seal: '' } },
  };
  const head = { id: name, name, date: '2026-03-04T05:06:07.000Z', percent: 0 };
  return writeResult({ ...head, assignment: { id: 'hw', title: 'Homework' }, items: { own }, ...more });
}

async function roster(...texts) {
  const replay = async (_challenge, { link }) => JSON.parse(link);
  return rosterOf(await Promise.all(texts.map((text, n) => gradeFile(scheme, `${n}.json`, text, replay))));
}

const remarks = ({ rows }) => rows.map((row) => [row.result.name, ...row.remarks.map(({ text }) => text)]);

test('a damaged, foreign, duplicate or outdated file is listed, and the others are graded', async () => {
  const { rows, rejected } = await roster(
    file('A'),
    file('A'),
    file('A', { date: '2026-03-01T00:00:00.000Z', isSolved: false }),
    file('B').slice(0, 90),
    file('C', { assignment: { id: 'other', title: 'Other' } }),
    null,
    file('A', { isSolved: false }),
  );
  expect(rows).toMatchObject([{ file: '0.json', grade: { percent: 100 }, remarks: [] }]);
  expect(Object.fromEntries(rejected.map(({ file, reason }) => [file, reason]))).toEqual({
    '1.json': 'This is a duplicate of 0.json.',
    '2.json': '0.json is a later result of the same student.',
    '3.json': 'This result is damaged or incomplete.',
    '4.json': 'This result belongs to another assignment: “Other” (other).',
    '5.json': expect.stringContaining('encoding'),
    '6.json': '0.json has the same student and date but other work, so one of the two has been edited.',
  });
});

test('a result that lacks private values gets a note, and no warning', async () => {
  const result = JSON.parse(file('A', { isSolved: false }));
  result.items.own.recordings[1].lacksValues = true;
  const { rows } = await roster(JSON.stringify(result));
  expect(rows[0].remarks).toEqual([{ level: 'note', text: expect.stringContaining('kept private values') }]);
});

test('a copy, a false claim and a namesake are noticed', async () => {
  const all = await roster(
    file('S10', { by: 'S2' }),
    file('S2'),
    file('S3', { isSolved: false, percent: 100 }),
    file('S4'),
    file('s4', { id: 'second' }),
  );
  expect(remarks(all)).toEqual([
    ['S2', 'Same run as S10.'],
    ['S3', 'The file claims 100\u00a0%.'],
    ['s4', 'Another result has the same name.'],
    ['S4', 'Another result has the same name.'],
    ['S10', 'Same run as S2.', 'Recorded under another name.'],
  ]);
});

test('the most missed questions and goals come with their counts', async () => {
  const { rows } = await roster(file('A'), file('B', { answer: 0, isSolved: false }), file('C', { answer: 0 }));
  expect(missedQuestions(scheme, rows)).toMatchObject([
    { missed: 2, answers: [{ chosen: 2 }, { chosen: 1, isRight: true }] },
  ]);
  expect(missedGoals(scheme, rows)).toMatchObject([{ missed: 1, saw: { text: 'web has 3 tasks.', students: 1 } }]);
});

test.each([
  [',', '3.5'],
  [';', '3,5'],
])('CSV with “%s” keeps names as text and numbers as numbers', async (delimiter, points) => {
  const names = ['=1+1', '+49', '-x', '@a', 'Li, "Zoë"\nB', 'a;=1+1'];
  const csv = rosterCsv(scheme, await roster(...names.map((name) => file(name, { hints: 1 }))), delimiter);
  expect(csv).toMatch(/^\uFEFFName.*\r\n/);
  const rows = dsvFormat(delimiter).parse(csv.slice(1));
  expect(rows.map((row) => row.Name).sort()).toEqual(["'+49", "'-x", "'=1+1", "'@a", 'Li, "Zoë"\nB', "a;'=1+1"]);
  expect(rows[0]).toMatchObject({
    'Score (%)': '87',
    Points: points,
    Check: 'Replayed',
    'Saved (UTC)': '2026-03-04 05:06',
  });
});

test.each(['Ada Lovelcae', 'Ada', 'Lovelace, Ada'])('correcting the name “%s” is not copying', async (first) => {
  const corrected = file('Ada Lovelace', { by: first, id: first, formerNames: [first] });
  const { rows } = await roster(file(first), corrected);
  expect(rows).toHaveLength(2);
  expect(rows.flatMap((row) => row.remarks).filter(({ level }) => level === 'warning')).toEqual([]);
  expect(remarks({ rows })).toContainEqual(['Ada Lovelace', `The name was changed from ${first}.`]);
  expect(remarks({ rows })).toContainEqual([first, 'Also handed in as Ada Lovelace.']);
});

test('a former name does not excuse the work of somebody else', async () => {
  const taken = file('Grace', { by: 'Ada', id: 'Ada', formerNames: ['Ada'] });
  expect(remarks(await roster(file('Ada'), taken))).toEqual([
    ['Ada', 'Same run as Grace.'],
    ['Grace', 'Same run as Ada.', 'Recorded under another name.', 'The name was changed from Ada.'],
  ]);
});

test('a rejected file has a row in the CSV, with its reason and without a score', () => {
  const csv = rosterCsv(scheme, { rows: [], rejected: [{ file: '=Zoë/r.json', reason: 'It is damaged.' }] });
  const [row] = dsvFormat(',').parse(csv.slice(1));
  expect(Object.entries(row).filter(([, cell]) => cell !== '')).toEqual([
    ['Check', 'Not counted: It is damaged.'],
    ['File', "'=Zoë/r.json"],
  ]);
});
