/**
 * The `members` profile: managers, including the leader, are promoted, demoted and removed, several at once. Machines
 * leave, rejoin and lose their logs or disks, while leaders fail and snapshots are taken every few entries. This
 * produces leader changes during membership changes, members that return without their promised state, and snapshots
 * that omit a member.
 */
import type { Machine } from '../../../engine/machine.ts';
import type { Micros } from '../../../protocol/events.ts';
import {
  awaitLateMessages,
  electionTime,
  expectLeader,
  expectLeaderAmong,
  newestLeader,
  pickOne,
  SECOND,
  type StressContext,
  shuffled,
  snapshotOften,
  workingLeader,
} from './stress-context.ts';

export function stressMembership(context: StressContext, end: Micros): void {
  const { cluster, rng } = context;
  snapshotOften(context);
  while (cluster.now < end) {
    pause(context, end);
    const roll = rng.int(100);
    if (roll < 35) changeRoles(context);
    else if (roll < 45) demoteLeader(context);
    else if (roll < 58) takeOutLeader(context, end);
    else if (roll < 62) demoteAndTakeOutLeader(context, end);
    else if (roll < 70) disturb(context);
    else if (roll < 76) loseDisk(context);
    else if (roll < 82) leaveAndJoin(context);
    else if (roll < 88) context.command();
    else if (roll < 92) snapshotOften(context);
    else restoreSome(context);
    keepMajority(context);
  }
  recover(context);
}

/**
 * Clears all faults and expects a leader if the most advanced member can be elected. It cannot if an added member never
 * started, a member is lost for good, or a voter does not know the candidate. Then the only way out is
 * `--force-new-cluster`.
 */
export function recover(context: StressContext): void {
  const { cluster, fault, advance } = context;
  for (const { name } of cluster.machines) restore(cluster, name, fault);
  awaitLateMessages(
    context,
    cluster.machines.map(({ name }) => name),
  );
  const groups = cluster.machines.flatMap((machine) => groupOf(machine) ?? []);
  const [best] = groups.sort((a, b) => b.commit - a.commit);
  if (!best) return;
  // A voter must know the candidate. `swarmkit: raft.go ProcessRaftMessage`
  const voters = groups
    .filter(({ id, knows }) => best.members.has(id) && (id === best.id || knows(best.id)))
    .map(({ machine }) => machine);
  if (2 * voters.length > best.members.size) return expectLeaderAmong(context, voters, 'all faults were repaired');
  const { name, hardwareState } = best.machine;
  context.ask(name, { op: 'swarm force', address: hardwareState.address });
  expectLeader(context, 3, `a new cluster by force on ${name}`);
  advance(cluster.now + 2 * electionTime(cluster));
  // Old members that reach no member of the new group are never notified, so their operators step in.
  const now = workingLeader(cluster)?.swarm.manager?.raftNode.raft.state.configuration.members;
  for (const { name: machine, swarm } of cluster.machines) {
    const id = swarm.manager?.raftNode.state.raftId;
    if (id !== undefined && now?.has(id) === false) context.ask(machine, { op: 'swarm leave', machine, force: true });
  }
}

interface Group {
  machine: Machine;
  id: string;
  members: ReadonlyMap<string, unknown>;
  knows(id: string): boolean;
  commit: number;
}

function groupOf(machine: Machine): Group | null {
  const node = machine.swarm.manager?.raftNode;
  if (!node) return null;
  const { raft, state } = node;
  const { members } = raft.state.configuration;
  const knows = (id: string): boolean => members.has(id) || state.bootstrap.includes(id);
  return { machine, id: raft.config.id, members, knows, commit: raft.state.log.commit };
}

/** Waits a random time, or until just after the leader has begun a membership change. */
function pause({ cluster, rng, advance }: StressContext, end: Micros): void {
  const isChanging = (): boolean => {
    const log = newestLeader(cluster)?.swarm.manager?.raftNode.raft.state.log;
    return log?.entries.some(({ type, index }) => type === 'conf' && index > log.commit) ?? false;
  };
  const until = Math.min(end, cluster.now + rng.between(SECOND / 5, 9 * SECOND));
  if (rng.chance(0.5)) return advance(until);
  advance(until, isChanging);
  advance(cluster.now + (1 << rng.between(6, 14)));
}

/** Changes the roles of several nodes at once, as scripts do. */
function changeRoles(context: StressContext): void {
  const { cluster, rng } = context;
  const leader = workingLeader(cluster);
  const nodes = [...(leader?.swarm.manager?.store.all('node') ?? [])];
  if (!leader) return;
  for (const { id, spec } of shuffled(nodes, rng).slice(0, rng.between(1, 3))) {
    const managers = nodes.filter((node) => node.spec.desiredRole === 'manager').length;
    const role = spec.desiredRole === 'worker' || managers <= 3 ? 'manager' : rng.chance(0.5) ? 'worker' : 'manager';
    context.ask(leader.name, { op: 'node update', node: id, change: { role } });
  }
}

/** Demotes the leader, which must then transfer leadership, perhaps to a member that is leaving too. */
function demoteLeader(context: StressContext): void {
  const { cluster, rng } = context;
  const leader = workingLeader(cluster);
  if (!leader) return;
  const managers = managersOf(leader);
  if (managers.length < 3) return;
  const own = leader.swarm.state.identity!.nodeId;
  const other = managers.find((id) => id !== own)!;
  const leaving = rng.chance(0.5) && managers.length > 3 ? [other, own] : [own];
  for (const node of leaving) context.ask(leader.name, { op: 'node update', node, change: { role: 'worker' } });
}

/**
 * Demotes several followers and takes the leader out first. Its successor, perhaps one of them, inherits all the
 * removals.
 */
function demoteAndTakeOutLeader(context: StressContext, end: Micros): void {
  const { cluster, rng, advance } = context;
  const leader = workingLeader(cluster);
  if (!leader) return;
  const own = leader.swarm.state.identity!.nodeId;
  const others = managersOf(leader).filter((id) => id !== own);
  if (others.length < 2) return;
  for (const node of rng.chance(0.7) ? others : shuffled(others, rng).slice(0, 2))
    context.ask(leader.name, { op: 'node update', node, change: { role: 'worker' } });
  // The demotions are now committed, but the removals still wait for slow responses.
  advance(cluster.now + rng.between(1500, 12_000));
  context.fault({ kind: rng.chance(0.5) ? 'power-off' : 'daemon-pause', machine: leader.name });
  advance(Math.min(end, cluster.now + 25 * SECOND), () => workingLeader(cluster) !== null);
}

function managersOf(leader: Machine): string[] {
  const nodes = leader.swarm.manager?.store.all('node') ?? [];
  return [...nodes].filter(({ spec }) => spec.desiredRole === 'manager').map(({ id }) => id);
}

function takeOutLeader(context: StressContext, end: Micros): void {
  const { cluster, rng, fault, advance } = context;
  const leader = newestLeader(cluster);
  if (!leader) return;
  const { name: machine } = leader;
  const strike = rng.int(4);
  if (strike === 0) fault({ kind: 'power-off', machine });
  else if (strike === 1) fault({ kind: 'daemon-pause', machine });
  else if (strike === 2) fault({ kind: 'cable-cut', machine });
  else
    for (const { name } of cluster.machines)
      if (name !== machine && rng.chance(0.6)) fault({ kind: 'link-cut', from: machine, to: name });
  advance(Math.min(end, cluster.now + rng.between(SECOND, 25 * SECOND)), () => workingLeader(cluster) !== null);
}

function disturb({ cluster, rng, fault }: StressContext): void {
  const [one, other] = shuffled(cluster.machines, rng);
  const machine = one!.name;
  const link = { from: machine, to: other!.name };
  const faults = [
    () => fault({ kind: 'link-cut', ...link }),
    () => fault({ kind: 'link-clog', ...link }),
    () =>
      fault({
        kind: 'link-quality',
        ...link,
        loss: rng.float() * 0.3,
        reordering: rng.float() * 0.5,
        duplication: rng.float() * 0.3,
        delayMs: rng.int(60),
        jitterMs: rng.int(60),
      }),
    () => fault({ kind: 'disk-slow', machine, syncMs: rng.int(400) }),
    () => fault({ kind: 'disk-full', machine }),
    () => fault({ kind: 'clock-rate', machine, rate: 0.6 + rng.float() }),
    () => fault({ kind: 'daemon-restart', machine }),
    () => fault({ kind: 'daemon-pause', machine }),
    () => fault({ kind: 'power-off', machine }),
  ];
  pickOne(faults, rng)!();
}

/** Wipes a member's state, after which it must not continue under its old ID. A majority always keeps its state. */
function loseDisk(context: StressContext): void {
  const { cluster, rng, fault } = context;
  const machine = pickOne(cluster.machines, rng)!.name;
  if (!canSpare(cluster, machine)) return;
  fault({ kind: 'disk-lost', machine, what: rng.chance(0.7) ? 'raft' : 'everything' });
  if (rng.chance(0.8)) fault({ kind: 'power-on', machine });
}

/** Returns true if a majority with all entries remains without this machine. */
function canSpare(cluster: StressContext['cluster'], machine: string): boolean {
  const leader = workingLeader(cluster)?.swarm.manager?.raftNode.raft;
  if (!leader) return false;
  let there = 0;
  for (const { name, swarm } of cluster.machines) {
    const id = swarm.manager?.raftNode.state.raftId;
    if (name !== machine && id !== undefined && leader.state.progress.has(id)) there++;
  }
  return 2 * there > leader.state.progress.size + 1;
}

function leaveAndJoin(context: StressContext): void {
  const { cluster, rng } = context;
  const leader = workingLeader(cluster);
  const machine = pickOne(
    cluster.machines.filter((other) => other !== leader && other.answers),
    rng,
  );
  if (!leader || !machine) return;
  if (machine.swarm.state.localState === 'inactive') {
    context.ask(leader.name, {
      op: 'swarm join',
      machine: machine.name,
      role: rng.chance(0.6) ? 'Manager' : 'Worker',
      via: leader.name,
      viaAddress: leader.hardwareState.address,
      address: machine.hardwareState.address,
    });
  } else if (canSpare(cluster, machine.name))
    context.ask(machine.name, { op: 'swarm leave', machine: machine.name, force: true });
  removeStale(context, leader);
}

/** Demotes and then removes the nodes that no longer belong to any machine. */
function removeStale({ cluster, ask }: StressContext, leader: Machine): void {
  const living = new Set(cluster.machines.map(({ swarm }) => swarm.state.identity?.nodeId));
  for (const { id, spec, role } of leader.swarm.manager!.store.all('node')) {
    if (living.has(id)) continue;
    if (spec.desiredRole === 'manager') ask(leader.name, { op: 'node update', node: id, change: { role: 'worker' } });
    else if (role === 'worker') ask(leader.name, { op: 'node rm', node: id, force: true });
  }
}

function restoreSome({ cluster, rng, fault }: StressContext): void {
  for (const { name: machine } of cluster.machines) if (rng.chance(0.5)) restore(cluster, machine, fault);
}

/** Keeps most managers healthy, so that the swarm makes progress. */
function keepMajority(context: StressContext): void {
  const { cluster, rng, fault } = context;
  const managers = cluster.machines.filter(({ swarm, hardwareState }) => swarm.manager || !hardwareState.power);
  const out = managers.filter((machine) => isOut(context, machine));
  const most = Math.floor((managers.length - 1) / 2);
  const leader = workingLeader(cluster);
  if (leader) removeStale(context, leader);
  if (out.length <= most && rng.chance(0.9)) return;
  for (const { name } of shuffled(out, rng).slice(0, Math.max(1, out.length - most))) restore(cluster, name, fault);
}

function isOut({ cluster }: StressContext, { name, hardwareState, answers }: Machine): boolean {
  const { power, cable, disk } = hardwareState;
  return !power || !cable || !answers || disk.full || cluster.kernel.isFrozen(name);
}

function restore(cluster: StressContext['cluster'], machine: string, fault: StressContext['fault']): void {
  fault({ kind: 'power-on', machine });
  fault({ kind: 'daemon-resume', machine });
  fault({ kind: 'cable-mend', machine });
  fault({ kind: 'disk-mend', machine });
  fault({ kind: 'clock-mend', machine });
  for (const { name: other } of cluster.machines) {
    if (other === machine) continue;
    for (const link of [
      { from: machine, to: other },
      { from: other, to: machine },
    ]) {
      fault({ kind: 'link-unclog', ...link });
      fault({ kind: 'link-mend', ...link });
    }
  }
}
