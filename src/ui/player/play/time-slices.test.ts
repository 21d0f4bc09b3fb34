import { expect, it } from 'vitest';
import { slicesOf } from './time-slices.ts';

it.each([
  [0, []],
  [3, [1, 1, 1]],
  [17, [2, 2, 2, 2, 2, 2, 2, 2, 1]],
  [3600, Array(15).fill(240)],
])('divides a wait of %d seconds', (seconds, slices) => {
  expect(slicesOf(seconds)).toEqual(slices);
});
