import { expect, test } from 'vitest';
import { captionLines } from '../../../diagnosis/words/wording.ts';
import { replaceableAt, requestKey, updateLines } from './reading-time.ts';

const first = captionLines('node4 is powered off.', 'Voting fails, because redis.1 was on node4.');
const lines = updateLines([], first, 1000, 1);

test('a line stays for 0.2 s a word', () => {
  expect(replaceableAt(lines, captionLines('node4 is marked Down.', first.rest))).toBe(1800);
  expect(replaceableAt(lines, captionLines(first.lead, 'Visits work again.'))).toBe(2400);
});

test('a line that stays keeps its time', () => {
  const next = updateLines(lines, captionLines('node4 is marked Down.', first.rest), 1800, 1);
  expect(next.map(({ readAt }) => readAt)).toEqual([2600, 2400, 1000]);
});

test('an empty line gives way at once', () => {
  expect(replaceableAt(updateLines([], captionLines(first.lead), 1000, 1), first)).toBe(1000);
});

test('a long line waits at most 2.5 s, and less at a higher speed', () => {
  const long = captionLines('word '.repeat(30));
  expect(replaceableAt(updateLines([], long, 0, 1), first)).toBe(2500);
  expect(replaceableAt(updateLines([], long, 0, 10), first)).toBe(250);
  expect(replaceableAt(updateLines([], long, 0, 0.1), first)).toBe(2500);
});

test('a caption about one request gives way to the next at once, and only the sum of a loop is left to be read', () => {
  const request = (count, answers) => ({
    ref: { flow: count, sentAt: count },
    flow: { target: { protocol: 'tcp' } },
    run: { since: 0, count, answers },
  });
  const keysOf = (answers) => new Set([1, 2, 3, 4, 5].map((count) => requestKey(request(count, answers))));
  expect(keysOf([['web.1', 1, 'node1']]).size).toBe(3);
  expect(keysOf([]).size).toBe(5);
});
