// @module-tag slow
import { expect, test, vi } from 'vitest';
import { hostTools } from '../cli/host/host-tools.ts';
import { netTools } from '../cli/net/net-tools.ts';
import { defaultScenario, scenarioNamed } from '../content/scenarios/scenarios.ts';
import { createCluster } from '../images/clusters.ts';
import { clients } from '../lib/clients/catalogue.ts';
import { clientNames, imageClientNames } from '../lib/clients/names.ts';
import type { ApiRequest } from '../protocol/api.ts';
import { adminTools } from '../sandbox/commands/admin-tools.ts';
import { WorldDriver } from '../sandbox/simulation/world-driver.ts';
import { needsPrograms } from './needs-programs.ts';

const start = scenarioNamed(defaultScenario)!;
const turn = () => new Promise<void>((resolve) => setTimeout(resolve));
const write: ApiRequest = { method: 'POST', path: '/volumes/create', body: { Name: 'data' } };

test('the names of lazily loaded commands match their code', () => {
  expect([...clientNames, ...imageClientNames]).toEqual([...clients.keys()]);
  expect([...new Map(adminTools).keys()].sort()).toEqual([...new Map([...netTools, ...hostTools]).keys()].sort());
});

test('the default scenario runs without the further programs, with the same events', async () => {
  vi.resetModules();
  const { Cluster } = await import('../engine/cluster.ts');
  const { imageLibrary } = await import('../images/partial-library.ts');
  const { hasAllPrograms } = await import('../images/program-registry.ts');
  const host = start.hosts[1]!.address;
  const [partial, whole] = [Cluster.create(start, imageLibrary), createCluster(start)].map((cluster) => {
    const driver = new WorldDriver(cluster, { turn });
    driver.network('outside').connect({
      kind: 'connect',
      target: { host, port: 80, protocol: 'tcp' },
      request: { protocol: 'http', method: 'GET', path: '/', host, headers: {}, body: '' },
      timeoutMs: 5000,
    });
    for (const kind of ['power-off', 'power-on'] as const) {
      driver.fault({ kind, machine: 'node4' });
      cluster.advance(cluster.now + 40_000_000);
    }
    return cluster.snapshot();
  });
  expect(partial).toEqual(whole);
  expect(hasAllPrograms()).toBe(false);
  expect(needsPrograms({ call: 'load', start })).toBe(false);
  expect(needsPrograms({ call: 'load', start: { ...start, services: [] } })).toBe(true);
});

test('a write waits for the programs in no virtual time, and a read does not wait', async () => {
  const sent: string[] = [];
  let arrive = (): void => {};
  const loading = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  const world = createCluster(start);
  const before = world.now;
  const driver = new WorldDriver(world, {
    turn,
    loadPrograms: () => loading,
    onInput: (input) => input.kind === 'request' && sent.push(`${input.request.method} ${world.now - before}`),
  });
  const client = driver.client('node1');
  const answers = Promise.all([
    client.request(write),
    client.stream(write, () => {}).response,
    client.request({ method: 'GET', path: '/nodes' }),
  ]);
  const settled = driver.settle(answers, before + 1_000_000);
  await turn();
  expect(sent).toEqual(['GET 0']);
  arrive();
  await settled;
  expect(sent).toEqual(['GET 0', 'POST 0', 'POST 0']);
  expect((await answers).map(({ status }) => status)).toEqual([201, 201, 200]);
});
