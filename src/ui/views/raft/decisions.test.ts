import { expect, it } from 'vitest';
import { decisionsOf } from './decisions.ts';

it('does not let the later messages of a round hide an overwritten entry', () => {
  const append = (index, stored, deleted) => {
    const decision = { code: 'log-match', previous: { index, term: 2 }, stored, deleted, commit: 26 };
    return { from: 'node5', type: 'append', at: 9, term: 5, termBefore: 5, decision };
  };
  const raft = { arrivals: [append(26, 2, 1), append(28, 1, 0), append(29, 0, 0)] };
  expect(decisionsOf({ name: 'node2', raft }, { movedAt: 9 }, 9).map(({ short }) => short)).toEqual([
    '1 entry overwritten',
  ]);
});

it('stops saying that an entry is missing once it has arrived', () => {
  const decision = { code: 'log-mismatch', previous: { index: 45, term: 2 }, own: { index: 0, term: 0 } };
  const arrivals = [{ from: 'node1', type: 'append', at: 9, term: 2, termBefore: 2, decision }];
  const said = (commitIndex) => decisionsOf({ name: 'node4', raft: { term: 2, arrivals, commitIndex } }, null, 10);
  expect(said(0)).toHaveLength(1);
  expect(said(45)).toEqual([]);
});
