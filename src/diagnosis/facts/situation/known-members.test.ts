import { expect, test } from 'vitest';
import { listsAsMember } from './known-members.ts';

test('a manager knows its members, and anyone while it has no list', () => {
  const knowsNode3 = (members) => listsAsMember({ raft: { members } }, { name: 'node3' });
  expect([['node1', 'node3'], ['node1', 'node2'], []].map(knowsNode3)).toEqual([true, false, true]);
});
