/**
 * The invariants that are checked on every snapshot: Raft's safety (Raft 5.2-5.4), SwarmKit's promises about tasks, and the network's
 * view of them. A violation is a bug in the engine. State that is still spreading by gossip is reported as lagging.
 *
 * Simplified: checks snapshots, not events, so a violation that comes and goes between two snapshots is missed. `npm run simulate`
 * checks more invariants, after every event.
 */
import { plural, t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import type { CheckView, MachineView, RaftView, Snapshot, TaskView } from '../../protocol/snapshot.ts';

/** The result of a check. `told` is its explanation. */
interface Finding {
  state: CheckView['state'];
  told: string;
}

interface Check {
  id: string;
  words: string;
  look(input: CheckInput): Finding | null;
}

/** A snapshot, with values that several checks derive from it. */
interface CheckInput {
  snapshot: Snapshot;
  managers: readonly Manager[];
  /** True if the node and task tables come from the same leader as in the previous snapshot. */
  isLed: boolean;
}

interface Manager {
  name: string;
  raft: RaftView;
}

/** A load balancer that is out of date for this long has missed the change: gossip does a full sync every 30 s. */
const LATEST_NEWS: Micros = 120_000_000;
/** The number of terms whose leaders are remembered. */
const TERMS_KEPT = 200;

const holds = (told: string): Finding => ({ state: 'holds', told });
const broken = (told: string): Finding => ({ state: 'broken', told });

export class LiveInvariants {
  #last: readonly CheckView[] = [];
  /** Raft id and term of the leader in the previous snapshot. */
  #leader: string | null = null;
  readonly #checks: readonly Check[] = [
    oneLeaderPerTerm(),
    {
      id: 'logs-match',
      words: t`Logs that share an entry are identical up to that entry`,
      look: logsMatch,
    },
    committedStays(),
    taskStatesGoForward(),
    {
      id: 'one-task-per-slot',
      words: t`Each slot has at most one task with desired state Running`,
      look: oneTaskPerSlot,
    },
    { id: 'addresses', words: t`No two tasks have the same address on a network`, look: addressesDiffer },
    backendsRun(),
  ];

  /** Runs all checks. Returns the same array as before if no result has changed. */
  look(snapshot: Snapshot): readonly CheckView[] {
    const leading = snapshot.machines.find(({ name }) => name === snapshot.quorum?.leader)?.raft;
    const leader = leading ? `${leading.raftId} ${leading.term}` : null;
    const input: CheckInput = {
      snapshot,
      managers: snapshot.machines.flatMap(({ name, power, raft }) => (raft && power ? [{ name, raft }] : [])),
      isLed: leader !== null && leader === this.#leader,
    };
    this.#leader = leader;
    const views = this.#checks.map(({ id, words, look }): CheckView => {
      const found = look(input) ?? { state: 'idle', told: t`nothing to check` };
      return { id, words, ...found };
    });
    const isSame = views.every(({ state, told }, index) => {
      const before = this.#last[index];
      return before?.state === state && before.told === told;
    });
    if (!isSame) this.#last = views;
    return this.#last;
  }
}

/**
 * Returns true if each manager lists the other's Raft id. Host names would not do: a host can leave and form another swarm.
 * A cluster forced from an older one keeps its id but lists none of the old members.
 */
function areOneGroup(a: Manager, b: Manager): boolean {
  return a.raft.memberIds.includes(b.raft.raftId) && b.raft.memberIds.includes(a.raft.raftId);
}

function* pairsOf(managers: readonly Manager[]): Generator<[Manager, Manager]> {
  for (const [index, a] of managers.entries())
    for (const b of managers.slice(index + 1)) if (areOneGroup(a, b)) yield [a, b];
}

/** Raft 5.2, election safety. */
function oneLeaderPerTerm(): Check {
  const known = new Map<number, Manager[]>();
  return {
    id: 'one-leader',
    words: t`A term has at most one leader`,
    look({ managers }) {
      if (managers.length === 0) return null;
      const leaders = managers.filter(({ raft }) => raft.role === 'leader');
      for (const leader of leaders) {
        const { term, raftId } = leader.raft;
        const before = known.get(term) ?? [];
        const other = before.find((one) => one.raft.raftId !== raftId && areOneGroup(one, leader));
        if (other) return broken(t`term ${term} has two leaders: ${other.name} and ${leader.name}`);
        if (!before.some((one) => one.raft.raftId === raftId)) known.set(term, [...before, leader]);
      }
      for (const term of known.keys()) if (known.size > TERMS_KEPT) known.delete(term);
      const told = leaders.map(({ name, raft }) => t`term ${raft.term}: ${name}`).join(', ');
      return holds(told || t`no leader`);
    },
  };
}

/** Raft 5.3, log matching, for the newest entries that the snapshot has of both logs. */
function logsMatch({ managers }: CheckInput): Finding | null {
  if (managers.length === 0) return null;
  let compared = 0;
  for (const [a, b] of pairsOf(managers)) {
    const of = new Map(b.raft.entries.map((entry) => [entry.index, entry]));
    let isSame = false;
    for (const entry of a.raft.entries.toReversed()) {
      const other = of.get(entry.index);
      if (!other) continue;
      compared++;
      if (other.term === entry.term) {
        if (other.note !== entry.note) return broken(t`entry ${entry.index} differs on ${a.name} and ${b.name}`);
        isSame = true;
      } else if (isSame)
        return broken(t`${a.name} and ${b.name} differ at entry ${entry.index}, before an entry that they share`);
    }
  }
  const newest = Math.max(...managers.map(({ raft }) => raft.lastIndex));
  return holds(
    compared > 0 ? t`identical on ${managers.length} managers; last index ${newest}` : t`last index ${newest}`,
  );
}

/** Raft 5.4, leader completeness and state machine safety. */
function committedStays(): Check {
  /** The terms of the newest committed entries, by the manager's Raft id. */
  const kept = new Map<string, Map<number, number>>();
  return {
    id: 'committed-stays',
    words: t`A committed entry never changes, and every leader has it`,
    look({ managers }) {
      if (managers.length === 0) return null;
      for (const { name, raft } of managers) {
        const own = kept.get(raft.raftId) ?? new Map<number, number>();
        kept.set(raft.raftId, own);
        for (const { index, term } of raft.entries) {
          if (index > raft.commitIndex) break;
          const before = own.get(index);
          if (before !== undefined && before !== term) return broken(t`${name} has changed committed entry ${index}`);
          own.set(index, term);
        }
        for (const index of own.keys()) if (index < raft.commitIndex - 100) own.delete(index);
      }
      for (const [a, b] of pairsOf(managers)) {
        for (const [leader, other] of [
          [a, b],
          [b, a],
        ] as const) {
          if (leader.raft.role !== 'leader' || leader.raft.term < other.raft.term) continue;
          if (leader.raft.lastIndex < other.raft.commitIndex)
            return broken(
              t`leader ${leader.name} lacks entry ${other.raft.commitIndex}, which ${other.name} has committed`,
            );
        }
      }
      return holds(t`commit index ${Math.max(...managers.map(({ raft }) => raft.commitIndex))}`);
    },
  };
}

const stateOrder: readonly TaskView['state'][] = [
  'new',
  'pending',
  'allocated',
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
  'running',
  'complete',
  'shutdown',
  'failed',
  'rejected',
  'remove',
  'orphaned',
];
const rankOf = new Map(stateOrder.map((state, rank) => [state, rank]));

/** swarmkit: design/task_model.md. Checked under one leader only, because a new one may have to catch up first. */
function taskStatesGoForward(): Check {
  let before: readonly TaskView[] = [];
  return {
    id: 'states-forward',
    words: t`The state of a task only moves forward`,
    look({ snapshot: { tasks }, isLed }) {
      const was = before;
      before = tasks;
      if (tasks.length === 0) return null;
      const told = holds(plural(tasks.length, { one: '# task', other: '# tasks' }));
      if (!isLed || was === tasks) return told;
      // Rows keep their order, so most are the same object at the same index.
      let old: Map<string, TaskView> | null = null;
      for (const [index, task] of tasks.entries()) {
        if (was[index] === task) continue;
        old ??= new Map(was.map((row) => [row.id, row]));
        const known = old.get(task.id);
        if (known && rankOf.get(task.state)! < rankOf.get(known.state)!)
          return broken(t`${task.serviceName}.${task.slot} went from ${known.state} back to ${task.state}`);
      }
      return told;
    },
  };
}

/** swarmkit: manager/orchestrator/replicated. An update that starts the new task first has two for a while. */
function oneTaskPerSlot({ snapshot, isLed }: CheckInput): Finding | null {
  const { services, tasks } = snapshot;
  const replicated = new Map(
    services.filter(({ mode }) => mode === 'replicated').map((service) => [service.id, service]),
  );
  if (replicated.size === 0) return null;
  if (!isLed) return holds(t`no leader`);
  const taken = new Map<string, TaskView>();
  let twice = 0;
  for (const task of tasks) {
    if (task.desiredState !== 'running' || rankOf.get(task.state)! > rankOf.get('running')!) continue;
    const service = task.serviceId === null ? undefined : replicated.get(task.serviceId);
    if (!service) continue;
    const slot = `${service.id} ${task.slot}`;
    if (taken.has(slot)) {
      const isUpdating = /updating|rollback_started|paused/.test(service.updateStatus?.state ?? '');
      if (!isUpdating) return broken(t`${service.name}.${task.slot} has two tasks with desired state Running`);
      twice++;
    }
    taken.set(slot, task);
  }
  const slots = plural(taken.size, { one: '# slot', other: '# slots' });
  return holds(twice > 0 ? t`${slots}; a start-first update runs two tasks in ${twice}` : slots);
}

/** swarmkit: manager/allocator. A task that should be running shares its addresses with no other. */
function addressesDiffer({ snapshot }: CheckInput): Finding | null {
  const endpoints = snapshot.network?.endpoints ?? [];
  if (endpoints.length === 0) return null;
  const wanted = new Set(snapshot.tasks.filter(({ desiredState }) => desiredState === 'running').map(({ id }) => id));
  const owners = new Map<string, string>();
  for (const { task, name, interfaces } of endpoints) {
    if (task === null || !wanted.has(task)) continue;
    for (const { kind, network, networkName, address } of interfaces) {
      if (kind !== 'overlay') continue;
      const key = `${network} ${address}`;
      const owner = owners.get(key);
      if (owner !== undefined) return broken(t`${owner} and ${name} have ${address} on ${networkName}`);
      owners.set(key, name);
    }
  }
  return owners.size > 0 ? holds(plural(owners.size, { one: '# address', other: '# addresses' })) : null;
}

/**
 * moby: libnetwork/service_linux.go. Every backend is a running container, allowing for the time that gossip takes to
 * report an exit.
 */
function backendsRun(): Check {
  /** Since when each reachable load balancer has been out of date. */
  const since = new Map<string, Micros>();
  return {
    id: 'backends',
    words: t`Load balancers send only to tasks that exist`,
    look({ snapshot }) {
      const { network, now, machines, links = [] } = snapshot;
      if (!network || network.balancers.length === 0) return null;
      const hears = new Set(links.length > 0 ? [] : machines.filter(canHear).map(({ name }) => name));
      const present = new Set(
        network.endpoints.flatMap(({ task, machine }) => (task !== null && hasPower(machines, machine) ? [task] : [])),
      );
      const late = new Set<string>();
      let backends = 0;
      for (const { key, machine, destinations } of network.balancers) {
        if (!hasPower(machines, machine)) continue;
        for (const { task, endpoint, weight, name } of destinations) {
          backends++;
          if (task === null || weight === 0 || present.has(task)) continue;
          const news = `${key} ${endpoint}`;
          late.add(news);
          if (!hears.has(machine)) since.delete(news);
          else if (!since.has(news)) since.set(news, now);
          else if (now - since.get(news)! > LATEST_NEWS)
            return broken(t`${machine} still sends to ${name}, which is gone`);
        }
      }
      for (const news of since.keys()) if (!late.has(news)) since.delete(news);
      if (late.size === 0) return holds(plural(backends, { one: '# backend', other: '# backends' }));
      return { state: 'lags', told: t`gossip has yet to remove ${late.size} of ${backends} backends` };
    },
  };
}

function hasPower(machines: readonly MachineView[], name: string): boolean {
  return poweredOf(machines).has(name);
}

const powered = new WeakMap<readonly MachineView[], Set<string>>();

function poweredOf(machines: readonly MachineView[]): Set<string> {
  let names = powered.get(machines);
  if (!names) {
    names = new Set(machines.filter(({ power }) => power).map(({ name }) => name));
    powered.set(machines, names);
  }
  return names;
}

/** Returns true if no fault keeps gossip from reaching the node. */
function canHear({ power, cable, daemon, closedPorts, troubles }: MachineView): boolean {
  return power && cable && daemon === 'running' && closedPorts.length === 0 && !troubles?.paused;
}
