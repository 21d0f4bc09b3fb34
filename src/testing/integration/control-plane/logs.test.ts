/** Tests service and task logs, which the leader's log broker collects from the nodes. */
import { describe, expect, test } from 'vitest';
import { swarmOf, type User } from '../../fixtures/cli-user.ts';

const TICK = `busybox sh -c 'while true; do echo tick; sleep 5; done'`;

/** Three managers, two workers, one `tick` on each worker. */
async function ticking(): Promise<User> {
  const user = swarmOf(3, 2);
  await user.ok('node1', `docker service create -q --name tick --mode global --constraint node.role==worker ${TICK}`);
  return user;
}

describe('docker service logs', () => {
  test('asks the leader, which collects the logs from the nodes', async () => {
    const user = await ticking();
    const heard = user.listen('logs.');
    const screen = await user.ok('node3', 'docker service logs --tail 1 tick');
    expect(screen.split('\n').sort()).toEqual([
      expect.stringMatching(/^tick\.0\.[0-9a-z]{12}@node4 {4}\| tick$/),
      expect.stringMatching(/^tick\.0\.[0-9a-z]{12}@node5 {4}\| tick$/),
    ]);
    for (const way of [
      /^logs\.subscribe node3-node1$/,
      /^logs\.subscription node\d-node4$/,
      /^logs\.publish node4-node\d$/,
      /^logs\.messages node1-node3$/,
      /^logs\.end node1-node3$/,
    ])
      expect([...heard].some((one) => way.test(one))).toBe(true);
  });

  test('pads prefixes to the number of replicas, so that lines align', async () => {
    const user = swarmOf(1, 0);
    await user.ok('node1', `docker service create -q --name t --replicas 10 ${TICK}`);
    const lines = (await user.ok('node1', 'docker service logs --tail 1 t')).split('\n');
    expect(lines).toHaveLength(10);
    expect(new Set(lines.map((line) => line.indexOf('|'))).size).toBe(1);
    expect(lines.find((line) => line.startsWith('t.1.'))).toMatch(/^t\.1\.[0-9a-z]{12}@node1 {5}\| tick$/);
  });

  test.each([
    ['--raw', /^tick$/],
    ['--no-task-ids', /^tick\.1@node1 {4}\| tick$/],
    ['--no-trunc', /^tick\.1\.[0-9a-z]{25}@node1 {4}\| tick$/],
    ['--no-resolve', /^[0-9a-z]{25}\.1\.[0-9a-z]{12}@[0-9a-z]{25} {4}\| tick$/],
    ['--timestamps', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z tick\.1\.[0-9a-z]{12}@node1 {4}\| tick$/],
    ['--details', /^tick\.1\.[0-9a-z]{12}@node1 {4}\| {2}tick$/],
  ])('%s', async (flag, line) => {
    const user = swarmOf(1, 0);
    await user.ok('node1', `docker service create -q --name tick ${TICK}`);
    expect(await user.ok('node1', `docker service logs ${flag} --tail 1 tick`)).toMatch(line);
  });

  test.each([
    ['--tail some tick', 'Error response from daemon: tail value must be a positive integer or "all"'],
    ['--tail=-1 tick', 'Error response from daemon: negative tail values not supported'],
    ['--since some tick', 'invalid value for "since": failed to parse value as time or duration: "some"'],
    ['nosuch', 'no such task or service: nosuch'],
  ])('%s is refused', async (words, complaint) => {
    const user = swarmOf(1, 0);
    await user.ok('node1', `docker service create -q --name tick ${TICK}`);
    expect(await user.refused('node1', `docker service logs ${words}`)).toBe(complaint);
  });

  test('-f also follows tasks that are created later', async () => {
    const user = swarmOf(2, 1);
    await user.ok('node1', `docker service create -q --name tick --constraint node.role==manager ${TICK}`);
    const following = user.start('node2', 'docker service logs -f --tail 0 tick');
    await user.wait(3);
    await user.ok('node1', 'docker service update -q --constraint-rm node.role==manager --replicas 4 tick');
    await user.wait(5);
    const { screen } = await following.stop();
    expect(screen).toMatch(/tick\.4\.[0-9a-z]{12}@node[123] {4}\| tick/);
  });

  test('reports missing logs for a node whose daemon has stopped, at once if it is down', async () => {
    const user = await ticking();
    const id = await user.ok('node1', 'docker node inspect node5 --format "{{.ID}}"');
    const incomplete = (reason: string): string =>
      `error from daemon in stream: Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. some logs could not be retrieved for the following reasons: node ${id} ${reason}`;
    user.fault({ kind: 'daemon-stop', machine: 'node5' });
    const first = await user.refused('node1', 'docker service logs --tail 1 tick');
    expect(first).toMatch(/@node4 {4}\| tick/);
    expect(first.endsWith(incomplete('disconnected unexpectedly'))).toBe(true);
    expect(
      (await user.refused('node1', 'docker service logs --tail 1 tick')).endsWith(incomplete('is not available')),
    ).toBe(true);
  });

  test('gives up on a powered-off machine when its connection times out', async () => {
    const user = await ticking();
    user.powerOff('node5');
    const screen = await user.refused('node1', 'docker service logs --tail 1 tick');
    expect(screen).toMatch(/^tick\.\S+@node4 {4}\| tick\n.*node \w+ disconnected unexpectedly$/);
  });

  // Both cases were observed on a real swarm.
  test('-f continues with a machine that returns before it is marked down, and repeats its old lines', async () => {
    const user = await ticking();
    const old = await user.ok('node1', 'docker service ps -q --filter node=node5 tick');
    const following = user.start('node1', 'docker service logs -f --tail 1 tick');
    await user.wait(1);
    user.powerOff('node5');
    user.powerOn('node5');
    await user.wait(30);
    const fresh = await user.ok(
      'node1',
      'docker service ps -q --filter node=node5 --filter desired-state=running tick',
    );
    const { screen } = await following.stop();
    expect(fresh).not.toBe(old);
    expect(screen).toContain(`tick.0.${fresh.slice(0, 12)}@node5`);
    expect(screen.split(`tick.0.${old.slice(0, 12)}@node5`).length - 1).toBeGreaterThanOrEqual(2);
  });

  test('stops waiting when the machine returns, without its lines', async () => {
    const user = await ticking();
    user.powerOff('node5');
    const waiting = user.start('node1', 'docker service logs --tail 1 tick');
    await user.wait(2);
    user.powerOn('node5');
    await user.wait(30);
    expect((await waiting.stop()).screen).toMatch(/node \w+ disconnected unexpectedly/);
  });

  test('handles a task that has no node yet', async () => {
    const user = swarmOf(1, 0);
    await user.ok('node1', 'docker service create -d --name stuck --constraint node.labels.a==b nginx');
    await user.wait(2);
    const task = await user.ok('node1', 'docker service ps -q --no-trunc stuck');
    expect(await user.ok('node1', 'docker service logs stuck')).toBe('');
    expect(await user.refused('node1', `docker service logs ${task}`)).toMatch(
      new RegExp(`following reasons: task ${task} has not been scheduled$`),
    );
  });
});
