/** Tests Tab completion on a populated swarm. */
import { beforeAll, describe, expect, it } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

let world: ShellWorld;
beforeAll(async () => {
  world = new ShellWorld({ machines: 3, managers: 1 });
  world.file('compose.yaml', 'services: {}\n').file('web.env', 'A=1\n').file('notes.txt', '');
  await world.all(
    'node1',
    'docker node update --label-add zone=north node2',
    'docker node update --label-add zone=south --label-add disk=ssd node3',
    'docker network create -d overlay back',
    'echo x | docker secret create key -',
    'echo x | docker config create site -',
    'docker volume create store',
    'docker service create -d --name web --label tier=front --env COLOR=red --constraint node.role==worker -p 80:8080 nginx',
    'docker service create -d --name web-db --replicas 0 postgres',
    'docker run -d --name lone redis',
    'docker context create two --docker host=tcp://192.168.99.102:2376',
    'mkdir app; touch app/deploy.yml',
  );
  await world.pass(20);
});

const rows: [line: string, ...offered: string[]][] = [
  // Commands.
  ['docker serv', 'service'],
  ['docker service ', 'create', 'inspect', 'logs', 'ls', 'ps', 'rm', 'rollback', 'scale', 'update'],
  ['docker service lo', 'logs'],
  ['docker swarm join', 'join', 'join-token'],
  ['docker help stack d', 'deploy'],
  ['docker -D node d', 'demote'],
  // Mistyped commands complete to the nearest match.
  ['docker servce', 'service'],
  ['docker service udpate', 'update'],
  ['docker node pormote', 'promote'],
  ['docker service create --replcias', '--replicas'],
  ['docker service ps webb', 'web'],
  ['docker service ps xyz'],
  // Flags.
  [
    'docker service create --rest',
    '--restart-condition',
    '--restart-delay',
    '--restart-max-attempts',
    '--restart-window',
  ],
  ['docker --c', '--config', '--context'],
  [
    'docker stack deploy -',
    '--compose-file',
    '--detach',
    '--help',
    '--prune',
    '--quiet',
    '--resolve-image',
    '--with-registry-auth',
    '-c',
    '-d',
    '-q',
  ],
  ['docker service create nginx -'],
  ['docker exec lone -'],
  // Flag values.
  ['docker service create --mode ', 'global', 'global-job', 'replicated', 'replicated-job'],
  ['docker service create --mode=g', '--mode=global', '--mode=global-job'],
  ['docker service update --restart-condition o', 'on-failure'],
  ['docker service update --update-order st', 'start-first', 'stop-first'],
  ['docker node update --availability ', 'active', 'drain', 'pause'],
  ['docker swarm init --availability d', 'drain'],
  ['docker run --restart un', 'unless-stopped'],
  ['docker run --pull m', 'missing'],
  ['docker service create --log-driver js', 'json-file'],
  ['docker kill -s SIGK', 'SIGKILL'],
  ['docker service ls --format j', 'json'],
  ['docker stack deploy --resolve-image n', 'never'],
  ['docker swarm join-token w', 'worker'],
  ['docker -l w', 'warn'],
  // Constraints.
  ['docker service create --constraint node.r', 'node.role=='],
  ['docker service create --constraint node.labels.', 'node.labels.disk==', 'node.labels.zone=='],
  ['docker service create --constraint node.labels.zone==', 'node.labels.zone==north', 'node.labels.zone==south'],
  [
    'docker service create --constraint node.hostname!=node',
    'node.hostname!=node1',
    'node.hostname!=node2',
    'node.hostname!=node3',
  ],
  ['docker service create --constraint=node.role==m', '--constraint=node.role==manager'],
  ['docker service update --constraint-rm node', 'node.role==worker'],
  ['docker service update web --constraint-rm ', 'node.role==worker'],
  ['docker service update web --env-rm ', 'COLOR'],
  ['docker service update web --publish-rm ', '8080'],
  ['docker service update web --label-rm ', 'tier'],
  ['docker node update --label-rm z', 'zone'],
  ['docker service create --placement-pref spread=', 'spread=node.labels.disk', 'spread=node.labels.zone'],
  ['docker service create --mount t', 'target=', 'type='],
  ['docker service create --mount type=v', 'type=volume,'],
  ['docker service create --mount type=volume,source=', 'type=volume,source=store,'],
  // Filters.
  ['docker service ls --filter ', 'id=', 'label=', 'mode=', 'name='],
  ['docker service ls -f mode=g', 'mode=global', 'mode=global-job'],
  ['docker service ls --filter=name=web-', '--filter=name=web-db'],
  ['docker service ps web -f desired', 'desired-state='],
  ['docker service ps web -f desired-state=r', 'desired-state=running'],
  ['docker service ps web -f node=node2', 'node=node2'],
  ['docker node ls -f role=', 'role=manager', 'role=worker'],
  ['docker ps -f status=ex', 'status=exited'],
  ['docker ps --filter name=l', 'name=lone'],
  ['docker network ls -f scope=s', 'scope=swarm'],
  ['docker events --filter type=se', 'type=secret', 'type=service'],
  ['docker events -f event=ki', 'event=kill'],
  ['docker image prune --filter u', 'until='],
  // Object names.
  ['docker service ps w', 'web', 'web-db'],
  ['docker service rm web web-', 'web-db'],
  ['docker service scale web', 'web-db=', 'web='],
  ['docker node inspect node', 'node1', 'node2', 'node3'],
  ['docker node inspect s', 'self'],
  ['docker network inspect b', 'back', 'bridge'],
  ['docker service create --network ', 'back', 'bridge', 'host'],
  ['docker run --network b', 'bridge'],
  ['docker run --network i'],
  ['docker service create --secret ', 'key'],
  ['docker service create --config ', 'site'],
  ['docker secret rm ', 'key'],
  ['docker config inspect ', 'site'],
  ['docker volume rm ', 'store'],
  ['docker logs lo', 'lone'],
  ['docker exec lo', 'lone'],
  ['docker run -v st', 'store:'],
  ['docker run red', 'redis:latest'],
  ['docker rmi red', 'redis:latest'],
  ['docker inspect sto', 'store'],
  ['docker context use ', 'default', 'two'],
  ['docker swarm join --token x 192.168.99.103', '192.168.99.103:2377'],
  ['docker swarm init --advertise-addr 192', '192.168.99.101'],
  // Files.
  ['docker stack deploy -c c', 'compose.yaml'],
  ['docker stack deploy -c ', '-', 'app/', 'compose.yaml', 'examples/'],
  ['docker stack deploy -c app/', 'app/deploy.yml'],
  ['docker service create --env-file w', 'web.env'],
  ['docker secret create new n', 'notes.txt'],
  ['docker secret create n'],
  ['docker cp lo', 'lone:'],
  ['docker cp n', 'notes.txt'],
  ['docker build a', 'app/'],
  ['cat n', 'notes.txt'],
  ['cat ~/n', '~/notes.txt'],
  ['cd ', 'app/', 'examples/'],
  ['nano compose.yaml > no', 'notes.txt'],
  // Later commands of a line.
  ['docker service ls | gre', 'grep'],
  ['docker service ls | grep -f n', 'notes.txt'],
  ['docker service ls && docker service ps web-', 'web-db'],
  ['echo $(docker service ps -q w', 'web', 'web-db'],
  ['watch -n 1 docker node ins', 'inspect'],
  ['docker service ls -q | xargs docker service rm web-', 'web-db'],
  ['for n in 1 2; do docker node ls -f role=w', 'role=worker'],
  ['man gre', 'grep'],
  // The daemon that `-H` selects.
  ['docker -H tcp://192.168.99.102:2376 node p', 'promote', 'ps'],
  ['docker -H ', 'tcp://192.168.99.101:2376', 'tcp://192.168.99.102:2376', 'tcp://192.168.99.103:2376'],
  ['docker -H tcp://192.168.99.102:2376 service ps w'],
  ['docker -H tcp://192.168.99.102:2376 logs lo'],
  ['docker --context two logs lo'],
  ['docker --context t', 'two'],
  ['docker -H tcp://192.168.99.109:2376 logs lo'],
  // Machines.
  ['docker-machine st', 'start', 'status', 'stop'],
  ['docker-machine ip n', 'node1', 'node2', 'node3'],
  ['eval $(docker-machine env node3', 'node3'],
  ['docker-machine ssh node1 docker service ps web-', 'web-db'],
  ['docker-machine create -d v', 'virtualbox'],
];

describe('Tab completion after', () => {
  it.each(rows)('%s', async (line, ...offered) => {
    expect(await world.offered('node1', line)).toEqual(offered);
  });

  it("DOCKER_HOST: offers that daemon's objects", async () => {
    expect(await world.offered('node2', 'docker logs lo')).toEqual([]);
    expect(await world.offered('node2', 'docker service ps we')).toEqual([]);
    const there = 'eval $(docker-machine env node1)';
    expect(await world.offered('node2', 'docker logs lo', there)).toEqual(['lone']);
    expect(await world.offered('node2', 'docker service ps web-', there)).toEqual(['web-db']);
  });

  it('an ID prefix: offers the matching tasks and containers', async () => {
    const task = (await world.run('node1', 'docker service ps -q --no-trunc web')).trim();
    expect(await world.offered('node1', `docker inspect ${task.slice(0, 4)}`)).toEqual([task]);
    const container = (await world.run('node1', 'docker ps -q -f name=lone')).trim();
    expect(await world.offered('node1', `docker stop ${container.slice(0, 5)}`)).toEqual([container]);
  });

  it('a variable prefix: offers its name', async () => {
    expect(await world.offered('node1', 'echo $stac', 'stack=shop')).toEqual(['$stack']);
  });
});
