// @module-tag slow
import { expect, test } from 'vitest';
import { createSwarm } from './index.ts';

const stack = `services:
  web:
    image: nginx:1.26
    ports: ["80:80"]
    deploy:
      replicas: 5
`;

async function loseWorker(seed: number) {
  const swarm = await createSwarm({ start: '3+2', seed, files: { 'stack.yml': stack } });
  expect((await swarm.run('node1', 'docker stack deploy -c stack.yml shop')).exit).toBe(0);
  await swarm.time.advance(30);
  const load = await swarm.traffic(5, 'node1:80');
  expect(await swarm.fault('power-off', 'node4')).toMatchObject({ ok: true });
  await swarm.time.advance(60);
  await swarm.stopTraffic(load);
  return swarm;
}

test('a stack recovers from the loss of a worker', async () => {
  const swarm = await loseWorker(7);
  const { network, services } = await swarm.snapshot();
  expect(network?.loads[0]?.answered).toBeGreaterThan(200);
  expect(network?.loads[0]?.slow).toBeGreaterThan(0);
  expect(network?.loads[0]?.failed).toBe(0);
  expect((await swarm.run('node2', 'docker node ls')).screen).toMatch(/node4 +Down/);
  expect(services).toMatchObject([{ name: 'shop_web', running: 5 }]);
  const filters = encodeURIComponent('{"role":["worker"]}');
  expect((await swarm.request('node1', 'GET', `/nodes?filters=${filters}`)).body).toHaveLength(2);
});

test('the seed alone decides the outcome, also when swarms run side by side', async () => {
  const [first, again, other] = await Promise.all([7, 7, 8].map(async (seed) => (await loseWorker(seed)).snapshot()));
  expect(again).toEqual(first);
  expect(other?.tasks).not.toEqual(first?.tasks);
});

test('time advances, stops at a condition and goes back', async () => {
  const { time, fault } = await createSwarm({ start: '3+2' });
  const began = time.now();
  await time.advance(10);
  expect(time.now()).toBeCloseTo(began + 10);
  await time.stopAt('node node5 down');
  await fault('power-off', 'node5');
  expect((await time.advance(600)).virtualSeconds).toBeLessThan(60);
  await time.look(began + 5);
  expect(time.now()).toBeCloseTo(began + 5);
});

test('a command ends while time plays', async () => {
  const { time, run } = await createSwarm({ start: '1+2' });
  await time.speed(1000);
  await time.play();
  expect((await run('node1', 'docker node ls')).exit).toBe(0);
  await time.pause();
});

test('invalid calls are rejected with a reason, and the swarm keeps running', async () => {
  await expect(createSwarm({ start: 'atlantis' })).rejects.toThrow('There is no start named "atlantis".');
  await expect(createSwarm({ seed: 1.5 })).rejects.toThrow('whole number');
  await expect(createSwarm({ files: { a: Buffer.from('') as never } })).rejects.toThrow('"a" must be a string');
  await expect(createSwarm({ start: { name: 'mine' } as never })).rejects.toThrow(/^start\.title: /);
  const swarm = await createSwarm();
  await expect(swarm.run('node9', 'true')).rejects.toThrow('no host is named "node9"');
  await expect(swarm.run('node1', undefined as never)).rejects.toThrow(/^command: /);
  await expect(swarm.fault('clock-rate', 'node1', 'fast' as never)).rejects.toThrow(/^clock-rate: rate must be/);
  await expect(swarm.traffic(5, 'node1:http')).rejects.toThrow('"node1:http" is not an HTTP target');
  await expect(swarm.time.advance(Number.NaN)).rejects.toThrow(/^seconds: /);
  for (const rate of [Number.NaN, 5000, 0, -1, '2' as never])
    await expect(swarm.time.speed(rate)).rejects.toThrow('must be a number from 0.001 to 1000');
  expect((await swarm.run('node1', 'docker service ls')).screen).toContain('web');
});
