// @module-tag slow
import { applyPatch } from 'diff';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { seeds } from '../../testing/fixtures/seeds.ts';
import { openStack, testStack } from '../../testing/fixtures/tested-stack.ts';
import verdicts from '../../testing/testdata/verdicts.json' with { type: 'json' };

/** Their Traefik would add a risk of its own. */
const shared = (id) => verdicts.find((one) => one.id === id).stack.replace('traefik:v3.1', 'traefik:v3.6.1');
const NFS = { driver_opts: { type: 'nfs', o: 'addr=nas', device: ':/data' } };
const file = (services, data = null) => stringify({ services, volumes: { data } }, { aliasDuplicateObjects: false });
const on = (node) => ({ placement: { constraints: [`node.hostname == ${node}`] } });
const safe = { update_config: { order: 'start-first' } };
const postgres = {
  image: 'postgres:16',
  environment: { POSTGRES_PASSWORD: 'x' },
  volumes: ['data:/var/lib/postgresql/data'],
};
const mongo = (node) => ({
  image: 'mongo:7',
  command: 'mongod --replSet rs',
  volumes: ['data:/data/db'],
  deploy: on(node),
});
const own = (block, deploy) => ({ image: 'acme/store:1', volumes: ['data:/data'], 'x-swarmscope': block, deploy });
const slowNginx = {
  image: 'nginx:1.27',
  ports: ['80:80'],
  deploy: { replicas: 2 },
  labels: { 'swarmscope.startup': '3s' },
};
const idsOf = ({ problems }) => problems.map(({ id }) => id);

describe('finds exactly these problems', () => {
  test.each([
    ['a pinned database', file({ db: { ...postgres, deploy: on('node4') } }), ['pinned']],
    ['a database without a mount', file({ db: { image: 'elasticsearch:8.15.0' } }), ['data-outside-mount']],
    ['a cache without a mount', file({ cache: { image: 'redis:7' } }), []],
    [
      'a replica set and its caller',
      file({
        a: mongo('node1'),
        b: mongo('node2'),
        c: mongo('node4'),
        web: { image: 'acme/web:1', ports: ['80:80'], environment: { DB: 'mongodb://a:27017,b:27017' }, deploy: safe },
      }),
      ['members-stop-together'],
    ],
    [
      'a replica set on two nodes',
      file({ a: mongo('node1'), b: mongo('node2'), c: { ...mongo('node2'), volumes: ['/srv/c:/data/db'] } }),
      ['majority-lost', 'members-stop-together'],
    ],
    [
      'an own store with two tasks on one folder',
      file({ db: own({ data: '/data' }, { replicas: 2 }) }, NFS),
      ['two-writers'],
    ],
    ['an own store that may share', file({ db: own({ data: '/data', exclusive: false }, { replicas: 2 }) }, NFS), []],
    ['files that do not matter', file({ db: own({ data: 'none' }) }), []],
    ['a host folder with code', file({ app: { image: 'acme/app:1', volumes: ['/srv/code:/app'] } }), ['host-folder']],
    [
      'a cluster whose members may move',
      file({ db: own({ data: '/data', cluster: 'x' }, { replicas: 3, placement: { max_replicas_per_node: 1 } }) }),
      ['data-left-behind'],
    ],
    [
      'a global service that is never restarted',
      file({ agent: { image: 'acme/agent:1', deploy: { mode: 'global', restart_policy: { condition: 'none' } } } }),
      ['runs-once'],
    ],
    [
      'a script that empties the data folder at each start',
      file({ db: { ...postgres, command: ['sh', '-c', 'rm -rf /var/lib/postgresql/data/*; exec postgres'] } }, NFS),
      [],
    ],
    ['a database on every node', file({ db: { ...postgres, deploy: { mode: 'global' } } }), ['separate-databases']],
    [
      'certificates in a host folder',
      file({ a: { image: 'acme/a:1', volumes: ['/etc/letsencrypt:/etc/letsencrypt'] } }),
      ['data-left-behind'],
    ],
    [
      'a mount point that may be shared',
      file({ a: { image: 'acme/a:1', volumes: ['/mnt/big/a:/data'] } }),
      ['host-folder'],
    ],
    [
      'a mount below the data folder',
      file({ db: { image: 'mongo:7', volumes: ['data:/data/db/backup'] } }, NFS),
      ['data-outside-mount'],
    ],
    [
      'a rollback that starts first',
      file({ db: { ...postgres, deploy: { rollback_config: { order: 'start-first' } } } }, NFS),
      ['two-writers'],
    ],
    [
      'a restart delay as a schedule',
      file({ a: { image: 'acme/backup:1', deploy: { restart_policy: { delay: '5m' } } } }),
      ['slow-restart'],
    ],
    [
      'a script that needs the real image',
      file({
        a: {
          image: 'acme/docs:1',
          command: ['sh', '-c', 'build-docs /d && cd /d/html && serve'],
          volumes: ['data:/d'],
        },
      }),
      ['unconfirmed'],
    ],
    [
      'a volume beside the data',
      file({ db: { ...postgres, volumes: ['data:/var/lib/postgres'] } }),
      ['data-outside-mount'],
    ],
    ['a forge without a volume', file({ git: { image: 'gitea/gitea' } }), ['data-outside-mount']],
    [
      'a database in memory',
      file({ db: { ...postgres, volumes: [{ type: 'tmpfs', target: '/var/lib/postgresql/data' }] } }),
      ['data-outside-mount'],
    ],
    [
      'a job that fails',
      file({ a: { image: 'nginx' }, job: { image: 'alpine', command: 'false', deploy: { mode: 'replicated-job' } } }),
      ['unconfirmed'],
    ],
    [
      'a proxy on a guessed label',
      shared('proxy-misplaced').replace(
        'node.role == worker] }',
        'node.labels.edge == 1] }\n      update_config: { order: start-first }',
      ),
      ['unconfirmed', 'pinned'],
    ],
    [
      'two members under one label',
      file(
        Object.fromEntries(
          [...'aab'].map((zone, at) => [
            `m${at}`,
            {
              ...mongo(),
              volumes: [`/srv/${at}:/data/db`],
              deploy: { placement: { constraints: [`node.labels.db == ${zone}`] } },
            },
          ]),
        ),
      ),
      ['majority-lost', 'members-stop-together'],
    ],
    [
      'postgres:alpine in the old folder',
      file({ db: { ...postgres, image: 'postgres:alpine' } }, NFS),
      ['not-running'],
    ],
    ['postgres of a guessed version', file({ db: { ...postgres, image: 'postgres:$TAG' } }, NFS), []],
    [
      'postgres that is told to use the old folder',
      file(
        {
          db: {
            ...postgres,
            image: 'postgres',
            environment: { POSTGRES_PASSWORD: 'x', PGDATA: '/var/lib/postgresql/data' },
          },
        },
        NFS,
      ),
      [],
    ],
    [
      'a transaction log outside the volume',
      file({ zk: { image: 'confluentinc/cp-zookeeper:7.5.0', volumes: ['data:/var/lib/zookeeper/data'] } }, NFS),
      ['data-outside-mount'],
    ],
    [
      'a transaction log inside the volume',
      file(
        { zk: { image: 'zookeeper:3.9', environment: ['ZOO_DATA_LOG_DIR=/data/log'], volumes: ['data:/data'] } },
        NFS,
      ),
      [],
    ],
    [
      'members that are updated two at a time',
      file({
        db: own(
          { data: '/data', cluster: 'x' },
          { mode: 'global', placement: { constraints: ['node.role == manager'] }, update_config: { parallelism: 2 } },
        ),
      }),
      ['broken-release', 'members-stop-together'],
    ],
    [
      'members of which one accepts their risk',
      file({
        a: mongo('node1'),
        b: { ...mongo('node2'), 'x-swarmscope': { accept: { 'members-stop-together': 'At night' } } },
        c: mongo('node4'),
      }),
      [],
    ],
    [
      'container labels for the docker provider',
      shared('proxy-blind').replaceAll('providers.swarm', 'providers.docker').replace('replicas: 2', 'mode: global'),
      [],
    ],
    ['a route without a port label', shared('proxy-stale').replace(/.*server\.port.*\n/, ''), ['dead-route']],
  ])('%s', async (_, text, ids) => {
    expect(idsOf((await testStack(text)).report)).toEqual(ids);
  });
});

describe('a diff keeps the comments, and cures', () => {
  test.each([
    ['data-left-behind', file({ db: { ...postgres, deploy: safe } }), /stop-first/, ['pinned']],
    ['separate-databases', shared('pg-pair'), /replicas: 1/, ['pinned']],
    [
      'data-folder-changes',
      file({ mq: { image: 'rabbitmq:4', volumes: ['data:/var/lib/rabbitmq'] } }, NFS),
      /hostname/,
      [],
    ],
    ['update-loses-requests', `version: "3.2"\n${file({ web: slowNginx })}`, /healthcheck/, []],
    ['update-loses-requests', shared('proxy-stale').replaceAll('s.web.r', 's.frontend.r'), /docker\.lbswarm/, []],
    ['data-outside-mount', shared('zookeeper-without-its-log'), /^\+.*:\/datalog/m, []],
    ['not-restarted', shared('second-crash'), /^-.*max_attempts/m, []],
    ['broken-release', shared('bad-release'), /rollback/, []],
  ])('%s', async (id, plain, change, left) => {
    const text = plain.replace(/image: .*/g, '$& # mine');
    const { report, port } = await testStack(undefined, { files: { 'shop.yml': text } });
    const { price, changes } = report.problems.find((one) => one.id === id).fix;
    const fixed = applyPatch(text, changes[0].diff);
    expect(price).not.toEqual([]);
    expect(changes[0].diff).toMatch(change);
    expect(fixed).toContain('# mine');
    expect((await port.call({ call: 'fixed-files', problem: id })).after).toEqual({ 'shop.yml': fixed });
    expect(idsOf((await testStack(fixed)).report)).toEqual(left);
  });
});

test('offers no change that brings another error', async () => {
  const text = shared('proxy-misplaced');
  expect((await testStack(text)).report.problems).toMatchObject([
    { id: 'needs-manager', fix: null, whyNoFix: expect.stringMatching(/web has another error/) },
    { id: 'no-rollback' },
  ]);
});

test('pins no unknown program beside the server whose folder it mounts', async () => {
  const { report } = await testStack(file({ db: postgres, twin: { ...postgres, image: 'acme/db:1' } }));
  expect(report.problems[0].fix.services).toEqual(['pasted_db']);
});

test('claims nothing for an unnamed volume, or for the acceptance of a service that did not start', async () => {
  const db = { image: 'alpine', command: 'false', 'x-swarmscope': { accept: { pinned: 'Fine' } } };
  const { report } = await testStack(file({ db, registry: { image: 'registry:2' } }));
  expect(report).toMatchObject({ acceptances: [], coverage: [{ tasks: false }, { data: false }] });
});

test('a port that serves only statistics is no dead route', async () => {
  const lb = {
    image: 'haproxy:3.0',
    ports: ['80:80'],
    volumes: ['./lb.cfg:/usr/local/etc/haproxy/haproxy.cfg'],
    deploy: safe,
  };
  const config = 'frontend stats\n  mode http\n  bind *:80\n  stats enable\n  stats uri /stats\n';
  expect(idsOf((await testStack(undefined, { files: { 's.yml': file({ lb }), 'lb.cfg': config } })).report)).toEqual(
    [],
  );
});

test('tries no change if the problem did not come from the file', async () => {
  const { swarm } = await openStack(shared('ok-web'));
  await swarm.waitFor('converged');
  await swarm.run('node1', 'docker service update -q --restart-max-attempts 1 pasted_web');
  expect((await swarm.failureTest()).problems).toMatchObject([
    { fix: null, whyNoFix: expect.stringMatching(/differs/) },
  ]);
});

test('an acceptance covers its service alone, and is reported once it no longer applies', async () => {
  const accept = { pinned: 'It has the fast disk', 'two-writers': 'Old' };
  const db = { ...postgres, deploy: on('node4'), 'x-swarmscope': { accept } };
  expect((await testStack(file({ db }))).report).toMatchObject({
    passed: true,
    acceptances: [
      { problem: 'two-writers', applies: false },
      { problem: 'pinned', applies: true, reason: accept.pinned },
    ],
  });
  const { report, swarm } = await testStack(file({ db, other: { ...postgres, deploy: on('node5') } }));
  expect(report).toMatchObject({ passed: false, problems: [{ cases: [{ name: 'other' }] }] });
  expect(await swarm.failureTest({ failOn: 'error' })).toMatchObject({ passed: true, problems: [{ id: 'pinned' }] });
});

test('a zone that holds two of three managers takes the quorum', async () => {
  const { swarm } = await openStack(shared('ok-web').replace('replicas: 3', 'replicas: 5'));
  for (const [at, zone] of [...'aabbb'].entries())
    await swarm.run('node1', `docker node update --label-add zone=${zone} node${at + 1}`);
  expect((await swarm.failureTest()).problems).toMatchObject([{ id: 'no-quorum', experiments: ['zone:zone=a'] }]);
});

test('experiments that share a copy blame only the service at fault', async () => {
  const services = Object.fromEntries([...'abcdefghi'].map((name) => [name, { image: 'nginx:1.27' }]));
  services.b.deploy = { restart_policy: { max_attempts: 1 } };
  expect((await testStack(file(services))).failed.map(({ id }) => id)).toEqual(['second-crash:pasted_b']);
});

test.each(seeds(2))('a proxy that may land on a worker fails with seed %i', async (seed) => {
  const text = shared('proxy-misplaced').replace('placement: { constraints: [node.role == worker] }', 'replicas: 1');
  expect(idsOf((await testStack(text, { seed })).report)).toContain('needs-manager');
});

test.each([
  ['the tools of a stand-in', { ...slowNginx, image: 'acme/app:1' }, /healthcheck/],
  ['the tools of a slim image', { ...slowNginx, image: 'nginx:1.27-alpine-slim' }, /healthcheck/],
  ['the port of a defined program', { ...slowNginx, 'x-swarmscope': { ports: [80] } }, /healthcheck/],
  ['the folder of a floating tag', { ...postgres, image: 'postgres', volumes: [] }, /version/],
  ['the folder of a guessed tag', { ...postgres, image: 'postgres:$PG_VERSION', volumes: [] }, /version/],
])('gives advice, and no diff that rests on %s', async (_, app, advice) => {
  const [{ fix, cases }] = (await testStack(file({ app }))).report.problems;
  expect(fix).toBeNull();
  expect(cases[0].remedy).toMatch(advice);
});

const bound = (source) => ({ ...postgres, volumes: [`${source}:/var/lib/postgresql/data`] });

test.each([
  ['a database', file({ db: bound('/srv/pg') })],
  ['a folder that looks shared', file({ db: bound('/mnt/pool/pg') })],
  ['two replicas', file({ db: { ...bound('/srv/pg'), deploy: { replicas: 2 } } })],
  ['an unknown program', file({ app: { image: 'acme/app:1', volumes: ['/srv/code:/app'] } })],
  ['a volume that binds', file({ db: postgres }, { driver_opts: { type: 'none', o: 'bind', device: '/srv/pg' } })],
])('no diff pins a service because of a bind mount: %s', async (_, text) => {
  const { problems } = (await testStack(text)).report;
  expect(problems[0].cases[0].remedy).not.toBe('');
  expect(JSON.stringify(problems.map(({ fix }) => fix))).not.toContain('node.hostname');
});

test.each([
  ['confluentinc/cp-zookeeper:7.6.0', '/var/lib/zookeeper', '/var/lib/zookeeper/log', {}],
  ['confluentinc/cp-server:7.6.0', '/var/lib/kafka', '/var/lib/kafka/data', {}],
  ['apache/kafka:3.9.0', '/var/lib/kafka', '/var/lib/kafka/data', { KAFKA_LOG_DIRS: '/var/lib/kafka/data/1' }],
  ['bitnamilegacy/postgresql:16', '/bitnami', '/bitnami/postgresql', {}],
  ['clickhouse/clickhouse-server:24', '/var/lib', '/var/lib/clickhouse', {}],
])("the image's own volume hides a mount: %s at %s", async (image, parent, folder, environment) => {
  const db = { image, environment, volumes: [`data:${parent}`], deploy: on('node4') };
  const [{ id, fix }] = (await testStack(file({ db }))).report.problems;
  expect(id).toBe('data-outside-mount');
  expect(fix.changes[0].diff).toContain(`:${folder}\n`);
});

test.each([
  [{ image: 'redis:7' }, true],
  [{ image: 'valkey/valkey:8', deploy: { replicas: 5, placement: { max_replicas_per_node: 1 } } }, true],
  [{ command: 'redis-server --save ""' }, false],
  [{ command: 'redis-server --maxmemory-policy allkeys-lru' }, false],
  [{ ports: [{ target: 6379, published: 6379, mode: 'host' }] }, false],
  [{ volumes: [] }, false],
])('a Redis on each node with %j has separate databases: %s', async (settings, isSplit) => {
  const db = { image: 'redis:7', ports: ['6379:6379'], volumes: ['data:/data'], deploy: { mode: 'global' } };
  const { report } = await testStack(file({ db: { ...db, ...settings } }));
  expect(idsOf(report).includes('separate-databases')).toBe(isSplit);
});

const blog = shared('blog-calls-itself');

test.each([
  [
    /WORDPRESS_DB_PASSWORD.*differs/,
    blog.replace('localhost', 'db').replace('DB_PASSWORD: example', 'DB_PASSWORD: hunter2'),
  ],
  [/WORDPRESS_DB_HOST.*localhost/, blog.replace('localhost', '"127.0.0.1:3306"')],
  [/WORDPRESS_DB_NAME.*does not match/, blog.replace('localhost', 'db, WORDPRESS_DB_NAME: other')],
  [/127\.0\.0\.1:3000/, file({ web: { ...slowNginx, volumes: ['./web.conf:/etc/nginx/conf.d/default.conf'] } })],
])('names the cause of a server error: %s', async (cause, text) => {
  const files = { 's.yml': text, 'web.conf': 'server { listen 80; location / { proxy_pass http://localhost:3000; } }' };
  const { problems } = (await testStack(undefined, { files })).report;
  expect(problems[0].cases[0].cause).toMatch(cause);
  expect(JSON.stringify(problems)).not.toContain('hunter2');
});
