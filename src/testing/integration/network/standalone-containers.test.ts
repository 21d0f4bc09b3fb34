// @module-tag slow
/** Tests standalone containers on host bridges and, through attachment tasks, on overlay networks. */

import { describe, expect, test } from 'vitest';
import { TaskState } from '../../../engine/store/objects.ts';
import { restoreCluster } from '../../../images/clusters.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

/** Lists the attachments: container (12 digits), address and state. */
function attachments(world: ShellWorld): string[] {
  const leader = world.cluster.machines.find(({ swarm }) => swarm.manager?.isLeading)!;
  return [...leader.swarm.manager!.store.all('task')]
    .filter(({ spec }) => spec.attachment)
    .map(({ networks, status }) => `${networks[0]?.addresses[0]} ${status.state === TaskState.running ? 'held' : '-'}`);
}

/** Returns the addresses that the nodes hold on a network. */
async function addressesOn(world: ShellWorld, network: string): Promise<string> {
  return world.run(
    'node1',
    `docker network inspect ${network} --format '{{range .Containers}}{{.IPv4Address}} {{end}}'`,
  );
}

async function attachable(machines = 3, managers = 1): Promise<ShellWorld> {
  const world = new ShellWorld({ machines, managers });
  await world.all('node1', 'docker network create -d overlay --attachable att');
  return world;
}

describe('an attachment to an overlay network', () => {
  test('lasts while the container runs, and a restart creates a new one', async () => {
    const world = await attachable();
    await world.all('node2', 'docker run -d --name box --network att alpine sleep 1000');
    expect(attachments(world)).toEqual(['10.0.1.2/24 held']);
    await world.all('node2', 'docker stop -t 0 box');
    await world.pass(1);
    expect(attachments(world)).toEqual([]);
    expect(await world.run('node2', "docker network ls --filter driver=overlay --format '{{.Name}}'")).toBe('ingress');
    await world.all('node2', 'docker start box');
    expect(attachments(world)).toEqual(['10.0.1.4/24 held']);
    await world.all('node2', 'docker rm -f box');
    await world.pass(1);
    expect(attachments(world)).toEqual([]);
    await world.all('node1', 'docker network rm att');
  });

  test('is released when the container exits, also with --rm', async () => {
    const world = await attachable();
    await world.all('node1', 'docker run --rm --network att alpine true', 'docker run -d --network att alpine sleep 2');
    expect(attachments(world)).toHaveLength(1);
    await world.pass(4);
    expect(attachments(world)).toEqual([]);
    expect(await addressesOn(world, 'att')).toBe('');
  });

  test('can be requested from any node, also through a follower', async () => {
    const world = await attachable(4, 3);
    for (const node of ['node1', 'node2', 'node3', 'node4'])
      await world.all(node, `docker run -d --name on-${node} --network att alpine sleep 1000`);
    expect(attachments(world)).toHaveLength(4);
    await world.pass(2);
    for (const node of ['node1', 'node4'])
      for (const other of ['node1', 'node2', 'node3', 'node4'])
        expect(await world.run(node, `docker exec on-${node} ping -c 1 -W 1 on-${other} | grep -c 'bytes from'`)).toBe(
          '1',
        );
  });

  test('survives a leader change, and the new leader releases it', async () => {
    const world = await attachable(4, 3);
    await world.all('node4', 'docker run -d --name box --network att alpine sleep 1000');
    world.fault({ kind: 'power-off', machine: 'node1' });
    await world.pass(60);
    expect(attachments(world)).toEqual(['10.0.1.2/24 held']);
    await world.all('node4', 'docker rm -f box');
    await world.pass(2);
    expect(attachments(world)).toEqual([]);
  });

  test("is lost when the container's node dies, and the container returns with a new one", async () => {
    const world = await attachable();
    await world.all('node2', 'docker run -d --name box --restart always --network att alpine sleep 1000');
    world.fault({ kind: 'power-off', machine: 'node2' });
    await world.pass(20);
    expect(attachments(world)).toHaveLength(1);
    world.fault({ kind: 'power-on', machine: 'node2' });
    await world.pass(30);
    expect(await world.run('node2', "docker ps --format '{{.Names}} {{.State}}'")).toBe('box running');
    expect(attachments(world)).toHaveLength(1);
    expect(attachments(world)[0]).toMatch(/held$/);
  });

  test('is removed when the node leaves, and the container keeps running', async () => {
    const world = await attachable();
    await world.all('node2', 'docker run -d --name box -p 8080:80 --network att nginx');
    await world.all('node2', 'docker swarm leave');
    expect(
      await world.run('node2', "docker inspect box --format '{{.State.Running}} {{json .NetworkSettings.Networks}}'"),
    ).toBe('true {}');
    expect(await world.run('node2', 'docker port box')).toBe('');
    await world.all('node1', 'docker node rm --force node2');
    await world.pass(2);
    expect(attachments(world)).toEqual([]);
  });

  test("gets the requested address if it is free, without moving the allocator's cursor", async () => {
    const world = await attachable();
    await world.all(
      'node1',
      'docker run -d --name one --network att --ip 10.0.1.77 alpine sleep 1000',
      'docker run -d --name two --network att alpine sleep 1000',
    );
    expect(attachments(world).sort()).toEqual(['10.0.1.3/24 held', '10.0.1.77/24 held']);
    expect(
      await world.run('node2', 'docker run -d --name three --network att --ip 10.0.1.77 alpine sleep 1000'),
    ).toMatch(
      /attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded[\s\S]*exit 125$/,
    );
    await world.pass(1);
    expect(attachments(world)).toHaveLength(2);
  });

  test('follows docker network connect and disconnect, and its names spread to other nodes', async () => {
    const world = await attachable();
    await world.all(
      'node1',
      'docker run -d --name box alpine sleep 1000',
      'docker run -d --name other --network att alpine sleep 1000',
      'docker network connect --alias shop att box',
    );
    await world.pass(1);
    expect(await world.run('node1', 'docker exec other ping -c 1 shop | head -1')).toMatch(
      /^PING shop \(10\.0\.1\.\d\)/,
    );
    await world.all('node1', 'docker network disconnect att box');
    await world.pass(1);
    expect(await world.run('node1', 'docker exec other ping -c 1 shop')).toMatch(/^ping: bad address 'shop'/);
    expect(attachments(world)).toHaveLength(1);
  });

  test('is not taken from the container of a task', async () => {
    const world = await attachable();
    await world.all(
      'node1',
      'docker service create -q --name api --network att --constraint node.hostname==node1 nginx',
    );
    expect(await world.run('node1', 'docker network disconnect att $(docker ps -qf name=api)')).toMatch(
      /disconnecting a task's container is not modelled/,
    );
  });

  test('shows as a container on its machine, not as a service task', async () => {
    const world = await attachable();
    await world.all('node1', 'docker run -d --name box --network att alpine sleep 1000');
    const { network } = world.cluster.snapshot();
    expect(
      network?.endpoints.find(({ name }) => name === 'box')?.interfaces.map(({ networkName }) => networkName),
    ).toEqual(['att', 'docker_gwbridge']);
    expect(await world.run('node1', 'docker node ps -q node1')).toBe('');
    expect(world.cluster.snapshot().tasks).toEqual([]);
  });

  test('completes in a cluster that was cloned while it was pending', async () => {
    const world = await attachable();
    await world.all('node2', 'docker pull -q alpine', 'docker create --name box --network att alpine sleep 1000');
    const { cluster } = world;
    cluster.request('node2', { method: 'POST', path: '/containers/box/start' });
    cluster.advance(cluster.now + 100_000);
    expect(Object.keys(cluster.machine('node2')!.state.attachments.attachments)).toHaveLength(1);
    const clone = restoreCluster(cluster.checkpoint());
    for (const one of [cluster, clone]) one.advance(one.now + 5_000_000);
    expect(clone.eventHash).toBe(cluster.eventHash);
    expect([...clone.machine('node2')!.containers()].map(({ state }) => state)).toEqual(['running']);
  });
});

describe('bridges of one host', () => {
  const alone = (): ShellWorld => new ShellWorld({ machines: 1 });

  test('names resolve only on user-defined networks, and networks are isolated', async () => {
    const world = alone();
    await world.all(
      'node1',
      'docker network create red',
      'docker network create blue',
      'docker run -d --name web --network red nginx',
      'docker run -d --name near --network red alpine sleep 1000',
      'docker run -d --name far --network blue alpine sleep 1000',
      'docker run -d --name plain alpine sleep 1000',
    );
    const get = (from: string, to: string): Promise<string> =>
      world.run('node1', `docker exec ${from} wget -qO- -T 2 http://${to}/ | grep -c nginx`);
    const address = await world.run(
      'node1',
      "docker inspect web --format '{{.NetworkSettings.Networks.red.IPAddress}}'",
    );
    expect(await get('near', 'web')).not.toMatch(/^0/);
    for (const from of ['far', 'plain']) {
      expect(await get(from, 'web'), from).toMatch(/bad address 'web'/);
      expect(await get(from, address), from).toMatch(/timed out/);
    }
    await world.all('node1', 'docker network connect red far');
    expect(await get('far', 'web')).not.toMatch(/^0/);
  });

  test('published ports are reachable from anywhere, and those on 127.0.0.1 only from the host', async () => {
    const world = new ShellWorld({ machines: 2 });
    await world.all('node2', 'docker run -d -p 8080:80 nginx', 'docker run -d -p 127.0.0.1:8081:80 nginx');
    const code = (from: string, to: string): Promise<string> =>
      world.run(from, `curl -s -o /dev/null -w '%{http_code}' ${to}`);
    expect(await code('node1', 'node2:8080')).toBe('200');
    expect(await code('node2', 'localhost:8080')).toBe('200');
    expect(await code('node2', 'localhost:8081')).toBe('200');
    expect(await code('node1', 'node2:8081')).toMatch(/exit 7$/);
  });

  test('a task whose port a container holds fails to start, and says why', async () => {
    const world = new ShellWorld({ machines: 2 });
    await world.all(
      'node1',
      'docker run -d --name holder -p 8090:80 nginx',
      'docker service create -d --name web --restart-condition none --constraint node.hostname==node1 -p mode=host,published=8090,target=80 nginx',
    );
    await world.pass(20);
    expect(
      await world.run('node1', "docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web"),
    ).toMatch(
      /^Failed .*starting container failed: failed to set up container networking: driver failed programming external connectivity on endpoint web\.1\.\w+ \(\w+\): Bind for 0\.0\.0\.0:8090 failed: port is already allocated/,
    );
  });

  test('an internal bridge has no outside access, but its containers reach each other', async () => {
    const world = new ShellWorld({ machines: 2 });
    await world.all(
      'node1',
      'docker network create --internal vault',
      'docker run -d --name one --network vault alpine sleep 1000',
      'docker run -d --name two --network vault alpine sleep 1000',
    );
    expect(await world.run('node1', 'docker exec one ping -c 1 -W 1 two | grep -c "bytes from"')).toBe('1');
    expect(await world.run('node1', 'docker exec one ping -c 1 -W 1 192.168.99.102')).toMatch(/100% packet loss/);
  });

  test('cannot be removed while in use, and are pruned when not', async () => {
    const world = alone();
    await world.all(
      'node1',
      'docker network create red',
      'docker network create blue',
      'docker run -d --name box --network red nginx',
    );
    expect(await world.run('node1', 'docker network rm red')).toMatch(/network red has active endpoints/);
    expect(await world.run('node1', 'docker network prune -f')).toMatch(/Deleted Networks:\nblue/);
    await world.all('node1', 'docker rm -f box', 'docker network rm red');
  });
});

test("inspect shows the host config of a task's container and of a standalone one", async () => {
  const world = new ShellWorld({ machines: 1 });
  await world.all(
    'node1',
    'docker service create -q --name web --cap-add NET_ADMIN --read-only --sysctl net.core.somaxconn=512 --ulimit nofile=100:200 --limit-pids 50 --init --dns 1.1.1.1 --host db:10.1.1.1 --mount type=tmpfs,target=/t,tmpfs-size=1m traefik/whoami',
    'docker run -d --name box --memory 64m nginx',
  );
  const host = (container: string, fields: string): Promise<string> =>
    world.run('node1', `docker inspect ${container} --format '{{with .HostConfig}}${fields}{{end}}'`);
  expect(
    await host(
      '$(docker ps -q --filter name=web)',
      '{{.CapAdd}} {{.ReadonlyRootfs}} {{json .Sysctls}} {{json .Ulimits}} {{.PidsLimit}} {{.Init}} {{.Dns}} {{.ExtraHosts}} {{json .Mounts}} {{json .RestartPolicy}} {{.LogConfig.Type}} {{.Privileged}}',
    ),
  ).toBe(
    '[CAP_NET_ADMIN] true {"net.core.somaxconn":"512"} [{"Name":"nofile","Hard":200,"Soft":100}] 50 true [1.1.1.1] [db:10.1.1.1] [{"Type":"tmpfs","Target":"/t","TmpfsOptions":{"SizeBytes":1048576}}] {"Name":"no","MaximumRetryCount":0} json-file false',
  );
  expect(await host('box', '{{.Memory}} {{.ReadonlyRootfs}} {{.CapAdd}} {{.Binds}} {{.RestartPolicy.Name}}')).toBe(
    '67108864 false [] [] no',
  );
});

describe('wait-for-it.sh, copied into an image', () => {
  test('polls the port and then runs the command, also after a timeout unless it is strict', async () => {
    const world = new ShellWorld({ machines: 1, managers: 1 });
    await world.all(
      'node1',
      'printf "FROM alpine\\nCOPY wait-for-it.sh /\\n" > Dockerfile; touch wait-for-it.sh; docker build -q -t waiter .',
      'docker network create net',
      'docker run -d --network net --name one waiter /wait-for-it.sh db:6379 -- echo ready',
    );
    await world.pass(3);
    expect(await world.run('node1', 'docker logs one 2>&1')).toBe('wait-for-it.sh: waiting 15 seconds for db:6379');
    await world.all('node1', 'docker run -d --network net --name db redis');
    await world.pass(5);
    expect(await world.run('node1', 'docker logs one 2>&1 | sed "s/after .* s/after N s/"')).toBe(
      'wait-for-it.sh: waiting 15 seconds for db:6379\nwait-for-it.sh: db:6379 is available after N seconds\nready',
    );
    expect(await world.run('node1', 'docker run --rm waiter ./wait-for-it.sh -q -t 2 nosuch:1 -- echo anyway')).toBe(
      'anyway',
    );
    expect(await world.run('node1', 'docker run --rm waiter ./wait-for-it.sh -q -s -t 2 nosuch:1 -- echo never')).toBe(
      'wait-for-it.sh: strict mode, refusing to execute subprocess\nexit 124',
    );
    expect(
      await world.run(
        'node1',
        'docker run --rm alpine ./wait-for-it.sh db:6379 | head -c 0; docker rm -f one db | wc -l',
      ),
    ).toContain('stat ./wait-for-it.sh: no such file or directory');
  });
});

test("--oom-score-adj reaches a task's processes, and an update changes it", async () => {
  const world = new ShellWorld({ machines: 1 });
  const scores = (): Promise<string> =>
    world.run(
      'node1',
      "c=$(docker ps -q); echo $(docker inspect -f '{{.HostConfig.OomScoreAdj}}' $c; docker exec $c cat /proc/1/oom_score_adj)",
    );
  await world.all('node1', 'docker service create -q --name web --oom-score-adj -500 nginx');
  expect(await scores()).toBe('-500 -500');
  await world.all('node1', 'docker service update -q --oom-score-adj 0 web');
  expect(await scores()).toBe('0 0');
});
