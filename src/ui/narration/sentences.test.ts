import { describe, expect, it } from 'vitest';
import { laneOf } from '../../diagnosis/facts/lanes.ts';
import { testEvent as event } from '../../testing/fixtures/protocol/test-event.ts';
import { nameLookupOf, subjectsOf } from './event-subjects.ts';
import { sentenceText } from './sentences.ts';

const names = {
  task: (id) => ({ t1: 'web.6' })[id],
  service: (id) => ({ s1: 'web' })[id],
  node: (id) => ({ n6: 'node6' })[id],
};
const on = (machine) => ({ machine });
const ofTask = { objects: ['task:t1'] };
const longError = `rpc error: code = Unknown desc = ${'Something went wrong. '.repeat(20)}The cause is last`;

describe('sentences', () => {
  it.each([
    [
      'The secret pass was created. Every manager stores it. A worker receives it only with a task that uses it.',
      event('secret.created', { name: 'pass' }),
    ],
    [
      'The config site was created. Every manager stores it. A worker receives it only with a task that uses it.',
      event('config.created', { name: 'site' }),
    ],
    ['You powered off node6.', event('input.fault', { kind: 'power-off', machine: 'node6' })],
    [
      'You partitioned a, b, c and 2 more from the rest.',
      event('input.fault', { kind: 'partition', machines: [...'abcde'] }),
    ],
    [
      'You set the clock of node4 ahead by 1 h 0 min. This changes its timestamps, but not its timers.',
      event('input.fault', { kind: 'clock-jump', machine: 'node4', seconds: 3600 }),
    ],
    ['You pinged db from node1.', event('input.connection', { target: 'db:0', protocol: 'icmp' }, on('node1'))],
    [
      'You sent POST localhost:5000/vote from node1.',
      event(
        'input.connection',
        { target: 'localhost:5000', protocol: 'tcp', method: 'POST', path: '/vote' },
        on('node1'),
      ),
    ],
    [
      'The swarm was asked to update the service web.',
      event('input.request', { method: 'POST', path: '/services/s1/update' }),
    ],
    [
      'You sent POST /volumes/prune to node1.',
      event('input.request', { method: 'POST', path: '/volumes/prune' }, on('node1')),
    ],
    [
      'node1 is a candidate in term 2. It is the only manager, so its own vote is a majority.',
      event('raft.election.started', { term: 2, silentFor: 0, members: 1 }, on('node1')),
    ],
    // A manager that has just restarted has heard from nobody, but still needs a majority.
    [
      'node2 is a candidate in term 3. Its election timer ran out. It needs 2 of 3 votes.',
      event('raft.election.started', { term: 3, silentFor: 0, members: 3 }, on('node2')),
    ],
    [
      'node2 is a candidate in term 3. The leader has asked it to take over. It needs 2 of 3 votes.',
      event('raft.election.started', { term: 3, silentFor: 0, members: 3, isHandover: true }, on('node2')),
    ],
    [
      'node4 refused to vote for node2. The request is for term 8, but the voter is already in term 10.',
      event(
        'raft.vote',
        {
          voter: 'node4',
          candidate: 'node2',
          term: 10,
          granted: false,
          reasonCode: { code: 'stale-term', term: 8, current: 10 },
        },
        on('node4'),
      ),
    ],
    [
      'node4 refused to vote for node3 in term 7. It already voted for node2 in term 7.',
      event('raft.vote', {
        voter: 'node4',
        candidate: 'node3',
        term: 7,
        granted: false,
        reasonCode: { code: 'already-voted', member: 'node2', term: 7 },
      }),
    ],
    [
      'node2 removed node6 from its list of Raft members.',
      event('raft.member.remove', { raftId: 'r6', nodeId: 'n6' }, on('node2')),
    ],
    [
      'The task web.6 was created. It replaces the previous task. node1 is Down.',
      event(
        'task.created',
        { reasonCode: { code: 'replaces', task: 't0', because: { code: 'node-down', node: 'node1' } } },
        ofTask,
      ),
    ],
    [
      'The task web.6 will not be restarted.',
      event('task.left', { state: 'complete', condition: 'any', maxAttempts: 3 }, ofTask),
    ],
    [
      'node2 was asked to remove a network.',
      event('input.request', { method: 'DELETE', path: '/networks/bridge1' }, on('node2')),
    ],
    [
      'web.6 is Complete on node2. Exit code: 0.',
      event('task.state', { state: 'complete', hostname: 'node2', exitCode: 0 }, ofTask),
    ],
    [
      'The task web.6 will not be restarted. It has used all 3 restart attempts.',
      event('task.left', { state: 'failed', condition: 'any', maxAttempts: 3 }, ofTask),
    ],
    [
      'The scheduler assigned web.6 to node5. 1 node was eligible.',
      event('scheduler.decision', { node: 'node5', candidates: 1 }, ofTask),
    ],
    [
      'The service web has a new spec. Changes: image 1.25 to 1.26, replicas 6 to 8.',
      event('service.updated', {
        name: 'web',
        replicas: { from: 6, to: 8 },
        image: { from: `nginx:1.25@sha256:${'0a'.repeat(32)}`, to: 'nginx:1.26' },
      }),
    ],
    [
      'The update of web is paused. web.6 failed or ended early.',
      event('service.update-status', { service: 'web', state: 'paused', failedTask: 't1' }),
    ],
    [
      'The swarm was updated. The worker join token was rotated. Autolock managers: Off → On.',
      event('cluster.updated', { rotated: ['worker token'], autoLock: { from: false, to: true } }),
    ],
    [
      'The container web.2 exited on node5. Exit code: 137.',
      event('container.exited', { name: 'web.2.ywjdf04r41laam20zzxs1h1hu', exitCode: 137 }, on('node5')),
    ],
    [
      'A message from node2 to node1 was lost (AppendEntries). node1 is powered off.',
      event(
        'net.dropped',
        { message: 'raft.append', to: 'node1', reasonCode: { code: 'powered-off', node: 'node1' } },
        on('node2'),
      ),
    ],
    [
      'The request failed (Timed out). A firewall blocks port 4789/udp on node4.',
      event('packet.failed', {
        reason: 'timed out',
        why: 'port closed',
        detailCode: { code: 'port-closed', node: 'node4', port: 4789, protocol: 'udp' },
      }),
    ],
  ])('%s', (text, described) => {
    expect(sentenceText(described, names)).toBe(text);
  });

  it("quotes a long error of Docker's up to its cause, without gRPC's prefix", () => {
    const text = sentenceText(event('request.refused', { message: longError }, on('node1')), names);
    expect(text).toMatch(/^node1 rejected the request\. Error: Something went wrong\..*The cause is last$/);
  });
});

it.each([
  [{ service: 'web', slot: 2 }, 'web.2'],
  [{ service: 'agent', slot: 0 }, 'agent'],
  [{}, 'mmhmo3772rqw'],
])('names a deleted task from its event: %j', (data, name) => {
  const removed = event('task.removed', data, { objects: ['task:mmhmo3772rqwaaaaaaaaaaaaa'] });
  expect(subjectsOf(removed, nameLookupOf(null)).task).toBe(name);
});

it.each([
  ['input.request', 'you'],
  ['manager.leader.started', 'raft'],
  ['machine.power-off', 'nodes'],
  ['scheduler.decision', 'scheduling'],
  ['task.state', 'tasks'],
  ['volume.created', 'runtime'],
  ['net.dropped', 'network'],
])('%s belongs to the lane %s', (kind, lane) => {
  expect(laneOf(kind)).toBe(lane);
});
