import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../protocol/events.ts';
import type { Names } from './facts.ts';
import { laneOf } from './lanes.ts';
import { sentenceText } from './sentences.ts';
import { decimalsFor, rateText, spanText, timeText } from './time-text.ts';

const names: Names = {
  task: (id) => ({ t1: 'web.6', '6knpmlu03a1glok6oid8kqezr': 'web.6' })[id],
  service: (id) => ({ s1: 'web' })[id],
  node: (id) => ({ n2: 'node2', n6: 'node6' })[id],
};
const event = (kind: string, data: TraceEvent['data'] = {}, change: Partial<TraceEvent> = {}): TraceEvent => ({
  id: 1,
  at: 0,
  kind,
  cause: 0,
  objects: [],
  data,
  ...change,
});

describe('sentences', () => {
  it.each<[string, TraceEvent]>([
    [
      'node1 refuses: name conflicts with an existing object.',
      event(
        'request.refused',
        { message: 'rpc error: code = AlreadyExists desc = name conflicts with an existing object' },
        { machine: 'node1' },
      ),
    ],
    [
      'node4 refuses: This node is not a swarm manager. Worker nodes cannot be used to view or modify cluster state.',
      event(
        'request.refused',
        {
          message: 'This node is not a swarm manager. Worker nodes cannot be used to view or modify cluster state.',
        },
        { machine: 'node4' },
      ),
    ],
    ['You cut the power of node6.', event('input.fault', { kind: 'power-off', machine: 'node6' })],
    ['You cut the way from node1 to node2.', event('input.fault', { kind: 'link-cut', from: 'node1', to: 'node2' })],
    [
      'You close port 4789/udp of node4. Packets of overlay networks to it die on the wire; what stays on one machine still arrives.',
      event('input.fault', { kind: 'port-close', machine: 'node4', port: 4789, protocol: 'udp' }),
    ],
    [
      'You ask localhost:5000 from node1. POST /.',
      event(
        'input.connection',
        { target: 'localhost:5000', protocol: 'tcp', method: 'POST', path: '/' },
        { machine: 'node1' },
      ),
    ],
    [
      'You ask node2:80 from outside.',
      event('input.connection', { target: 'node2:80', protocol: 'tcp', method: 'GET', path: '/' }),
    ],
    ['You ping db from node1.', event('input.connection', { target: 'db:0', protocol: 'icmp' }, { machine: 'node1' })],
    [
      'The request fails: timed out. It was dropped on node1, on the wire: port 4789/udp is closed on node4.',
      event('packet.failed', {
        reason: 'timed out',
        where: 'node1 wire',
        why: 'port closed',
        detail: 'port 4789/udp is closed on node4',
      }),
    ],
    ['You cause flood on node1.', event('input.fault', { kind: 'flood', machine: 'node1' })],
    [
      'You create a service.',
      event('input.request', { method: 'POST', path: '/services/create' }, { machine: 'node1' }),
    ],
    [
      'node3 wants to lead, term 7. It asks the other managers for their votes.',
      event('raft.state', { role: 'candidate', term: 7 }, { machine: 'node3' }),
    ],
    [
      'node4 says no to node3, term 7. Log behind: (6,43) < (6,44).',
      event('raft.vote', {
        voter: 'node4',
        candidate: 'node3',
        granted: false,
        term: 7,
        reason: 'log behind: (6,43) < (6,44)',
      }),
    ],
    [
      'node2 leads now, term 3. Its scheduler and orchestrators start.',
      event('manager.leader.started', { term: 3 }, { machine: 'node2' }),
    ],
    [
      'node6 is Down. Heartbeat failure.',
      event('node.state', { state: 'down', message: 'heartbeat failure' }, { objects: ['node:n6'] }),
    ],
    [
      'web.6 is Running on node2.',
      event('task.state', { state: 'running', hostname: 'node2' }, { objects: ['task:t1'] }),
    ],
    [
      'web.4 is Failed on node2. Task: non-zero exit (1).',
      event(
        'task.state',
        { state: 'failed', service: 'web', slot: 4, hostname: 'node2', err: 'task: non-zero exit (1)' },
        { objects: ['task:gone'] },
      ),
    ],
    [
      'web.6 goes to node2. Fewest web tasks.',
      event('scheduler.decision', { node: 'n2', explanation: 'fewest web tasks' }, { objects: ['task:t1'] }),
    ],
    ['web is created. 6 tasks are wanted.', event('service.created', { replicas: 6 }, { objects: ['service:s1'] })],
    ['node1 is cut off. No packet leaves or reaches it.', event('net.cable-cut', {}, { machine: 'node1' })],
    [
      'Moon phase changed on node1. phase full.',
      event('moon.phase-changed', { phase: 'full', deep: { no: 1 } }, { machine: 'node1' }),
    ],
    ['You change web.', event('input.request', { method: 'POST', path: '/services/s1/update' })],
    [
      'You ask node1: POST /volumes/prune',
      event('input.request', { method: 'POST', path: '/volumes/prune' }, { machine: 'node1' }),
    ],
    [
      'node2 wants to lead, term 3. It has heard no leader for 14.0 s and asks for votes.',
      event('raft.election.started', { term: 3, silentFor: 14.006541 }, { machine: 'node2' }),
    ],
    [
      'node2 wins the election, term 3. 2 of 3 votes: node2, node3.',
      event('raft.leader', { term: 3, votes: ['node2', 'node3'], members: 3 }, { machine: 'node2' }),
    ],
    [
      'web.6 is created. It replaces the one before: node node1 is down.',
      event('task.created', {
        service: 'web',
        slot: 6,
        why: 'replaces task 6knpmlu03a1glok6oid8kqezr: node node1 is down',
      }),
    ],
    [
      'web.1 is wanted Shutdown. Node node1 is down.',
      event('task.desired', { service: 'web', slot: 1, from: 'running', to: 'shutdown', why: 'node node1 is down' }),
    ],
    [
      'web.2 goes to node5. 5 nodes were fit for it. A tie goes to chance.',
      event('scheduler.decision', { service: 'web', slot: 2, node: 'node5', candidates: 5, tie: true }),
    ],
    ['web changes. 6 → 8 tasks.', event('service.updated', { name: 'web', replicas: { from: 6, to: 8 } })],
    [
      'web.2 ends on node5. Exit code 137.',
      event('container.exited', { name: 'web.2.ywjdf04r41laam20zzxs1h1hu', exitCode: 137 }, { machine: 'node5' }),
    ],
    [
      'Lost from node2 to node1: entries. node1 has no power.',
      event('net.dropped', { message: 'raft.append', to: 'node1', reason: 'node1 has no power' }, { machine: 'node2' }),
    ],
    ['node4 has been silent for three beats.', event('node.silent', { hostname: 'node4', periods: 3 })],
    [
      'node5 suspects that node4 has failed. No probe was answered, not even through others.',
      event('gossip.member.suspect', { name: '4bd1f702cf6a', machine: 'node4' }, { machine: 'node5' }),
    ],
    [
      'node5 tells the others of web.2. New, 10.0.0.9, ingress.',
      event(
        'gossip.endpoint',
        { what: 'new', own: true, name: 'web.2.uze4a4ua5eaj7o7ln7odq3h9p', address: '10.0.0.9', network: 'ingress' },
        { machine: 'node5' },
      ),
    ],
    [
      'The swarm has new settings. Autolock managers no → yes, task history limit 5 → 2.',
      event('cluster.updated', {
        rotated: [],
        taskHistoryLimit: { from: 5, to: 2 },
        autoLock: { from: false, to: true },
      }),
    ],
    [
      'The swarm has a new worker token. Nodes that have joined are not affected.',
      event('cluster.updated', { rotated: ['worker token'] }),
    ],
    [
      'node2 is locked. It takes no part until somebody gives it the key: docker swarm unlock',
      event('swarm.locked', {}, { machine: 'node2' }),
    ],
    [
      'node2 counts node6 among the managers no more.',
      event('raft.member.remove', { raftId: 'r6', nodeId: 'n6' }, { machine: 'node2' }),
    ],
    [
      'The update of web is paused. web.6 failed or ended too soon.',
      event('service.update-status', {
        service: 'web',
        state: 'paused',
        message: 'update paused due to failure or early termination of task 6knpmlu03a1glok6oid8kqezr',
      }),
    ],
    [
      'web goes back to what it was. You asked for it.',
      event('service.update-status', {
        service: 'web',
        state: 'rollback_started',
        message: 'manually requested rollback',
      }),
    ],
    [
      'web changes. nginx:1.25 → nginx:1.26.',
      event('service.updated', {
        name: 'web',
        image: { from: `nginx:1.25@sha256:${'0a'.repeat(32)}`, to: 'nginx:1.26' },
      }),
    ],
    [
      'You set the clock of node4 100 days ahead. Timers do not follow a jump; the times that it writes down do.',
      event('input.fault', { kind: 'clock-jump', machine: 'node4', seconds: 8_640_000 }),
    ],
    ['Something.', event('something')],
  ])('%s', (text, told) => {
    expect(sentenceText(told, names)).toBe(text);
  });
});

describe('lanes', () => {
  it.each([
    ['input.request', 'you'],
    ['raft.vote', 'raft'],
    ['manager.leader.started', 'raft'],
    ['machine.power-off', 'nodes'],
    ['scheduler.decision', 'scheduling'],
    ['task.state', 'tasks'],
    ['container.exited', 'runtime'],
    ['net.dropped', 'network'],
    ['unheard-of', 'nodes'],
  ])('%s belongs to %s', (kind, lane) => {
    expect(laneOf(kind)).toBe(lane);
  });
});

describe('times', () => {
  it.each([
    [56_620_000, 2, '0:56.62'],
    [0, 2, '0:00.00'],
    [-5, 0, '0:00'],
    [61_999_999, 2, '1:01.99'],
    [3_723_400_000, 1, '1:02:03.4'],
    [31_004_100, 4, '0:31.0041'],
  ])('%d µs with %d decimals: %s', (at, decimals, text) => {
    expect(timeText(at, decimals)).toBe(text);
  });
  it.each([
    [1, '×1'],
    [0.02, '×0.02'],
    [0.001, '×0.001'],
    [1000, '×1000'],
    [2.5, '×2.5'],
  ])('rate %d: %s', (rate, text) => {
    expect(rateText(rate)).toBe(text);
  });
  it.each([
    [350, '350 µs'],
    [1500, '1.5 ms'],
    [13_400_000, '13.4 s'],
    [125_000_000, '2 min 5 s'],
    [7_260_000_000, '2 h 1 min'],
    [90 * 86_400_000_000, '90 days'],
    [51 * 3_600_000_000, '2 days 3 h'],
  ])('span %d: %s', (span, text) => {
    expect(spanText(span)).toBe(text);
  });
  it('shows more decimals the slower time runs', () => {
    expect([1000, 10, 1, 0.01, 0.001, 0.000_05].map(decimalsFor)).toEqual([0, 1, 2, 3, 4, 6]);
  });
});
