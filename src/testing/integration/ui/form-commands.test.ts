// @module-tag slow
/** The commands that the forms offer do on the engine what the forms say. */
import { expect, test } from 'vitest';
import { attachCommand, attachmentsOf, pathErrors } from '../../../ui/features/forms/attachments.ts';
import { moveOffers } from '../../../ui/features/forms/move-offers.ts';
import { nextTag, proposedRollout, rolloutCommand, versionsOf } from '../../../ui/features/forms/rollout.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

async function swarmWith(...commands) {
  const world = new ShellWorld();
  const run = async (...lines) => {
    await world.all('node1', ...lines);
    await world.pass(90);
  };
  await run(...commands);
  const snapshot = () => world.cluster.snapshot();
  const service = () => snapshot().services[0];
  const tasks = () => snapshot().tasks.filter(({ state }) => state === 'running');
  const hosts = () => [...new Set(tasks().map(({ machine }) => machine))].sort();
  return { world, run, snapshot, service, tasks, hosts };
}

const create = (rest) => `docker service create -d --name app ${rest}`;

test.each([
  ['1.26', '1.27'],
  ['1.9.9', '1.9.10'],
  ['7', '7.1'],
  ['15-alpine', '15.1-alpine'],
  ['latest', 'stable'],
  ['before', 'before-r2'],
  ['before-r2', 'before-r3'],
])('the tag after %s is %s', (tag, next) => expect(nextTag(tag)).toBe(next));

test.each([
  '--replicas 2 nginx:1.26',
  'nginx:alpine',
  'traefik/whoami',
  'redis:7',
  '-e POSTGRES_PASSWORD=x postgres:15-alpine',
  '--mode global alpine sleep infinity',
  'ghcr.io/school/app:v1',
])('a broken version of "%s" pauses its update, and good ones then complete', async (spec) => {
  const { run, snapshot, service } = await swarmWith(create(spec));
  const pace = { parallelism: '2', delay: '0s', order: 'stop-first' };
  for (const kind of ['broken', 'good', 'good']) {
    const image = versionsOf(snapshot(), service())[kind];
    expect(image).not.toBe(service().image);
    await run(rolloutCommand(service(), { ...pace, image }));
    expect(service()).toMatchObject({ image, updateStatus: { state: kind === 'good' ? 'completed' : 'paused' } });
  }
});

test("a rollout starts from the service's own update policy, and changes only what the user does", async () => {
  const policy = '--update-parallelism 4 --update-delay 1m30s --update-order start-first';
  const { snapshot, service } = await swarmWith(create(`${policy} nginx:1.26`));
  const rollout = proposedRollout(snapshot(), service());
  expect(rollout).toEqual({ image: 'nginx:1.27', parallelism: '4', delay: '90s', order: 'start-first' });
  expect(rolloutCommand(service(), rollout)).toBe('docker service update -d --image nginx:1.27 app');
  expect(rolloutCommand(service(), { ...rollout, delay: '2s' })).toContain('1.27 --update-delay 2s app');
});

test('a built image has a good version only once a newer one is pushed', async () => {
  const push = (tag) => `docker build -t me/app:${tag} . && docker push me/app:${tag}`;
  const { run, snapshot, service } = await swarmWith(
    'docker login -u me -p x',
    'echo FROM nginx > Dockerfile',
    push('v1'),
    create('me/app:v1'),
  );
  expect(versionsOf(snapshot(), service()).good).toBeNull();
  await run('echo ENV V=2 >> Dockerfile', push('v2'));
  expect(versionsOf(snapshot(), service()).good).toBe('me/app:v2');
});

test('each offer after a drag works, also on top of the one before', async () => {
  const { run, snapshot, tasks, hosts } = await swarmWith(create('--replicas 3 nginx'));
  const offers = (from, to) =>
    moveOffers(
      snapshot(),
      tasks().find(({ machine }) => machine === from),
      to,
    );
  const accept = (from, to, label) => run(offers(from, to).find((offer) => offer.label === label).command);
  await accept('node1', null, 'Keep app off node1');
  expect(hosts()).toEqual(['node2', 'node3']);
  await accept('node2', 'node1', 'Run app only on node1');
  expect(hosts()).toEqual(['node1']);
  await accept('node1', 'node2', 'Run app only on node2');
  expect(hosts()).toEqual(['node2']);
  await accept('node2', 'node2', 'Keep app off node2');
  await accept('node3', 'node1', 'Drain node3');
  expect(tasks().map(({ machine }) => machine)).toEqual(['node1', 'node1', 'node1']);
  expect(offers('node1', 'node3').at(-1)).toMatchObject({ label: 'Run app only on node3', command: null });
});

test('a network, a volume and a secret are attached and detached', async () => {
  const { world, run, snapshot, service, hosts } = await swarmWith(
    'docker network create -d overlay back && docker volume create data && printf x | docker secret create key -',
    create('--mount type=tmpfs,target=/tmp nginx'),
  );
  const rows = (change) => attachmentsOf(snapshot(), service()).map((row) => ({ ...row, ...change }));
  expect(attachCommand('app', rows())).toBeNull();
  for (const path of ['data', '/', '/a,b', '/tmp'])
    expect(pathErrors(service(), rows({ isWanted: true, path }))).toHaveProperty('data');
  await run(attachCommand('app', rows({ isWanted: true })));
  expect(rows().map(({ isAttached }) => isAttached)).toEqual([true, true, true]);
  expect(await world.run(hosts()[0], 'docker exec $(docker ps -q) cat /run/secrets/key')).toBe('x');
  await run(attachCommand('app', rows({ isWanted: false })));
  expect(rows().map(({ isAttached }) => isAttached)).toEqual([false, false, false]);
});
