// @module-tag slow
/** Tests the Application view's arrows and texts against real runs of the engine. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { diagramOf, isInferred, linksOf, worstPort } from '../../../ui/views/application/diagram.ts';
import { entryPortsOf } from '../../../ui/views/application/entry-ports.ts';
import { explainLink } from '../../../ui/views/application/explain-link.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const diagram = (world: ShellWorld, filter = '') => diagramOf(world.cluster.snapshot(), filter);

function said(world: ShellWorld, from: string | null, to: string): string {
  const link = linksOf(diagram(world)).find(
    (one) => (one.from?.name ?? null) === from && (one.to?.name ?? one.toBox) === to,
  );
  if (!link) return 'no arrow';
  const { headline, detail } = explainLink(link);
  return `${worstPort(link).status}: ${headline} ${detail}`;
}

/** `web` on node1 shares a network with `api` on node2, and none with `db`. */
async function threeServices() {
  const world = new ShellWorld({ machines: 2 });
  await world.all(
    'node1',
    'docker network create -d overlay front',
    'docker network create -d overlay back',
    'docker service create -q --name web --network front -p 80:80 --constraint node.hostname==node1 nginx',
    'docker service create -q --name api --network front --constraint node.hostname==node2 nginx',
    'docker service create -q --name db --network back nginx',
  );
  await world.pass(2);
  const ask = (url: string) =>
    world.run('node1', `docker exec $(docker ps -q --filter name=web.) curl -s -o /dev/null -m 2 ${url}`);
  return { world, ask };
}

describe('arrows', () => {
  test('lead from an nginx to the service that it proxies to, before any request', async () => {
    const { world } = await threeServices();
    await world.all(
      'node1',
      `echo 'server { listen 80; location / { proxy_pass http://api; } }' | docker config create site -`,
      'docker service update -q --config-add source=site,target=/etc/nginx/conf.d/default.conf web',
    );
    await world.pass(5);
    expect(said(world, 'web', 'api')).toBe(
      'expected: web is assumed to call api. Its nginx configuration forwards to api. No request has been seen.',
    );
    await world.run('node1', 'docker exec $(docker ps -q --filter name=web.) curl -s localhost');
    expect(said(world, 'web', 'api')).toContain('ok: web has connected to api on port 80');
  });

  test('from an nginx keep their order and turn solid with the first request, even one that fails', async () => {
    const { world } = await threeServices();
    const site = 'location /a { proxy_pass http://api; } location /d { proxy_pass http://db:81; }';
    await world.all(
      'node1',
      `echo 'server { listen 80; ${site} }' | docker config create site -`,
      'docker service update -q --network-add back --config-add source=site,target=/etc/nginx/conf.d/default.conf web',
    );
    await world.pass(5);
    const arrows = () =>
      linksOf(diagram(world)).flatMap((link) =>
        link.from ? `${link.to?.name} ${isInferred(link) ? 'dashed' : 'solid'}` : [],
      );
    expect(arrows()).toEqual(['api dashed', 'db dashed']);
    await world.run('node1', 'curl -s localhost/d');
    expect(arrows()).toEqual(['api dashed', 'db solid']);
  });

  test('lead from an nginx that runs as a standalone container too', async () => {
    const world = new ShellWorld({ machines: 1 });
    await world.all(
      'node1',
      'docker network create app',
      'docker run -d --name api --network app nginx',
      `echo 'server { listen 80; location / { proxy_pass http://api; } }' > site.conf`,
      'docker run -d --name proxy --network app -v $PWD/site.conf:/etc/nginx/conf.d/default.conf nginx',
    );
    await world.pass(5);
    expect(said(world, 'proxy', 'api')).toContain('expected: proxy is assumed to call api.');
  });

  test('say that their port is assumed if only depends_on names the target', async () => {
    const world = new ShellWorld({ machines: 2 });
    const services = '{web: {image: acme/front, depends_on: [api]}, api: {image: acme/api}}';
    await world.all('node1', `echo 'services: ${services}' | docker stack deploy -d -c - s`);
    await world.pass(20);
    expect(said(world, 's_web', 's_api')).toContain('The file names no port for it, so port 80 is assumed.');
  });

  test('appear only once a connection was opened', async () => {
    const { world, ask } = await threeServices();
    expect(said(world, 'web', 'api')).toBe('no arrow');
    expect(said(world, null, 'web')).toBe('unused: web publishes port 80. No client request to it has been seen.');
    await ask('api');
    await ask('localhost');
    await world.run('node2', 'curl -s localhost');
    expect(said(world, 'web', 'api')).toBe(
      'ok: web has connected to api on port 80, over the network front. 1 request was answered.',
    );
    expect(said(world, null, 'web')).toMatch(/^ok: Clients have reached web on the published port 80/);
    expect(linksOf(diagram(world))).toHaveLength(2);
  });

  test('vanish once their ends share no network, until a request fails', async () => {
    const { world, ask } = await threeServices();
    await ask('api');
    await world.all('node1', 'docker service update --network-add back --network-rm front api');
    expect(said(world, 'web', 'api')).toBe('no arrow');
    await ask('api');
    expect(said(world, 'web', 'api')).toMatch(/^failing/);
  });

  test('go idle once the task that used them is replaced, and its successor calls another service', async () => {
    const { world, ask } = await threeServices();
    await ask('api');
    await world.all('node1', 'docker service update --network-add back web');
    expect(said(world, 'web', 'api')).toMatch(/^ok/);
    await ask('db');
    expect(said(world, 'web', 'api')).toMatch(/^idle/);
    await ask('api');
    expect(said(world, 'web', 'api')).toMatch(/^ok/);
    expect(said(world, 'web', 'db')).toMatch(/^ok/);
  });

  test.each([
    ['db', 'db', 'web cannot reach db. The name db was not found, because the two share no network.'],
    [
      'api:81',
      'api',
      'The last request from web to api failed. The connection was refused: nothing was listening on the target port.',
    ],
    ['typo', 'address:typo', 'web cannot reach typo. No service or running container is named typo.'],
  ])('to %s fail, and say why', async (url, to, why) => {
    const { world, ask } = await threeServices();
    await ask(url);
    expect(said(world, 'web', to)).toBe(`failing: ${why}`);
  });

  test('name a stopped service, and no longer blame it once it runs again', async () => {
    const { world, ask } = await threeServices();
    await world.all('node1', 'docker service scale api=0');
    await world.pass(15);
    await ask('api');
    expect(said(world, 'web', 'api')).toMatch(/^failing.*because api has no running task\.$/);
    await world.all('node1', 'docker service scale api=1');
    expect(said(world, 'web', 'api')).toMatch(/^failing.*at the last attempt\.$/);
    await ask('api');
    await world.pass(7);
    expect(said(world, 'web', 'api')).toMatch(/^ok/);
  });

  test('name a dead node, which the managers have not noticed yet', async () => {
    const { world, ask } = await threeServices();
    world.cluster.fault({ kind: 'power-off', machine: 'node2' });
    await ask('api');
    expect(said(world, 'web', 'api')).toMatch(/a node on its way was down or could not be reached\.$/);
    expect(diagram(world).shown.find(({ name }) => name === 'api')).toMatchObject({ running: 0, nodes: [] });
  });

  test('to a mistyped name go away after a while', async () => {
    const { world, ask } = await threeServices();
    await ask('typo');
    await world.pass(100);
    expect(said(world, 'web', 'address:typo')).toBe('no arrow');
  });
});

test('the filter keeps the partners of what it shows, as references', async () => {
  const { world, ask } = await threeServices();
  await ask('api');
  const [group] = diagram(world, 'api').groups;
  const boxes = [...group!.boxes.values()].map((box) => `${box.kind} ${'workload' in box ? box.workload.name : ''}`);
  expect(boxes).toEqual(['workload api', 'reference web']);
});

test('standalone containers and empty networks are shown', async () => {
  const world = new ShellWorld({ machines: 1 });
  await world.all(
    'node1',
    'docker network create -d overlay spare',
    'docker network create mine',
    'docker run -d --name cache --network mine -v saved:/data redis',
  );
  await world.pass(2);
  const { groups, shown, networks } = diagram(world);
  expect([...groups[0]!.boxes.values()].map(({ kind }) => kind)).toEqual(['workload', 'vacancy']);
  expect(shown).toMatchObject([{ name: 'cache', replicas: null, mounts: [{ source: 'saved' }] }]);
  expect(networks.get(shown[0]!.networks[0]!)?.name).toBe('mine');
});

test('the arrow to a service without tasks gives the reason', async () => {
  const { world } = await threeServices();
  await world.all('node1', 'docker service scale web=0');
  await world.pass(15);
  await world.run('node2', 'curl -s node1');
  expect(said(world, null, 'web')).toContain('The connection was refused, because web has no running task.');
});

test('a paused database answers on its open connections only after it is resumed', async () => {
  const db = '$(docker ps -q -f name=db)';
  const vote = ['wait 10', `node3: docker pause ${db}`, 'node1: curl -s -d vote=a node1', 'wait 3'];
  const reader = await CaptionReader.of(scenarioNamed('voting-app'), ...vote);
  const answered = () =>
    reader.player.world
      .snapshot()
      .network!.connections.find(({ from, to }) => from?.name === 'worker' && to?.name === 'db')!.succeeded;
  const before = answered();
  await reader.play(`node3: docker unpause ${db}`, 'wait 0.1');
  expect(answered()).toBeGreaterThan(before);
});

test('a failure on one port is not called the last request after another port has answered', async () => {
  const { world, ask } = await threeServices();
  await ask('api:81');
  await ask('api:80');
  expect(said(world, 'web', 'api')).toMatch(/^failing: The last request from web to api:81 failed/);
  await world.pass(20);
  expect(said(world, 'web', 'api')).toMatch(/^ok: web has connected to api on port 80/);
});

test('a failure of tasks that have been replaced is no longer drawn', async () => {
  const { world, ask } = await threeServices();
  await ask('typo');
  expect(said(world, 'web', 'address:typo')).toMatch(/^failing/);
  await world.all('node1', 'docker service update -q --force web');
  await world.pass(15);
  expect(said(world, 'web', 'address:typo')).toBe('no arrow');
});

test('a vote is offered for the voting app under any name, and not for a stand-in of that name', async () => {
  const world = new ShellWorld({ machines: 1 });
  await world.all(
    'node1',
    'docker service create -q --name real -p 5000:80 bretfisher/examplevotingapp_vote',
    'docker pull -q bretfisher/examplevotingapp_vote',
    'docker tag bretfisher/examplevotingapp_vote my-vote',
    'docker run -d --name retagged -p 5001:80 my-vote',
    'docker service create -q --name other -p 5002:80 acme/vote',
    'docker run -d --name lone -p 5003:80 acme/vote',
  );
  await world.pass(5);
  const offers = entryPortsOf(diagram(world).shown).map(({ workload, takesVotes }) => [workload.name, takesVotes]);
  expect(Object.fromEntries(offers)).toEqual({ real: true, retagged: true, other: false, lone: false });
});
