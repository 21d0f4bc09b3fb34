/** Each snapshot is built from the previous one, and must equal one built from scratch. */

import { expect, test } from 'vitest';
import { scenarioNamed } from '../content/scenarios/scenarios.ts';
import { createCluster, restoreCluster } from '../images/clusters.ts';
import type { Fault } from '../protocol/faults.ts';
import { LessonPlayer } from '../testing/fixtures/lesson-player.ts';
import type { Cluster } from './cluster.ts';
import { seconds } from './kernel/time.ts';

test('containers and gossip are up to date, whatever has happened since the last snapshot', () => {
  const world = createCluster(scenarioNamed('first-swarm')!);
  const says = (cluster: Cluster): unknown => {
    const { machines, network } = cluster.snapshot();
    return [machines.map(({ name, containers }) => [name, containers]), network?.gossip];
  };
  const lookOn = (duration: number): void => {
    const end = world.now + duration;
    while (world.now < end) {
      world.advance(Math.min(end, world.now + seconds(0.4)));
      expect(says(world)).toEqual(says(restoreCluster(world.checkpoint())));
    }
  };
  const post = (path: string, query: Record<string, string> = {}): void => {
    world.request('node2', { method: 'POST', path, query });
    lookOn(seconds(1.2));
  };
  const containerOf = (name: string): string =>
    world.snapshot().machines.find((one) => one.name === name)!.containers[0]!.id;
  const own = containerOf('node2');
  post(`/containers/${own}/pause`);
  post(`/containers/${own}/unpause`);
  post(`/containers/${own}/rename`, { name: 'other' });
  post(`/containers/${own}/restart`, { t: '0' });
  post(`/containers/${own}/kill`);
  const faults: Fault[] = [
    { kind: 'container-crash', machine: 'node3', container: containerOf('node3'), exitCode: 3 },
    { kind: 'daemon-stop', machine: 'node4' },
    { kind: 'power-off', machine: 'node5' },
    { kind: 'power-on', machine: 'node5' },
  ];
  for (const fault of faults) {
    expect(world.fault(fault)).toMatchObject({ ok: true });
    lookOn(seconds(6));
  }
});

test('the snapshot shows how long a node that misses heartbeats has left', () => {
  const world = createCluster(scenarioNamed('first-swarm')!);
  const nodeOf = (machine: string) => world.snapshot().nodes.find((one) => one.machine === machine)!;
  world.advance(world.now + seconds(12));
  expect(world.snapshot().nodes.filter(({ silence }) => silence)).toEqual([]);

  const off = world.now;
  world.fault({ kind: 'power-off', machine: 'node5' });
  world.advance(off + seconds(7));
  const { heardAt, downAt, periods } = nodeOf('node5').silence!;
  expect([heardAt <= off, periods]).toEqual([true, 3]);
  expect([downAt - heardAt > seconds(13), downAt - heardAt < seconds(17)]).toEqual([true, true]);
  world.advance(downAt - 1);
  expect(nodeOf('node5')).toMatchObject({ state: 'ready', silence: { heardAt, downAt } });
  world.advance(downAt + seconds(0.5));
  expect(nodeOf('node5').state).toBe('down');
  expect(nodeOf('node5').silence).toBeUndefined();
});

test('a new leader gives the nodes that it does not know twice the time', () => {
  const world = createCluster(scenarioNamed('first-swarm')!);
  world.advance(world.now + seconds(5));
  world.fault({ kind: 'power-off', machine: 'node1' });
  while (world.snapshot().quorum?.leader !== 'node2' && world.snapshot().quorum?.leader !== 'node3')
    world.advance(world.now + seconds(1));
  world.advance(world.now + seconds(8));
  const dead = () => world.snapshot().nodes.find(({ machine }) => machine === 'node1')!;
  const { silence, state } = dead();
  expect([state, silence!.periods]).toEqual(['unknown', 6]);
  world.advance(silence!.downAt + seconds(0.5));
  expect(dead().state).toBe('down');
});

test('a slot that failed once and was then scaled away does not count as left', async () => {
  const player = await LessonPlayer.begin({
    id: '',
    title: '',
    about: '',
    start: scenarioNamed('first-swarm')!,
    steps: [],
  });
  player.watch({ title: '', text: [] });
  await player.play({ kind: 'command', host: 'node4', command: 'docker kill $(docker ps -q)' });
  await player.pass(10);
  await player.play({ kind: 'command', host: 'node1', command: 'docker service scale web=0' });
  await player.pass(10);
  const [web] = player.world.snapshot().services;
  expect([web?.desired, web?.left]).toEqual([0, undefined]);
});

test('the quorum names the new leader while the old one is frozen', () => {
  const world = createCluster(scenarioNamed('first-swarm')!);
  world.fault({ kind: 'daemon-pause', machine: 'node1' });
  world.advance(world.now + seconds(40));
  expect(world.snapshot().quorum?.leader).toMatch(/node[23]/);
});

test('routine messages do not push out an assignment before the page has seen it', () => {
  const world = createCluster(scenarioNamed('first-swarm')!);
  world.fault({ kind: 'power-off', machine: 'node5' });
  world.advance(world.now + seconds(60));
  const sent = new Set(world.recentTraffic(0).recentMessages.flatMap(({ newTasks = [] }) => newTasks));
  expect([...sent]).toEqual(world.snapshot().tasks.flatMap(({ successor }) => successor ?? []));
});
