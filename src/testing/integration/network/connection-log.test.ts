/** Tests the connection log and request traces on the voting app. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import type { Service } from '../../../docker/engine-api.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { seconds } from '../../../engine/kernel/time.ts';
import { MAX_CONNECTIONS } from '../../../engine/network/flows/connection-log.ts';
import { MAX_TRACES } from '../../../engine/network/flows/request-traces.ts';
import { createCluster, restoreCluster } from '../../../images/clusters.ts';
import { applyDelta } from '../../../protocol/apply-delta.ts';
import type { ConnectionView } from '../../../protocol/connection-view.ts';
import { diffSnapshots } from '../../../worker/playback/snapshot-delta.ts';

const formed = createCluster(scenarioNamed('voting-app')!).checkpoint();

const pass = (cluster: Cluster, duration: number): void => void cluster.advance(cluster.now + seconds(duration));

function post(cluster: Cluster, port: number, body: string): void {
  const request = { protocol: 'http', method: 'POST', path: '/', host: 'node1', headers: {}, body } as const;
  const target = { host: 'node1', port, protocol: 'tcp' } as const;
  cluster.openConnection('outside', { kind: 'connect', target, request, timeoutMs: 8000 });
}

function update(cluster: Cluster, name: string, change: (spec: Service['Spec']) => void): void {
  cluster.takeReplies();
  cluster.request('node1', { method: 'GET', path: `/services/${name}` });
  pass(cluster, 0.1);
  const reply = cluster.takeReplies().find(({ type }) => type === 'response');
  if (reply?.type !== 'response') throw new Error(`no answer about ${name}`);
  const { Spec, Version } = structuredClone(reply.response.body) as Service;
  change(Spec);
  const query = { version: String(Version?.Index) };
  cluster.request('node1', { method: 'POST', path: `/services/${name}/update`, query, body: Spec });
}

const rows = (cluster: Cluster): readonly ConnectionView[] => cluster.snapshot().network!.connections;
const rowOf = (cluster: Cluster, from: string, host: string): ConnectionView | undefined =>
  rows(cluster).find((row) => row.from?.name === from && row.target.host === host);
const lastHops = (cluster: Cluster): string[] =>
  (cluster.snapshot().network!.traces.at(-1)?.hops ?? []).map(({ kind, from, to, target, outcome }) => {
    const result = outcome?.ok ? outcome.status : outcome?.failure.reason;
    return `${kind} ${from?.workload.name ?? 'client'} > ${to?.workload.name ?? target.host}: ${result}`;
  });

describe('the connection log', () => {
  test('has only the connections that were opened', () => {
    const cluster = restoreCluster(formed);
    const arrows = (): string[] =>
      rows(cluster)
        .map(({ from, to, target, network }) => `${from?.name ?? 'client'} > ${to?.name}:${target.port} on ${network}`)
        .sort();
    const atStart = ['result > db:5432 on backend', 'worker > db:5432 on backend', 'worker > redis:6379 on frontend'];
    expect(arrows()).toEqual(atStart);
    post(cluster, 80, 'vote=a');
    pass(cluster, 1);
    expect(arrows()).toEqual([...atStart, 'client > vote:80 on null', 'vote > redis:6379 on frontend'].sort());
  });

  test('counts every request of a load', () => {
    const cluster = restoreCluster(formed);
    const targets = ['node1', 'node2'].map((host) => ({ host, port: 80 }));
    cluster.startLoad({ targets, path: '/', perSecond: 10, timeoutMs: 1000 });
    pass(cluster, 3.05);
    const [load] = cluster.snapshot().network!.loads;
    expect(rows(cluster).filter(({ from }) => from === null)).toMatchObject([{ succeeded: load!.answered, failed: 0 }]);
    expect(cluster.snapshot().network!.traces).toEqual([]);
  });

  test("keeps the reason of the last failure, and the name's previous target", () => {
    const cluster = restoreCluster(formed);
    update(cluster, 'result', (spec) => {
      spec.TaskTemplate!.Networks = [{ Target: 'frontend' }];
    });
    pass(cluster, 30);
    expect(rowOf(cluster, 'result', 'db')).toMatchObject({
      to: { name: 'db' },
      lastFailure: { reason: 'name not found', connected: false },
    });
  });

  test('is bounded, and drops idle rows first', () => {
    const cluster = restoreCluster(formed);
    const targets = Array.from({ length: 2 * MAX_CONNECTIONS }, (_, index) => ({ host: 'node1', port: 9000 + index }));
    cluster.startLoad({ targets, path: '/', perSecond: 100, timeoutMs: 1000 });
    pass(cluster, 6);
    expect(rows(cluster)).toHaveLength(MAX_CONNECTIONS);
    expect(rowOf(cluster, 'result', 'db')?.succeeded).toBeGreaterThan(6);
  });

  test('survives a checkpoint, and travels as changed rows', () => {
    const cluster = restoreCluster(formed);
    post(cluster, 80, 'vote=b');
    pass(cluster, 0.001);
    const twin = restoreCluster(cluster.checkpoint());
    for (const one of [cluster, twin]) pass(one, 2);
    const before = cluster.snapshot();
    expect(twin.snapshot().network).toEqual(before.network);
    pass(cluster, 1);
    const after = cluster.snapshot();
    const delta = diffSnapshots(before, after);
    expect(delta.network?.connections?.changed.map(({ from }) => from?.name)).toEqual(['result']);
    expect(applyDelta(before, delta).network).toEqual(after.network);
  });
});

describe('a request trace', () => {
  const wholeWay = [
    'request client > vote: 200',
    'request vote > redis: 0',
    'handover worker > redis: 0',
    'request worker > db: 0',
    'poll result > db: 0',
  ];

  test('follows each vote through the queue and the database to result', () => {
    const cluster = restoreCluster(formed);
    for (let count = 0; count <= MAX_TRACES; count++) {
      post(cluster, 80, 'vote=a');
      pass(cluster, 2);
      expect(lastHops(cluster)).toEqual(wholeWay);
    }
    pass(cluster, 60);
    expect(lastHops(cluster)).toEqual(wholeWay);
    expect(cluster.snapshot().network!.traces).toHaveLength(MAX_TRACES);
  });

  test('ends in the queue if no worker runs', () => {
    const cluster = restoreCluster(formed);
    update(cluster, 'worker', (spec) => {
      spec.Mode = { Replicated: { Replicas: 0 } };
    });
    pass(cluster, 15);
    post(cluster, 80, 'vote=a');
    pass(cluster, 3);
    expect(lastHops(cluster)).toEqual(wholeWay.slice(0, 2));
  });

  test('shows the hop that failed', () => {
    const cluster = restoreCluster(formed);
    cluster.request('node1', { method: 'DELETE', path: '/services/redis' });
    pass(cluster, 15);
    post(cluster, 80, 'vote=a');
    pass(cluster, 3);
    expect(lastHops(cluster)).toEqual(['request client > vote: 500', 'request vote > redis: name not found']);
  });
});

test('the snapshot has the networks of the swarm, and what each service is attached to', () => {
  const { networks = [], services } = restoreCluster(formed).snapshot();
  expect(networks.map(({ name, subnet, ingress }) => [name, subnet, ingress])).toEqual([
    ['ingress', '10.0.0.0/24', true],
    ['frontend', '10.0.1.0/24', false],
    ['backend', '10.0.2.0/24', false],
  ]);
  expect(services.find(({ name }) => name === 'db')).toMatchObject({
    networks: [{ id: networks[2]!.id }],
    mounts: [{ type: 'volume', source: 'db-data', target: '/var/lib/postgresql/data' }],
  });
});
