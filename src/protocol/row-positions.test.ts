import { expect, it } from 'vitest';
import { mergeRows } from './apply-delta.ts';
import { rowWith } from './row-positions.ts';

interface Row {
  id: string;
  value: number;
}
const idOf = ({ id }: Row): string => id;
const row = (id: string, value = 0): Row => ({ id, value });
const valueIn = (rows: readonly Row[], id: string) => rowWith(rows, idOf, id)?.value;

it("finds each table's own rows, in a table and in all its successors", () => {
  const first = [row('a'), row('b'), row('c')];
  const second = mergeRows(first, idOf, [row('b', 2), row('d', 4)], undefined);
  const third = mergeRows(second, idOf, [row('d', 5)], ['a']);
  expect(['a', 'b', 'd'].map((id) => valueIn(first, id))).toEqual([0, 0, undefined]);
  expect(['a', 'b', 'd'].map((id) => valueIn(second, id))).toEqual([0, 2, 4]);
  expect(['a', 'b', 'd'].map((id) => valueIn(third, id))).toEqual([undefined, 2, 5]);
});

it('derives a second successor from the same table', () => {
  const first = [row('a')];
  mergeRows(first, idOf, [row('b', 2)], undefined);
  const other = mergeRows(first, idOf, [row('c', 3), row('b', 7)], undefined);
  expect(other.map(({ id, value }) => `${id}${value}`)).toEqual(['a0', 'c3', 'b7']);
});

it('agrees with a linear search', () => {
  let dice = 7;
  const roll = (sides: number): number => {
    dice = (Math.imul(dice, 1103515245) + 12345) >>> 0;
    return (dice >>> 8) % sides;
  };
  let rows: Row[] = [];
  const plain = new Map<string, number>();
  for (let step = 0; step < 500; step++) {
    const changed = Array.from({ length: roll(4) }, () => row(`r${roll(40)}`, step));
    const removed = [...plain.keys()].filter(() => roll(20) === 0);
    for (const id of removed) plain.delete(id);
    for (const { id, value } of changed) plain.set(id, value);
    rows = mergeRows(rows, idOf, changed, removed);
    for (let id = 0; id < 40; id++) expect(valueIn(rows, `r${id}`)).toBe(plain.get(`r${id}`));
  }
});
