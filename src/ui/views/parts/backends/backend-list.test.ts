import { expect, it } from 'vitest';
import { rowsThatFit } from './backend-list.tsx';

it('leaves out a removed backend before a live one', () => {
  const rows = (['removed', 'serving', 'dead'] as const).map((state) => ({ task: state, name: state, state }));
  expect(rowsThatFit(rows, 2)).toEqual(rows.slice(1));
});
