/** Tests a node whose own bridge has the name of an overlay. */
import { expect, test } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

test.each([
  ['', /invalid config for network edge: invalid endpoint settings:\nuser specified IP address/],
  ['--subnet 172.30.0.0/24', /invalid endpoint settings:\nno configured subnet .* 10\.0\.1\.\d+"/],
  ['--subnet 10.0.1.0/24', /swarmscope: .* not modelled/],
])('only that node rejects tasks, until the bridge is removed %s', async (flags, error) => {
  const user = swarmOf(1, 1);
  await user.ok('node2', `docker network create ${flags} edge`);
  await user.ok('node1', 'docker network create -d overlay edge');
  await user.ok('node1', 'docker service create -d --name web --mode global --network edge nginx');
  await user.wait(20);
  expect(await user.ok('node1', 'docker service ls')).toMatch(' 1/');
  expect(await user.ok('node1', "docker service ps web --no-trunc --format '{{.Error}}'")).toMatch(error);
  expect(user.events('network.present').filter(({ data }) => data?.name === 'edge')).toMatchObject([
    { machine: 'node1' },
  ]);
  await user.ok('node2', 'docker network rm edge');
  await user.until('node1', 'docker service ls', /2\/2/);
});
