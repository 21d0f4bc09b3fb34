// @module-tag slow
// The Browser tab and the buttons that follow a request, against a real session. conformance/README.md has the measurements.
import { beforeEach, describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { routesAt } from '../../../diagnosis/requests/proxy-routes.ts';
import { createCluster } from '../../../images/clusters.ts';
import { sendFromOutside } from '../../../ui/actions/follow-request.ts';
import { useBrowser } from '../../../ui/features/terminal/browser/browser-state.ts';
import { forgetConnections } from '../../../ui/features/terminal/browser/network/keep-alive.ts';
import { followedAt } from '../../../ui/state/followed.ts';
import { call, connectWorker } from '../../../ui/state/worker-client.ts';
import { stepCaption } from '../../../ui/views/shared/request/step-caption.ts';
import { typedCaption } from '../../../ui/views/shared/request/typed-caption.ts';
import * as commands from '../../../worker/commands.ts';
import { Session } from '../../../worker/session/session.ts';

await commands.fetchTools();

const turn = () => new Promise((resolve) => void setImmediate(resolve));
const wait = (seconds) => call({ call: 'advance', seconds });
const snapshot = async () => (await call({ call: 'snapshot' })).snapshot;
const plain = ({ lead, rest }) => `${lead} ${rest}`.replaceAll('\u00a0', ' ');

async function run(command) {
  const { result } = await call({ call: 'run', host: 'node1', command });
  expect(result.exit, result.screen).toBe(0);
}

async function caption() {
  const { typed } = await call({ call: 'typed-request' });
  return plain(typedCaption(typed, await snapshot()));
}

async function recapOf(request) {
  await call({ call: 'follow', request, ms: 1e9 });
  const shown = await snapshot();
  return plain(stepCaption(followedAt(shown.followed, shown.followed.steps.length - 1), shown));
}

/** Returns the container that answers the load which `act` begins. */
async function load(act = () => useBrowser.getState().go('node1')) {
  act();
  while (useBrowser.getState().loading) await wait(0.25);
  const { result } = useBrowser.getState().page;
  expect(result).toMatchObject({ ok: true, response: { status: 200 } });
  return result.servedBy.container;
}

beforeEach(async () => {
  const link = { onmessage: null, postMessage: (message) => page.receive(message) };
  const page = new Session({
    wallNow: () => 0,
    later: () => {},
    turn,
    createWorld: (start) => createCluster(start),
    startNamed: scenarioNamed,
    loadCommands: async () => commands,
  }).attach((data) => ['result', 'failed'].includes(data.type) && link.onmessage({ data }));
  connectWorker(link);
  forgetConnections();
  const hosts = [1, 2, 3].map((n) => ({ name: `node${n}`, address: `192.168.99.10${n}` }));
  await call({
    call: 'load',
    paused: true,
    start: { name: 'own', title: '', seed: 1, profile: 'docker', hosts, managers: 1, workers: 2, services: [] },
  });
});

describe('the Browser', () => {
  const shop = (more = 'nginx') => run(`docker service create --name shop --replicas 3 -p 80:80 ${more}`);

  test('stays on one task until nginx closes the idle connection', async () => {
    await shop();
    const first = await load();
    for (let reload = 0; reload < 5; reload++) expect(await load()).toBe(first);
    expect(await caption()).toMatch(/^All 6 requests went to one container.*shared one connection/);
    // The Browser has no cache, so each of its reloads bypasses it.
    for (let reload = 0; reload < 2; reload++) expect(await load(useBrowser.getState().reload)).toBe(first);
    await wait(30);
    expect(await load()).toBe(first);
    expect(await caption()).toContain('balances connections, not requests');
    const seen = [first];
    for (let round = 0; round < 2; round++) {
      await wait(70);
      expect((await snapshot()).network.flows.map(({ state }) => state)).not.toContain('held');
      const next = await load();
      expect(seen).not.toContain(next);
      expect(await load()).toBe(next);
      seen.push(next);
    }
    expect(await recapOf((await call({ call: 'typed-request' })).typed.ref)).toContain('kept its connection');
  });

  test('reaches the next task on a new connection, and when its own is gone', async () => {
    await shop();
    const first = await load();
    const second = await load(useBrowser.getState().reconnect);
    expect(second).not.toBe(first);
    expect(await caption()).not.toContain('kept its connection');
    const { machine } = useBrowser.getState().page.result.servedBy;
    expect(machine).not.toBe('node1');
    await call({ call: 'fault', fault: { kind: 'power-off', machine } });
    const third = await load();
    expect(third).not.toBe(second);
    await run('docker service update --force shop');
    expect(await load()).not.toBe(third);
  });

  test.each([
    ['0', 0],
    ['3s', 4],
  ])('follows keepalive_timeout %s', async (timeout, idle) => {
    await run(
      `echo 'server { listen 80; keepalive_timeout ${timeout}; return 200 hi; }' | docker config create site -`,
    );
    await shop('--config source=site,target=/etc/nginx/conf.d/default.conf nginx');
    const first = await load();
    await wait(idle);
    expect(await load()).not.toBe(first);
  });
});

describe('a followed request to a proxy', () => {
  const config = (text, target) => [
    `printf '${text}' | docker config create site -`,
    `--config source=site,target=${target}`,
  ];
  const LABELS =
    "-l 'traefik.http.routers.shop.rule=Host(`shop.test`) && PathPrefix(`/cart`)' -l traefik.http.services.shop.loadbalancer.server.port=80";

  test.each([
    [
      'traefik --providers.swarm.exposedbydefault=false --entrypoints.web.address=:80',
      ['true', '--constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock'],
      'Host("shop.test") && PathPrefix("/cart")',
    ],
    [
      'nginx',
      config(
        'server { listen 80; return 404; } server { listen 80; server_name shop.test; location / { proxy_pass http://shop; } }',
        '/etc/nginx/conf.d/default.conf',
      ),
      'server_name shop.test; location /',
    ],
    [
      'haproxy',
      config(
        'defaults\\n mode http\\nfrontend in\\n bind :80\\n acl is_shop hdr(host) -i shop.test\\n use_backend shop if is_shop\\nbackend shop\\n server one shop:80\\n',
        '/usr/local/etc/haproxy/haproxy.cfg',
      ),
      'use_backend shop if is_shop',
    ],
  ])('%s gets the name of its site, and the caption names the rule', async (image, [prepare, options], rule) => {
    await run('docker network create -d overlay net');
    await run(`docker service create --name shop --network net -l traefik.enable=true ${LABELS} traefik/whoami`);
    await run(prepare);
    await run(`docker service create --name proxy --network net -p 8000:80 ${options} ${image}`);
    const [route] = routesAt(await snapshot(), 8000);
    expect(route.host).toBe('shop.test');
    const { now: sentAt } = await call({ call: 'moment' });
    const pending = sendFromOutside('node2', 8000, '', route).result;
    await wait(1);
    const { response, flow } = await pending;
    expect(response.status).toBe(200);
    expect(await recapOf({ flow, sentAt })).toContain(`rule \`${rule}\``);
    await run('curl -s -H "Host: shpo.test" node2:8000');
    expect(await caption()).toMatch(/the proxy's own answer, and it has a route for shop\.test/);
  });
});

describe('a web client that calls a database', () => {
  test.each([
    ['-e MYSQL_ROOT_PASSWORD=x mysql:8', 3306],
    ['-e POSTGRES_PASSWORD=x postgres', 5432],
    ['redis', 6379],
  ])('is told that %s does not speak HTTP', async (image, port) => {
    await run(`docker service create --name db -p ${port}:${port} ${image}`);
    await wait(40);
    await run(`curl -s node1:${port}; true`);
    expect(await caption()).toMatch(/^db\.1.* does not speak HTTP on this port/);
    expect(await recapOf((await call({ call: 'typed-request' })).typed.ref)).toContain('does not speak HTTP');
  });
});
