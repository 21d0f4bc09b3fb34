// @module-tag slow
import { describe, expect, test } from 'vitest';
import { createCluster } from '../../images/clusters.ts';
import type { ApiRequest } from '../../protocol/api.ts';
import type { Start } from '../../protocol/start.ts';
import { CommandRunner } from '../commands/command-runner.ts';
import { createMessageTurn } from './message-turn.ts';
import { RECORDED_REPEATS } from './polling.ts';
import { Replayer, SessionRecording } from './recording.ts';
import { WorldDriver } from './world-driver.ts';

const start: Start = {
  name: 'test',
  title: 'Three managers and a worker',
  seed: 7,
  profile: 'docker',
  hosts: [1, 2, 3, 4].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` })),
  managers: 3,
  workers: 1,
  services: [{ name: 'web', image: 'nginx:1.26', replicas: 4 }],
};

const SECOND = 1_000_000;

function recorded() {
  const world = createCluster(start);
  const recording = new SessionRecording(start);
  const driver = new WorldDriver(world, { turn: createMessageTurn(), onInput: (one) => recording.note(world, one) });
  const pass = (seconds: number) => driver.advance(world.now + seconds * SECOND);
  return { world, recording, driver, pass, runner: new CommandRunner(driver, start.hosts) };
}

describe('a read that is peeked', () => {
  const paths = ['/_ping', '/info', '/swarm', '/nodes', '/services', '/services/web', '/services/none', '/tasks'];
  const local = ['/networks', '/containers/json', '/images/json', '/volumes', '/system/df'];
  const requests = [...paths, ...local].map((path): ApiRequest => ({ method: 'GET', path }));

  test.each(['node1', 'node2', 'node4'])('on %s changes nothing and answers as the daemon does', async (host) => {
    const world = createCluster(start);
    const before = structuredClone(createCluster(start).checkpoint().state);
    const peeked = requests.map((request) => world.peek(host, request)?.response);
    expect(structuredClone(world.checkpoint().state)).toEqual(before);

    const driver = new WorldDriver(world, { turn: createMessageTurn() });
    const sent = Promise.all(requests.map((request) => driver.client(host).request(request)));
    await driver.settle(sent, world.now + SECOND);
    const timeless = (value: unknown): string => JSON.stringify(value).replace(/"SystemTime":"[^"]*"/, '');
    expect(timeless(peeked)).toBe(timeless(await sent));
  });

  test('is left to the cluster if it writes, streams or cannot reach the leader', () => {
    const world = createCluster(start);
    expect(world.peek('node1', { method: 'DELETE', path: '/services/web' })).toBeNull();
    expect(world.peek('node1', { method: 'GET', path: '/events' })).toBeNull();
    world.fault({ kind: 'power-off', machine: 'node1' });
    expect(world.peek('node2', { method: 'GET', path: '/nodes' })).toBeNull();
    expect(world.peek('node1', { method: 'GET', path: '/nodes' })).toEqual({ response: null, takes: 0 });
  });
});

describe('the recording', () => {
  test.each([
    'watch docker service ps web',
    'watch -n 1 docker node ls',
    'while true; do docker ps; sleep 1; done',
    'docker service logs -f web',
    'docker events',
    'docker stats',
  ])('stops growing under a forgotten `%s`', async (command) => {
    const { recording, runner, pass } = recorded();
    runner.start('node2', command, 120);
    await pass(2 * RECORDED_REPEATS + 5);
    const inputs = recording.inputs.length;
    await pass(70);
    expect(recording.inputs.length).toBe(inputs);
  });

  test('gets no input for each task whose logs are read', async () => {
    const { world, recording, runner, pass } = recorded();
    await runner.run(
      'node1',
      'docker service create -d --name many --replicas 60 alpine sh -c "echo up; sleep 999"',
      120,
      5,
    );
    await pass(20);
    const before = recording.inputs.length;
    const { screen } = await runner.run('node2', 'docker service logs many', 120, 30);
    expect(new Set(screen.flatMap((line) => /^many\.(\d+)\./.exec(line)?.[1] ?? [])).size).toBe(60);
    expect(recording.inputs.length - before).toBeLessThan(25);

    const again = createCluster(start);
    new Replayer(again, recording.inputs).playTo(world.now);
    expect(again.eventHash).toBe(world.eventHash);
  });

  test('stops growing while a watched swarm has no quorum', async () => {
    const { recording, runner, driver, pass } = recorded();
    runner.start('node3', 'watch docker node ls', 120);
    for (const machine of ['node1', 'node2']) driver.fault({ kind: 'power-off', machine });
    await pass(120);
    const inputs = recording.inputs.length;
    await pass(70);
    expect(recording.inputs.length).toBe(inputs);
  });

  test('replays exactly, and the polling saw every change', async () => {
    const { world, recording, runner, driver, pass } = recorded();
    const watch = runner.start('node2', 'watch -n 1 docker service ls', 120)!;
    await pass(30);
    await runner.run('node3', 'docker service scale web=7', 120, 60);
    driver.fault({ kind: 'power-off', machine: 'node4' });
    await pass(40);
    await runner.run('node1', 'docker service scale web=2', 120, 60);
    await pass(3);
    expect((await runner.run('node2', 'docker service ls', 120, 5)).screen.join('\n')).toMatch(/\d\/2/);
    watch.interrupt();
    await pass(1);

    const again = createCluster(start);
    new Replayer(again, recording.inputs).playTo(world.now);
    expect(again.eventHash).toBe(world.eventHash);
    expect(again.snapshot().tasks).toEqual(world.snapshot().tasks);
  });
});
