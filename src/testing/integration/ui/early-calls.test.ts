// @module-tag slow
/** Calls to a service that is starting for the first time are shown as waiting, and real faults are still shown as failures. */
import { describe, expect, test } from 'vitest';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { diagramOf, linksOf, worstPort } from '../../../ui/views/application/diagram.ts';
import { explainLink } from '../../../ui/views/application/explain-link.ts';
import { requestMarks } from '../../../ui/views/shared/marks/request-marks.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const STEP = 0.1;
const docker = (command: string): string => `node1: docker ${command}`;

function swarm(managers: number, ...moves: string[]): Promise<CaptionReader> {
  const hosts = [1, 2, 3].map((n) => ({ name: `node${n}`, address: `192.168.99.10${n}` }));
  const start = { name: 'early', title: 'early', seed: 1, hosts, managers, workers: 3 - managers, services: [] };
  return CaptionReader.of({ ...start, profile: 'docker' }, ...moves);
}

/** Returns the snapshots of the next seconds, as the page gets them. */
async function watch(reader: CaptionReader, seconds: number): Promise<Snapshot[]> {
  const snapshots: Snapshot[] = [];
  for (let step = 0; step < seconds / STEP; step++) {
    await reader.player.pass(STEP);
    const { world } = reader.player;
    snapshots.push({ ...world.snapshot(), ...world.recentTraffic(world.now - 5e6, false), ...reader.verdict });
  }
  return snapshots;
}

const usedLinks = (snapshot: Snapshot) => linksOf(diagramOf(snapshot, '')).filter((one) => worstPort(one).connection);
const statusesIn = (snapshot: Snapshot): string[] => usedLinks(snapshot).map((link) => worstPort(link).status);
/** Lists the statuses that the arrows go through, without repetitions in a row. */
const courseOf = (snapshots: Snapshot[]): string[] =>
  snapshots.flatMap(statusesIn).filter((status, at, all) => status !== all[at - 1]);
const headlines = (snapshots: Snapshot[]): string[] =>
  snapshots.flatMap((one) => usedLinks(one).map((link) => explainLink(link).headline));
const hasFinding = ({ findings = [] }: Snapshot): boolean => findings.some(({ code }) => code === 'requests-failing');
const hasRedMark = (snapshot: Snapshot): boolean => requestMarks(snapshot, 1, false).some((mark) => mark.hasFailed);

function expectCalm(snapshots: Snapshot[]): void {
  expect(new Set(courseOf(snapshots))).toEqual(new Set(['waiting', 'ok']));
  expect(new Set(statusesIn(snapshots.at(-1)!))).toEqual(new Set(['ok']));
  expect(snapshots.some(hasFinding)).toBe(false);
  expect(snapshots.some(hasRedMark)).toBe(false);
}

function deploy(reader: CaptionReader, services: Record<string, object>): void {
  const command = `echo '${JSON.stringify({ services })}' | docker stack deploy -c - app`;
  reader.player.sandbox.runner.start('node1', command, 120);
}

const polling = (url: string): string => `while true; do wget -q -T 1 -O /dev/null ${url}; sleep 0.5; done`;
const SLOW_CHECK = '--health-cmd true --health-interval 5s';

/** `web` calls a URL twice a second, from before its target exists. */
const withCaller = (url = 'api'): Promise<CaptionReader> =>
  swarm(
    1,
    docker('network create -d overlay front'),
    docker('network create -d overlay back'),
    docker(`service create --name web --network front --constraint node.role==manager alpine sh -c '${polling(url)}'`),
  );
const createApi = (rest: string): string => docker(`service create -d --name api ${rest}`);

describe('a first start', () => {
  test('of a stack shows its calls as waiting, and then as answered', async () => {
    const reader = await swarm(1);
    deploy(reader, {
      db: { image: 'postgres:9.4', environment: { POSTGRES_HOST_AUTH_METHOD: 'trust' } },
      redis: { image: 'redis:3.2' },
      result: { image: 'bretfisher/examplevotingapp_result' },
      worker: { image: 'bretfisher/examplevotingapp_worker:java' },
    });
    const snapshots = await watch(reader, 12);
    expectCalm(snapshots);
    expect(headlines(snapshots)).toContain('app_worker is waiting for app_db.');
    const awaited = snapshots.flatMap((one) => requestMarks(one, 1, false).map(({ waitsFor }) => waitsFor));
    expect(awaited).toContain('app_db');
  });

  test('includes the first health check', async () => {
    const reader = await withCaller();
    await reader.play(createApi(`--network front ${SLOW_CHECK} nginx`));
    expectCalm(await watch(reader, 12));
  });

  test('includes a service that a slow deployment has yet to create', async () => {
    const reader = await swarm(3, '!link-quality node1 node2 delayMs=200', '!link-quality node1 node3 delayMs=200');
    const others = Object.fromEntries([...'bcde'].map((name) => [name, { image: 'nginx' }]));
    deploy(reader, { a: { image: 'alpine', command: ['sh', '-c', polling('z')] }, ...others, z: { image: 'nginx' } });
    const snapshots = await watch(reader, 25);
    expectCalm(snapshots);
    expect(headlines(snapshots)).toContain('app_a is waiting for z.');
  });

  test('leaves no red arrow for a client that does not call again', async () => {
    const reader = await swarm(1, createApi(`-p 80:80 ${SLOW_CHECK} nginx`), 'wait 1', 'node1: curl -s node1; true');
    const snapshots = await watch(reader, 15);
    expect(courseOf(snapshots)).toEqual(['waiting', 'idle']);
    expect(headlines(snapshots).at(-1)).toBe('The last client request came before api was ready.');
  });
});

describe('a real fault is a failure', () => {
  test.each([
    ['a mistyped name', 'apo', `--network front ${SLOW_CHECK} nginx`],
    ['no shared network', 'api', `--network back ${SLOW_CHECK} nginx`],
    ['no replicas', 'api', '--network front --replicas 0 nginx'],
    ['no suitable node', 'api', '--network front --constraint node.hostname==none nginx'],
    ['no node for a global service', 'api', '--network front --mode global --constraint node.hostname==none nginx'],
    ['an image that cannot be pulled', 'api', '--network front ngnix'],
    ['a crash', 'api', '--network front alpine false'],
    ['the wrong port', 'api:81', '--network front nginx'],
  ])('with %s', async (_, url, rest) => {
    const reader = await withCaller(url);
    await reader.play(createApi(rest), 'wait 2.5');
    expect(courseOf(await watch(reader, 12))).toEqual(['failing']);
  });

  test('with a mistyped name in a stack', async () => {
    const reader = await swarm(1);
    deploy(reader, { web: { image: 'alpine', command: ['sh', '-c', polling('apo')] }, api: { image: 'nginx' } });
    expect(courseOf(await watch(reader, 5))).toEqual(['failing']);
  });

  test.each([
    ['its node fails', '!power-off node2'],
    ['it is scaled to 0', docker('service scale -d api=0')],
  ])('if, during the first start, %s', async (_, move) => {
    const reader = await withCaller();
    await reader.play(createApi(`--network front --constraint node.hostname==node2 ${SLOW_CHECK} nginx`), 'wait 2');
    await reader.play(move);
    expect(courseOf(await watch(reader, 5))).toEqual(['failing']);
  });

  test.each([
    ['killed', 'node2: docker kill $(docker ps -q)'],
    ['updated', docker('service update -d --force api')],
  ])('if the target has run, and is %s', async (_, move) => {
    const reader = await withCaller();
    await reader.play(createApi(`--network front --constraint node.hostname==node2 ${SLOW_CHECK} nginx`), 'wait 8');
    await reader.play(move);
    const course = courseOf(await watch(reader, 12));
    expect(course).toContain('failing');
    expect(course).not.toContain('waiting');
  });
});
