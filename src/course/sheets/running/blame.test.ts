// @module-tag slow
/** A block answers for the services that it deploys, and only until they have started. */
import { expect, test } from 'vitest';
import { platform } from '../../../testing/fixtures/lesson-player.ts';
import { SheetPlayer } from '../../../worker/terminals/sheet-player.ts';
import { causeOf } from './causes.ts';
import { deployedBy, findStartProblem, startedAmong } from './start-problems.ts';

const cluster = {
  machines: [],
  services: [{ name: 'db' }, { name: 'redis' }, { name: 'web' }, { name: 'shop_api', stack: 'shop' }].map((one) => ({
    ...one,
    id: `id${one.name}0123`,
  })),
};

test.each([
  ['docker service create --name app -e DB_HOST=db --network shop redis', ''],
  ['docker service create --name app alpine ping db', ''],
  ['docker service update --env-add DB_HOST=db --image redis web', 'web'],
  ['sudo docker service update web \\\n  --network-add shop -d # needs db', 'web'],
  ['docker service update --args "ping db" idweb', 'web'],
  ['docker service scale -d web=2 redis=1 && docker service ps db', 'redis web'],
  ['docker service rollback db', 'db'],
  ['DB_HOST=db docker stack deploy -c web shop', 'shop_api'],
  ['docker-machine ssh db "docker service update --force web"', 'web'],
  ['for s in web redis; do docker service update --env-add A=db $s; done', 'redis web'],
])('%j changes %j', (command, names) => {
  expect(
    deployedBy(command, cluster, cluster)
      .map((id) => id.slice(2, -4))
      .join(' '),
  ).toBe(names);
});

test.each([
  ['docker service create --name web -e DB_HOST=db nginx', 'service', 'db', false],
  ['docker run -d --link db --name=web nginx', 'container', 'db', false],
  ['docker network create -d overlay db', 'service', 'db', false],
  ['docker stack deploy -c db shop', 'service', 'db_main', false],
  ['docker service create --secret key nginx', 'object', 'key', false],
  ['docker service create --name "db" postgres', 'service', 'db', true],
  ['docker stack deploy -c a.yml shop', 'service', 'shop_web', true],
  ['echo a | docker secret create key -', 'object', 'key', true],
  ['docker build -t app .', 'object', 'app', true],
])('%j is the cause of a missing %s %s: %s', (text, kind, name, isCause) => {
  expect(causeOf('', { kind, name }, [{ kind: 'command', text }]) !== undefined).toBe(isCause);
});

async function deployed(command) {
  const document = { source: '~~~\ndocker node ls\n~~~', corrections: {}, values: {} };
  const { runner, world } = new SheetPlayer(document, platform).sandbox;
  const run = (line) => runner.run('node1', line, 200, 300);
  await run(command);
  const ids = world.snapshot().services.map(({ id }) => id);
  return { run, ids, world, problem: () => findStartProblem(ids, '', world.snapshot())?.reason() };
}

const PINNED = 'docker service create --name a --constraint node.hostname==node2 nginx';

test.each([
  'docker node update --availability drain node2',
  'docker-machine kill node2',
  'ssh node2 docker swarm leave',
])('a service that has started did not fail to start after %j', async (later) => {
  const { run, world, problem } = await deployed(PINNED);
  await run(`${later}; sleep 40`);
  expect(world.snapshot().tasks.map(({ err }) => err)).toContainEqual(expect.stringContaining('no suitable node'));
  expect(problem()).toBeUndefined();
});

test.each(['update -d --constraint-add node.labels.a==b a', 'update -d --replicas-max-per-node 1 --replicas 2 a'])(
  'a change that leaves a task without a node is a problem: %s',
  async (change) => {
    const { run, problem } = await deployed(PINNED);
    await run(`docker service ${change}; sleep 40`);
    expect(problem()).toContain('no suitable node');
  },
);

test('a service has started after a minute, or as soon as a later command may disturb it', async () => {
  const { run, ids, world } = await deployed(`${PINNED}; docker service create -d --name b postgres; sleep 10`);
  const started = (command) => startedAmong(ids, world.snapshot(), command);
  const a = world.snapshot().services.find(({ name }) => name === 'a').id;
  expect([started(), started('docker service ls'), started('docker service rm db')]).toEqual([[], [], [a]]);
  await run('sleep 60');
  expect(started()).toEqual([a]);
});
