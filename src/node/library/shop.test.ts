import { expect, it } from 'vitest';
import { createSwarm } from './index.ts';

it('keeps the page of the shop current as its data, its settings and the time change', async () => {
  const swarm = await createSwarm({ start: 'microservices' });
  const run = async (command: string): Promise<string> => (await swarm.run('node1', command)).stdout;
  const section = async (title: string): Promise<string> =>
    (await run('curl -s localhost')).split('<h2>').find((part) => part.startsWith(title))!;
  // Every task has then answered before.
  await swarm.traffic(2, 'node1:80');
  await swarm.time.advance(10);
  const before = (await swarm.snapshot()).now / 1e6;
  expect(await section('Customers')).not.toContain('Alan');

  await run("curl -s -d 'create=customer&name=Alan' localhost");
  expect(await section('Customers')).toContain('<td>Alan</td>');

  await run('docker service update --env-add REDIS_HOST=nowhere demo_customers');
  expect(await section('Customers')).toContain('ENOTFOUND nowhere');

  await run('docker service update --env-add INVOICES_API=elsewhere demo_webapp');
  expect(await section('Invoices')).toContain('ENOTFOUND elsewhere');

  await swarm.time.look(before);
  const restored = await section('Customers');
  expect(restored).toContain('Grace Hopper');
  expect(restored).not.toContain('Alan');
}, 60_000);
