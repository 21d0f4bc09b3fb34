import { expect, test, vi } from 'vitest';
import { RowFilter } from './row-filter.ts';

const [one, two, three, four] = [1, 2, 3, 4].map((value) => ({ value }));

test('only the rows that have changed or moved are tested again', () => {
  const filter = new RowFilter();
  const isEven = vi.fn(({ value }) => value % 2 === 0);
  expect(filter.select([one, two, three], isEven)).toEqual([two]);
  isEven.mockClear();
  expect(filter.select([one, two, four], isEven)).toEqual([two, four]);
  expect(isEven.mock.calls).toEqual([[four]]);
  expect(filter.select([two, three], isEven)).toEqual([two]);
  expect(filter.select([], isEven)).toEqual([]);
});

test('all rows are tested again when an input has changed', () => {
  const filter = new RowFilter();
  const rows = [one, two, three];
  const above = (limit) => filter.select(rows, ({ value }) => value > limit, [limit]);
  expect(above(1)).toBe(above(1));
  expect(above(2)).toEqual([three]);
  expect(above(0)).toEqual(rows);
});
