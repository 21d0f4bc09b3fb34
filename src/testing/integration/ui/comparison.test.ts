// @module-tag slow
/** Tests the described differences between two snapshots. */

import { describe, expect, it } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { createCluster } from '../../../images/clusters.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { differences, markTargetsOf } from '../../../ui/features/comparison/differences.ts';

const SECOND = 1_000_000;
const start = scenarioNamed('first-swarm')!;

function pictureAfter(seconds: number, act: (world: Cluster) => void = () => {}): Snapshot {
  const world = createCluster(start);
  act(world);
  world.advance(world.now + seconds * SECOND);
  return world.snapshot();
}

const rows = (left: Snapshot, right: Snapshot) =>
  differences(left, right).map(({ what, left: a, right: b }) => [what, a, b]);

describe('the differences', () => {
  it('are empty between a cluster and itself', () => {
    expect(rows(pictureAfter(5), pictureAfter(5))).toEqual([]);
  });

  it('match objects by name and mark them on both sides', () => {
    const [left, right] = [
      pictureAfter(30),
      pictureAfter(30, (world) => world.fault({ kind: 'power-off', machine: 'node4' })),
    ];
    const found = differences(left, right);
    expect(found.map(({ what }) => what)).toContain('node4');
    expect(found.find(({ what }) => what === 'node4')).toMatchObject({
      left: 'worker',
      right: 'worker, powered off, down',
    });
    expect(markTargetsOf(found, 'left').has('machine:node4')).toBe(true);
    expect(markTargetsOf(found, 'right').has('machine:node4')).toBe(true);
    const moved = found.find(({ what }) => /^web\.\d$/.test(what))!;
    expect(moved.left).toBe('running on node4');
    expect(moved.right).toMatch(/^running on node[1235]$/);
  });

  it('include Raft roles and where the logs diverge', () => {
    const left = pictureAfter(45, (world) => world.fault({ kind: 'power-off', machine: 'node5' }));
    const right = pictureAfter(45, (world) => world.fault({ kind: 'power-off', machine: 'node1' }));
    const found = differences(left, right);
    const leader = right.quorum!.leader!;
    expect(found.find(({ what }) => what === `Raft role of ${leader}`)).toMatchObject({
      left: 'follower',
      right: 'leader',
    });
    const log = found.find(({ what }) => what === 'Raft log')!;
    const [from] = log.left.split(':');
    expect(log.right.startsWith(`${from}: `)).toBe(true);
    expect(log.left).not.toBe(log.right);
    expect(markTargetsOf(found, 'left').has(`log:${from}`)).toBe(true);
    expect(markTargetsOf(found, 'right').has(`log:${from}`)).toBe(true);
  });

  it('include published ports, networks and load balancers', () => {
    const publishing = (mode: 'ingress' | 'host'): Snapshot => {
      const body = {
        Name: 'web',
        TaskTemplate: { ContainerSpec: { Image: 'nginx:1.27' } },
        Mode: { Replicated: { Replicas: 2 } },
        EndpointSpec: { Ports: [{ Protocol: 'tcp', PublishedPort: 80, TargetPort: 80, PublishMode: mode }] },
      };
      const requests = [{ method: 'POST', path: '/services/create', body }] as const;
      const world = createCluster({ ...start, services: [], requests });
      world.advance(world.now + 15 * SECOND);
      return world.snapshot();
    };
    const [left, right] = [publishing('ingress'), publishing('host')];
    const found = differences(left, right);
    const port = found.find(({ what }) => what === 'Port 80')!;
    expect(port.left).toBe('open on every node');
    expect(port.right).toMatch(/^node\d, node\d \(host mode\)$/);
    const ports = (side: 'left' | 'right') =>
      [...markTargetsOf(found, side)].filter((mark) => mark.startsWith('port:')).length;
    expect([ports('left'), ports('right')]).toEqual([5, 2]);
  });

  it('include the quorum and the leader', () => {
    const left = pictureAfter(9);
    const right = pictureAfter(9, (world) => {
      world.fault({ kind: 'power-off', machine: 'node1' });
      world.fault({ kind: 'power-off', machine: 'node2' });
    });
    expect(rows(left, right).slice(0, 2)).toEqual([
      ['Quorum', '3 of 3 managers, 2 needed', '1 of 3 managers, 2 needed'],
      ['Leader', 'node1', 'none'],
    ]);
  });
});

describe('the differences under several faults', () => {
  const calm = pictureAfter(1);
  const faulted = (seconds: number, kind: 'power-off' | 'cable-cut', ...machines: string[]): Snapshot =>
    pictureAfter(seconds, (world) => {
      for (const machine of machines) world.fault({ kind, machine });
    });
  const rightSide = (right: Snapshot) => Object.fromEntries(rows(calm, right).map(([what, , text]) => [what, text]));

  it('count no task on a dead node as running, although no leader can record its end', () => {
    const lost = calm.tasks.filter(({ machine }) => machine === 'node1' || machine === 'node2');
    const said = rightSide(faulted(60, 'power-off', 'node1', 'node2'));
    expect(said.web).toBe(`${calm.tasks.length - lost.length} of ${calm.tasks.length} running`);
    expect(said[`web.${lost[0]!.slot}`]).toBe(`stopped on ${lost[0]!.machine}`);
  });

  it('name no leader that is cut off', () => {
    expect(rightSide(faulted(1, 'cable-cut', 'node1'))).toMatchObject({
      Quorum: '2 of 3 managers, 2 needed',
      Leader: 'none',
    });
  });

  it('call nothing absent only because no manager runs', () => {
    const said = rightSide(faulted(5, 'power-off', 'node1', 'node2', 'node3'));
    expect(said).toMatchObject({ Quorum: 'no manager is running', node1: 'manager, powered off' });
    expect(Object.values(said).join()).not.toMatch(/absent|not in the swarm/);
  });
});
