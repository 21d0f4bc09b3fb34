/** Describes a user's own page for the snapshot. */
import { expect, it } from 'vitest';
import { createSwarm } from '../../../node/library/index.ts';

async function serving(page: string, address: string): ReturnType<typeof createSwarm> {
  const Dockerfile = `FROM php\nWORKDIR /app\nCOPY . .\nCMD ["php", "-S", "${address}:80"]\n`;
  const swarm = await createSwarm({ start: '1+0', files: { 'a/index.php': page, 'a/Dockerfile': Dockerfile } });
  await swarm.run('node1', 'docker build -t shop a && docker network create -d overlay back');
  await swarm.run('node1', 'docker service create --name db --network back redis');
  await swarm.run('node1', 'docker service create --name shop --network back -e REDIS_HOST=db -p 80:80 shop');
  return swarm;
}

it.each([
  ['<?= getenv("REDIS_HOST") ?>', { ownPage: '/app/index.php', calls: 0 }],
  ['<?php new Redis();', { standIn: true, calls: 1 }],
])('only a stand-in gets inferred calls: %s', async (page, expected) => {
  const { machines, inferredCalls = [] } = await (await serving(page, '0.0.0.0')).snapshot();
  const { ownPage, standIn } = machines[0]!.containers.find(({ name }) => name.startsWith('shop'))!;
  expect({ ownPage, standIn, calls: inferredCalls.length }).toEqual(expected);
});

it('a finding tells that the page listens only on 127.0.0.1', async () => {
  const swarm = await serving('Bakery', 'localhost');
  await swarm.traffic(5, 'node1:80');
  await swarm.time.advance(30);
  expect((await swarm.snapshot()).findings).toMatchObject([
    { code: 'requests-failing', figures: { refusal: { is: 'loopback' } } },
  ]);
});
