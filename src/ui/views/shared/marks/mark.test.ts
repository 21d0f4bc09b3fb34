import { expect, test } from 'vitest';
import { departureOf, type Mark } from './mark.ts';

const dot: Mark = { key: 'request 1', phase: 'travels', since: 1_000_000, until: 2_400_000, start: 0, end: 1 };

test('a dot that reaches the page a little late starts at its sender', () => {
  expect(departureOf(dot, 1_120_000)).toBe(1_120_000);
});

test('a dot that is well on its way, or whose message is in flight, keeps its true place', () => {
  expect(departureOf(dot, 1_700_000)).toBe(dot.since);
  expect(departureOf({ ...dot, isPending: true }, 1_120_000)).toBe(dot.since);
});
