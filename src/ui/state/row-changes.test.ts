import { expect, it } from 'vitest';
import { changedRows } from './row-changes.ts';

const [a, b, c, d] = [{ id: 'a' }, { id: 'b' }, { id: 'c' }, { id: 'd' }];

it('reports only the rows that were removed, replaced or added', () => {
  const newC = { id: 'c', changed: true };
  expect(changedRows([a, b, c], [a, newC, d])).toEqual({ gone: [b, c], come: [newC, d] });
  expect(changedRows([a, b], [a, b])).toEqual({ gone: [], come: [] });
});

it('reports a row that is out of order as gone and come', () => {
  expect(changedRows([a, b, c], [b, a, c])).toEqual({ gone: [a, c], come: [a, c] });
});
