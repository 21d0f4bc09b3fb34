/** A prebuilt mixed cluster, used through the commands that a user would type. */
import { beforeAll, expect, test } from 'vitest';
import { mixedScenario } from '../../../content/scenarios/scenarios.ts';
import { createSwarm, type Swarm } from '../../../node/library/index.ts';

let swarm: Swarm;

async function output(command: string, host = 'node1'): Promise<string> {
  const { exit, screen } = await swarm.run(host, command);
  expect(exit, screen).toBe(0);
  return screen;
}

beforeAll(async () => {
  const start = mixedScenario(8, 1100);
  const services = start.services.filter(({ name }) => ['web1', 'cache2', 'whoami3', 'whoami11'].includes(name));
  swarm = await createSwarm({ start: { ...start, services: services.map((one) => ({ ...one, replicas: 16 })) } });
});

test('a published port answers from another task each time', async () => {
  expect(await output('curl -s node8:8001')).toContain('It works!');
  const answers = await output('for i in 1 2 3 4; do curl -s node7:8011; done');
  expect(new Set(answers.match(/Hostname: \w+/g)).size).toBe(4);
});

test('a copied task has its own process, logs and name', async () => {
  const id = (await output('docker ps -qf name=cache2 | head -1', 'node5')).trim();
  expect(await output(`docker exec ${id} redis-cli set colour red`, 'node5')).toContain('OK');
  const other = (await output('docker ps -qf name=cache2 | tail -1', 'node5')).trim();
  expect(await output(`docker exec ${other} redis-cli get colour`, 'node5')).not.toContain('red');
  expect(await output(`docker exec ${other} getent hosts ${other}`, 'node5')).toMatch(/^172\.17\.0\.\d+ /);
  expect(await output('docker service logs cache2 | grep -c "Ready to accept"')).toMatch(/^16\b/);
});

test('the tasks of a lost node are replaced, and leave the routing mesh', async () => {
  await swarm.fault('power-off', 'node6');
  await swarm.waitFor('node node6 down');
  await swarm.waitFor('converged');
  await swarm.time.advance(5);
  const { network } = await swarm.snapshot();
  const lists = network!.balancers.filter(({ machine, name }) => machine !== 'node6' && name === 'whoami11');
  const running = network!.endpoints.filter(({ machine, name }) => machine !== 'node6' && name.startsWith('whoami11'));
  expect(running).toHaveLength(16);
  expect(lists).toHaveLength(7);
  for (const { destinations } of lists)
    expect(destinations.map(({ task }) => task).sort()).toEqual(running.map(({ task }) => task).sort());
});

test('a service that joins an overlay is found by its name', async () => {
  await output('docker network create -d overlay --attachable back');
  await output('docker service update --replicas 3 --update-parallelism 0 --network-add back whoami3');
  expect(await output('docker run --rm --network back alpine wget -qO- whoami3')).toContain('Hostname:');
});
