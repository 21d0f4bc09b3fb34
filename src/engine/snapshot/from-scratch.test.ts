// @module-tag slow
/** Under random faults and commands, a snapshot built from the previous one equals one built from scratch. */

import { expect, test } from 'vitest';
import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Cluster } from '../cluster.ts';
import { Random, seedStream } from '../kernel/random.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import { SnapshotBuilder } from '../snapshot-builder.ts';

const MACHINES = 7;

function fromScratch(cluster: Cluster): Snapshot {
  const builder = new SnapshotBuilder(cluster);
  for (const event of cluster.events()) builder.noteEvent(event);
  return builder.build();
}

/** Leaves out what depends on when a builder first saw something: hues and notes of entries. */
function comparable({ quorum, services, ...rest }: Snapshot): string {
  const snapshot = { ...rest, services: services.map((service) => ({ ...service, hueIndex: 0 })) };
  return JSON.stringify([snapshot, quorum], (key, value) => (key === 'note' ? '' : value), 1);
}

function disturb(cluster: Cluster, random: Random): void {
  const { machines, services, quorum } = cluster.snapshot();
  const pick = <T>(items: readonly T[]): T => items[random.int(items.length)]!;
  const { name: machine, containers } = pick(machines);
  const host = quorum?.leader ?? machine;
  const fault = (order: Fault) => (): unknown => cluster.fault(order);
  const create = (Mode: object) => (): unknown =>
    cluster.request(host, {
      method: 'POST',
      path: '/services/create',
      body: {
        Name: `service${cluster.now}`,
        Mode,
        TaskTemplate: { ContainerSpec: { Image: 'nginx:1.26' }, RestartPolicy: { Condition: pick(['none', 'any']) } },
        EndpointSpec: { Ports: [{ TargetPort: 80 }] },
      },
    });
  pick<() => unknown>([
    fault({ kind: pick(['power-off', 'daemon-stop', 'daemon-restart', 'daemon-pause'] as const), machine }),
    fault({ kind: pick(['cable-cut', 'disk-full'] as const), machine }),
    fault({ kind: 'power-off', machine: host }),
    fault({ kind: 'container-crash', machine, container: containers.at(-1)?.id ?? '', exitCode: 1 }),
    create(pick([{ Replicated: { Replicas: 4 } }, { Global: {} }, { ReplicatedJob: { TotalCompletions: 2 } }])),
    () => cluster.request(host, { method: 'DELETE', path: `/services/${services.slice(1).at(-1)?.id}` }),
    () => cluster.request(host, { method: 'DELETE', path: `/nodes/node${MACHINES}`, query: { force: '1' } }),
    () => {
      for (const { name } of machines)
        for (const kind of ['power-on', 'daemon-resume', 'daemon-start', 'cable-mend', 'disk-mend'] as const)
          cluster.fault({ kind, machine: name });
    },
  ])();
}

test.each([1, 2])('seed %i', (seed) => {
  const cluster = createCluster({ ...scenarioOfSize(MACHINES, 14, 3), seed });
  const random = new Random(seedStream(seed, 'faults'));
  for (let step = 0; step < 240; step++) {
    if (step % 6 === 0) disturb(cluster, random);
    else cluster.advance(cluster.now + 1 + random.int(step % 6 < 4 ? milliseconds(60) : seconds(6)));
    expect(comparable(cluster.snapshot())).toBe(comparable(fromScratch(cluster)));
  }
});

test('lists without a change stay the same objects, and a dead node replaces only the rows of its tasks', () => {
  const cluster = createCluster(scenarioOfSize(MACHINES, 14, 3));
  cluster.advance(cluster.now + seconds(10));
  const before = cluster.snapshot();
  const again = cluster.snapshot();
  for (const list of ['machines', 'nodes', 'services', 'tasks'] as const) expect(again[list]).toBe(before[list]);
  cluster.fault({ kind: 'power-off', machine: 'node7' });
  cluster.advance(cluster.now + seconds(30));
  const { tasks } = cluster.snapshot();
  expect(before.tasks.filter((task) => !tasks.includes(task)).map(({ machine }) => machine)).toEqual([
    'node7',
    'node7',
  ]);
});
