import { expect, test } from 'vitest';
import { findSavedWork } from './find-saved-work.ts';

const entry = (activity, actedAt, more = {}) => ({
  actedAt,
  changedAt: actedAt,
  aside: null,
  view: { record: { activity } },
  ...more,
});
const lesson = (step) => ({ kind: 'lesson', lesson: 'stack', step });

test('a lesson resumes its latest work, and a step only work at that step', () => {
  const stored = [entry(lesson(4), 1), entry(lesson(2), 2), entry({ ...lesson(3), lesson: 'other' }, 3)];
  expect([undefined, 4, 3].map((step) => findSavedWork(lesson(step), stored))).toEqual([stored[1], stored[0], null]);
});

test('after Start over, the earlier work is not resumed', () => {
  expect(findSavedWork(lesson(), [entry(lesson(4), 1), entry(lesson(0), 2, { changedAt: 0 })])).toBeNull();
});

test('homework resumes only for its own student', () => {
  const item = { kind: 'homework', assignment: 'week', student: 'a', item: 'one' };
  const stored = [entry(item, 1), entry({ ...item, student: 'b' }, 2)];
  expect(findSavedWork(item, stored)).toBe(stored[0]);
});

const source = '# Lab\none\ntwo\nthree\nfour';
const address = 'https://school.test/file?id=1';

test.for([
  ['its address with any text', { address, text: 'new', title: 'New' }, true],
  ['its file', { address: '' }, true],
  [
    'its file with a changed line and other line ends',
    { address: '', text: '# Lab\r\none\r\n2\r\nthree\r\nfour' },
    true,
  ],
  ['its address with another token', { address: `${address}&token=x` }, true],
  ['another sheet behind the same path', { address: 'https://school.test/file?id=2', text: '# Lab\nfive' }, false],
  ['a similar file with another title', { address: '', title: 'Lab 2' }, false],
  ['a copy at another address', { address: 'https://school.test/copy' }, false],
  ['another shared moment', { address, moment: 'other' }, false],
])('work on a sheet, and %s', ([, named, resumes]) => {
  const view = { record: { activity: { kind: 'sheet', address } }, sheet: { document: { source } } };
  const work = entry(null, 1, { title: 'Lab', view });
  expect(findSavedWork({ kind: 'sheet', text: source, title: 'Lab', ...named }, [work])).toBe(resumes ? work : null);
});
