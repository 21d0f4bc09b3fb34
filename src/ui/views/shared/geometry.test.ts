import { expect, test } from 'vitest';
import { pointsEvery } from './geometry.ts';

test('points at even steps follow a line round its corners, and skip a repeated point', () => {
  const corner = { x: 12, y: 0 };
  expect(pointsEvery(8, [{ x: 0, y: 0 }, corner, corner, { x: 12, y: 16 }])).toEqual([
    { x: 0, y: 0 },
    { x: 8, y: 0 },
    { x: 12, y: 4 },
  ]);
  expect(pointsEvery(8, [])).toEqual([]);
});
