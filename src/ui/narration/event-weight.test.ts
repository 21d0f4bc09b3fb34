import { expect, test } from 'vitest';
import { quorumVerdict } from './event-weight.ts';

const quorum = (up, total, leader) => ({
  members: Array.from({ length: total }, (_, index) => ({ machine: `node${index + 1}`, reachable: index < up })),
  needed: Math.floor(total / 2) + 1,
  leader,
});

test.each([
  [quorum(3, 3, 'node1'), 'Quorum: 3 of 3'],
  [quorum(4, 5, null), 'Quorum: 4 of 5, no leader'],
  [quorum(1, 3, null), 'No quorum: 1 of 3'],
  [null, 'No swarm yet'],
])('the quorum verdict %#: %s', (view, text) => {
  expect(quorumVerdict(view)).toBe(text);
});
