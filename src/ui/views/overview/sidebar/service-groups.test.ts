import { expect, it } from 'vitest';
import { swarmOf } from '../../../../testing/fixtures/cli-user.ts';
import { groupServices } from './service-groups.ts';

it('lists services in the order of their creation, also after an update and under a new leader', async () => {
  const names = ['result', 'db', 'vote', 'redis'];
  const user = swarmOf(3, 0);
  const listed = () =>
    groupServices(user.world.snapshot().services).flatMap(({ services }) => services.map(({ label }) => label));
  for (const name of names) await user.ok('node1', `docker service create -d --name ${name} nginx`);
  expect(listed()).toEqual(names);
  await user.ok('node1', 'docker service update -d --image nginx:missing db');
  user.powerOff('node1');
  await user.wait(30);
  expect(listed()).toEqual(names);
});
