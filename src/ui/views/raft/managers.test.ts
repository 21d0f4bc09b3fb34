import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { createCluster } from '../../../images/clusters.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { managersOf } from './managers.ts';
import { raftStatus } from './status-text.ts';

test('a powered-off manager is shown only while it is a member of the Raft group', () => {
  const cluster = createCluster(scenarioNamed('first-swarm'));
  cluster.fault({ kind: 'power-off', machine: 'node3' });
  const { machines, quorum } = cluster.snapshot();
  const namesWith = (group: typeof quorum) => managersOf({ machines, quorum: group }).map(({ name }) => name);
  const members = quorum!.members.filter(({ machine }) => machine !== 'node3');
  expect(namesWith(quorum)).toEqual(['node1', 'node2', 'node3']);
  expect(namesWith(null)).toEqual(['node1', 'node2', 'node3']);
  expect(namesWith({ ...quorum!, members })).toEqual(['node1', 'node2']);
});

test.each<[Fault, string[]]>([
  [{ kind: 'power-off', machine: 'node4' }, ['node1', 'node2', 'node3']],
  [{ kind: 'link-cut', from: 'node2', to: 'node3' }, ['node1', 'node2', 'node3']],
  [{ kind: 'power-off', machine: 'node3' }, ['node1', 'node2']],
  [{ kind: 'daemon-stop', machine: 'node3' }, ['node1', 'node2']],
  [{ kind: 'daemon-pause', machine: 'node3' }, ['node1', 'node2']],
  [{ kind: 'cable-cut', machine: 'node3' }, ['node1', 'node2']],
  [{ kind: 'link-cut', from: 'node3', to: 'node1' }, ['node1', 'node2']],
  [{ kind: 'link-clog', from: 'node1', to: 'node3' }, ['node1', 'node2']],
  [{ kind: 'cable-cut', machine: 'node1' }, ['node1']],
  [{ kind: 'partition', machines: ['node1'] }, ['node1']],
])('at the moment of %j, the leader is in contact with %j', (fault, names) => {
  const cluster = createCluster(scenarioNamed('first-swarm'));
  cluster.fault(fault);
  const snapshot = cluster.snapshot();
  const { yes } = raftStatus(managersOf(snapshot), snapshot, snapshot.now).tally;
  expect(yes.toSorted()).toEqual(names);
});

test('a candidate counts its own vote before that is on its disk, as its ring does', () => {
  const snapshot = createCluster(scenarioNamed('first-swarm')).snapshot();
  const machines = snapshot.machines.map(({ raft, ...machine }) => ({
    ...machine,
    raft: raft && ({ ...raft, role: machine.name === 'node2' ? 'candidate' : 'follower', votesGranted: [] } as const),
  }));
  const managers = managersOf({ ...snapshot, machines });
  expect(raftStatus(managers, snapshot, snapshot.now).text).toBe('node2: 1 vote, needs 2');
});
