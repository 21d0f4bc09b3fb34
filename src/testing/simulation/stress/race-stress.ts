/**
 * The `races` profile stretches windows of a few milliseconds until another operation falls into them. A new leader
 * replaces entries that a slow disk is still writing. Leadership is transferred during a removal. A snapshot is
 * superseded before it is written. Votes wait for disks while the term advances.
 */
import type { Machine } from '../../../engine/machine.ts';
import type { Micros } from '../../../protocol/events.ts';
import { healing } from '../generators/random-fault.ts';
import {
  electionTime,
  pickOne,
  SECOND,
  type StormGround,
  shuffled,
  snapshotOften,
  workingLeader,
} from './stress-context.ts';

type Race = (ground: StormGround, leader: Machine, followers: readonly Machine[]) => void;

/** The races. Those that are listed more often run more often. */
const RACES: readonly Race[] = [
  replaceWhileWritten,
  replaceWhileWritten,
  handOverToLeaver,
  handOverToLeaver,
  overtakeSnapshot,
  voteWithSlowDisks,
];

/** The interval at which a leader retries removing a demoted member. `swarmkit: manager/role_manager.go` */
const REMOVED_AGAIN: Micros = 5 * SECOND;

export function stormRaces(ground: StormGround, end: Micros): void {
  const { cluster, dice } = ground;
  while (cluster.now < end) {
    const leader = putInOrder(ground, end);
    const followers = cluster.machines.filter((machine) => machine !== leader && machine.swarm.manager);
    if (leader && followers.length >= 4) pickOne(RACES, dice)!(ground, leader, shuffled(followers, dice));
  }
  putInOrder(ground, end);
}

/** Clears all faults and makes every node a manager again. Returns the leader if one is elected in time. */
function putInOrder(ground: StormGround, end: Micros): Machine | null {
  const { cluster, fault, advance } = ground;
  for (const one of healing(cluster)) fault(one);
  const until = Math.max(cluster.now + SECOND, Math.min(end, cluster.now + 4 * electionTime(cluster)));
  advance(until, () => workingLeader(cluster) !== null);
  const leader = workingLeader(cluster);
  if (!leader) return null;
  for (const { id, spec } of leader.swarm.manager!.store.all('node'))
    if (spec.desiredRole === 'worker') ask(ground, leader, id, { role: 'manager' });
  const isComplete = (): boolean =>
    cluster.machines.every(
      ({ swarm }) => swarm.manager?.raftNode.raft.state.configuration.members.size === cluster.machines.length,
    );
  advance(Math.max(until, cluster.now + 8 * SECOND), isComplete);
  return workingLeader(cluster);
}

function ask(
  ground: StormGround,
  leader: Machine,
  node: string,
  change: { role?: 'manager' | 'worker'; labels?: Record<string, string> },
): void {
  ground.ask(leader.name, { op: 'node update', node, change });
}

function write(ground: StormGround, leader: Machine): void {
  const node = leader.swarm.state.identity?.nodeId ?? '';
  ask(ground, leader, node, { labels: { written: String(ground.cluster.executed) } });
}

/** Returns a disk latency that is longer than an election. */
function slowly(ground: StormGround): number {
  return Math.ceil((1.5 * electionTime(ground.cluster)) / 1000);
}

/**
 * The leader sends an entry to just one follower with a slow disk, then fails. The next leader has another entry at
 * that index.
 */
function replaceWhileWritten(ground: StormGround, leader: Machine, followers: readonly Machine[]): void {
  const { cluster, fault, advance } = ground;
  const [friend, ...others] = followers;
  fault({ kind: 'disk-slow', machine: friend!.name, syncMs: slowly(ground) });
  for (const { name } of others) {
    fault({ kind: 'link-cut', from: leader.name, to: name });
    fault({ kind: 'link-cut', from: name, to: leader.name });
  }
  write(ground, leader);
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
function handOverToLeaver(ground: StormGround, leader: Machine, [leaving, , ...away]: readonly Machine[]): void {
  const { cluster, dice, fault, advance } = ground;
  const idOf = ({ swarm }: Machine): string => swarm.state.identity?.nodeId ?? '';
  const isDemoted = (): boolean =>
    leader.swarm.manager?.store.get('node', idOf(leaving!))?.spec.desiredRole === 'worker';
  fault({ kind: 'disk-slow', machine: leader.name, syncMs: 1000 });
  ask(ground, leader, idOf(leaving!), { role: 'worker' });
  advance(cluster.now + SECOND / 10);
  for (const { name: machine } of away) fault({ kind: 'daemon-stop', machine });
  advance(cluster.now + 4 * SECOND, isDemoted);
  for (const { name: machine } of away) fault({ kind: 'daemon-start', machine });
  advance(cluster.now + REMOVED_AGAIN - dice.between(1.5 * SECOND, 3 * SECOND));
  ask(ground, leader, idOf(leader), { role: 'worker' });
  advance(cluster.now + 4 * SECOND);
  fault({ kind: 'disk-mend', machine: leader.name });
  advance(cluster.now + 2 * electionTime(cluster), () => workingLeader(cluster) !== null);
}

/** A returning member needs a snapshot, and writes it so slowly that newer ones are taken meanwhile. */
function overtakeSnapshot(ground: StormGround, leader: Machine, [late]: readonly Machine[]): void {
  const { cluster, dice, fault, advance } = ground;
  snapshotOften(ground);
  const machine = late!.name;
  fault({ kind: 'cable-cut', machine });
  const writeMany = (): void => {
    for (let written = 0; written < 12; written++) {
      write(ground, leader);
      advance(cluster.now + SECOND / 20);
    }
  };
  writeMany();
  fault({ kind: 'disk-slow', machine, syncMs: dice.between(100, 1000) });
  fault({ kind: 'cable-mend', machine });
  writeMany();
  writeMany();
  if (dice.chance(0.5)) fault({ kind: 'power-off', machine: leader.name });
  advance(cluster.now + 2 * electionTime(cluster));
}

/** Votes wait for slow disks, so their term may be over by the time they are persisted. */
function voteWithSlowDisks(ground: StormGround, leader: Machine, followers: readonly Machine[]): void {
  const { cluster, dice, fault, advance } = ground;
  for (const { name: machine } of followers)
    fault({ kind: 'disk-slow', machine, syncMs: dice.int(Math.ceil(electionTime(cluster) / 1000)) });
  write(ground, leader);
  advance(cluster.now + dice.int(SECOND / 50));
  fault({ kind: 'power-off', machine: leader.name });
  advance(cluster.now + 5 * electionTime(cluster));
}
