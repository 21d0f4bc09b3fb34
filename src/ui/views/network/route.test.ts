import { describe, expect, it } from 'vitest';
import { isOutdated, routeOf } from '../../../diagnosis/requests/route.ts';
import type { FlowOrigin } from '../../../protocol/network-view.ts';
import { NetworkWorld, outside } from '../../../testing/fixtures/network-world.ts';
import { endNotes, routeText } from '../shared/request/route-text.ts';
import { changeText, hopExplanation, hopTableText, hopTitle, inspectCommands } from './hop-text.ts';

const shell: FlowOrigin = { kind: 'host', machine: 'node1' };

function cluster(): NetworkWorld {
  const world = new NetworkWorld(3);
  world.network('back');
  const on = (node: string) => ({ constraints: [`node.hostname==${node}`] });
  world.service('web', { publish: ['8080:80'], ...on('node3') });
  world.service('near', { publish: ['9000:80:host'], ...on('node2') });
  world.service('api', { networks: ['back'], ...on('node2') });
  world.service('job', { networks: ['back'], ...on('node1') });
  return world;
}

function ask(world: NetworkWorld, origin: FlowOrigin, host: string, port: number) {
  world.ask(origin, host, port);
  const snapshot = world.cluster.snapshot();
  const route = routeOf(snapshot, world.last);
  const { lead, explanation } = routeText(snapshot, route);
  return { snapshot, route, text: `${lead} ${explanation}` };
}

describe('the sentence about a request', () => {
  const world = cluster();
  it.each([
    [
      outside,
      'node1',
      8080,
      'web.1 on node3 answered. node1 received the request on port 8080, and the routing mesh forwarded it to node3.',
    ],
    [
      outside,
      'node3',
      8080,
      'web.1 on node3 answered. node3 received the request on port 8080 and passed it to one of its own tasks.',
    ],
    [
      shell,
      'node2',
      9000,
      'near.1 on node2 answered. Port 9000 of node2 leads straight to that container, without the routing mesh.',
    ],
    [
      world.within('job'),
      'api',
      80,
      'api.1 on node2 answered. job.1 called api, and the load balancer on node1 chose this task.',
    ],
    [
      world.within('job'),
      'tasks.api',
      80,
      'api.1 on node2 answered. job.1 connected to it directly, without a load balancer.',
    ],
    [
      shell,
      'localhost',
      81,
      'The request failed. Nothing on node1 listened on port 81, and no service publishes 81/tcp.',
    ],
    [
      outside,
      'node1',
      9000,
      'The request failed. near publishes port 9000 in host mode, and node1 runs no task with that port.',
    ],
    [
      world.within('job'),
      'api',
      81,
      'The request failed. It reached the container, but no process there listened on port 81.',
    ],
    [
      shell,
      'api',
      80,
      'The request failed. The name api was not found. Service names resolve only in containers on the same network.',
    ],
    [
      world.within('web'),
      'api',
      80,
      'The request failed. api is on back, but web.1 is on no overlay network with DNS names. Names resolve only within a shared network.',
    ],
  ])('%j to %s:%d', (origin, host, port, text) => expect(ask(world, origin, host, port).text).toBe(text));

  it('names the firewall that blocks VXLAN, and counts the retransmissions as one drop', () => {
    const blocked = cluster();
    blocked.cluster.fault({ kind: 'port-close', machine: 'node3', port: 4789, protocol: 'udp' });
    const { text, route } = ask(blocked, shell, 'localhost', 8080);
    expect(text).toBe(
      'The request failed. node1 forwarded it to web.1, but it did not arrive. A firewall blocks port 4789/udp on node3.',
    );
    expect(route.drop?.segment).toBe('overlay');
    expect(route.flow.hops.map(hopTitle)).toContain('Retransmitted');
  });

  it('stops before a node that is powered off', () => {
    const dark = cluster();
    dark.cluster.fault({ kind: 'power-off', machine: 'node2' });
    const { text, route } = ask(dark, outside, 'node2', 8080);
    expect(text).toBe('The request failed. node2 is powered off.');
    expect(route).toMatchObject({ entry: 'node2', task: null, drop: { segment: 'to-entry' } });
  });

  it('explains a published port without tasks', () => {
    const empty = cluster();
    empty.scale('web', 0);
    empty.run(15);
    expect(ask(empty, shell, 'localhost', 8080).text).toContain('node1 knows no running task with that port');
  });
});

describe('the hops of a request through the routing mesh', () => {
  const { snapshot, route } = ask(cluster(), outside, 'node1', 8080);
  const { flow } = route;
  const at = (stage: string) => flow.hops.find(({ room }) => room === stage)!;

  it('add and remove the VXLAN header once in each direction', () => {
    expect(flow.hops.filter(({ room }) => room === 'vxlan').map(hopTitle)).toEqual([
      'VXLAN header added',
      'VXLAN header removed',
      'VXLAN header added',
      'VXLAN header removed',
    ]);
  });

  it('say what they changed and how to see it on a real host', () => {
    expect(changeText(at('mark'))).toBe('fwmark 0x100');
    expect(changeText(at('nat'))).toBe('dst 192.168.99.101:8080 → 172.18.0.2:8080');
    expect(changeText(at('vxlan'))).toBe('+50 bytes of headers');
    const { overlays } = snapshot.network!;
    expect(inspectCommands(flow, at('nat'), overlays)).toEqual(['iptables -t nat -nL DOCKER-INGRESS']);
    expect(inspectCommands(flow, at('ipvs'), overlays)).toEqual([
      'nsenter --net=/run/docker/netns/ingress_sbox ipvsadm -ln',
    ]);
  });

  it('can be copied as a table', () => {
    const lines = hopTableText(snapshot, flow).split('\n');
    expect(lines[0]).toBe('node1:8080 from outside, answered by web.1');
    expect(lines).toHaveLength(2 + flow.hops.length);
  });
});

it('the hops of a retried request name the task of their own attempt, and the client as the sender', () => {
  const world = new NetworkWorld(4);
  world.service('web', { publish: ['8080:80'], replicas: 4 });
  world.cluster.fault({ kind: 'power-off', machine: 'node4' });
  expect([1, 2, 3, 4].some(() => world.ask(shell, 'node2', 8080, { timeout: 20 }).took > 1e6)).toBe(true);
  const [snapshot, flow] = [world.cluster.snapshot(), world.last];
  expect(hopTableText(snapshot, flow).match(/node1\s+client\s+.*retransmit/g)).toHaveLength(3);
  const lost = routeOf(snapshot, flow).retry!.lost.task!.name;
  const drop = flow.hops.find(({ result }) => result === 'dropped')!;
  expect(hopExplanation(snapshot, flow, drop).join(' ')).toBe(
    `The packet is lost between node2 and node4. node4 is powered off. node2 forwarded it to ${lost}, but it did not arrive.`,
  );
});

describe('the addresses in the picture', () => {
  it("shows that the mesh replaces the caller's address, and that host mode keeps it", () => {
    const world = cluster();
    const client = 'source 192.168.99.101';
    expect(endNotes(ask(world, shell, 'node2', 8080).route)).toEqual({
      client,
      task: expect.stringContaining('source 10.0.0.'),
    });
    expect(endNotes(ask(world, shell, 'node2', 9000).route)).toEqual({ client, task: client });
  });
});

it('a route is outdated once its task has been replaced', () => {
  const world = cluster();
  const { snapshot, route } = ask(world, outside, 'node1', 8080);
  expect(isOutdated(snapshot, route)).toBe(false);
  for (const replicas of [0, 1]) {
    world.scale('web', replicas);
    world.run(20);
  }
  expect(isOutdated(world.cluster.snapshot(), route)).toBe(true);
});
