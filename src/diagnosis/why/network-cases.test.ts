/** Checks that the classic network puzzles happen, and that Why gives their cause and remedy. */

import { expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../engine/cluster.ts';
import { httpGet } from '../../engine/runtime/sockets.ts';
import { createCluster } from '../../images/clusters.ts';
import type { ObjectRef } from '../../protocol/events.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { resolveSelection } from '../../ui/features/inspector/subject.ts';
import { objectsOf } from './inspected.ts';
import { questionsOf, requestQuestion } from './questions/questions.ts';

const SECOND = 1_000_000;

function run(world: Cluster, seconds: number): void {
  world.advance(world.now + seconds * SECOND);
}

function swarm(): Cluster {
  const world = createCluster(scenarioNamed('first-swarm')!);
  run(world, 5);
  return world;
}

function post(world: Cluster, machine: string, path: string, body: object): void {
  world.request(machine, { method: 'POST', path, body });
  run(world, 2);
}

/** Returns the most pressing question about an object, with its facts. */
function why(world: Cluster, ref: ObjectRef): string {
  const snapshot = { ...world.snapshot(), ...diagnose(world, world.snapshot()) };
  const events = [...world.events()];
  const subject = resolveSelection(snapshot, events, ref);
  const own = events.filter((event) => event.objects.some((object) => objectsOf(subject).includes(object)));
  const [first] = questionsOf(subject, { snapshot, events, own });
  return [first?.question, ...(first?.facts ?? []), first?.remedy].join(' ');
}

function whyRequest(world: Cluster, id: number): string {
  const answer = requestQuestion({ id }, { snapshot: world.snapshot(), events: [...world.events()] });
  return [answer?.question, ...(answer?.facts ?? []), answer?.remedy].join(' ');
}

function networkRef(world: Cluster, name: string): ObjectRef {
  return `network:${world.snapshot().networks.find((one) => one.name === name)!.id}`;
}

/** Opens a held connection to a published port, and collects what its client hears. */
function connect(world: Cluster, port: number, body = ''): { id: number; heard: string[] } {
  const heard: string[] = [];
  const kind = `test-${world.fabric.state.nextFlow}`;
  world.fabric.onReply(kind, {
    done: (_machine, _token, result) => heard.push(result.ok ? 'answer' : result.reason),
    chunk: (_machine, _token, chunk) => heard.push(chunk),
  });
  const id = world.fabric.open({
    origin: { kind: 'outside' },
    target: { host: 'node1', port, protocol: 'tcp' },
    payload: { ...httpGet('node1'), body },
    timeout: 3 * SECOND,
    hold: true,
    traced: true,
    reply: { kind, machine: '', token: '' },
  });
  run(world, 4);
  return { id, heard };
}

function publish(world: Cluster, Name: string, PublishedPort: number, Sysctls = {}): void {
  post(world, 'node1', '/services/create', {
    Name,
    TaskTemplate: { ContainerSpec: { Image: 'nginx', Sysctls }, Placement: { Constraints: ['node.hostname==node2'] } },
    EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort }] },
  });
  run(world, 15);
}

test('two hosts with the same second address need --advertise-addr, and the right one', () => {
  const world = createCluster(scenarioNamed('blank')!);
  for (const machine of ['node1', 'node2'])
    world.fault({ kind: 'address-add', machine, address: '10.0.2.15/24', device: 'eth1' });
  post(world, 'node1', '/swarm/init', { AdvertiseAddr: 'eth9' });
  expect(why(world, 'machine:node1')).not.toMatch(/does not guess/);
  post(world, 'node1', '/swarm/init', {});
  expect(why(world, 'machine:node1')).toMatch(
    /^Why could node1 not create a swarm\?.*192.168.99.101 and 10.0.2.15.*--advertise-addr 192.168.99.101/,
  );
  post(world, 'node1', '/swarm/init', { AdvertiseAddr: 'eth1' });
  for (const machine of ['node2', 'node3']) post(world, machine, '/swarm/join', { RemoteAddrs: ['10.0.2.15:2377'] });
  run(world, 25);
  expect(why(world, 'machine:node2')).toMatch(/^Why can node2 not join\?.*called itself.*192.168.99.101/);
  expect(why(world, 'machine:node3')).toMatch(/^Why can node3 not join\?.*not connected to.*192.168.99.101/);
});

test('a small MTU stops only large requests', () => {
  const world = swarm();
  publish(world, 'far', 8001);
  world.fault({ kind: 'mtu', machine: 'node2', bytes: 1400 });
  expect(connect(world, 8001).heard).toEqual(['answer']);
  const large = connect(world, 8001, 'x'.repeat(2000));
  expect(large.heard).toEqual(['timed out']);
  expect(whyRequest(world, large.id)).toMatch(/^Why did this request fail\?.*ingress.*driver.mtu=1400/);
  expect(why(world, networkRef(world, 'ingress'))).toMatch(/^Why do large packets get lost.*node2.*driver.mtu=1350/);
});

test('IPVS forgets a connection after 900 idle seconds, unless keepalives come sooner', () => {
  const world = swarm();
  publish(world, 'plain', 8001);
  publish(world, 'kept', 8002, { 'net.ipv4.tcp_keepalive_time': '600' });
  const [asking, waiting, busy, kept] = [8001, 8001, 8001, 8002].map((port) => connect(world, port));
  run(world, 870);
  world.fabric.push(busy!.id, 'early');
  run(world, 30);
  for (const { id } of [asking!, busy!, kept!]) world.fabric.send(id, httpGet('node1'), '');
  world.fabric.push(waiting!.id, 'late');
  run(world, 1);
  expect([asking, waiting, busy, kept].map((one) => one!.heard)).toEqual([
    ['answer', 'connection reset'],
    ['answer'],
    ['answer', 'early', 'answer'],
    ['answer', 'answer'],
  ]);
  expect(whyRequest(world, asking!.id)).toMatch(/^Why did this request fail\?.*tcp_keepalive_time.*plain/);
  expect(whyRequest(world, waiting!.id)).toMatch(/^Why is there no answer\?.*dnsrr/);
});

test('a subnet that overlaps the LAN is the first thing said about its network', () => {
  const world = swarm();
  const IPAM = { Config: [{ Subnet: '192.168.0.0/16' }] };
  post(world, 'node1', '/networks/create', { Name: 'wide', Driver: 'overlay', IPAM });
  expect(why(world, networkRef(world, 'wide'))).toMatch(/^Why can containers on wide not reach some hosts\?.*--subnet/);
  expect(why(world, networkRef(world, 'ingress'))).not.toMatch(/overlaps/);
});
