/** A registry in the cluster serves what is in its storage, and only while it runs. */
import { expect, test } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

const IMAGE = '127.0.0.1:5000/shop:1';

async function pushedTo(flags: string) {
  const user = swarmOf(1, 1);
  await user.ok('node1', `docker service create --name registry -p 5000:5000 ${flags} registry:2`);
  await user.ok('node1', `docker pull nginx && docker tag nginx ${IMAGE} && docker push ${IMAGE}`);
  return user;
}
const PINNED = '--constraint node.hostname==node1';
const REPLACE = 'docker service update --force registry';

test('a replaced registry has lost its images, until they are pushed again', async () => {
  const user = await pushedTo(PINNED);
  await user.ok('node1', `docker service create -d --name shop --replicas 0 --constraint node.role==worker ${IMAGE}`);
  await user.ok('node1', REPLACE);
  expect(await user.ok('node1', 'curl -s node1:5000/v2/_catalog')).toContain('{"repositories":[]}');
  expect(await user.ok('node2', `! docker pull ${IMAGE} 2>&1`)).toContain(`manifest for ${IMAGE} not found`);
  expect(user.world.snapshot().pushedImages).toEqual([]);
  const tasks = 'docker service scale -d shop=1; sleep 3; docker service ps --no-trunc shop';
  expect(await user.ok('node1', tasks)).toContain('No such image');
  expect(await user.ok('node1', `docker push ${IMAGE}; sleep 15; docker service ls`)).toMatch(/shop.* 1\/1/);
});

test.each([
  ['in a volume', `${PINNED} --mount src=images,dst=/var/lib/registry`],
  ['in another folder', `${PINNED} --mount src=images,dst=/data -e REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY=/data`],
  ['outside the cluster', '-e REGISTRY_STORAGE=s3'],
])('images that are stored %s outlive the task', async (_, flags) => {
  const user = await pushedTo(flags);
  await user.ok('node1', REPLACE);
  expect(await user.ok('node1', 'curl -s node1:5000/v2/shop/tags/list')).toContain('"tags":["1"]');
  expect(await user.ok('node2', `docker pull ${IMAGE}`)).toContain('Downloaded newer image');
});

test('a registry that is down refuses the connection', async () => {
  const user = await pushedTo(PINNED);
  await user.ok('node1', 'docker service scale registry=0; sleep 2');
  expect(await user.ok('node2', `! docker pull ${IMAGE} 2>&1`)).toContain(
    'Get "http://127.0.0.1:5000/v2/": dial tcp 127.0.0.1:5000: connect: connection refused',
  );
});

test('a second registry does not list the images of the first', async () => {
  const user = await pushedTo(PINNED);
  const list = 'docker run -d -p 5001:5000 registry:2; sleep 2; curl -s node2:5001/v2/_catalog';
  expect(await user.ok('node2', list)).toContain('{"repositories":[]}');
});
