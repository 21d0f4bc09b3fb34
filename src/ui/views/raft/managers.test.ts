import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { Cluster } from '../../../engine/cluster.ts';
import { managersOf } from './managers.ts';

test('a powered-off manager is shown only while it is a member of the Raft group', () => {
  const cluster = Cluster.create(scenarioNamed('first-swarm'));
  cluster.fault({ kind: 'power-off', machine: 'node3' });
  const { machines, quorum } = cluster.snapshot();
  const namesWith = (group: typeof quorum) => managersOf({ machines, quorum: group }).map(({ name }) => name);
  const members = quorum!.members.filter(({ machine }) => machine !== 'node3');
  expect(namesWith(quorum)).toEqual(['node1', 'node2', 'node3']);
  expect(namesWith(null)).toEqual(['node1', 'node2', 'node3']);
  expect(namesWith({ ...quorum!, members })).toEqual(['node1', 'node2']);
});
