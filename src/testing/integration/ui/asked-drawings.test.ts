// @module-tag slow
/** The drawings that a lesson asks for follow the engine's state, and are absent otherwise. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import type { RequestedDrawings } from '../../../course/format/page-parts.ts';
import { overlaps } from '../../../ui/state/geometry.ts';
import { layoutOverview } from '../../../ui/views/overview/layout/layout.ts';
import { overviewModel } from '../../../ui/views/overview/model/model.ts';
import { fileEntries, ignoredKeys } from '../../../ui/views/overview/sidebar/file-entries.ts';
import type { Detail } from '../../../ui/views/parts/tile.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const CREATE = 'node1: docker service create -d --name web';
const texts = ({ details = [] }: { details?: Detail[] }) => details.map(({ text }) => text);

/** Returns a function that plays moves, lets the cluster settle and draws it. */
async function cluster() {
  const reader = await CaptionReader.of(scenarioNamed('1+2')!);
  return async (asked: RequestedDrawings, ...moves: string[]) => {
    await reader.play(...moves);
    await reader.player.pass(30);
    const snapshot = reader.player.world.snapshot();
    return overviewModel(snapshot, snapshot, new Map(), [...reader.player.world.events()], asked);
  };
}

test('a built image reaches the other nodes only through the registry', async () => {
  const draw = await cluster();
  const build = [
    'node1: echo FROM nginx > Dockerfile',
    'node1: echo RUN touch /a >> Dockerfile',
    'node1: docker build -t student/site:v1 .',
  ];
  const built = await draw({ registry: '' }, ...build, `${CREATE} --mode global student/site:v1`);
  expect(built.registry).toEqual([]);
  expect(built.nodes.map(texts)).toEqual([['student/site:v1'], ['× pull failed'], ['× pull failed']]);
  const pushed = await draw(
    { registry: '' },
    'node1: docker login -u student -p x',
    'node1: docker push student/site:v1',
  );
  expect(pushed.registry).toEqual([expect.stringMatching(/^student\/site:v1@\w{4}…$/)]);
  expect(pushed.nodes.map(texts)).toEqual(['↓ pushed', '↑ pulled', '↑ pulled'].map((way) => [...pushed.registry, way]));
});

test('a task shows the id with which its container answers', async () => {
  const reader = await CaptionReader.of(scenarioNamed('1+2')!);
  await reader.play(`${CREATE} -p 80:80 traefik/whoami`);
  await reader.player.pass(30);
  const snapshot = reader.player.world.snapshot();
  const [{ id }] = snapshot.machines.flatMap(({ containers }) => containers);
  const { nodes } = overviewModel(snapshot, snapshot, new Map(), [], { id: '' });
  expect(nodes.flatMap(({ tiles }) => tiles.flatMap(texts))).toEqual([id.slice(0, 12)]);
});

test('a task shows its own values, volume and secret, and covers nothing', async () => {
  const draw = await cluster();
  const model = await draw(
    { template: '', mount: '', grant: '', store: '', registry: '' },
    'node1: printf x | docker secret create pass -',
    'node1: docker service create -d --name plain --replicas 3 nginx',
    `${CREATE} --constraint node.hostname==node2 --secret pass -e A=1 -e 'B={{.Node.Hostname}}' --mount 'src=v{{.Task.Slot}},dst=/v' nginx`,
  );
  expect(model.nodes[1]!.tiles.map(texts)).toEqual([
    [],
    ['{{.Node.Hostname}} → node2', 'v{{.Task.Slot}} → v1', 'v1', 'pass'],
  ]);
  expect(model.nodes.map(texts)).toEqual([['Raft log: pass'], [], []]);
  const measure = (text: string, size: number) => text.length * size * 0.56;
  const layout = layoutOverview(model, { width: 800, height: 400, clients: 'left', measure })!;
  const [plain, web] = layout.cards.get('node2')!.tiles.map(({ box }) => box);
  expect(overlaps(plain!, web!)).toBe(false);
  expect(web!.h).toBeGreaterThan(plain!.h);
  expect(layout.registry.y + layout.registry.h).toBeLessThanOrEqual(layout.height);
  expect((await draw({})).nodes.flatMap((node) => [node, ...node.tiles].flatMap(texts))).toEqual([]);
});

test('the loop names the difference and the last action', async () => {
  const draw = await cluster();
  const loop = async (move: string) => (await draw({ loop: '' }, move)).loop!.map(({ text }) => text).join(', ');
  expect(await loop(`${CREATE} nginx`)).toBe('1 × web, 1 × web, no difference, created web.1');
  expect(await loop('node1: docker service scale -d web=0')).toBe('0 × web, 0 × web, no difference, removed web.1');
  expect(await loop(`${CREATE}2 nginx:nosuchtag`)).toMatch(/1 too few, \d+× created web2\.1$/);
});

test('a replaced task and missed heartbeats stay only while they are asked for', async () => {
  const draw = await cluster();
  await draw({}, `${CREATE} --replicas 3 nginx`);
  const asked = { replaced: '', 'node-heartbeat': '' };
  const kept = (await draw(asked, 'node2: docker kill $(docker ps -q)', '!power-off node3')).nodes;
  expect(kept[1]!.tiles[0]).toMatchObject({ look: 'failed', generation: 'old' });
  expect(kept[2]!.session?.missed).toEqual({ count: 3, limit: 3 });
  const plain = (await draw({})).nodes;
  expect([plain[1]!.tiles[0]!.look, plain[2]!.session?.missed]).toEqual(['running', undefined]);
  expect((await draw(asked, '!power-on node3')).nodes[2]!.session?.missed).toBeUndefined();
});

test('a removed node is refused, and a rotation changes the issuer', async () => {
  const draw = await cluster();
  const before = (await draw({ trust: '' }, 'node1: docker node rm -f node3')).nodes.map(texts);
  const issuer = before[0]![0];
  expect(before).toEqual([[issuer, 'mutual TLS', 'CA key'], [issuer, 'mutual TLS'], ['refused']]);
  expect((await draw({ trust: '' }, 'node1: docker swarm ca --rotate -d')).nodes.flatMap(texts)).not.toContain(issuer);
});

test('a container that could not get its port says so', async () => {
  const run = 'node1: docker run -d -p 8080:80 nginx || true';
  const { nodes } = await (await cluster())({}, run, run);
  expect(nodes[0]!.tiles.map(({ states }) => states[0])).toEqual(['Running', 'Port 8080 taken']);
});

test('a node keeps the token that admitted it through a promotion and a rotation', async () => {
  const draw = await cluster();
  const moves = ['node1: docker node promote node2', 'node1: docker swarm join-token --rotate manager'];
  expect(texts((await draw({ token: '' }, ...moves)).nodes[1]!)).toEqual(['Came with:', 'worker token']);
  const { nodes } = await draw({ token: '' }, 'node1: docker swarm join-token --rotate worker');
  expect(texts(nodes[1]!)).toContain('(since replaced)');
});

test('only a task that outgrew its memory limit is over it', async () => {
  const draw = await cluster();
  const { nodes } = await draw(
    { limit: '' },
    `${CREATE} --limit-memory 1G nginx`,
    'node1: docker service create -d --restart-condition none --limit-memory 64M -e MYSQL_ROOT_PASSWORD=x mysql:8.4',
  );
  expect(nodes.flatMap(({ tiles }) => tiles.flatMap(texts)).sort()).toEqual(['limit 1 GiB', 'over 64 MiB limit']);
});

test('a network is marked as encrypted before any node has it', async () => {
  const draw = await cluster();
  const { networks } = await draw({}, 'node1: docker network create -d overlay --opt encrypted safe');
  expect(networks.filter(({ isEncrypted }) => isEncrypted)).toMatchObject([{ name: 'safe' }]);
});

test('a stack file shows a change by hand, and the deployment that overrides it', async () => {
  const reader = await CaptionReader.of(scenarioNamed('1+2')!);
  const after = async (command: string) => {
    await reader.play(`node1: ${command}`);
    await reader.player.pass(5);
    const { commands, services } = reader.player.world.snapshot();
    return fileEntries(commands!.file!, services);
  };
  const deploy = "echo 'services: {web: {image: nginx, deploy: {replicas: 3} } }' | docker stack deploy -c - site";
  const web = { name: 'web', image: 'nginx', replicas: 3 };
  expect(await after(deploy)).toEqual([web]);
  expect(await after('docker service scale -d site_web=5')).toEqual([{ ...web, drift: '5 in the swarm' }]);
  expect(await after(deploy)).toEqual([{ ...web, applied: 'File applied: 5 → 3' }]);
  expect(await after(deploy.replace('web', 'api'))).toContainEqual({ name: 'web', drift: 'only in the swarm' });
  expect(await after('docker stack rm site')).toEqual([]);
});

test('a stack file shows the keys that each service has lost', async () => {
  const reader = await CaptionReader.of(scenarioNamed('1+2')!);
  const file = 'services: {db: {image: redis}, web: {image: nginx, restart: always, depends_on: [db]} }';
  await reader.play(`node1: echo '${file}' | docker stack deploy -c - site`);
  const { commands } = reader.player.world.snapshot();
  expect(['db', 'web'].map((name) => ignoredKeys(commands!, name))).toEqual([[], ['restart', 'depends_on']]);
});
