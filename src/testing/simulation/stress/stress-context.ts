/**
 * The context that a Raft stress test gets from its run, and shared helpers: finding the leader, and asserting that
 * elections and writes succeed in time.
 */
import type { Cluster } from '../../../engine/cluster.ts';
import type { Random } from '../../../engine/kernel/random.ts';
import type { Machine } from '../../../engine/machine.ts';
import { RAFT_TIMING } from '../../../engine/manager/raft-node.ts';
import { lastIndex, lastTerm } from '../../../engine/raft/log.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { Violation } from '../../invariants/violation.ts';
import type { Command } from '../commands.ts';

export interface StressContext {
  readonly cluster: Cluster;
  readonly rng: Random;
  /** Runs to `until` with the checkers on, or stops right after the event that makes `stop` true. */
  advance(until: Micros, stop?: () => boolean): void;
  fault(fault: Fault): void;
  /** Issues a random command, so that there is something to replicate. */
  command(): void;
  /** Sends a command to a host's daemon. */
  ask(host: string, command: Command): void;
}

export const SECOND = 1_000_000;
/** Any voter can win then, so only split votes take time. */
const TIMEOUTS_WITH_EQUAL_LOGS = 6;

/** Returns the leader with the highest term. */
export function newestLeader(cluster: Cluster): Machine | null {
  let newest: Machine | null = null;
  let best = 0;
  for (const machine of cluster.machines) {
    const raft = machine.swarm.manager?.raftNode.raft.state;
    if (raft?.role === 'leader' && raft.term > best) [newest, best] = [machine, raft.term];
  }
  return newest;
}

/** Returns the leader with the highest term if its subsystems are running. */
export function workingLeader(cluster: Cluster): Machine | null {
  const leader = newestLeader(cluster);
  return leader?.swarm.manager?.isLeading ? leader : null;
}

export function termOfNewestLeader(cluster: Cluster): number {
  return newestLeader(cluster)?.swarm.manager?.raftNode.raft.state.term ?? 0;
}

/** Returns the longest possible election timeout. */
export function electionTime({ start }: Cluster): Micros {
  const { tick, electionTicks } = RAFT_TIMING[start.profile];
  return 2 * electionTicks * tick;
}

/**
 * Waits at least one election timeout after the links between these machines are restored. Messages sent over slow
 * links are still in flight and block later ones, and those sent over dead links wait for TCP to retransmit.
 */
export function awaitLateMessages({ cluster, advance }: StressContext, machines: readonly string[]): void {
  const { lastArrival, stalls } = cluster.hardware.state;
  const arrivals = machines.flatMap((from) =>
    machines.map((to) => Math.max(lastArrival.get(from)?.get(to) ?? 0, stalls[from]?.[to]?.resumes ?? 0)),
  );
  advance(Math.max(cluster.now + electionTime(cluster), ...arrivals));
}

/**
 * Asserts that an unhindered majority elects a leader within `times` election timeouts, and that its writes commit.
 * Three timeouts are normal; packet loss and split votes take more.
 */
export function expectLeader(
  context: StressContext,
  times: number,
  where: string,
  since: Micros = context.cluster.now,
): void {
  if (!awaitLeader(context, times, since))
    throw new Violation('L1 a leader is elected', `nobody leads ${times} election times after ${where}`);
}

/**
 * Like `expectLeader`, but allows for futile campaigns if the voters' logs or member lists differ. They are compared only
 * once the shorter bound is over, because a machine that is still booting has not loaded its log.
 */
export function expectLeaderAmong(context: StressContext, voters: readonly Machine[], where: string): void {
  const since = context.cluster.now;
  if (awaitLeader(context, TIMEOUTS_WITH_EQUAL_LOGS, since)) return;
  const logs = voters
    .flatMap(({ swarm }) => swarm.manager?.raftNode.raft.state ?? [])
    .map(({ log, configuration }) =>
      [lastTerm(log), lastIndex(log), ...[...configuration.members.keys()].sort()].join(),
    );
  const times = new Set(logs).size > 1 ? timeoutsWithUnequalLogs(voters.length) : TIMEOUTS_WITH_EQUAL_LOGS;
  expectLeader(context, times, where, since);
}

function awaitLeader({ cluster, advance }: StressContext, times: number, since: Micros): boolean {
  const isThere = (): boolean => workingLeader(cluster) !== null && canCommit(cluster);
  advance(since + times * electionTime(cluster), isThere);
  return isThere();
}

/**
 * Returns the election timeouts to allow if perhaps only one voter's log is complete enough to win. It must time out
 * first, and each futile campaign of another resets its timer. `etcd: raft.go Step, reset`
 */
export function timeoutsWithUnequalLogs(voters: number): number {
  return 15 * Math.max(1, voters - 2);
}

/** Returns true if a majority of the newest leader's members follow it. */
function canCommit(cluster: Cluster): boolean {
  const leader = newestLeader(cluster)?.swarm.manager?.raftNode.raft;
  if (!leader) return false;
  const { members } = leader.state.configuration;
  let followers = 0;
  for (const { swarm } of cluster.machines) {
    const raft = swarm.manager?.raftNode.raft;
    if (raft && members.has(raft.config.id) && raft.state.leader === leader.config.id) followers++;
  }
  return 2 * followers > members.size;
}

/** Asserts that a write sent to the leader's machine is committed and acted on. */
export function expectWrites(context: StressContext, where: string): void {
  const { cluster } = context;
  const leader = workingLeader(cluster);
  if (!leader) return;
  const label = `w${cluster.executed}`;
  const node = leader.swarm.state.identity?.nodeId ?? '';
  const isDone = (): boolean =>
    cluster.machines.some(
      ({ swarm }) => swarm.manager?.store.get('node', node)?.spec.annotations.labels.probe === label,
    );
  const until = cluster.now + electionTime(cluster);
  // Retry, because a concurrent write makes the version stale and the update is refused.
  while (cluster.now < until && !isDone()) {
    context.ask(leader.name, { op: 'node update', node, change: { labels: { probe: label } } });
    context.advance(cluster.now + electionTime(cluster) / 8, isDone);
  }
  // A leader that was deposed meanwhile need not respond.
  if (isDone() || workingLeader(cluster) !== leader) return;
  throw new Violation('L2 writes succeed', `${leader.name} leads and has not committed a write after ${where}`);
}

export function shuffled<T>(items: readonly T[], rng: Random): T[] {
  const left = [...items];
  const mixed: T[] = [];
  while (left.length > 0) mixed.push(...left.splice(rng.int(left.length), 1));
  return mixed;
}

export function pickOne<T>(items: readonly T[], rng: Random): T | undefined {
  return items[rng.int(Math.max(1, items.length))];
}

/** Sets a tiny snapshot interval, so that snapshots are frequent and returning members need one. */
export function snapshotOften(context: StressContext): void {
  const { cluster, rng } = context;
  const leader = workingLeader(cluster);
  if (!leader) return;
  const raft = { SnapshotInterval: rng.between(2, 25), LogEntriesForSlowFollowers: rng.between(1, 8) };
  context.ask(leader.name, { op: 'swarm update', raft });
}

/** Returns the members by Raft ID, as known to the member with the highest commit index. */
export function membersOf(cluster: Cluster): ReadonlyMap<string, unknown> {
  let best: { commit: number; members: ReadonlyMap<string, unknown> } | null = null;
  for (const { swarm } of cluster.machines) {
    const raft = swarm.manager?.raftNode.raft.state;
    if (raft && raft.log.commit > (best?.commit ?? 0))
      best = { commit: raft.log.commit, members: raft.configuration.members };
  }
  return best?.members ?? new Map();
}

/**
 * Returns the manager on which to force a new cluster if quorum can never return. A member that lost power before it
 * learned of its membership can neither vote nor rejoin without a leader.
 */
export function strandedManager(cluster: Cluster): Machine | null {
  const members = membersOf(cluster);
  const own = cluster.machines.filter(({ swarm }) => members.has(swarm.state.identity?.raftId ?? ''));
  const commitOf = ({ swarm }: Machine): number => swarm.manager?.raftNode.raft.state.log.commit ?? -1;
  return 2 * own.length > members.size ? null : (own.sort((a, b) => commitOf(b) - commitOf(a))[0] ?? null);
}
