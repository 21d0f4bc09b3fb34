import { expect, test } from 'vitest';
import { isDense, qrCode } from './qr-code.ts';

const drawn = (text: string): string[] => qrCode(text)!.map((row) => row.map((dark) => (dark ? '#' : '.')).join(''));

test('encodes a short text at level M, without a quiet zone', () => {
  expect(drawn('HELLO world')).toEqual([
    '#######.#...#.#######',
    '#.....#....#..#.....#',
    '#.###.#...##..#.###.#',
    '#.###.#.##.#..#.###.#',
    '#.###.#.#...#.#.###.#',
    '#.....#.#.##..#.....#',
    '#######.#.#.#.#######',
    '........#####........',
    '#...#.###..#.#####..#',
    '#..##...##.##...#####',
    '.###.#####.#.##.#..#.',
    '.#..##.#.....#.......',
    '.##.#.#..#..#..#..##.',
    '........#.#.######.##',
    '#######.#...#.#.##.#.',
    '#.....#...####.##..##',
    '#.###.#.##.#.#....##.',
    '#.###.#.....#...##.##',
    '#.###.#...##...###...',
    '#.....#..###.#.......',
    '#######.##.###.##.#.#',
  ]);
});

test.each([
  [14, 21],
  [300, 61],
  [2041, 149],
  [2953, 177],
])('%i bytes need %i modules', (letters, size) => {
  expect(qrCode('x'.repeat(letters))).toHaveLength(size);
});

test('returns null for more than the largest code holds', () => {
  expect(qrCode('x'.repeat(2954))).toBeNull();
});

test('a code is too dense for a room from 719 bytes on', () => {
  expect([60, 718, 719, 2953].map((letters) => isDense(qrCode('x'.repeat(letters))!))).toEqual([
    false,
    false,
    true,
    true,
  ]);
});
