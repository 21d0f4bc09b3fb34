import { describe, expect, it } from 'vitest';
import { scenarioOfSize } from '../../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { seconds } from '../../../engine/kernel/time.ts';
import { createCluster, restoreCluster } from '../../../images/clusters.ts';
import type { Fault } from '../../../protocol/faults.ts';

const NODES = 12;

function resting(): Cluster {
  const cluster = createCluster({ ...scenarioOfSize(NODES, 0), prebuilt: true });
  cluster.advance(cluster.now + seconds(10));
  return cluster;
}

/** Lets time pass, and counts the probe timers that fire. */
function probesDuring(cluster: Cluster, time: number): number {
  const until = cluster.now + seconds(time);
  let probes = 0;
  while (cluster.kernel.runNext(until)) if (cluster.kernel.lastKind === 'gossip.probe') probes++;
  return probes;
}

function opinionOfNode9(cluster: Cluster): string[] {
  const { db } = cluster.machine('node1')!.network;
  return db
    .members()
    .filter(({ machine }) => machine === 'node9')
    .map(({ state }) => state);
}

describe('the probes of a prebuilt cluster', () => {
  it('pause at rest', () => {
    expect(probesDuring(resting(), 60)).toBe(0);
  });

  it.each<Fault>([
    { kind: 'power-off', machine: 'node9' },
    { kind: 'daemon-pause', machine: 'node9' },
  ])('resume and notice $kind, also after a checkpoint', (fault) => {
    const original = resting();
    const restored = restoreCluster(original.checkpoint());
    for (const cluster of [original, restored]) {
      cluster.fault(fault);
      expect(probesDuring(cluster, 1)).toBe(NODES - 1);
      probesDuring(cluster, 20);
      expect(opinionOfNode9(cluster)).toEqual(['failed']);
    }
    expect(restored.eventHash).toBe(original.eventHash);
  });

  it('pause again once a lost node is known to have failed, and accept it when it returns', () => {
    const cluster = resting();
    cluster.fault({ kind: 'power-off', machine: 'node9' });
    probesDuring(cluster, 40);
    expect(probesDuring(cluster, 10)).toBe(0);
    cluster.fault({ kind: 'power-on', machine: 'node9' });
    probesDuring(cluster, 20);
    expect(opinionOfNode9(cluster)).toEqual(['left', 'alive']);
  });

  it('keep running while a node is only paused', () => {
    const cluster = resting();
    cluster.fault({ kind: 'daemon-pause', machine: 'node9' });
    probesDuring(cluster, 40);
    expect(probesDuring(cluster, 10)).toBeGreaterThan(NODES);
  });
});
