// @module-tag slow
import { describe, expect, test } from 'vitest';
import { describeSource, exportBlocks, switchCommand } from '../../../stacks/report/inferred-calls.ts';
import { swarmOf, type User } from '../../fixtures/cli-user.ts';

const STORE = '{image: "postgres:16", environment: [POSTGRES_PASSWORD=example]}';
const front = (more: string): string => `{image: acme/front, ports: ["8080:3000"], ${more}}`;

async function deployed(
  services: Record<string, string>,
  rest = '',
  files: Record<string, string> = {},
): Promise<User> {
  const user = swarmOf(1, 2);
  const lines = Object.entries(services).map(([name, definition]) => `  ${name}: ${definition}\n`);
  for (const [name, text] of Object.entries({ ...files, 's.yml': `services:\n${lines.join('')}${rest}` }))
    user.file('node1', name, text);
  await user.ok('node1', 'docker stack deploy -d -c s.yml s');
  await user.wait(40);
  return user;
}

const page = (user: User, port = 8080): Promise<string> =>
  user.ok('node1', `curl -s -m 20 -w '%{http_code}' localhost:${port}`);
const status = async (user: User, port = 8080): Promise<string> => (await page(user, port)).slice(-3);

function arrows({ world }: User): string[] {
  const { services, inferredCalls = [] } = world.snapshot();
  return inferredCalls
    .map((call) => `${services.find(({ id }) => id === call.from)!.name}: ${describeSource(call)}`)
    .sort();
}

async function change(user: User, command: string): Promise<void> {
  await user.ok('node1', command);
  await user.wait(20);
}

const taskIds = ({ world }: User): string[] => world.snapshot().tasks.map(({ id }) => id);

describe('calls', () => {
  test('are read from every form of address', async () => {
    const forms: Record<string, string> = {
      a: 'environment: ["URL=postgres://b:1234@store/app"]',
      b: 'environment: ["spring.datasource.url=jdbc:postgresql://s_store:5432/app?ssl=false"]',
      c: 'environment: ["Connection=Host=store;Port=5432;Username=a"]',
      d: 'environment: [API_HOST=a, API_PORT=4100, PGHOST=tasks.store]',
      e: 'environment: ["PEERS=a:7001,b:7002"]',
      f: 'command: [serve, --db-host, store, "--api=http://c:9000/v1"]',
      g: 'depends_on: [store, a]',
      h: 'command: [sh, -c, "migrate-it && start-it --db-url=postgres://u:secret@store/app"]',
      i: 'environment: [PGHOST=store, GHOST=a]',
    };
    const services = Object.entries(forms).map(([name, form]) => [name, `{image: acme/${name}-app, ${form}}`]);
    expect(arrows(await deployed({ ...Object.fromEntries(services), store: STORE }))).toEqual([
      's_a: URL names store:5432',
      's_b: spring.datasource.url names s_store:5432',
      's_c: Connection names store:5432',
      's_d: API_HOST names a:4100',
      's_d: PGHOST names tasks.store:5432',
      's_e: PEERS names a:7001',
      's_e: PEERS names b:7002',
      's_f: --api names c:9000',
      's_f: --db-host names store:5432',
      's_g: depends_on names a',
      's_g: depends_on names store',
      's_h: --db-url names store:5432',
      's_i: PGHOST names store:5432',
    ]);
  });

  test('are not guessed from names that mean something else, nor made to what cannot answer', async () => {
    const user = await deployed(
      {
        front:
          front(`depends_on: [worker, once, job, idle, metrics, apart], environment: [POSTGRES_USER=app, DB_TYPE=app,
          "IMAGE=app:2019", "SELF=http://front:3000", "CORS_ORIGIN=http://app", "RING=front:7000,app:7000", IDLE_HOST=idle]`),
        app: '{image: acme/app}',
        worker: '{image: acme/app}',
        once: '{image: acme/app, deploy: {restart_policy: {condition: none}}}',
        job: '{image: acme/app, deploy: {mode: replicated-job}}',
        idle: '{image: alpine, command: sleep 1d}',
        metrics: '{image: acme/app, ports: ["8125:8125/udp"]}',
        apart: '{image: redis, networks: [other]}',
      },
      'networks: {other: }\n',
    );
    expect(arrows(user)).toEqual([]);
    expect(await status(user)).toBe('200');
  });

  test('succeed with servers that answer 404, speak another protocol or have moved their port', async () => {
    const user = await deployed({
      front: front('depends_on: [cache], environment: ["A=http://site/none", "B=mongodb://docs", "C=https://api"]'),
      site: '{image: nginx}',
      docs: '{image: mongo}',
      api: '{image: acme/api}',
      cache: '{image: redis, command: redis-server --port 7000 --requirepass x}',
    });
    expect(arrows(user)).toHaveLength(4);
    expect(await status(user)).toBe('200');
  });

  test.each([
    ['a wrong port of a known server', 'mongodb://docs:27018', '', 'docs:27018 failed: connection refused'],
    ['a service on no shared network', 'mongodb://docs', ', networks: [other]', 'docs:27017 failed: '],
  ])('fail for %s', async (_, url, more, message) => {
    const services = { front: front(`environment: ["DB=${url}"]`), docs: `{image: mongo${more}}` };
    const text = await page(await deployed(services, 'networks: {other: }\n'));
    expect(text).toContain(`call to ${message}`);
    expect(text).toMatch(/502$/);
  });

  test('pass a failure up through a proxy, and fail no health check on the way', async () => {
    const check = (port: number): string => `healthcheck: {test: "curl -f localhost:${port}/", interval: 2s}`;
    const user = await deployed(
      {
        front: front(`environment: ["API=http://door"], ${check(3000)}`),
        door: `{image: nginx, configs: [{source: door, target: /etc/nginx/conf.d/default.conf}], ${check(80)}}`,
        php: '{image: acme/php, environment: [DB_HOST=store, "SITE=http://door"]}',
        store: STORE,
      },
      'configs: {door: {file: door.conf}}\n',
      { 'door.conf': 'resolver 127.0.0.11; server { location / { set $up php; fastcgi_pass $up:9000; } }' },
    );
    expect(await status(user)).toBe('200');
    const before = taskIds(user);
    await change(user, 'docker service scale -d s_store=0');
    expect(await page(user)).toMatch(/call to door:80 failed: status 502 \(call to store:5432 failed.*502$/s);
    expect(taskIds(user).filter((id) => !before.includes(id))).toEqual([]);
    await change(user, 'docker service rm s_store');
    expect(await status(user)).toBe('502');
  });

  test('visit each service once in a complete graph, and blame a dead node within one timeout', async () => {
    const names = ['front', 'n1', 'n2', 'n3', 'n4', 'n5'];
    const env = `environment: [${names.map((name) => `"${name}=http://${name}:3000"`).join(', ')}]`;
    const on = (node: string): string => `deploy: {placement: {constraints: [node.hostname == ${node}]}}`;
    const user = await deployed({
      ...Object.fromEntries(
        names.map((name) => [name, `{image: acme/app, ${env}, ${on(name === 'n5' ? 'node3' : 'node2')}}`]),
      ),
      front: front(`${env}, ${on('node1')}`),
    });
    const { state } = user.world.fabric;
    const before = state.nextFlow;
    expect(await status(user)).toBe('200');
    expect(state.nextFlow - before).toBe(1 + 6 * 5);
    user.powerOff('node3');
    const askedAt = user.now;
    expect(await page(user)).toMatch(/call to n5:3000 failed.*502$/s);
    expect(user.now - askedAt).toBeLessThan(3.5);
  });

  test('follow the spec of each task while an update is under way', async () => {
    const user = await deployed({
      front: front('environment: ["DB=mongodb://docs"], deploy: {replicas: 2, update_config: {delay: 10m}}'),
      docs: '{image: mongo}',
    });
    await change(user, 'docker service update -d --env-add DB=mongodb://docs:1234 s_front');
    expect([await status(user), await status(user)].sort()).toEqual(['200', '502']);
  });

  test('can be switched off and on without replacing a task', async () => {
    const user = await deployed({ front: front('depends_on: [store]'), store: STORE });
    await change(user, 'docker service scale -d s_store=0');
    const before = taskIds(user);
    for (const [off, expected] of [
      [true, '200'],
      [false, '502'],
    ] as const) {
      const snapshot = user.world.snapshot();
      await change(user, switchCommand(snapshot.inferredCalls![0]!, off, snapshot));
      expect(user.world.snapshot().inferredCalls).toMatchObject([{ isOff: off }]);
      expect(await status(user)).toBe(expected);
    }
    expect(taskIds(user)).toEqual(before);
  });

  test('give way to a block', async () => {
    const user = await deployed({ front: front('depends_on: [store], x-swarmscope: {response: hello}'), store: STORE });
    expect(arrows(user)).toEqual([]);
  });

  test('behave the same when they are exported', async () => {
    const user = await deployed({
      front: front('environment: ["API=http://api:4100", CACHE_HOST=cache, "SITE=http://site/none"]'),
      api: '{image: acme/api, ports: ["8081:4100"], environment: ["BACK=http://front:3000", DB_HOST=store]}',
      site: '{image: nginx}',
      cache: '{image: redis}',
      store: STORE,
    });
    const snapshot = user.world.snapshot();
    await change(user, switchCommand(snapshot.inferredCalls!.find(({ host }) => host === 'cache')!, true, snapshot));
    const outcomes = async (): Promise<string[]> => {
      const seen: string[] = [];
      for (const name of ['cache', 'site', 'store']) {
        await change(user, `docker service scale -d s_${name}=0`);
        seen.push(`${await status(user)} ${await status(user, 8081)}`);
        await change(user, `docker service scale -d s_${name}=1`);
      }
      return seen;
    };
    expect(await outcomes()).toEqual(['200 200', '502 502', '502 502']);
    user.file('node1', 'blocks.yml', exportBlocks(user.world.snapshot(), 's'));
    await change(user, 'docker stack deploy -d -c s.yml -c blocks.yml s');
    await user.wait(20);
    expect(arrows(user)).toEqual([]);
    expect(await outcomes()).toEqual(['200 200', '502 502', '502 502']);
  });
});

describe('ports', () => {
  const portsOf = ({ world }: User, name: string): readonly number[] | undefined =>
    world
      .snapshot()
      .machines.flatMap(({ containers }) => containers)
      .find((container) => container.name.startsWith(`${name}.`))?.standInPorts;

  test('come from labels, unless the catalogue knows better', async () => {
    const labels = `deploy: {labels: {traefik.port: "4001", traefik.http.services.a.loadbalancer.server.port: "4002",
      com.df.port: "4003", caddy.reverse_proxy: "{{upstreams 4004}}"}}, environment: [VIRTUAL_PORT=4005]`;
    const user = await deployed({ app: `{image: acme/app, ${labels}}`, known: `{image: grafana/grafana, ${labels}}` });
    expect(portsOf(user, 's_app')?.toSorted()).toEqual([4001, 4002, 4003, 4004, 4005, 80]);
    expect(portsOf(user, 's_known')).toEqual([3000]);
  });

  test('open in a running task when a later service addresses it', async () => {
    const user = swarmOf(1, 0);
    await user.ok(
      'node1',
      'docker network create -d overlay net && docker service create --name back --network net acme/app',
    );
    const before = taskIds(user);
    await user.ok('node1', "echo 'server { location / { proxy_pass http://back:4100; } }' > door.conf");
    const mount = '--mount type=bind,src=$PWD/door.conf,dst=/etc/nginx/conf.d/default.conf';
    await change(user, `docker service create -d --name door --network net -p 8080:80 ${mount} nginx`);
    expect(await status(user)).toBe('200');
    expect(taskIds(user)).toEqual(expect.arrayContaining(before));
  });
});
