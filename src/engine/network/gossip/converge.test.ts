import { describe, expect, it } from 'vitest';
import { GOSSIP_PORT } from '../../../protocol/swarm-ports.ts';
import { endpoint, GossipCluster } from '../../../testing/fixtures/network/gossip-cluster.ts';
import type { Envelope } from '../../hardware/hardware.ts';
import { shareMembership } from './converge.ts';

const SIZE = 40;

function converged(): GossipCluster {
  const cluster = new GossipCluster(SIZE).start();
  for (const node of cluster.nodes) {
    node.setKeys([1], 1);
    node.join('n');
  }
  shareMembership(cluster.nodes);
  cluster.run(1);
  return cluster;
}

/** The distinct opinions that the other nodes have of node7. */
function opinions(cluster: GossipCluster): string[] {
  const others = cluster.nodes.map(({ self }) => self.machine).filter((machine) => machine !== 'node7');
  return [...new Set(others.map((machine) => cluster.opinion(machine, 'node7')))];
}

function sentDuring(cluster: GossipCluster, seconds: number): string[] {
  const kinds = new Set<string>();
  cluster.hardware.onSent = ({ kind }) => kinds.add(kind);
  cluster.run(seconds);
  return [...kinds];
}

describe('nodes that share a roster', () => {
  it('know every member without a record of their own', () => {
    for (const node of converged().nodes) {
      expect(node.peersOf('n')).toHaveLength(SIZE - 1);
      expect(node.state.membership.members.changes.size).toBe(0);
    }
  });

  it('send no probes or table syncs at rest', () => {
    expect(sentDuring(converged(), 120)).toEqual(['gossip.push-pull']);
  });

  it.each<[string, (cluster: GossipCluster) => void]>([
    ['loses power', ({ hardware }) => hardware.powerOff('node7')],
    ['is unplugged', ({ hardware }) => hardware.plug('node7', false)],
    ['is paused', ({ kernel }) => kernel.freeze('node7')],
    ['has another key', (cluster) => cluster.at('node7').setKeys([2], 2)],
    [
      'closes the gossip port',
      ({ hardware }) => {
        for (const protocol of ['tcp', 'udp'] as const)
          hardware.machine('node7').closedPorts.push({ port: GOSSIP_PORT, protocol });
      },
    ],
    [
      'loses all that it sends',
      ({ hardware }) => {
        for (let i = 1; i <= SIZE; i++) hardware.setLink('node7', `node${i}`, { loss: 1 });
      },
    ],
  ])('suspect a node that %s', (_, fault) => {
    const cluster = converged();
    fault(cluster);
    expect(cluster.until(() => cluster.opinion('node1', 'node7') === 'suspect', 15)).not.toBeNull();
  });

  it('hide the rows of a failed node, and restore them when it returns', () => {
    const cluster = converged();
    cluster.at('node7').putEndpoint('n', 'web.1', endpoint('web.1', '10.0.1.3'));
    cluster.run(3);
    expect(cluster.told).toHaveLength(SIZE);
    cluster.hardware.plug('node7', false);
    cluster.run(30);
    expect(opinions(cluster)).toEqual(['failed']);
    expect(cluster.sees('node30')).toBe('');
    expect(cluster.at('node30').doubted()).toMatchObject([{ machine: 'node7' }]);
    cluster.hardware.plug('node7', true);
    cluster.run(60);
    expect(opinions(cluster)).toEqual(['alive']);
    expect(cluster.sees('node30')).toBe('web.1');
  });

  it('learn a row again from gossip after they have discarded it', () => {
    const cluster = converged();
    cluster.at('node7').putEndpoint('n', 'web.1', endpoint('web.1', '10.0.1.3'));
    cluster.run(3);
    const node = cluster.at('node30');
    const entries = node.rows('n').map((what) => ({ what, cause: 0 }));
    node.leaveNetwork('n');
    node.join('n');
    expect(cluster.sees('node30')).toBe('');
    node.receive({ kind: 'gossip.table', payload: { network: 'n', entries } } as Envelope);
    expect(cluster.sees('node30')).toBe('web.1');
  });

  it('replace a restarted daemon, which learns every member again', () => {
    const cluster = converged();
    cluster.at('node7').halt();
    cluster.at('node7').start();
    cluster.run(10);
    expect(opinions(cluster)).toEqual(['left alive']);
    expect(cluster.at('node30').doubted()).toEqual([]);
    expect(cluster.at('node7').peersOf('n')).toHaveLength(SIZE - 1);
  });
});
