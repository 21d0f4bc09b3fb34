import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { createSwarm } from 'swarmscope';

test('the shop recovers from the loss of a worker', async () => {
  const swarm = await createSwarm({ start: '3+2', seed: 7 });
  await swarm.deploy(fileURLToPath(new URL('shop.yml', import.meta.url)));
  await swarm.waitFor('converged');

  await swarm.fault('power-off', 'node4');
  await swarm.waitFor('converged', { within: 60 });

  await swarm.traffic(20, 'node1:8080/index.html');
  await swarm.time.advance(10);
  const { network } = await swarm.snapshot();
  assert.ok(network.loads[0].answered > 100);
  assert.equal(network.loads[0].failed, 0);

  const { stdout } = await swarm.run('node1', "docker service ls --format '{{.Name}} {{.Replicas}}'");
  assert.match(stdout, /^shop_web \d\/5$/m);
});
