import { expect, test } from 'vitest';
import { Random, seedStream } from '../engine/kernel/random.ts';
import { changedRows, RowFilter, splicesBetween } from './row-changes.ts';

test('only the rows that differ are reported', () => {
  expect(changedRows([...'abcdefgh'], [...'aXYZcdfgHi'])).toEqual({ removed: [...'beh'], added: [...'XYZHi'] });
});

test('splices and filters follow random insertions, removals and moves', () => {
  const random = new Random(seedStream(1, 'rows'));
  const isEven = (row: number): boolean => row % 2 === 0;
  const filter = new RowFilter(isEven);
  let before: number[] = [];
  let next = 0;
  for (let round = 0; round < 500; round++) {
    const after = [...before];
    for (let edits = random.int(4); edits > 0; edits--) {
      const taken = after.splice(random.int(after.length + 1), random.int(4));
      const fresh = Array.from({ length: random.int(4) }, () => next++);
      after.splice(random.int(after.length + 1), 0, ...(random.int(4) === 0 ? taken : fresh));
    }
    const patched = [...before];
    for (const { from, to, newFrom, newTo } of splicesBetween(before, after).reverse())
      patched.splice(from, to - from, ...after.slice(newFrom, newTo));
    expect(patched).toEqual(after);
    expect(filter.of(after)).toEqual(after.filter(isEven));
    before = after;
  }
});

test('a filter tests only new rows', () => {
  const tested: string[] = [];
  const filter = new RowFilter<string>((row) => tested.push(row) > 0);
  filter.of([...'abcd']);
  filter.of([...'aXcde']);
  expect(tested.join('')).toBe('abcdXe');
});
