// @module-tag slow
import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../images/clusters.ts';
import type { ImportRequest } from '../../../protocol/import.ts';
import { tryImport } from '../read-import.ts';

async function imported(services: object, rest: object = {}, request: ImportRequest = {}) {
  const { plan, world, runner } = await tryImport(
    { text: JSON.stringify({ services, ...rest }), ...request },
    { createWorld: (start) => createCluster(start), turn: () => new Promise((resolve) => void setImmediate(resolve)) },
  );
  const wait = (seconds: number) => runner.driver.advance(world.now + seconds * 1_000_000);
  const run = async (host: string, command: string) =>
    (await runner.run(host, command, 2000, 60)).screen.join('\n').trim();
  await wait(15);
  return {
    start: plan.start,
    run,
    values: Object.fromEntries(plan.start.imported!.assumptions.map(({ id, value }) => [id, value])),
    short: world
      .snapshot()
      .services.filter(({ running, desired }) => running === 0 || running < desired!)
      .map(({ name }) => name),
    errors: () => run('node1', 'docker stack ps --no-trunc --format {{.Error}} pasted'),
    inTask: (host: string, command: string) => run(host, `docker exec $(docker ps -q) sh -c '${command}'`),
  };
}

const placed = (constraints: string[], deploy: object = {}, placement: object = {}) => ({
  image: 'nginx',
  deploy: { ...deploy, placement: { constraints, ...placement } },
});
const everywhere = (volume: string) => ({ web: { image: 'nginx', volumes: [volume], deploy: { mode: 'global' } } });
const two = { nodes: { managers: 1, workers: 1 } };
const nfs = (addr: string) => ({ driver_opts: { type: 'nfs', o: `addr=${addr},rw`, device: ':/export/data' } });
const bound = (device: string) => ({ driver_opts: { type: 'none', o: 'bind', device } });

describe('storage', () => {
  it.each([
    ['an NFS server', 'data:/data', nfs('10.9.8.7'), true],
    ['an NFS server with a name', 'data:/data', nfs('files.example.test'), true],
    ['an NFS server on a node', 'data:/data', nfs('node2'), true],
    ['a CIFS share', 'data:/data', { driver_opts: { type: 'cifs', o: 'username=a', device: '//files/share' } }, true],
    ['a storage plugin', 'data:/data', { driver: 'rexray/ebs', driver_opts: { size: '5', type: 'gp2' } }, true],
    ['a plugin for local disks', 'data:/data', { driver: 'local-persist', driver_opts: { mountpoint: '/x' } }, false],
    ['a bound device', 'data:/data', bound('/srv/data'), false],
    ['a bound device on GlusterFS', 'data:/data', bound('/mnt/gluster/data'), true],
    ['a folder', './data:/data', {}, false],
    ['a folder on NFS', '/mnt/nfs/data/:/data', {}, true],
  ])('mounts %s', async (_, volume, data, isShared) => {
    const { short, inTask } = await imported(everywhere(volume), { volumes: { data } }, two);
    expect(short).toEqual([]);
    expect(await inTask('node1', 'echo kept > /data/note; ls /data')).toBe('note');
    expect(await inTask('node2', 'ls /data')).toBe(isShared ? 'note' : '');
  });

  it('shows a shared folder alike in all shells and containers', async () => {
    const files = { 'site/a': 'given\n' };
    const choices = { 'bind:/home/docker/site': 'shared' };
    const { run, inTask } = await imported(everywhere('./site:/data'), {}, { ...two, files, choices });
    expect(await inTask('node2', 'cat /data/a; echo b > /data/b')).toBe('given');
    await run('node1', 'rm site/a; echo c > site/c');
    await run('node2', 'echo d > site/d; docker volume create other');
    for (const host of ['node1', 'node2']) {
      expect(await run(host, 'ls site | xargs')).toBe('b c d');
      expect(await inTask(host, 'echo $(ls /data)')).toBe('b c d');
    }
  });

  it('makes files and folders with which servers start, and assumes nothing about system paths', async () => {
    const volumes = [
      '/srv/www:/usr/share/nginx/html',
      './a.json:/a.json',
      './conf:/etc/nginx/conf.d',
      '/proc:/host/proc',
    ];
    const { run, values } = await imported({ web: { image: 'nginx', ports: ['80:80'], volumes } }, {}, two);
    expect(Object.keys(values)).toEqual(['bind:/home/docker/a.json', 'bind:/home/docker/conf', 'bind:/srv/www']);
    expect(await run('node2', 'cat a.json; ls /srv/www; curl -s 127.0.0.1')).toBe('{}\nindex.html\nplaceholder');
  });

  it.each([
    ['bind:/srv/data', '/srv/data:/data', {}, 'bind source path does not exist'],
    ['driver:10.9.8.7', 'data:/data', nfs('10.9.8.7'), 'not a simulated host'],
    ['driver:rexray', 'data:/data', { driver: 'rexray' }, 'missing plugin'],
  ])('fails as Docker does if %s is missing', async (id, volume, data, error) => {
    const web = { image: 'nginx', volumes: [volume] };
    const { errors } = await imported({ web }, { volumes: { data } }, { ...two, choices: { [id]: 'missing' } });
    expect(await errors()).toContain(error);
  });

  it('installs a log plugin, and nothing that the stack does not name', async () => {
    const { short, run } = await imported({ web: { image: 'nginx', logging: { driver: 'loki' } } }, {}, two);
    expect(short).toEqual([]);
    expect(await run('node1', 'docker volume create -d rexray data')).toContain('plugin "rexray" not found');
  });
});

describe('placement', () => {
  const onePerNode = { max_replicas_per_node: 1 };
  const hostPort = { ports: [{ target: 80, published: 80, mode: 'host' }] };
  const named = (names: string[]) =>
    Object.fromEntries(names.map((name, i) => [`s${i}`, placed([`node.hostname==${name}`])]));

  it.each<[string, object, object]>([
    ['a pin', { a: placed(['node.labels.db == true']) }, { 'label:node.labels.db=true': 'node4' }],
    ['a role', { a: placed(['engine.labels.x==1', 'node.role==manager']) }, { 'label:engine.labels.x=1': 'node1' }],
    [
      'one replica per node',
      { a: placed(['node.labels.x==1'], { replicas: 3 }, onePerNode) },
      { 'label:node.labels.x=1': 'node1,node4,node5' },
    ],
    [
      'values of one key, and their negation',
      {
        a: placed(['node.labels.z==a'], { mode: 'global' }),
        b: placed(['node.labels.z==b']),
        c: placed(['node.labels.z!=a', 'node.labels.z!=b']),
      },
      { 'label:node.labels.z=b': 'node5' },
    ],
    [
      'rivals for a port',
      { a: { ...placed(['node.labels.x==1']), ...hostPort }, b: { ...placed(['node.labels.x==1']), ...hostPort } },
      { 'label:node.labels.x=1': 'node4,node5' },
    ],
    ['seven replicas', { a: placed([], { replicas: 7 }, onePerNode) }, { 'hardware:nodes': '3+4' }],
    ['five managers', { a: placed(['node.role==manager'], { replicas: 4 }, onePerNode) }, { 'hardware:nodes': '5+2' }],
    [
      'six names',
      named(['ash', 'Elm', 'oak.example.test', 'node2', 'fir', 'yew']),
      { 'hardware:nodes': '3+3', 'hostname:node2': 'node2' },
    ],
    [
      'a default name in another role',
      { a: placed(['node.hostname==node5', 'node.role==manager']) },
      { 'hostname:node5': 'node2' },
    ],
    [
      'ids, an address and an architecture',
      {
        a: placed(['node.id==abc123']),
        b: placed(['node.id==def', 'node.role==manager']),
        c: placed(['node.ip==10.20.0.5']),
        d: placed(['node.platform.arch==aarch64']),
      },
      { 'label:node.id=abc123': 'node4' },
    ],
    [
      'a spread',
      { a: placed([], {}, { preferences: [{ spread: 'node.labels.zone' }] }) },
      { 'label:node.labels.zone=a': 'node1,node4' },
    ],
    [
      'reservations',
      {
        a: placed([], {
          replicas: 5,
          resources: {
            reservations: {
              cpus: '3',
              memory: '20G',
              generic_resources: [{ discrete_resource_spec: { kind: 'gpu', value: 1 } }],
            },
          },
        }),
      },
      { 'hardware:cpus': '8', 'hardware:memory': '64GiB', 'hardware:gpu': '2' },
    ],
  ])('runs %s', async (_, services, expected) => {
    const { short, values } = await imported(services);
    expect(short).toEqual([]);
    expect(values).toMatchObject(expected);
  });

  it.each([
    [['node.labels.x==1', 'node.labels.x==2']],
    [['node.platform.arch==amd64']],
    [['node.platform.os==windows']],
    [['node.label.x==1']],
  ])('leaves %j pending, on five nodes', async (constraints) => {
    const { short, start } = await imported({ a: placed(constraints) });
    expect([short, start.hosts.length]).toEqual([['pasted_a'], 5]);
  });

  it('keeps a given number of nodes, and follows choices', async () => {
    const services = {
      a: placed([], { replicas: 3 }, onePerNode),
      b: placed(['node.labels.x==1', 'node.hostname==oak']),
    };
    const { start } = await imported(
      services,
      {},
      { ...two, choices: { 'hostname:oak': 'node1', 'hardware:cpus': '6' } },
    );
    expect(start.hosts).toMatchObject([{ name: 'oak', labels: { x: '1' }, cpus: 6 }, { name: 'node2' }]);
  });

  it.each([
    [{ 'label:node.labels.x=1': 'node9' }, 'Choose one of: node1'],
    [{ 'hostname:oak': 'node1,node2' }, 'only one node'],
    [{ 'hardware:nodes': '0+2' }, 'as in 3+2'],
    [{ 'hardware:memory': 'much' }, 'such as 8GiB'],
    [{ 'bind:/srv/a': 'nfs' }, 'separate, shared, missing'],
    [{ 'bind:/srv/a': 'missing', 'bind:/srv/a/b': 'separate' }, 'it is in /srv/a'],
  ])('refuses %j', async (choices, message) => {
    const a = { ...placed(['node.labels.x==1', 'node.hostname==oak']), volumes: ['/srv/a:/a', '/srv/a/b:/b'] };
    await expect(imported({ a }, {}, { choices })).rejects.toThrow(message);
  });
});

describe('an image for ARM only', () => {
  const ID = 'label:node.platform.arch=aarch64';
  const app = { image: 'acme/app-armhf', deploy: { mode: 'global' } };

  it('gets ARM nodes', async () => {
    const { short, values } = await imported({ app, web: { image: 'nginx' } }, {}, two);
    expect([short, values]).toEqual([[], { [ID]: 'node1,node2' }]);
  });

  it('fails if the user has none', async () => {
    expect((await imported({ app }, {}, { ...two, choices: { [ID]: '' } })).short).toEqual(['pasted_app']);
  });

  it('gets none beside an image that does not run on them', async () => {
    const { short, values } = await imported({ app, other: { image: 'amd64/nginx' } }, {}, two);
    expect([short, values]).toEqual([['pasted_app'], {}]);
  });
});
