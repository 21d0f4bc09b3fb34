// @module-tag slow
import { expect, it } from 'vitest';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { BACKLOG } from '../../../protocol/task-load.ts';
import { swarmOf } from '../../fixtures/cli-user.ts';
import { Visited } from '../../fixtures/visited.ts';

async function serving(words) {
  const user = swarmOf(1, 0);
  await user.ok('node1', `docker service create --name app -p 80:80 ${words}`);
  return user;
}

async function throughput(user) {
  const report = await user.ok('node1', 'ab -l -n 200 -c 20 http://127.0.0.1/');
  return Number(/Requests per second: +([\d.]+)/.exec(report)[1]);
}

it.each([
  ['nginx', 20, 'core'],
  ['example/unknown:1', 20, 'core'],
  ['--reserve-cpu 0.1 nginx', 20, 'core'],
  ['--limit-cpu 0.25 nginx', 5, 'limit'],
  ['--replicas 2 nginx', 40, 'core'],
  ['--replicas 4 nginx', 40, 'node'],
])('ab and the snapshot agree on the capacity of %s', async (words, capacity, boundBy) => {
  const user = await serving(`--label swarmscope.cpu=50ms ${words}`);
  expect((await throughput(user)) / capacity).toBeCloseTo(1, 1);
  user.world.startLoad(ambientOrder(60));
  await user.wait(6);
  const { taskLoads } = user.world.snapshot();
  const sum = (field) => taskLoads.reduce((total, load) => total + load[field], 0);
  expect([sum('capacity'), sum('answering'), sum('arriving')]).toEqual(
    [capacity, capacity, 60].map((n) => expect.closeTo(n, 0)),
  );
  expect(taskLoads[0]).toMatchObject({ boundBy, busy: 1 });
});

it.each([0, 1])(
  'counts a task as fully busy as soon as its queue grows, after %i requests a second',
  async (before) => {
    const user = await serving('--label swarmscope.cpu=200ms nginx');
    if (before) user.world.startLoad(ambientOrder(before));
    await user.wait(5);
    user.world.startLoad(ambientOrder(40));
    for (let step = 0; step < 100; step++) {
      await user.wait(0.02);
      const [{ waiting, busy }] = user.world.snapshot().taskLoads;
      if (waiting > 0) expect(busy).toBeGreaterThanOrEqual(0.2);
      if (waiting >= 3) expect(busy).toBe(1);
    }
  },
);

it.each(['10', '0.5', '-1ms', 'fast', '11s', '1ns', '500m', ''])('refuses the cost "%s"', async (cost) => {
  const screen = await swarmOf(1, 0).refused('node1', `docker service create --label swarmscope.cpu=${cost} nginx`);
  expect(screen).toContain('swarmscope.cpu must be the CPU time of one request');
});

it("applies and removes a service's label without a restart, and then answers those that waited", async () => {
  const user = await serving('--label swarmscope.cpu=10ms nginx');
  const [{ container }] = user.world.snapshot().taskLoads;
  user.world.startLoad(ambientOrder(10));
  await user.ok('node1', 'docker service update -d --label-add swarmscope.cpu=1s app');
  await user.wait(5);
  expect(user.world.snapshot().taskLoads).toMatchObject([{ container, cost: 1e6, waiting: expect.closeTo(45, -1) }]);
  await user.ok('node1', 'docker service update -d --label-rm swarmscope.cpu app');
  await user.wait(11.05);
  expect(user.world.snapshot()).toMatchObject({ taskLoads: [], network: { loads: [{ failed: 0, inFlight: 0 }] } });
});

it.each(['service create', 'run -d'])(
  'holds no more requests after ten minutes than after one: docker %s',
  async (verb) => {
    const user = swarmOf(1, 0);
    await user.ok('node1', `docker ${verb} -p 80:80 --label swarmscope.cpu=200ms nginx`);
    await user.wait(2);
    user.world.startLoad({ targets: [{ host: 'node1', port: 80 }], path: '/', perSecond: 10, timeoutMs: 10_000 });
    const held = [];
    for (const seconds of [60, 540]) {
      await user.wait(seconds);
      const { flows, transits } = user.world.fabric.state;
      expect(user.world.snapshot().taskLoads[0].waiting).toBeLessThanOrEqual(BACKLOG);
      expect(transits.size).toBeLessThan(2 * flows.size);
      held.push(flows.size);
    }
    expect(held[1]).toBeLessThanOrEqual(held[0]);
    expect(Object.keys(user.world.snapshot().network.loads[0].byFailure)).toEqual(['timed out (overloaded)']);
  },
);

it.each(['150ms', '100ms', '97ms'])(
  'votes behind a worker that takes %s wait, and are not called lost',
  async (cost) => {
    const user = new Visited('voting-app', { perSecond: 30 });
    await user.ok('node1', 'docker service update -d --label-add swarmscope.cpu=1s worker');
    await user.wait(10);
    await user.ok('node1', `docker service update -d --label-add swarmscope.cpu=${cost} worker`);
    await user.wait(60);
    expect(user.held('redis')).toBeGreaterThan(20);
    await user.ok('node1', 'docker service scale worker=4');
    await user.wait(40);
    expect(user.complaints()).toEqual([]);
    expect(user.world.snapshot().visitors.troubles.map(({ kind }) => kind)).not.toContain('lost');
  },
);

it('docker stats estimates the memory, and says that it is simulated', async () => {
  const user = await serving('-e MYSQL_ROOT_PASSWORD=x mysql:8.4');
  expect(await user.ok('node1', 'docker stats --no-stream')).toMatch(/0\.00% +[\d.]+MiB.*figures are simulated/s);
});

it("a stand-in's inferred call takes the database's CPU time", async () => {
  const user = swarmOf(1, 0);
  await user.ok('node1', 'docker network create -d overlay net');
  const create = 'docker service create --network net --name';
  await user.ok('node1', `${create} db -e POSTGRES_PASSWORD=x --label swarmscope.cpu=50ms postgres`);
  await user.ok('node1', `${create} api -e DB_HOST=db -p 80:80 example/api`);
  expect(await throughput(user)).toBeCloseTo(20, 0);
});

it('visitors do not complain of the short queues of a service that keeps up', async () => {
  const user = new Visited('voting-app', { perSecond: 40 });
  await user.ok('node1', 'docker service update --replicas 6 --label-add swarmscope.cpu=200ms vote');
  await user.wait(20);
  for (let second = 0; second < 30; second++) {
    await user.wait(1);
    expect(user.complaints()).toEqual([]);
  }
});
