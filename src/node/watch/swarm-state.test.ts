// @module-tag slow
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MASK } from './mask-objects.ts';
import { readNode, readService } from './swarm-rows.ts';
import { SwarmState } from './swarm-state.ts';
import { watchSwarm } from './watch-swarm.ts';

const node = (ID: string, State: string, Labels = {}) => ({
  ID,
  Spec: { Labels },
  Description: { Hostname: ID, Engine: { Labels: { disk: 'ssd' } } },
  Status: { State },
});
const task = (ID: string, NodeID: string, DesiredState = 'running') => ({
  ID,
  ServiceID: 'web',
  Slot: 1,
  NodeID,
  DesiredState,
  Status: { State: 'running' },
});

/** Watches a daemon on loopback whose lists the test changes. */
async function watchDaemon() {
  const lists: Record<string, { ID?: string; [field: string]: unknown }[]> = {
    nodes: [
      { ...node('m1', 'ready'), ManagerStatus: { Leader: true, Reachability: 'reachable' } },
      node('w1', 'ready', { zone: 'east' }),
    ],
    services: [
      {
        ID: 'web',
        Spec: {
          Name: 'shop_web',
          Labels: { 'com.docker.stack.namespace': 'shop', 'db.password': 'hidden-2' },
          TaskTemplate: { ContainerSpec: { Image: 'shop/web:v1@sha256:00' }, Networks: [{ Target: 'front' }] },
        },
        Endpoint: { Ports: [{ PublishedPort: 8080, TargetPort: 80 }] },
      },
    ],
    tasks: [task('first', 'w1')],
    networks: [{ Id: 'front', Name: 'shop_front', Scope: 'swarm', Driver: 'overlay' }],
  };
  const streams: ServerResponse[] = [];
  const server = createServer((request, response) => {
    const [kind = '', id] = request.url!.replace(/^\/(v[\d.]+\/)?|\?.*$/g, '').split('/');
    if (kind === 'events') {
      response.flushHeaders();
      streams.push(response);
      return;
    }
    const info = { Swarm: { NodeID: 'm1', LocalNodeState: 'active', ControlAvailable: true } };
    const body = id ? lists[kind]?.find(({ ID }) => ID === id) : (lists[kind] ?? info);
    response.writeHead(body ? 200 : 404, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify(body ?? { message: 'not found' }));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const managers = [{ address: 'm1', endpoint: { kind: 'tcp', host: '127.0.0.1', port, tls: null } as const }];
  const watched = await watchSwarm({ managers, host: '127.0.0.1', port: 0, token: null, allowWrite: false }, 'dist');
  onTestFinished(() => {
    watched.close();
    server.close();
    server.closeAllConnections();
  });
  await eventually(() => expect(streams).not.toHaveLength(0));
  const announceNode = (ID: string) => {
    for (const stream of streams)
      stream.write(`${JSON.stringify({ Type: 'node', Action: 'update', Actor: { ID } })}\n`);
  };
  return { lists, announceNode, snapshot: () => watched.swarm.snapshot() };
}

const eventually = (check: () => void) => vi.waitFor(check, { timeout: 20_000, interval: 10 });

describe('against a daemon on loopback', { timeout: 60_000 }, () => {
  it('counts the tasks on live nodes beside the count of Docker', async () => {
    const { lists, announceNode, snapshot } = await watchDaemon();
    const expectCounts = (counts: object) => eventually(() => expect(snapshot().services[0]).toMatchObject(counts));
    await expectCounts({ desired: 1, running: 1, live: 1 });

    lists.nodes![1] = node('w1', 'down');
    announceNode('w1');
    await expectCounts({ desired: 1, running: 1, live: 0 });

    lists.tasks = [task('first', 'w1', 'shutdown'), task('second', 'm1')];
    announceNode('w1');
    await expectCounts({ desired: 1, running: 2, live: 1 });
  });

  it('shows networks, ports, stacks, tags and labels, with credentials masked', async () => {
    const masked = expect.stringMatching(`^${MASK}[0-9a-f]+$`);
    const { nodes, services, networks } = (await watchDaemon()).snapshot();
    expect(networks).toMatchObject([{ id: 'front', name: 'shop_front' }]);
    expect(nodes[1]).toMatchObject({ labels: { zone: 'east' }, engineLabels: { disk: 'ssd' } });
    expect(services[0]).toMatchObject({
      image: 'shop/web:v1',
      stack: 'shop',
      labels: { 'db.password': masked },
      networks: [{ id: 'front' }],
      ports: [{ published: 8080, target: 80 }],
    });
  });
});

describe('the event of a change', () => {
  function changeOf(before: object, after: object) {
    const swarm = new SwarmState(0);
    swarm.putService(readService({ ID: 'web', Spec: { Name: 'web', ...before } })!);
    swarm.firstReadingDone();
    swarm.putService(readService({ ID: 'web', Spec: { Name: 'web', ...after } })!);
    return swarm.takeEvents().find((event) => event.kind === 'service.updated')?.data;
  }
  const container = (ContainerSpec: object) => ({ TaskTemplate: { ContainerSpec } });

  it.each([
    [container({ Image: 'web:1@sha256:00' }), container({ Image: 'web:1@sha256:11' }), { setting: 'image-digest' }],
    [container({ Args: ['--key', 'one'] }), container({ Args: ['--key', 'two'] }), { setting: 'command' }],
    [
      container({ Secrets: [{ SecretName: 'key1' }] }),
      container({ Secrets: [{ SecretName: 'key2' }] }),
      { setting: 'secrets', added: ['key2'], removed: ['key1'] },
    ],
    [
      {},
      { EndpointSpec: { Ports: [{ PublishedPort: 81, TargetPort: 80 }] } },
      { setting: 'ports', added: ['81:80/tcp'] },
    ],
    [{ Labels: { auth: 'one' } }, { Labels: { auth: 'two' } }, { setting: 'labels', changed: ['auth'] }],
  ])('names the setting: %#', (before, after, change) => {
    expect(changeOf(before, after)?.settings).toEqual([change]);
  });

  it('notices a change at the end of a long value', () => {
    const long = `CERT=${'x'.repeat(30_000)}`;
    expect(changeOf(container({ Env: [`${long}1`] }), container({ Env: [`${long}2`] }))).toBeDefined();
  });

  it('names the labels of a node', () => {
    const swarm = new SwarmState(0);
    swarm.putNode(readNode(node('w1', 'ready'))!);
    swarm.firstReadingDone();
    swarm.putNode(readNode(node('w1', 'ready', { zone: 'east' }))!);
    expect(swarm.takeEvents().at(-1)).toMatchObject({ kind: 'node.updated', data: { labels: { added: ['zone'] } } });
  });
});
