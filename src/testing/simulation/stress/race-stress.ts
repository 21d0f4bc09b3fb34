/**
 * The fault profile `races`: what is over within milliseconds as a rule is stretched until something else gets in between. Entries are
 * replaced by the next leader while a slow disk is still writing them; leadership is handed over while members are being taken out; a
 * snapshot is overtaken by the next one before it is written; votes wait for disks while the term moves on.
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

/** How often each is run, by how often it stands here. */
const RACES: readonly Race[] = [
  replaceWhileWritten,
  replaceWhileWritten,
  handOverToLeaver,
  handOverToLeaver,
  overtakeSnapshot,
  voteWithSlowDisks,
];

/** After so long a leader tries again to take out a member that is to go. `swarmkit: manager/role_manager.go` */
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

/** All is mended, and everybody is a manager again. The leader, if there is one in time. */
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

/** Longer than it takes the others to elect somebody. */
function slowly(ground: StormGround): number {
  return Math.ceil((1.5 * electionTime(ground.cluster)) / 1000);
}

/** The leader writes what only one follower hears, whose disk is slow, and is gone; the next leader has something else in that place. */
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
 * A follower is demoted, and cannot be taken out at once, since others cannot be reached when that is decided. When it is tried again the
 * leader is to go itself, and has to hand over while the removal is under way.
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

/** One who was away needs a snapshot, and writes it so slowly that more have been taken meanwhile. */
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

/** Promises wait for the disk, and the term may be over when it has them. */
function voteWithSlowDisks(ground: StormGround, leader: Machine, followers: readonly Machine[]): void {
  const { cluster, dice, fault, advance } = ground;
  for (const { name: machine } of followers)
    fault({ kind: 'disk-slow', machine, syncMs: dice.int(Math.ceil(electionTime(cluster) / 1000)) });
  write(ground, leader);
  advance(cluster.now + dice.int(SECOND / 50));
  fault({ kind: 'power-off', machine: leader.name });
  advance(cluster.now + 5 * electionTime(cluster));
}
