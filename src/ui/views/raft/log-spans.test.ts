import { expect, it } from 'vitest';
import { logSpans } from './log-spans.ts';

it.each([
  [301, 869, 'snapshot 1-300, kept 301-869'],
  [1, 168, 'kept 1-168, missing 169-869'],
  [801, 800, 'snapshot 1-800, missing 801-869'],
])('divides a log from %i to %i', (firstIndex, lastIndex, expected) => {
  const spans = logSpans({ firstIndex, lastIndex }, 869);
  expect(spans.map(({ kind, from, to }) => `${kind} ${from}-${to}`).join(', ')).toBe(expected);
});
