import { expect, test } from 'vitest';
import { type PackedItem, packSkyline } from './skyline.ts';

const small = { width: 40, height: 10 };
const tall = { width: 40, height: 30 };

test.each<[string, PackedItem[], string]>([
  ['equal items fill rows', [small, small, small], '0,0 45,0 0,15'],
  ['items use the room beside a tall one', [tall, small, small], '0,0 45,0 45,15'],
  ['an item can start a row', [tall, { ...small, startsRow: true }, small], '0,0 0,35 45,35'],
  ['an item that is too wide has its own row', [small, { width: 200, height: 10 }, small], '0,0 0,15 0,30'],
])('%s', (_, items, expected) => {
  const { positions } = packSkyline(items, 100, { x: 5, y: 5 });
  expect(positions.map(({ x, y }) => `${x},${y}`).join(' ')).toBe(expected);
});
