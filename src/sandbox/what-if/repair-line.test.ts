// @module-tag slow
/** The wrong word of a line is marked, and a repair is offered only if it has worked on a copy. */
import { expect, test } from 'vitest';
import { createCluster } from '../../images/clusters.ts';
import { CommandRunner } from '../commands/command-runner.ts';
import { createMessageTurn } from '../simulation/message-turn.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { repairLine } from './repair-line.ts';

const platform = { wallNow: () => 0, turn: createMessageTurn() };
const hosts = [1, 2].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` }));

/** Runs the line, and returns it with its wrong words in brackets, and its repair. */
async function repair(command, host = 'node1', setUp = '') {
  const services = [{ name: 'web', image: 'nginx:1.26', replicas: 2 }];
  const start = { name: 'test', title: 'test', seed: 4, profile: 'docker', hosts, managers: 1, workers: 1, services };
  const world = createCluster(start);
  const runner = new CommandRunner(new WorldDriver(world, platform), hosts);
  await runner.run('node1', 'docker network create -d overlay back', 100, 10);
  if (setUp) await runner.run(host, setUp, 100, 90);
  const since = world.now;
  await runner.run(host, command, 100, 12);
  const before = [world.now, world.lastEventId, world.snapshot()];
  const found = await repairLine(
    { world, runner, platform },
    { host, command, shell: runner.createShell(host) },
    since,
  );
  expect([world.now, world.lastEventId, world.snapshot()]).toEqual(before);
  const marks = (found?.wrong ?? []).toSorted((a, b) => b.from - a.from);
  const marked = marks.reduce(
    (line, { from, to }) => `${line.slice(0, from)}[${line.slice(from, to)}]${line.slice(to)}`,
    command,
  );
  return [marked, found?.repaired?.replace(/[a-z]+_[a-z]+/, 'NAME') ?? null];
}

test.each([
  ['[dokcer] node ls', 'docker node ls'],
  ['docker [servcie] ls | grep web', 'docker service ls | grep web'],
  [
    "echo 'services: {a: {image: nginx}}' > a.yml; docker stack deploy -d [-f] a.yml app",
    "echo 'services: {a: {image: nginx}}' > a.yml; docker stack deploy -d -c a.yml app",
  ],
  ['docker service create -d [-r] 2 nginx', 'docker service create -d --replicas 2 nginx'],
  ['docker [ls] service', 'docker service ls'],
  ['docker [scale] web=3', 'docker service scale web=3'],
  ['docker service scale [wbe]=3', 'docker service scale web=3'],
  ['docker service scale [web] 3', 'docker service scale web=3'],
  ['docker service logs -f [wbe]', 'docker service logs -f web'],
  ['docker node promote [Node2]', 'docker node promote node2'],
  ['docker node update --availability [drained] node2', 'docker node update --availability drain node2'],
  ['docker service update [--replica]=3 web', 'docker service update --replicas=3 web'],
  ['docker service update [-p] 81:80 web', 'docker service update --publish-add 81:80 web'],
  ['docker service update web [nginx:1.27]', 'docker service update web --image nginx:1.27'],
  ['docker service update web [sleep] infinity', 'docker service update web --args "sleep infinity"'],
  ['docker service update --update-delay [10] web', 'docker service update --update-delay 10s web'],
  ['docker service create [--global] nginx', 'docker service create --mode global nginx'],
  ['docker service create --network [bakc] nginx', 'docker service create --network back nginx'],
  [
    'docker service create --constraint [node.role=worker] nginx',
    'docker service create --constraint node.role==worker nginx',
  ],
  [
    'docker service create [-v] data:/data redis',
    'docker service create --mount type=volume,source=data,target=/data redis',
  ],
  ['docker service create \\\n  [--nmae] a nginx', 'docker service create \\\n  --name a nginx'],
  ['docker [servce] [craete] [-replicas] 2 nginx', 'docker service create --replicas 2 nginx'],
  [
    'docker service create --name a nginx [--replicas] 2',
    'docker service rm a && docker service create --name a --replicas 2 nginx',
  ],
  ['docker service create --name a [ngnix]', 'docker service update --image nginx a'],
  ['docker service create [site] nginx', 'docker service rm NAME && docker service create --name site nginx'],
  ['docker stack ps [web]', 'docker service ps web'],
  ['docker run -d [ngnix]:1.27', 'docker run -d nginx:1.27'],
  ['docker run --name box alpine [-it]', 'docker rm box && docker run --name box -it alpine'],
  ['docker run alpine ["echo hi"]', 'docker run alpine echo hi'],
  ['docker run alpine ["echo hi | wc"]', 'docker run alpine sh -c "echo hi | wc"'],
  ['docker logs [web]', 'docker service logs web'],
  ['[docker machine] create m1', 'docker-machine create m1'],
  ['[docker machin] ls', 'docker-machine ls'],
  ['docker-machine [creat] m1', 'docker-machine create m1'],
  ['docker-machine ssh [node11]', 'docker-machine ssh node1'],
  ['docker-machine [shh] [Node2] hostname', 'docker-machine ssh node2 hostname'],
  ['eval $(docker-machine env [nod2])', 'eval $(docker-machine env node2)'],
  ['docker-machine ip [noed2] node1', 'docker-machine ip node2 node1'],
  ['docker-machine create [--drivre] virtualbox m1', 'docker-machine create --driver virtualbox m1'],
  ['docker-machine create -d [virtualbx] m1', 'docker-machine create -d virtualbox m1'],
  ['docker-machine create [node2]', null],
  ['docker-machine create m1 [m2]', null],
  ['docker-machine create [m_1]', null],
  // No correction is known, or the corrected line would not work either.
  ['docker service ls [--nonsense]', null],
  ['docker service rm [nothing]', null],
  ['docker service [craete]', null],
  ['docker service create [--nmae] web nginx', null],
  ['docker service create [--nmae] a --constraint node.role==nobody nginx', null],
  ['docker service ls', null],
])('%s', async (marked, repaired) => {
  expect(await repair(marked.replace(/[[\]]/g, ''))).toEqual([marked, repaired]);
});

test('a request to a host outside the swarm is sent to a node', async () => {
  const setUp =
    'docker swarm leave; docker-machine ssh node1 docker service update -d --publish-add 8080:80 web; sleep 40';
  expect(await repair('curl localhost:8080', 'node2', setUp)).toEqual(['curl [localhost]:8080', 'curl node1:8080']);
});

test('a worker is offered no command that needs a manager', async () => {
  expect(await repair('docker servcie ls', 'node2')).toEqual(['docker [servcie] ls', null]);
});
