import { describe, expect, it } from 'vitest';
import { changesBetween } from './line-changes.ts';

const ranges = (a: Iterable<string>, b: Iterable<string>): number[][] =>
  changesBetween([...a], [...b]).map(({ from, to, otherFrom, otherTo }) => [from, to, otherFrom, otherTo]);

describe('changesBetween', () => {
  it.each<[a: string, b: string, expected: number[][]]>([
    ['abc', 'abc', []],
    ['', 'ab', [[0, 0, 0, 2]]],
    ['abc', 'ac', [[1, 2, 1, 1]]],
    ['abc', 'axyc', [[1, 2, 1, 3]]],
    [
      'ab',
      'ba',
      [
        [0, 1, 0, 0],
        [2, 2, 1, 2],
      ],
    ],
  ])('turns "%s" into "%s"', (a, b, expected) => {
    expect(ranges(a, b)).toEqual(expected);
  });

  it('reports one change when there are too many edits to search', () => {
    const added = Array.from({ length: 5000 }, (_, index) => String(index));
    expect(ranges(['top', 'x', 'both', 'y', 'end'], ['top', 'both', ...added, 'end'])).toEqual([[1, 4, 1, 5002]]);
  });
});
