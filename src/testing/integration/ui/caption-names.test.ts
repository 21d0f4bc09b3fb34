// @module-tag slow
/** A caption calls things by their names: addresses, global tasks, the tasks behind a proxy, and placements. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { describeFinding } from '../../../diagnosis/caption/finding-caption.ts';
import type { CaptionText } from '../../../diagnosis/words/wording.ts';
import type { FindingCode } from '../../../protocol/finding.ts';
import { followedAt } from '../../../ui/state/followed.ts';
import { stepCaption } from '../../../ui/views/shared/request/step-caption.ts';
import { typedCaption } from '../../../ui/views/shared/request/typed-caption.ts';
import { faultOfForm } from '../../fixtures/ui/brevity.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { docker } from '../../fixtures/ui/sentence-cases.ts';
import { example, follow, stepSnapshots } from '../../fixtures/worker/following.ts';

const NETWORK = docker('network create -d overlay --attachable inner');
const LOOP = 'node1: for i in 1 2 3 4 5 6; do curl -s -o /dev/null node1; done';
const CURL = 'node1: curl -s node1 || true';
const REPLACE = [docker('service update -q --force shop'), 'wait 20'];

const shop = (options = '', image = 'traefik/whoami'): string =>
  docker(`service create -q --name shop --network inner ${options} ${image}`);

const proxy = (name: string, options: string, image: string, path: string, config: string): string[] => [
  `node1: printf '${config}\\n' | docker config create ${name} -`,
  docker(`service create -q --name ${name} --network inner ${options} --config src=${name},target=${path} ${image}`),
];

const nginx = (name = 'gate', upstream = 'shop', options = '-p 80:80'): string[] =>
  proxy(
    name,
    options,
    'nginx',
    '/etc/nginx/conf.d/default.conf',
    `server { listen 80; location /own { return 200 own; } location / { proxy_pass http://${upstream}; } }`,
  );

const haproxy = (check = '', mode = 'http'): string[] =>
  proxy(
    'gate',
    '-p 80:80',
    'haproxy',
    '/usr/local/etc/haproxy/haproxy.cfg',
    `defaults\\n mode ${mode}\\n timeout connect 5s\\n timeout client 30s\\n timeout server 30s\\nlisten web\\n bind :80\\n server one shop:80 ${check}`,
  );

const TRAEFIK = [
  shop(
    '--replicas 3 -l traefik.http.routers.shop.rule=PathPrefix\\(\\`/\\`\\) -l traefik.http.services.shop.loadbalancer.server.port=80',
  ),
  docker(
    'service create -q --name gate --network inner -p 80:80 --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.1 --providers.swarm --entrypoints.web.address=:80',
  ),
  'wait 20',
];

async function swarmAfter(...moves: string[]): Promise<CaptionReader> {
  const reader = await CaptionReader.of(scenarioNamed('1+2')!);
  for (const move of [NETWORK, ...moves]) await reader.player.play(parseMove(move));
  return reader;
}

function plain(text: CaptionText): string {
  expect(faultOfForm(text)).toBeNull();
  return `${text.lead} ${text.rest}`.replaceAll('\u00a0', ' ').trim();
}

const typed = ({ player: { world } }: CaptionReader): string =>
  plain(typedCaption(world.typedRequest!, world.snapshot()));

const found = ({ verdict: { findings } }: CaptionReader, code: FindingCode): string =>
  plain(describeFinding(findings.find((one) => one.code === code)!, findings));

const firstAddress = ({ player: { world } }: CaptionReader): string =>
  world
    .snapshot()
    .network!.endpoints.find(({ name }) => name.startsWith('shop.'))!
    .interfaces.find(({ networkName }) => networkName === 'inner')!.address;

describe('an address is named after what has it or last had it', () => {
  const DNSRR = shop('--endpoint-mode dnsrr');

  test.each([
    ['nginx', nginx()],
    ['haproxy', haproxy()],
  ])('%s keeps the address of a replaced task', async (_, gate) => {
    const reader = await swarmAfter(DNSRR, ...gate, ...REPLACE, CURL);
    expect(found(reader, 'request-failed')).toMatch(
      /:80 \(an earlier task of shop\)\. gate\.1 still calls that address/,
    );
    await reader.play(CURL, CURL);
    expect(found(reader, 'requests-failing')).toMatch(
      /\(an earlier task of shop\) fail\. gate still calls that address/,
    );
  });

  test('the health checks of haproxy go to a replaced task', async () => {
    const reader = await swarmAfter(DNSRR, ...haproxy('check'), ...REPLACE, CURL);
    expect(found(reader, 'requests-failing')).toMatch(/an earlier task of shop/);
  });

  test('nginx keeps the VIP of a service that was created again', async () => {
    const reader = await swarmAfter(shop(), ...nginx(), docker('service rm shop'), 'wait 15', shop(), CURL);
    expect(found(reader, 'request-failed')).toMatch(/\(the former VIP of shop\)\. gate\.1 still calls/);
  });

  test('the VIP of a service without tasks is still its own', async () => {
    const reader = await swarmAfter(shop(), ...nginx(), docker('service scale -d shop=0'), 'wait 15', CURL);
    expect(found(reader, 'request-failed')).toMatch(/:80 \(the VIP of shop\)\. (?!.*still calls)/);
  });

  test.each(['wget -T 5 -qO-', 'ping -c 1'])('%s goes to an old task', async (client) => {
    const reader = await swarmAfter(shop(), docker('run -d --name box --network inner alpine sleep 9999'));
    const address = firstAddress(reader);
    await reader.play(docker(`exec box ping -c 1 ${address}`));
    expect(typed(reader)).toMatch(/^shop\.1 on node\d answered/);
    await reader.play(...REPLACE, docker(`exec box ${client} ${address} || true`));
    expect(found(reader, 'request-failed')).toMatch(/\(an earlier task of shop\).*Nothing has that address now/);
    expect(typed(reader)).toMatch(/an earlier task of shop/);
  });

  test('another container has the address now', async () => {
    const reader = await swarmAfter(DNSRR);
    const address = firstAddress(reader);
    await reader.play(...nginx(), ...REPLACE, docker(`run -d --name box --network inner --ip ${address} redis`), CURL);
    expect(found(reader, 'request-failed')).toMatch(/\(now box, earlier shop\)/);
  });

  test('a node has the address', async () => {
    const reader = await swarmAfter();
    const { address } = reader.player.world.snapshot().machines[1]!;
    await reader.play(`node1: ping -c 1 ${address}`);
    expect(typed(reader)).toMatch(/^[\d.]+ \(node2\) answered/);
    await reader.play('!power-off node2', `node1: curl -m 2 ${address} || true`);
    expect(found(reader, 'request-failed')).toMatch(/^Your request to [\d.]+:80 \(node2\)/);
  });

  test('a lookup names the tasks', async () => {
    const reader = await swarmAfter(
      shop('--replicas 2'),
      docker('run --rm --network inner alpine nslookup tasks.shop'),
    );
    expect(typed(reader)).toMatch(/\(shop\.\d\), [\d.]+ \(shop\.\d\)/);
  });
});

describe('a global task is named with its node', () => {
  const GLOBAL = shop('--mode global -p 80:80', 'nginx');

  test('in a loop, a single request and a failed one', async () => {
    const reader = await swarmAfter(GLOBAL, LOOP);
    expect(typed(reader)).toMatch(/Answers: shop on node1 ×2, shop on node2 ×2, shop on node3 ×2\./);
    await reader.play('wait 5', CURL);
    expect(typed(reader)).toMatch(/^shop on node\d answered\./);
    await reader.play('node1: curl -s node1/nope');
    expect(found(reader, 'request-failed')).toMatch(/^Your request reached shop on node\d, which/);
  });

  test('as a caller', async () => {
    const reader = await swarmAfter(GLOBAL, 'node2: docker exec $(docker ps -qf name=shop) curl -s shop');
    expect(typed(reader)).toMatch(/shop on node2 called shop/);
  });

  test('when it is placed, checked, killed or left Pending', async () => {
    const reader = await swarmAfter();
    await reader.play(docker('service create -d --name shop --mode global --health-cmd true nginx'), 'wait 40');
    expect(reader.transcript).toMatch(/Swarm places shop on node1, node2 and node3\./);
    expect(reader.transcript).toMatch(/health check of shop on node1, node2 and node3/);
    await reader.play('node2: docker kill $(docker ps -qf name=shop)', 'wait 45');
    expect(reader.transcript).toMatch(/health check of shop on node2 to pass/);
    await reader.play(
      docker(
        'service create -d --name big --mode global --constraint node.hostname==node3 --reserve-memory 999G nginx',
      ),
      'wait 10',
    );
    expect(found(reader, 'unschedulable')).toMatch(/^big on node3 stays Pending/);
  });

  test('in a followed request', async () => {
    const viewer = await example('first-swarm');
    await viewer.run('docker service create -q --name shop --mode global -p 81:80 nginx');
    await follow(viewer, 'curl node1:81');
    const captions = (await stepSnapshots(viewer)).map((one, index) =>
      plain(stepCaption(followedAt(one.followed, index), one)),
    );
    expect(captions.join('\n')).toMatch(/picks shop on node\d.*reaches shop on node\d.*shop on node\d answered/s);
  });
});

describe('the task behind a proxy answers', () => {
  const THREE = shop('--replicas 3');

  test.each([
    ['nginx', [THREE, ...nginx()], 'gate.1'],
    ['haproxy', [THREE, ...haproxy()], 'gate.1'],
    ['haproxy in TCP mode', [THREE, ...haproxy('', 'tcp')], 'gate.1'],
    ['Traefik', TRAEFIK, 'gate.1'],
    ['two proxies in a row', [THREE, ...nginx('mid', 'shop', ''), ...nginx('gate', 'mid')], 'gate.1 and mid.1'],
    ['two replicas of a proxy', [THREE, ...nginx('gate', 'shop', '-p 80:80 --replicas 2')], '2 tasks of gate'],
  ])('a loop through %s', async (_, moves, proxies) => {
    const reader = await swarmAfter(...moves, LOOP);
    expect(typed(reader)).toBe(
      `6 requests were spread over 3 containers, through ${proxies}. Answers: shop.1 ×2, shop.2 ×2, shop.3 ×2.`,
    );
    await reader.play('wait 5', CURL);
    expect(typed(reader)).toMatch(/^shop\.\d on node\d answered\. The request went through the prox(y|ies) gate\.\d/);
  });

  test('the proxy answers some requests itself, and passes on an error', async () => {
    const reader = await swarmAfter(shop('', 'nginx'), ...nginx(), 'node1: curl -s node1/own');
    expect(typed(reader)).toMatch(/^gate\.1 on node\d answered/);
    await reader.play('wait 5', 'node1: for p in own "" own ""; do curl -s node1/$p; done');
    expect(typed(reader)).toMatch(/, 2 of them through gate\.1\. Answers: gate\.1 ×2, shop\.1 ×2/);
    await reader.play('wait 5', 'node1: curl -s node1/nope');
    expect(found(reader, 'request-failed')).toMatch(/^Your request went through gate\.1 to shop\.1, which answered/);
  });

  test('an application that calls its store is no proxy', async () => {
    const viewer = await example('voting-app');
    const { published } = viewer.snapshot.services.find(({ name }) => name.endsWith('vote')).ports[0];
    await viewer.run(`curl -s -d vote=a node1:${published}`);
    expect(plain(typedCaption(viewer.snapshot.typedRequest, viewer.snapshot))).toMatch(/^vote\.\d on (?!.*prox)/);
  });

  test('in the recap of a followed request', async () => {
    const viewer = await example('1+2');
    for (const move of [NETWORK, shop(), ...nginx()]) await viewer.run(move.replace('node1: ', ''));
    await follow(viewer, 'curl node1');
    const last = (await stepSnapshots(viewer)).at(-1);
    expect(plain(stepCaption(followedAt(last.followed, last.followed.steps.length - 1), last))).toMatch(
      /^shop\.1 answered after .* The request went through the proxy gate\.1/,
    );
  });
});

describe('a placement names its tasks and nodes, in one headline', () => {
  test.each([
    ['--replicas 1', /^The scheduler places web\.1 on node\d\./],
    ['--replicas 2', /^The scheduler places web\.1 on node\d, web\.2 on node\d\./],
    ['--replicas 3', /^The scheduler places 3 tasks on 3 nodes\. They are web\.1 on node\d, web\.2 on .* web\.3 on/],
    ['--replicas 3 --constraint node.hostname==node2', /^The scheduler places web\.1, web\.2 and web\.3 on node2\./],
    ['--replicas 9 --constraint node.hostname==node2', /^The scheduler places 9 tasks on node2\./],
    ['--replicas 9 --constraint node.role==worker', /^The scheduler places 9 tasks on node2 and node3\./],
  ])('%s', async (options, says) => {
    const reader = await swarmAfter(docker('pull nginx', 2));
    await reader.play(docker(`service create -d --name web ${options} nginx`), 'wait 10');
    expect(reader.shown.map(({ text }) => text).filter((text) => text.includes(' places '))).toEqual([
      expect.stringMatching(says),
    ]);
  });
});
