// @module-tag slow
// Overloads random services under random faults, and audits every period.
import { expect, it } from 'vitest';
import { Cluster } from '../../../engine/cluster.ts';
import { Random, seedStream } from '../../../engine/kernel/random.ts';
import { PERIOD } from '../../../engine/runtime/cpu.ts';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { BACKLOG } from '../../../protocol/task-load.ts';
import { swarmOf } from '../../fixtures/cli-user.ts';
import { seeds } from '../../fixtures/seeds.ts';

const ROUNDING = 0.01;

const usage = (world) =>
  new Map(world.machines.flatMap(({ runtime }) => [...runtime.cpu.state.accounts].map(([id, { used }]) => [id, used])));

/** Returns the CPU time that was used. */
function auditPeriod(world) {
  world.advance(Math.ceil(world.now / PERIOD) * PERIOD);
  const before = usage(world);
  world.advance(world.now + PERIOD);
  let total = 0;
  for (const { runtime, hardwareState } of world.machines) {
    let onNode = 0;
    for (const [id, { used, queue }] of runtime.cpu.state.accounts) {
      const limit = runtime.state.containers.get(id).config.nanoCpus / 1e9 || 1;
      const spent = used - (before.get(id) ?? 0);
      expect(spent).toBeLessThanOrEqual(Math.min(1, limit) * PERIOD + ROUNDING);
      expect(queue.length).toBeLessThanOrEqual(BACKLOG + 1);
      onNode += spent;
    }
    expect(onNode).toBeLessThanOrEqual(hardwareState.cpus * PERIOD + ROUNDING);
    total += onNode;
  }
  const [{ sent, answered, failed }] = world.fabric.loads();
  expect(answered + failed + world.fabric.state.flows.size).toBe(sent);
  return total;
}

it.each(seeds(4))('seed %i', async (seed) => {
  const rng = new Random(seedStream(seed, 'cpu'));
  const pick = (list) => list[rng.int(list.length)];
  const user = swarmOf(1, 2, 0, seed);
  const { world } = user;
  const limit = () => `--limit-cpu ${pick([0, 0, 0.05, 0.3, 1.5])}`;
  for (const port of [81, 82]) {
    const options = `--replicas ${rng.between(1, 9)} ${limit()} --label swarmscope.cpu=${pick([3, 37, 150, 900])}ms`;
    await user.ok(
      'node1',
      `docker service create --name s${port} -p ${port}:80 ${options} ${pick(['nginx', 'example/api'])}`,
    );
  }
  const load = world.startLoad(ambientOrder(pick([10, 40, 90])));
  let used = 0;
  for (let round = 0; round < 6; round++) {
    const [service, host] = [pick(['s81', 's82']), pick(['node2', 'node3'])];
    await pick([
      () => user.run('node1', `docker service scale -d ${service}=${rng.between(1, 9)}`),
      () => user.run('node1', `docker service update -d ${limit()} ${service}`),
      () => user.run('node1', 'docker kill $(docker ps -q | head -n 1)'),
      () => user.run('node1', 'c=$(docker ps -q | head -n 1); docker pause $c; sleep 2; docker unpause $c'),
      () => (world.hardware.machine(host).power ? user.powerOff(host) : user.powerOn(host)),
    ])();
    for (let i = rng.between(10, 80); i > 0; i--) used += auditPeriod(world);
  }
  expect(used).toBeGreaterThan(0);

  // No answer was given without its CPU time.
  const [{ byContainer }] = world.fabric.loads();
  for (const { container, cost } of world.snapshot().taskLoads)
    expect((byContainer[container] ?? 0) * cost).toBeLessThanOrEqual(usage(world).get(container) + 1);

  const copy = Cluster.restore(world.checkpoint(), world.library);
  for (const one of [world, copy]) one.advance(one.now + 5e6);
  expect(copy.snapshot().taskLoads).toEqual(world.snapshot().taskLoads);

  world.stopLoad(load);
  await user.wait(2400);
  expect(world.fabric.loads()[0].inFlight).toBe(0);
  expect(world.snapshot().taskLoads.filter(({ waiting }) => waiting > 0)).toEqual([]);
});
