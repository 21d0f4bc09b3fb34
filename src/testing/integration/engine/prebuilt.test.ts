// @module-tag slow
import { describe, expect, it, test } from 'vitest';
import { mixedScenario, scenarioOfSize } from '../../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { seconds } from '../../../engine/kernel/time.ts';
import type { Machine } from '../../../engine/machine.ts';
import { createCluster, restoreCluster } from '../../../images/clusters.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { Start, StartService } from '../../../protocol/start.ts';
import { simulate } from '../../simulation/simulation.ts';

const WEB: StartService = { name: 'web', image: 'nginx:1.26', replicas: 24 };
const MIXED = mixedScenario(6, 400).services.map((service) => ({ ...service, replicas: 6 }));

function create(changes: Partial<Start>): Cluster {
  const cluster = createCluster({ ...scenarioOfSize(6, 24), ...changes });
  cluster.advance(cluster.now + seconds(10));
  return cluster;
}

/** Fields that hold a time, a counter, or a number that depends on the order of events. */
const VARYING = /^(at|since|timestamp|version|slot|position|pid|\w+At)$/;

/** Serialises state without the ids, times and addresses that differ between two runs. */
function normalised(state: unknown): string {
  return JSON.stringify(state, (key, value) => (VARYING.test(key) && typeof value === 'number' ? 0 : value))
    .replace(/\b([0-9a-f]{64}|[0-9a-z]{25}|[0-9a-f]{12})\b/g, 'ID')
    .replace(/\.\d+\.ID/g, '.SLOT.ID')
    .replace(/\b10\.0\.0\.\d+|02:42:0a:00:00:\w\w/g, 'ADDRESS')
    .replace(/task\/ID\/\d+/g, 'TOKEN')
    .replace(/\d\d:\d\d:\d\d \[/g, 'TIME [');
}

/** Everything that a machine holds about its tasks and its peers. */
function contentsOf({ runtime, network, executor, swarm, hardwareState }: Machine): Record<string, string[]> {
  const parts: Record<string, Iterable<unknown>> = {
    containers: runtime.state.containers.values(),
    images: runtime.state.images.values(),
    sandboxes: network.state.sandboxes.values(),
    needs: network.state.needs.values(),
    overlays: [...network.state.present.values()].map(({ name, subnet }) => [name, subnet]),
    volumes: runtime.state.volumes.values(),
    rows: network.db.rows(network.ingress!.id).map(({ value }) => value),
    balancers: [...(network.state.balancers.get(network.ingress!.id)?.values() ?? [])].flatMap(
      ({ destinations, ...service }) => [service, ...destinations],
    ),
    members: network.db.members(),
    operations: Object.values(executor.state.operations).map(({ operation }) => operation),
    // An agent keeps the status with which a task was assigned, and never reads it again.
    runs: [...swarm.agent!.state.tasks.values()].map(({ operation, status }) => [operation, status.state]),
    saved: (hardwareState.disk.durable['agent.tasks'] as { status: { state: number } }[]).map(
      ({ status }) => status.state,
    ),
    tasks: swarm.manager?.store.all('task') ?? [],
    services: swarm.manager?.store.all('service') ?? [],
  };
  return Object.fromEntries(Object.entries(parts).map(([name, items]) => [name, [...items].map(normalised).sort()]));
}

function runningByMachine(cluster: Cluster): number[] {
  return cluster.machines.map((machine) => [...machine.containers()].filter(({ state }) => state === 'running').length);
}

describe('a prebuilt scenario', () => {
  it('leaves every machine in the state that forming it would', () => {
    expect(create({ prebuilt: true }).machines.map(contentsOf)).toEqual(create({}).machines.map(contentsOf));
  });

  it.each(MIXED)('leaves the state that forming would with $image and a published port', (service) => {
    const services = [{ ...service, publish: [{ published: 80, target: 80 }] }];
    const stateOf = (prebuilt: boolean) => create({ prebuilt, services }).machines.map(contentsOf);
    expect(stateOf(true)).toEqual(stateOf(false));
  });

  it('puts no task on a host without power', () => {
    const { hosts } = scenarioOfSize(6, 24);
    hosts[4]!.poweredOff = true;
    const services = [{ ...WEB, replicas: 10, publish: [{ published: 80, target: 80 }] }];
    expect(runningByMachine(create({ prebuilt: true, hosts, services }))).toEqual([2, 2, 2, 2, 0, 2]);
  });

  it('lets the nodes disagree about shared endpoints until gossip reaches them', () => {
    const services = [{ ...WEB, replicas: 6, publish: [{ published: 80, target: 80 }] }];
    const cluster = create({ prebuilt: true, services });
    const backendsAfter = (fault: Fault): string[] => {
      expect(cluster.fault(fault).ok).toBe(true);
      cluster.advance(cluster.now + seconds(90));
      return cluster
        .snapshot()
        .network!.balancers.map(({ machine, destinations }) => `${machine} ${destinations.length}`);
    };
    const everywhere = cluster.machines.map(({ name }) => `${name} 6`);
    expect(backendsAfter({ kind: 'cable-cut', machine: 'node6' })).toEqual(everywhere.with(5, 'node6 1'));
    expect(backendsAfter({ kind: 'cable-mend', machine: 'node6' })).toEqual(everywhere);
  });

  it('spreads the tasks of several services evenly', () => {
    const services = [9, 2, 7].map((replicas) => ({ ...WEB, name: `web${replicas}`, replicas }));
    expect(runningByMachine(create({ prebuilt: true, services }))).toEqual([3, 3, 3, 3, 3, 3]);
  });

  it('puts no task on a drained node', () => {
    const { hosts } = scenarioOfSize(6, 24);
    hosts[4]!.availability = 'drain';
    const services = [{ ...WEB, replicas: 10 }];
    expect(runningByMachine(create({ prebuilt: true, hosts, services }))).toEqual([2, 2, 2, 2, 0, 2]);
  });

  it.each([
    [6 + 2, {}],
    [18, { earlier: ['copiesOnlyIdle'] }],
  ])('starts %i containers in the usual way with %o', (count, changes) => {
    const services: StartService[] = [
      { ...WEB, replicas: 6, publish: [{ published: 80, target: 80 }] },
      { name: 'cache', image: 'redis:7', replicas: 6 },
      { name: 'agent', image: WEB.image, mode: 'global' },
    ];
    const cluster = create({ prebuilt: true, services, ...changes });
    expect([...cluster.events()].filter(({ kind }) => kind === 'container.started')).toHaveLength(count);
    expect(runningByMachine(cluster)).toEqual([3, 3, 3, 3, 3, 3]);
  });

  it('needs about one event for each further task', () => {
    const events = (tasks: number): number => createCluster({ ...scenarioOfSize(6, tasks), prebuilt: true }).executed;
    expect(events(660) - events(60)).toBeLessThan(700);
  });

  it('continues from a checkpoint as the original does', () => {
    const original = createCluster({ ...scenarioOfSize(6, 24), prebuilt: true });
    const restored = restoreCluster(original.checkpoint());
    for (const cluster of [original, restored]) {
      cluster.fault({ kind: 'power-off', machine: 'node1' });
      cluster.advance(cluster.now + seconds(90));
    }
    expect(restored.eventHash).toBe(original.eventHash);
    expect(runningByMachine(restored).slice(1).sort()).toEqual([4, 5, 5, 5, 5]);
  });

  it('gives every node an ingress address beyond the size of a /24', () => {
    const cluster = createCluster(scenarioOfSize(260, 0));
    expect(cluster.machines.filter(({ network }) => network.ingress === null)).toEqual([]);
  });

  test.each([
    [1, 'mixed'],
    [2, 'services'],
    [3, 'network'],
  ] as const)('keeps every invariant under faults and commands (seed %i, %s)', (seed, profile) => {
    const scenario = {
      prebuilt: true,
      services: [WEB, MIXED[0]!, MIXED[3]!].map((service) => ({ ...service, replicas: 3 })),
    };
    const result = simulate({ seed, profile, minutes: 5, managers: 3, workers: 3, scenario });
    expect(result.violation).toBeNull();
    expect(result.commands).toBeGreaterThan(0);
  });
});
