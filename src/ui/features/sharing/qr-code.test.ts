/** QR codes, held against those of another encoder; what is too long has none. */
import { expect, test } from 'vitest';
import { qrCode } from './qr-code.ts';

const drawn = (text: string): string[] => qrCode(text)!.map((row) => row.map((dark) => (dark ? '#' : '.')).join(''));

test('a short text is the code that every encoder makes of it', () => {
  expect(drawn('HELLO world')).toEqual([
    '#######..#..#.#######',
    '#.....#..#.#..#.....#',
    '#.###.#.#...#.#.###.#',
    '#.###.#.###.#.#.###.#',
    '#.###.#.##..#.#.###.#',
    '#.....#.####..#.....#',
    '#######.#.#.#.#######',
    '........##...........',
    '#.#####..#.#..#####..',
    '###.#..#...########..',
    '#####.#####.###..###.',
    '##.....#..####..###..',
    '...##.###...###...#.#',
    '........###.#...##...',
    '#######...##..#...##.',
    '#.....#.#....#.#.####',
    '#.###.#.#..#..##..#.#',
    '#.###.#.##..######...',
    '#.###.#.#...#..#..#..',
    '#.....#..#..##..###..',
    '#######.#..##.#.#.##.',
  ]);
});

test.each([
  [14, 21],
  [300, 61],
  [2041, 149],
  [2953, 177],
])('%i letters need %i modules', (letters, size) => {
  expect(qrCode('x'.repeat(letters))).toHaveLength(size);
});

test('more than the largest code holds is too long', () => {
  expect(qrCode('x'.repeat(2954))).toBeNull();
});
