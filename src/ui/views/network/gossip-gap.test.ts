import { describe, expect, it } from 'vitest';
import type { BalancerView, EndpointView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { gapsOf } from '../shared/backends/gossip-gap.ts';
import { gapSentences } from './gossip-text.ts';

const endpoint = (task: string, machine: string, binding: EndpointView['binding'] = 'enabled'): EndpointView => ({
  container: `c-${task}`,
  machine,
  name: `web.${task}`,
  task,
  service: 'web',
  interfaces: [{ device: 'eth0', kind: 'overlay', network: 'ingress', networkName: 'ingress', address: '10.0.0.9' }],
  ports: [],
  binding,
});
const balancer = (machine: string, tasks: Record<string, number>): BalancerView => ({
  key: `${machine}/256`,
  machine,
  mark: 256,
  network: 'ingress',
  service: 'web',
  name: 'web',
  virtualIp: '10.0.0.5',
  ports: [],
  destinations: Object.entries(tasks).map(([task, weight]) => ({
    endpoint: `e-${task}`,
    name: `web.${task}.${'x'.repeat(25)}`,
    address: '',
    weight,
    task,
  })),
});
const snapshotOf = (balancers: BalancerView[], endpoints: EndpointView[], off: string[] = []): Snapshot =>
  ({
    machines: ['node1', 'node2', 'node3'].map((name) => ({ name, power: !off.includes(name) })),
    network: { balancers, endpoints },
  }) as unknown as Snapshot;

const both = [endpoint('1', 'node1'), endpoint('2', 'node2')];

describe("a load balancer's knowledge", () => {
  it.each<[string, Snapshot, string[]]>([
    ['has no gap when it lists exactly the running tasks', snapshotOf([balancer('node1', { 1: 1, 2: 1 })], both), []],
    [
      'is stale for a task that is gone',
      snapshotOf([balancer('node1', { 1: 1, 2: 1, 3: 1 }), balancer('node2', { 1: 1, 2: 1 })], both),
      ['node1 still sends requests to a container of web.3 that is gone.'],
    ],
    [
      'is stale on all other nodes when one is powered off',
      snapshotOf([balancer('node1', { 1: 1, 2: 1 }), balancer('node3', { 1: 1, 2: 1 })], both, ['node2']),
      ['2 nodes still send requests to a container of web.2 that is gone.'],
    ],
    [
      'lacks a task that gossip has not announced',
      snapshotOf([balancer('node1', { 1: 1 })], both),
      ['node1 does not know web.2 on node2.'],
    ],
    ['ignores destinations with weight 0', snapshotOf([balancer('node1', { 1: 1, 2: 1, 3: 0 })], both), []],
    [
      'does not miss a task that accepts no connections yet',
      snapshotOf([balancer('node1', { 1: 1 })], [endpoint('1', 'node1'), endpoint('2', 'node2', 'none')]),
      [],
    ],
    ['is ignored on a node without power', snapshotOf([balancer('node2', { 3: 1 })], both, ['node2']), []],
  ])('%s', (_name, snapshot, sentences) => {
    expect(gapSentences(snapshot)).toEqual(sentences);
  });

  it('identifies the stale endpoints and missing tasks', () => {
    const gap = gapsOf(snapshotOf([balancer('node1', { 1: 1, 3: 1 })], both)).get('node1/256')!;
    expect([...gap.stale]).toEqual(['e-3']);
    expect(gap.missing).toEqual(['2']);
  });
});
