/** Tests each invariant on snapshots that satisfy and violate it, and all of them on a swarm under faults. */

import { describe, expect, it } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { MachineView, RaftView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { LiveInvariants } from './live-invariants.ts';

const names = ['node1', 'node2', 'node3'];
const entry = (index: number, term: number, note = 'web 3 → 5') => ({ index, term, note });
const raft = (change: Partial<RaftView> = {}): RaftView =>
  ({
    raftId: 'r',
    role: 'follower',
    term: 2,
    commitIndex: 3,
    lastIndex: 3,
    entries: [entry(1, 1), entry(2, 2), entry(3, 2)],
    memberIds: names.map((name) => `r-${name}`),
    ...change,
  }) as RaftView;
const machine = (name: string, change: Partial<RaftView> = {}): MachineView =>
  ({
    name,
    power: true,
    cable: true,
    daemon: 'running',
    closedPorts: [],
    raft: raft({ raftId: `r-${name}`, ...change }),
  }) as unknown as MachineView;
const task = (id: string, slot: number, change: Partial<TaskView> = {}): TaskView =>
  ({ id, serviceId: 's', serviceName: 'web', slot, state: 'running', desiredState: 'running', ...change }) as TaskView;
const backend = (id: string) => ({ endpoint: `e${id}`, name: `web.${id}`, address: '10.0.0.9', weight: 1, task: id });
const endpoint = (id: string, address: string) => ({
  machine: 'node1',
  task: id,
  name: `web.${id}`,
  interfaces: [{ kind: 'overlay', network: 'n', networkName: 'front', address }],
});

function picture(change: Partial<Snapshot> = {}): Snapshot {
  return {
    now: 0,
    machines: [machine('node1', { role: 'leader' }), machine('node2'), machine('node3')],
    services: [{ id: 's', name: 'web', mode: 'replicated', updateStatus: null }],
    tasks: [task('1', 1), task('2', 2)],
    quorum: { leader: 'node1' },
    network: {
      endpoints: [endpoint('1', '10.0.0.5'), endpoint('2', '10.0.0.6')],
      balancers: [{ key: 'node2/256', machine: 'node2', destinations: [backend('1'), backend('2')] }],
    },
    ...change,
  } as unknown as Snapshot;
}

/** Feeds the snapshots to the checks in order, and returns those that do not hold. */
function said(...pictures: Snapshot[]): string[] {
  const checks = new LiveInvariants();
  const last = pictures.map((one) => checks.look(one)).at(-1)!;
  return last.filter(({ state }) => state !== 'holds').map(({ id, state, told }) => `${id} ${state}: ${told}`);
}

describe('live invariants', () => {
  it('hold in a healthy swarm, and the result keeps its identity', () => {
    expect(said(picture())).toEqual([]);
    const checks = new LiveInvariants();
    checks.look(picture());
    expect(checks.look(picture())).toBe(checks.look(picture()));
  });

  it('do not apply without a swarm', () => {
    const empty = picture({ machines: [], services: [], tasks: [], quorum: null, network: undefined as never });
    expect(new Set(new LiveInvariants().look(empty).map(({ state }) => state))).toEqual(new Set(['idle']));
  });

  const leader = (name: string, term: number, change: Partial<RaftView> = {}) =>
    machine(name, { role: 'leader', term, ...change });
  it.each<[string, Snapshot[], string[]]>([
    [
      'two leaders of one term',
      [
        picture({ machines: [leader('node1', 4), machine('node2')] }),
        picture({ machines: [machine('node1'), leader('node2', 4)] }),
      ],
      ['one-leader broken: term 4 has two leaders: node1 and node2'],
    ],
    ['leaders of different terms', [picture({ machines: [leader('node1', 4), leader('node2', 5)] })], []],
    [
      'leaders of two swarms',
      [
        picture({
          machines: [leader('node1', 4, { memberIds: ['r-node1'] }), leader('node2', 4, { memberIds: ['r-node2'] })],
        }),
      ],
      [],
    ],
    [
      'logs that differ before an equal entry',
      [
        picture({
          machines: [
            machine('node1', { commitIndex: 0 }),
            machine('node2', { commitIndex: 0, entries: [entry(2, 1), entry(3, 2)] }),
          ],
        }),
      ],
      ['logs-match broken: node1 and node2 differ at entry 2, before an entry that they share'],
    ],
    [
      'logs that differ at their ends only',
      [
        picture({
          machines: [
            machine('node1', { commitIndex: 2 }),
            machine('node2', { commitIndex: 2, entries: [entry(2, 2), entry(3, 9)] }),
          ],
        }),
      ],
      [],
    ],
    [
      'a committed entry that changes',
      [picture(), picture({ machines: [machine('node1', { entries: [entry(3, 7)] })] })],
      ['committed-stays broken: node1 has changed committed entry 3'],
    ],
    [
      'a leader without a committed entry',
      [picture({ machines: [leader('node1', 5, { lastIndex: 2, commitIndex: 2, entries: [] }), machine('node2')] })],
      ['committed-stays broken: leader node1 lacks entry 3, which node2 has committed'],
    ],
    [
      'a task that goes back',
      [picture(), picture(), picture({ tasks: [task('1', 1, { state: 'starting' }), task('2', 2)] })],
      ['states-forward broken: web.1 went from running back to starting'],
    ],
    [
      'a task as another leader tells it',
      [
        picture(),
        picture({ quorum: { leader: 'node2' } as Snapshot['quorum'], tasks: [task('1', 1, { state: 'starting' })] }),
      ],
      [],
    ],
    [
      'a slot with two wanted tasks',
      [picture(), picture({ tasks: [task('1', 1), task('2', 1)] })],
      ['one-task-per-slot broken: web.1 has two tasks with desired state Running'],
    ],
    [
      'a start-first update whose status a second command has cleared',
      [
        picture(),
        picture({
          services: [{ ...picture().services[0], updateStatus: { state: 'updating', message: '' } }],
          tasks: [task('1', 1), task('2', 1)],
        }),
        picture({ tasks: [task('1', 1), task('2', 1)] }),
      ],
      [],
    ],
    [
      'a start-first update that completes while its failed task is being restarted',
      [
        picture(),
        picture({
          services: [{ ...picture().services[0], updateStatus: { state: 'updating', message: '' } }],
          tasks: [task('1', 1), task('2', 1)],
        }),
        picture({ tasks: [task('1', 1), task('2', 1, { state: 'failed' })] }),
        picture({ tasks: [task('1', 1), task('3', 1, { state: 'ready', desiredState: 'ready' })] }),
        picture({ tasks: [task('1', 1), task('3', 1)] }),
      ],
      [],
    ],
    [
      'a slot whose old task is wanted down',
      [picture(), picture({ tasks: [task('1', 1), task('2', 1, { desiredState: 'shutdown' })] })],
      [],
    ],
    [
      'an address twice',
      [
        picture({
          network: { balancers: [], endpoints: [endpoint('1', '10.0.0.5'), endpoint('2', '10.0.0.5')] } as never,
        }),
      ],
      ['addresses broken: web.1 and web.2 have 10.0.0.5 on front', 'backends idle: nothing to check'],
    ],
    [
      'news on its way',
      [picture({ network: { ...picture().network, endpoints: [endpoint('1', '10.0.0.5')] } as never })],
      ['backends lags: gossip has yet to remove 1 of 2 backends'],
    ],
    [
      'news that never comes',
      [0, 60e6, 121e6].map((now) =>
        picture({ now, network: { ...picture().network, endpoints: [endpoint('1', '10.0.0.5')] } as never }),
      ),
      ['backends broken: node2 still sends to web.2, which is gone'],
    ],
  ])('%s', (_, pictures, expected) => {
    expect(said(...pictures)).toEqual(expected);
  });

  it('are never violated in a swarm under faults, and count as checks without a history do', () => {
    const cluster = createCluster({ ...scenarioNamed('10x40')!, seed: 7 });
    const body = {
      Name: 'front',
      TaskTemplate: { ContainerSpec: { Image: 'nginx:1.26' } },
      Mode: { Replicated: { Replicas: 6 } },
      EndpointSpec: { Ports: [{ TargetPort: 80 }] },
    };
    cluster.request('node1', { method: 'POST', path: '/services/create', body });
    cluster.advance(cluster.now + 10_000_000);
    const front = cluster.snapshot().tasks.findLast(({ serviceName }) => serviceName === 'front')!;
    cluster.fault({ kind: 'power-off', machine: front.machine! });
    const checks = new LiveInvariants();
    let dice = 12345;
    const roll = (sides: number) => {
      dice = (Math.imul(dice, 1103515245) + 12345) >>> 0;
      return (dice >>> 8) % sides;
    };
    const kinds = ['power-off', 'power-on', 'cable-cut', 'cable-mend', 'daemon-restart', 'daemon-start'] as const;
    const seen = new Set<string>();
    for (let step = 0; step < 150; step++) {
      if (step % 6 === 0) {
        const name = `node${1 + roll(10)}`;
        const faults: Fault[] = [
          { kind: kinds[roll(kinds.length)]!, machine: name },
          { kind: 'partition', machines: [name, `node${1 + roll(10)}`] },
          { kind: 'links-mend', machines: cluster.snapshot().machines.map((one) => one.name) },
        ];
        cluster.fault(faults[Math.min(2, roll(5))] ?? faults[0]!);
      }
      cluster.advance(cluster.now + 1_000_000);
      const snapshot = cluster.snapshot();
      const fresh = new LiveInvariants();
      const results = checks.look(snapshot);
      fresh.look(snapshot);
      expect(checks.look(snapshot)).toEqual(fresh.look(snapshot));
      for (const { state, words, told } of results) {
        expect(state, `${words}: ${told} at ${cluster.now}`).not.toBe('broken');
        seen.add(state);
      }
    }
    expect([...seen].sort()).toEqual(expect.arrayContaining(['holds', 'lags']));
  }, 60_000);
});
