/** "Continue in the simulator": the copy of a watched swarm keeps its outage, and says how it differs. */

import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../images/clusters.ts';
import { copyWatchedSwarm } from '../../../stacks/docker-output/copy-watched-swarm.ts';

const node = (name: string, role: string, state = 'ready', manager?: object) => ({
  ID: name,
  Spec: { Role: role },
  Description: { Hostname: name },
  Status: { State: state },
  ManagerStatus: manager,
});
const leader = node('a', 'manager', 'ready', { Leader: true, Reachability: 'reachable' });
const service = (Name: string, template: object = {}, container: object = {}) => ({
  Spec: {
    Name,
    TaskTemplate: { ContainerSpec: { Image: 'nginx:1.25', ...container }, ...template },
    Mode: { Replicated: { Replicas: 2 } },
  },
});

function copy(nodes: object[], services: object[] = []) {
  const lists: Record<string, object[]> = { '/nodes': nodes, '/services': services, '/networks': [] };
  return copyWatchedSwarm(async (path) => ({ status: 200, body: lists[path] }));
}

describe('the copy of a watched swarm', () => {
  it('keeps a Down worker down until it is powered on', async () => {
    const pinned = service('db', { Placement: { Constraints: ['node.hostname==b'] } });
    const { start, notes } = await copy([leader, node('b', 'worker', 'down')], [service('web'), pinned]);
    expect(notes).toEqual(['b is down or unreachable, so its copy starts powered off.']);
    const cluster = createCluster(start);
    const state = () => {
      const { nodes, services } = cluster.snapshot();
      return [
        ...nodes.map(({ machine, state }) => `${machine} ${state}`),
        ...services.map(({ name, running }) => `${name} ${running}`),
      ].sort();
    };
    expect(state()).toEqual(['a ready', 'b down', 'db 0', 'web 2']);
    cluster.machine('b')!.powerOn();
    cluster.advance(cluster.now + 60_000_000);
    expect(state()).toEqual(['a ready', 'b ready', 'db 2', 'web 2']);
  });

  it('keeps an unreachable manager unreachable', async () => {
    const lost = node('b', 'manager', 'ready', { Reachability: 'unreachable' });
    const { start } = await copy([leader, lost, node('c', 'manager')]);
    const { nodes } = createCluster(start).snapshot();
    expect(nodes.find(({ machine }) => machine === 'b')).toMatchObject({
      state: 'down',
      manager: { reachability: 'unreachable' },
    });
  });

  it('revives managers that the quorum needs, and says so', async () => {
    const { start, notes } = await copy([leader, node('b', 'manager', 'down'), node('c', 'manager', 'down')]);
    expect(notes).toEqual([
      'b is down or unreachable, so its copy starts powered off.',
      'c has the status down, but its copy starts as Ready.',
    ]);
    expect(
      createCluster(start)
        .snapshot()
        .nodes.filter(({ state }) => state === 'ready'),
    ).toHaveLength(2);
  });

  it('names the services whose masked values are not the real ones', async () => {
    const { notes } = await copy([leader], [service('web'), service('db', {}, { Env: ['PASSWORD=••••••'] })]);
    expect(notes).toEqual(['Masked values stay masked in the copies of these services: db.']);
  });

  it('names a lost quorum or a missing leader at once, without waiting for the daemon to time out', async () => {
    const hang = () => new Promise<never>(() => {});
    await expect(copyWatchedSwarm(hang, 'lost-quorum')).rejects.toThrow('The leader has lost its quorum');
    await expect(copyWatchedSwarm(hang, 'no-leader')).rejects.toThrow('knows of no leader');
  });

  it("fails with the daemon's reason", async () => {
    const refuse = async () => ({ status: 503, body: { message: 'The swarm does not have a leader.' } });
    await expect(copyWatchedSwarm(refuse)).rejects.toThrow('The swarm does not have a leader.');
  });
});
