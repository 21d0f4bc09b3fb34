import { expect, test } from 'vitest';
import { checkStoryForm } from '../../testing/fixtures/ui/story-form.ts';

const nodes = ['node1', 'node2', 'node3', 'node4', 'node5', 'node6'];
const tasks = nodes.map((_, index) => `web.${index + 1}`);
const quorum = { reachable: 4, total: 7, needed: 4 };
const recap = (outcome) => ({ is: 'recap', seconds: 12, outcome });
const loss = { is: 'nodes', down: { nodes }, moved: [{}], election: { leader: 'node7' }, hasRecovered: true };

test.each([
  ...['leader', 'manager', 'worker'].map((role) => ({ is: 'failed', nodes, role, quorum, leader: 'node7' })),
  { is: 'election', candidates: nodes, needed: 4 },
  { is: 'split-vote', term: 3, needed: 4, awaited: nodes },
  { is: 'split-vote', term: 3, needed: 4, awaited: [], behind: 'node1' },
  { is: 'split-vote', term: 3, needed: 4, awaited: [], ignoredBy: nodes },
  { is: 'heartbeats', node: 'node1', isOldEntry: true },
  { is: 'down', node: 'node1', tasks, isOldEntry: true },
  { is: 'quorum-lost', nodes, quorum },
  { is: 'healed', nodes, ahead: { node: 'node1' } },
  { is: 'recovering', tasks, isHeld: true, isDelayed: true },
  { is: 'checking', tasks },
  { is: 'task-failed', task: 'web.1', node: 'node1', exitCode: 137 },
  recap(loss),
  recap({ is: 'nodes', returned: nodes.map((name) => ({ name })), interrupted: nodes }),
  recap({ is: 'quorum', quorum, locked: nodes }),
  recap({ is: 'update', service: 'web', image: 'nginx', result: 'rolled-back', keepsImage: true, skipped: nodes }),
])('the longest form of $is is brief', (phase) => {
  expect(() => checkStoryForm(phase)).not.toThrow();
});
