import { describe, expect, it } from 'vitest';
import { endpoint, GossipCluster } from '../../../testing/fixtures/network/gossip-cluster.ts';

const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `node${i + 1}`);

function joined(count: number, seed = 1): GossipCluster {
  const cluster = new GossipCluster(count, seed).start();
  cluster.run(2);
  for (const node of cluster.nodes) node.join('n');
  cluster.run(2);
  return cluster;
}

function closeGossipPort({ hardware }: GossipCluster, name: string): void {
  for (const protocol of ['tcp', 'udp'] as const) hardware.machine(name).closedPorts.push({ port: 7946, protocol });
}

/** Cuts a node's power. Returns the seconds until node1 marks it as failed. */
function timeToDetect(cluster: GossipCluster, name: string): number | null {
  cluster.hardware.powerOff(name);
  cluster.at(name).halt();
  return cluster.until(() => cluster.opinion('node1', name) === 'failed', 40);
}

describe('membership', () => {
  it.each([2, 3, 5, 20, 50])('%i nodes that know only the first one discover each other within seconds', (count) => {
    const cluster = new GossipCluster(count).start();
    cluster.run(count < 50 ? 2 : 4);
    for (const of of names(count))
      expect(
        names(count).filter((about) => cluster.opinion(of, about) !== 'alive'),
        of,
      ).toEqual([]);
  });

  it('names nodes with 12 hex digits, new at each start of the daemon', () => {
    const cluster = joined(3);
    const before = cluster.at('node2').name;
    expect(before).toMatch(/^[0-9a-f]{12}$/);
    cluster.at('node2').halt();
    cluster.at('node2').start();
    cluster.run(3);
    expect(cluster.at('node2').name).not.toBe(before);
    expect(cluster.opinion('node1', 'node2')).toBe('left alive');
  });

  it.each([3, 5, 7, 20])('in a cluster of %i, every node marks a dead node as failed after 4 to 12 s', (count) => {
    for (const seed of [1, 2, 3]) {
      const cluster = joined(count, seed);
      cluster.hardware.powerOff('node3');
      cluster.at('node3').halt();
      const others = names(count).filter((name) => name !== 'node3');
      const took = cluster.until(() => others.every((of) => cluster.opinion(of, 'node3') === 'failed'), 40);
      expect(took, `seed ${seed}`).toBeGreaterThan(4);
      expect(took, `seed ${seed}`).toBeLessThan(12);
    }
  });

  it('does not suspect a node whose packets are lost now and then', () => {
    const cluster = joined(5);
    for (const from of names(5))
      for (const to of names(5)) if (from !== to) cluster.hardware.setLink(from, to, { loss: 0.1 });
    cluster.run(300);
    for (const of of names(5)) for (const about of names(5)) expect(cluster.opinion(of, about)).toBe('alive');
  });

  it('keeps nodes alive over TCP while only 7946/udp is closed', () => {
    const cluster = joined(4);
    cluster.hardware.machine('node2').closedPorts = [{ port: 7946, protocol: 'udp' }];
    cluster.run(120);
    expect(cluster.opinion('node1', 'node2')).toMatch(/alive|suspect/);
  });

  it('revives a node behind a closed port 7946 for a few seconds at each of its own syncs', () => {
    const cluster = joined(4);
    closeGossipPort(cluster, 'node2');
    const until = (state: string): number => cluster.until(() => cluster.opinion('node1', 'node2') === state, 60)!;
    expect(until('failed')).toBeLessThan(8);
    until('alive');
    const present = until('failed');
    expect(present).toBeGreaterThan(4);
    expect(present).toBeLessThan(8);
    expect(present + until('alive')).toBeCloseTo(30, 0);
  });

  it.each([
    { pause: 5, least: 25, most: 27 },
    { pause: 31, least: 5, most: 7 },
  ])('the last of 4 nodes takes $least s to detect a failure $pause s after two others', ({ pause, least, most }) => {
    const cluster = joined(4);
    timeToDetect(cluster, 'node4');
    timeToDetect(cluster, 'node3');
    cluster.run(pause);
    const took = timeToDetect(cluster, 'node2');
    expect(took).toBeGreaterThanOrEqual(least);
    expect(took).toBeLessThan(most);
  });

  it('does not count the old name of a node that returns long after it failed', () => {
    const cluster = joined(3);
    timeToDetect(cluster, 'node3');
    cluster.run(60);
    cluster.hardware.powerOn('node3');
    cluster.hardware.machine('node3').listening = true;
    cluster.at('node3').start();
    cluster.run(3);
    expect(timeToDetect(cluster, 'node2')).toBeLessThan(8);
  });

  it('removes a node that leaves gracefully at once', () => {
    const cluster = joined(5);
    cluster.at('node4').leave();
    expect(cluster.until(() => names(3).every((of) => cluster.opinion(of, 'node4') === 'left'), 5)).toBeLessThan(2);
  });

  it('rediscovers a disconnected node within seconds', () => {
    const cluster = joined(5);
    cluster.hardware.machine('node5').cable = false;
    cluster.run(30);
    expect(cluster.opinion('node1', 'node5')).toBe('failed');
    expect(cluster.opinion('node5', 'node1')).toBe('failed');
    cluster.hardware.machine('node5').cable = true;
    const all = (): boolean =>
      names(5).every((of) => names(5).every((about) => cluster.opinion(of, about) === 'alive'));
    expect(cluster.until(all, 30)).toBeLessThan(10);
  });

  it('separates into two halves during a partition and merges afterwards', () => {
    const cluster = joined(6);
    const halves = [names(3), ['node4', 'node5', 'node6']];
    const cut = (is: boolean): void => {
      for (const a of halves[0]!)
        for (const b of halves[1]!) {
          cluster.hardware.setLink(a, b, { cut: is });
          cluster.hardware.setLink(b, a, { cut: is });
        }
    };
    cut(true);
    cluster.run(40);
    expect(cluster.opinion('node1', 'node5')).toBe('failed');
    expect(cluster.opinion('node1', 'node2')).toBe('alive');
    cut(false);
    cluster.run(20);
    for (const of of names(6))
      for (const about of names(6)) expect(cluster.opinion(of, about), `${of} ${about}`).toBe('alive');
  });
});

describe('tables', () => {
  it.each([2, 5, 50])('a row reaches all %i nodes of the network in well under a second or two', (count) => {
    const cluster = joined(count);
    cluster.at('node1').putEndpoint('n', 'web.1', endpoint('web.1', '10.0.1.3'));
    expect(cluster.until(() => names(count).every((name) => cluster.sees(name) === 'web.1'), 10)).toBeLessThan(1.5);
  });

  it('only nodes in the network receive it', () => {
    const cluster = new GossipCluster(4).start();
    cluster.run(1);
    for (const name of ['node1', 'node2']) cluster.at(name).join('n');
    cluster.run(1);
    cluster.at('node1').putEndpoint('n', 'web.1', endpoint('web.1', '10.0.1.3'));
    cluster.run(60);
    expect(names(4).map((name) => cluster.sees(name))).toEqual(['web.1', 'web.1', '', '']);
    cluster.at('node4').join('n');
    expect(
      cluster.until(() => cluster.sees('node4') === 'web.1', 5),
      'a bulk sync on joining',
    ).toBeLessThan(0.1);
  });

  it('a newer row replaces an older one, whichever node relays it', () => {
    const cluster = joined(4);
    const { nodes } = cluster;
    nodes[0]!.putEndpoint('n', 'web.1', endpoint('web.1', '10.0.1.3'));
    cluster.run(1);
    nodes[0]!.putEndpoint('n', 'web.1', endpoint('web.1', '10.0.1.3', { serviceDisabled: true }));
    cluster.run(1);
    expect(cluster.sees('node4')).toBe('web.1(off)');
    nodes[0]!.remove('n', 'endpoint_table', 'web.1');
    cluster.run(1);
    expect(names(4).map((name) => cluster.sees(name))).toEqual(['', '', '', '']);
    cluster.run(60);
    expect(cluster.sees('node2'), 'no bulk sync brings it back').toBe('');
  });

  it('hides the rows of a failed node, and shows them again when it returns', () => {
    const cluster = joined(5);
    cluster.at('node5').putEndpoint('n', 'web.5', endpoint('web.5', '10.0.1.5'));
    cluster.run(1);
    expect(cluster.sees('node1')).toBe('web.5');
    cluster.hardware.machine('node5').cable = false;
    cluster.run(20);
    expect(cluster.sees('node1')).toBe('');
    cluster.hardware.machine('node5').cable = true;
    cluster.run(15);
    expect(cluster.sees('node1')).toBe('web.5');
    expect(cluster.told.filter((line) => line.startsWith('node1'))).toEqual([
      'node1 +web.5',
      'node1 -web.5',
      'node1 +web.5',
    ]);
  });

  it('drops the rows of a node that leaves, or leaves the network', () => {
    const cluster = joined(4);
    cluster.at('node3').putEndpoint('n', 'web.3', endpoint('web.3', '10.0.1.3'));
    cluster.at('node4').putEndpoint('n', 'web.4', endpoint('web.4', '10.0.1.4'));
    cluster.run(1);
    cluster.at('node3').leaveNetwork('n');
    cluster.at('node4').leave();
    cluster.run(3);
    expect(cluster.sees('node1')).toBe('');
  });

  it('a node that missed another leaving and rejoining a network learns which rows are gone', () => {
    const cluster = joined(4);
    cluster.at('node3').putEndpoint('n', 'old', endpoint('old', '10.0.1.3'));
    cluster.run(1);
    cluster.hardware.machine('node1').cable = false;
    cluster.at('node3').leaveNetwork('n');
    cluster.run(1);
    cluster.at('node3').join('n');
    cluster.at('node3').putEndpoint('n', 'new', endpoint('new', '10.0.1.4'));
    cluster.run(20);
    cluster.hardware.machine('node1').cable = true;
    cluster.run(90);
    expect(names(4).map((name) => cluster.sees(name))).toEqual(['new', 'new', 'new', 'new']);
  });

  it('bulk syncs heal what gossip lost, within half a minute or so', () => {
    const cluster = joined(5);
    cluster.hardware.machine('node2').closedPorts = [{ port: 7946, protocol: 'udp' }];
    cluster.at('node1').putEndpoint('n', 'web.1', endpoint('web.1', '10.0.1.3'));
    cluster.run(5);
    expect(cluster.sees('node2')).toBe('');
    expect(cluster.until(() => cluster.sees('node2') === 'web.1', 120)).not.toBeNull();
  });

  it('a node behind a closed port 7946 keeps the rows that it has, and learns no others', () => {
    const cluster = joined(3);
    for (const name of names(3)) cluster.at(name).putEndpoint('n', `on-${name}`, endpoint(`on-${name}`, '10.0.1.3'));
    cluster.run(1);
    closeGossipPort(cluster, 'node2');
    cluster.run(15);
    expect(cluster.sees('node1')).toBe('on-node1 on-node3');
    cluster.at('node1').remove('n', 'endpoint_table', 'on-node1');
    cluster.at('node1').putEndpoint('n', 'new', endpoint('new', '10.0.1.4'));
    expect(cluster.until(() => cluster.sees('node2') !== 'on-node1 on-node2 on-node3', 100)).toBeNull();
    cluster.hardware.machine('node2').closedPorts = [];
    expect(cluster.until(() => cluster.sees('node2') === 'new on-node2 on-node3', 31)).not.toBeNull();
  });

  it('forgets deleted rows after half an hour', () => {
    const cluster = joined(3);
    cluster.at('node1').putEndpoint('n', 'a', endpoint('a', '10.0.1.3'));
    cluster.run(1);
    cluster.at('node1').remove('n', 'endpoint_table', 'a');
    cluster.run(20 * 60);
    expect(cluster.at('node2').state.tables.get('n')!.entries.size).toBe(1);
    cluster.run(42 * 60);
    expect(cluster.at('node2').state.tables.get('n')!.entries.size).toBe(0);
  });

  it('sends no gossip while nothing changes', () => {
    const cluster = joined(5);
    cluster.run(10);
    const before = cluster.kernel.state.executed;
    cluster.run(100);
    const perNodeAndSecond = (cluster.kernel.state.executed - before) / 500;
    expect(perNodeAndSecond).toBeLessThan(3.5);
  });
});
