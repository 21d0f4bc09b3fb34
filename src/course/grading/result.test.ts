import { expect, test } from 'vitest';
import { claimedGrade } from './grade.ts';
import { readResult, writeResult } from './result.ts';
import { markingSchemeOf } from './roster.ts';
import { layoutOf } from './work.ts';

/** Returns a lesson of one question. A star marks a right answer. */
function itemsWith(answers: string) {
  const list = answers.split(' ').map((say) => `{ say: ${say[0]}, right: ${say.endsWith('*')}, feedback: F }`);
  const source = `---\ntitle: T\n---\n## Q\n\`\`\`predict\nquestion: Q\nanswers: [${list.join()}]\n\`\`\`\n`;
  return markingSchemeOf({ id: 'hw', title: 'T', items: [{ id: 'own', source }] }, () => undefined).items;
}

function fileWith(layout: string): string {
  const head = { assignment: { id: 'hw', title: 'T' }, id: 'a', name: 'Ada', date: '2026-03-04T05:06:07.000Z' };
  return writeResult({ ...head, percent: 0, items: { own: { layout, work: { 0: { answer: [1] } }, recordings: {} } } });
}

const fileOf = (answers: string): string => fileWith(layoutOf(itemsWith(answers)[0].lesson));

test('a saved web page is not taken for a damaged result', () => {
  expect(() => readResult('<!doctype html><script>mark = \'"swarmscopeResult"\'</script>')).toThrow(/is a web page/);
});

test('a result file is the same whichever answers are right', () => {
  expect(new Set(['A* B C', 'A B* C', 'A* B C*'].map(fileOf)).size).toBe(1);
});

test('work that an earlier release has stored is handed in without the right answers, and counts', () => {
  expect(fileWith('1/3')).toBe(fileWith('0+2/3'));
  expect(claimedGrade(itemsWith('A B* C'), readResult(fileWith('1/3'))).points).toBe(1);
});

test.each([
  ['the same answers', 'A B* C', 1, false],
  ['reworded or translated answers', 'X Y* C', 1, false],
  ['another right answer', 'A* B C', 0, false],
  ['reordered answers', 'B* A C', 0, true],
  ['a further answer', 'A B* C D', 0, true],
])('a result is graded against %s', (_name, answers, points, isRefused) => {
  const [item] = claimedGrade(itemsWith(answers), readResult(fileOf('A B* C'))).items;
  expect([item.points, 'failure' in item]).toEqual([points, isRefused]);
});
