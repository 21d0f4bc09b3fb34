/**
 * The `races` profile stretches windows of a few milliseconds until another operation falls into them. A new leader
 * replaces entries that a slow disk is still writing. Leadership is transferred during a removal. A snapshot is
 * superseded before it is written. Votes wait for disks while the term advances.
 */
import type { Machine } from '../../../engine/machine.ts';
import type { Micros } from '../../../protocol/events.ts';
import { healingFaults } from '../generators/random-fault.ts';
import {
  electionTime,
  pickOne,
  SECOND,
  type StressContext,
  shuffled,
  snapshotOften,
  workingLeader,
} from './stress-context.ts';

type Race = (context: StressContext, leader: Machine, followers: readonly Machine[]) => void;

/** The races. Those that are listed more often run more often. */
const RACES: readonly Race[] = [
  replaceWhileWritten,
  replaceWhileWritten,
  transferDuringRemoval,
  transferDuringRemoval,
  overtakeSnapshot,
  voteWithSlowDisks,
];

/** The interval at which a leader retries removing a demoted member. `swarmkit: manager/role_manager.go` */
const REMOVED_AGAIN: Micros = 5 * SECOND;

export function stressRaces(context: StressContext, end: Micros): void {
  const { cluster, rng } = context;
  while (cluster.now < end) {
    const leader = restoreAll(context, end);
    const followers = cluster.machines.filter((machine) => machine !== leader && machine.swarm.manager);
    if (leader && followers.length >= 4) pickOne(RACES, rng)!(context, leader, shuffled(followers, rng));
  }
  restoreAll(context, end);
}

/** Clears all faults and makes every node a manager again. Returns the leader if one is elected in time. */
function restoreAll(context: StressContext, end: Micros): Machine | null {
  const { cluster, fault, advance } = context;
  for (const one of healingFaults(cluster)) fault(one);
  const until = Math.max(cluster.now + SECOND, Math.min(end, cluster.now + 4 * electionTime(cluster)));
  advance(until, () => workingLeader(cluster) !== null);
  const leader = workingLeader(cluster);
  if (!leader) return null;
  for (const { id, spec } of leader.swarm.manager!.store.all('node'))
    if (spec.desiredRole === 'worker') ask(context, leader, id, { role: 'manager' });
  const isComplete = (): boolean =>
    cluster.machines.every(
      ({ swarm }) => swarm.manager?.raftNode.raft.state.configuration.members.size === cluster.machines.length,
    );
  advance(Math.max(until, cluster.now + 8 * SECOND), isComplete);
  return workingLeader(cluster);
}

function ask(
  context: StressContext,
  leader: Machine,
  node: string,
  change: { role?: 'manager' | 'worker'; labels?: Record<string, string> },
): void {
  context.ask(leader.name, { op: 'node update', node, change });
}

function write(context: StressContext, leader: Machine): void {
  const node = leader.swarm.state.identity?.nodeId ?? '';
  ask(context, leader, node, { labels: { written: String(context.cluster.executed) } });
}

/** Returns a disk latency that is longer than an election. */
function slowly(context: StressContext): number {
  return Math.ceil((1.5 * electionTime(context.cluster)) / 1000);
}

/**
 * The leader sends an entry to just one follower with a slow disk, then fails. The next leader has another entry at
 * that index.
 */
function replaceWhileWritten(context: StressContext, leader: Machine, followers: readonly Machine[]): void {
  const { cluster, fault, advance } = context;
  const [friend, ...others] = followers;
  fault({ kind: 'disk-slow', machine: friend!.name, syncMs: slowly(context) });
  for (const { name } of others) {
    fault({ kind: 'link-cut', from: leader.name, to: name });
    fault({ kind: 'link-cut', from: name, to: leader.name });
  }
  write(context, leader);
  const log = (): { stable: number; entries: readonly unknown[]; offset: number } | undefined =>
    friend!.swarm.manager?.raftNode.raft.state.log;
  const isWriting = (): boolean => {
    const own = log();
    return own !== undefined && own.offset + own.entries.length > own.stable;
  };
  advance(cluster.now + electionTime(cluster) / 2, isWriting);
  fault({ kind: 'power-off', machine: leader.name });
  advance(cluster.now + 2 * electionTime(cluster));
}

/**
 * A follower is demoted while others are unreachable, so its removal is postponed. At the retry the leader is demoted
 * too, and has to transfer leadership during that removal.
 */
function transferDuringRemoval(
  context: StressContext,
  leader: Machine,
  [leaving, , ...away]: readonly Machine[],
): void {
  const { cluster, rng, fault, advance } = context;
  const idOf = ({ swarm }: Machine): string => swarm.state.identity?.nodeId ?? '';
  const isDemoted = (): boolean =>
    leader.swarm.manager?.store.get('node', idOf(leaving!))?.spec.desiredRole === 'worker';
  fault({ kind: 'disk-slow', machine: leader.name, syncMs: 1000 });
  ask(context, leader, idOf(leaving!), { role: 'worker' });
  advance(cluster.now + SECOND / 10);
  for (const { name: machine } of away) fault({ kind: 'daemon-stop', machine });
  advance(cluster.now + 4 * SECOND, isDemoted);
  for (const { name: machine } of away) fault({ kind: 'daemon-start', machine });
  advance(cluster.now + REMOVED_AGAIN - rng.between(1.5 * SECOND, 3 * SECOND));
  ask(context, leader, idOf(leader), { role: 'worker' });
  advance(cluster.now + 4 * SECOND);
  fault({ kind: 'disk-mend', machine: leader.name });
  advance(cluster.now + 2 * electionTime(cluster), () => workingLeader(cluster) !== null);
}

/** A returning member needs a snapshot, and writes it so slowly that newer ones are taken meanwhile. */
function overtakeSnapshot(context: StressContext, leader: Machine, [late]: readonly Machine[]): void {
  const { cluster, rng, fault, advance } = context;
  snapshotOften(context);
  const machine = late!.name;
  fault({ kind: 'cable-cut', machine });
  const writeMany = (): void => {
    for (let written = 0; written < 12; written++) {
      write(context, leader);
      advance(cluster.now + SECOND / 20);
    }
  };
  writeMany();
  fault({ kind: 'disk-slow', machine, syncMs: rng.between(100, 1000) });
  fault({ kind: 'cable-mend', machine });
  writeMany();
  writeMany();
  if (rng.chance(0.5)) fault({ kind: 'power-off', machine: leader.name });
  advance(cluster.now + 2 * electionTime(cluster));
}

/** Votes wait for slow disks, so their term may be over by the time they are persisted. */
function voteWithSlowDisks(context: StressContext, leader: Machine, followers: readonly Machine[]): void {
  const { cluster, rng, fault, advance } = context;
  for (const { name: machine } of followers)
    fault({ kind: 'disk-slow', machine, syncMs: rng.int(Math.ceil(electionTime(cluster) / 1000)) });
  write(context, leader);
  advance(cluster.now + rng.int(SECOND / 50));
  fault({ kind: 'power-off', machine: leader.name });
  advance(cluster.now + 5 * electionTime(cluster));
}
