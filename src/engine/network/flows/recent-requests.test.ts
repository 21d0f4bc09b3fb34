import { describe, expect, it } from 'vitest';
import type { RequestView } from '../../../protocol/network-view.ts';
import { NetworkWorld, outside } from '../../../testing/fixtures/network-world.ts';
import { httpGet } from '../../runtime/sockets.ts';
import { MAX_RECENT_REQUESTS } from './recent-requests.ts';

function clusterWithClients(host: string, port = 80): NetworkWorld {
  const world = new NetworkWorld(3);
  world.service('web', { replicas: 3, publish: ['80:80'] });
  const targets = [{ host, port, protocol: 'tcp' as const }];
  world.cluster.fabric.startLoad({ origin: outside, targets, payload: httpGet(host), perSecond: 10, timeout: 500_000 });
  return world;
}

const requestsOf = (world: NetworkWorld): readonly RequestView[] => world.cluster.snapshot().network?.requests ?? [];

describe('the recent requests', () => {
  it('name the node that was dialled and the container that answered, and are bounded', () => {
    const world = clusterWithClients('node2');
    world.run(3);
    const requests = requestsOf(world);
    expect(requests).toHaveLength(MAX_RECENT_REQUESTS);
    for (const request of requests)
      expect(request).toMatchObject({ kind: 'load', title: 'GET /', entry: 'node2', entered: true, status: 200 });
    const answered = world.cluster.snapshot().network!.loads[0]!.byContainer;
    expect(new Set(requests.map(({ server }) => server?.container))).toEqual(new Set(Object.keys(answered)));
  });

  it('move on, and leave an earlier snapshot as it was', () => {
    const world = clusterWithClients('node2');
    world.run(3);
    const earlier = requestsOf(world);
    const ids = earlier.map(({ id }) => id);
    expect(requestsOf(world)).toBe(earlier);
    world.run(30);
    expect(requestsOf(world).map(({ id }) => id - 300)).toEqual(ids);
    expect(earlier.map(({ id }) => id)).toEqual(ids);
    expect(world.cluster.fabric.state.requests.list.length).toBeLessThan(100);
  });

  it('show that a request never entered a node without power', () => {
    const world = clusterWithClients('node3');
    world.cluster.fault({ kind: 'power-off', machine: 'node3' });
    world.run(2);
    expect(requestsOf(world).at(-1)).toMatchObject({ entry: 'node3', entered: false, failure: 'timed out' });
  });

  it('show towards which node a request was lost in the routing mesh', () => {
    const world = clusterWithClients('node2');
    world.cluster.fault({ kind: 'power-off', machine: 'node3' });
    world.run(2);
    const lost = requestsOf(world).find(({ failure }) => failure !== null);
    expect(lost).toMatchObject({ entry: 'node2', entered: true, server: null, lostTowards: 'node3' });
  });

  it('end at the node that refuses an unpublished port', () => {
    const world = clusterWithClients('node2', 81);
    world.run(1);
    expect(requestsOf(world).at(-1)).toMatchObject({ entered: true, lostTowards: null, failure: 'connection refused' });
  });
});
