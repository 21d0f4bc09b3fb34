import { expect, it } from 'vitest';
import { logColumns } from './log-columns.ts';
import { collapsedText, rangeText } from './log-entries.ts';

/** Builds a log from the terms of its newest entries. An `x` marks a labelled one. */
function log(terms, commitIndex, from = 10) {
  const entries = terms.split(' ').map((word, at) => ({
    index: from + at,
    term: Number.parseInt(word, 10),
    note: 'new leader',
    ...(word.endsWith('x') && { label: 'x = 1' }),
  }));
  return { entries, commitIndex, lastApplied: commitIndex, firstIndex: 1, lastIndex: from + entries.length - 1 };
}

const THREE = { most: 3, preferred: 3 };
const restored = { entries: [], commitIndex: 70, lastApplied: 70, firstIndex: 71, lastIndex: 70 };
const headings = (logs, counts = THREE) =>
  logColumns(logs, counts)
    .map((column) => (column.kind === 'entry' ? column.to : `(${rangeText(column)}${column.isEqual ? ' =' : ''})`))
    .join(' ');

it.each([
  ['the latest of equal entries', [log('2 2 2 2', 13), log('2 2 2 2', 13)], '(1 to 10 =) 11 12 13'],
  [
    'a committed entry with a label',
    [log('2x 3 3 3 3', 14), log('2x 3 3 3 3', 14)],
    '(1 to 9 =) 10 (11 to 12 =) 13 14',
  ],
  ['nothing before a written entry', [log('2 2 2x', 11), log('2 2', 11)], '(1 to 11 =) 12'],
  ['the first conflict', [log('2 2', 10), log('2 3 3 3 3 3', 13)], '(1 to 10 =) 11 (12 to 13) 14 15'],
  ['the first missing entry', [log('2', 10), log('2 2 2 2 2', 14)], '(1 to 10 =) 11 (12) 13 14'],
  ['a label before a long uncommitted tail', [log('2x 2 3 3 3 3', 11)], '(1 to 9) 10 (11) 12 (13 to 14) 15'],
  ['no equality before a conflict that may be older', [log('2 2', 5), log('3 3', 11)], '(1 to 9) 10 11'],
  ['a boundary at an old commit index', [log('2', 5)], '(1 to 5) (6 to 9) 10'],
  ['where the newest term begins', [log('2 3 3 3 3', 14)], '(1 to 10) 11 (12) 13 14'],
  [
    'no label that only a stale log still lists',
    [log('2x 2', 11), log('2 2', 41, 40)],
    '(1 to 10) 11 (12 to 39) 40 41',
  ],
  ['no prefix in a new log', [log('1 2', 2, 1)], '1 2'],
  ['a snapshot without entries', [restored], '(1 to 70)'],
  ['nothing without a log', [], ''],
])('shows %s', (_, logs, expected) => {
  expect(headings(logs)).toBe(expected);
});

it.each(['web created', 'web 2 → 3', '− node3'])('keeps "%s" in sight among the entries that follow', (note) => {
  const one = log('2 2 2 2 2', 14);
  one.entries[0].note = note;
  expect(headings([one])).toBe('(1 to 9) 10 (11 to 12) 13 14');
});

it('exceeds the preferred count only for entries in question', () => {
  expect(headings([log('2 2 2 2', 13)], { most: 4, preferred: 2 })).toBe('(1 to 11) 12 13');
  expect(headings([log('2 2 2 2', 10)], { most: 4, preferred: 2 })).toBe('(1 to 10) 11 12 13');
});

it('says how far each log reaches if they cannot be compared', () => {
  const logs = [log('2 2 2', 73, 71), log('2 2', 11), restored];
  const [prefix] = logColumns(logs, THREE);
  expect(logs.map((one) => collapsedText(one, prefix))).toEqual(['up to 70', 'ends at 11', 'In snapshot']);
});
