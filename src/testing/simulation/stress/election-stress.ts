/**
 * The `elections` profile: leaders fail right after their election, before their entries are replicated, while other
 * members return. This produces figure 8 of the Raft paper, votes after restarts, and lagging candidates, which evenly
 * spread faults rarely do.
 *
 * Entries are sent one by one, as Swarm does when each fills a 64 KiB message, so an old entry can reach a majority
 * before the new term's empty entry does.
 */
import type { Cluster } from '../../../engine/cluster.ts';
import type { Machine } from '../../../engine/machine.ts';
import type { Micros } from '../../../protocol/events.ts';
import {
  awaitLateMessages,
  electionTime,
  expectLeader,
  membersOf,
  newestLeader,
  type StormGround,
  shuffled,
  snapshotOften,
  strandedManager,
  termOfNewestLeader,
} from './stress-context.ts';

const MILLISECOND = 1000;

/**
 * Attacks leaders until `end`. `patience` limits the wait for an election, which cannot succeed with too few members
 * up.
 */
export function stormElections(ground: StormGround, end: Micros, patience: Micros): void {
  const { cluster, dice } = ground;
  snapshotOften(ground);
  degradeLinks(ground);
  while (cluster.now < end) {
    const wait = (stop: (() => boolean) | undefined, longest = patience): void =>
      ground.advance(Math.min(end, cluster.now + longest), stop);
    if (dice.chance(0.3)) strikeVoter(ground, wait);
    else strikeLeader(ground, wait);
    if (dice.chance(0.1)) degradeLinks(ground);
  }
  leaveOnlyMajority(ground);
}

/** Returns the machines of a random majority of the members. */
function majorityOf({ cluster, dice }: StormGround): string[] {
  const members = membersOf(cluster);
  const machines = cluster.machines.filter(({ swarm }) => members.has(swarm.state.identity?.raftId ?? ''));
  return shuffled(machines, dice)
    .slice(0, Math.floor(members.size / 2) + 1)
    .map(({ name }) => name);
}

/** Checks that a connected majority elects a leader while the others stay down, whatever happened before. */
function leaveOnlyMajority(ground: StormGround): void {
  const { cluster, fault } = ground;
  const someRuns = (): boolean => cluster.machines.some(({ swarm }) => swarm.manager !== null);
  // No running member could report the membership.
  if (!someRuns()) {
    for (const { name: machine } of cluster.machines) fault({ kind: 'power-on', machine });
    ground.advance(cluster.now + 10 * electionTime(cluster), someRuns);
  }
  const core = majorityOf(ground);
  for (const { name: machine } of cluster.machines) if (!core.includes(machine)) fault({ kind: 'power-off', machine });
  for (const machine of core) {
    fault({ kind: 'power-on', machine });
    fault({ kind: 'cable-mend', machine });
    fault({ kind: 'disk-mend', machine });
    for (const to of core) {
      if (to === machine) continue;
      fault({ kind: 'link-mend', from: machine, to });
      fault({ kind: 'link-quality', from: machine, to, delayMs: 0.2, jitterMs: 0.2, loss: 0, reordering: 0 });
    }
  }
  awaitLateMessages(ground, core);
  const stranded = strandedManager(cluster);
  if (stranded) ground.ask(stranded.name, { op: 'swarm force', address: stranded.hardwareState.address });
  // Perhaps only one member has all committed entries. It must campaign first, which takes longer with more members.
  expectLeader(ground, 15 * Math.max(1, core.length - 2), 'a majority was put in order');
}

type Wait = (stop: (() => boolean) | undefined, longest?: Micros) => void;

/** Waits for the next leader, lets it work briefly, takes it out and restores others. */
function strikeLeader(ground: StormGround, wait: Wait): void {
  const { cluster, dice } = ground;
  const known = termOfNewestLeader(cluster);
  wait(() => termOfNewestLeader(cluster) > known);
  const leader = newestLeader(cluster);
  if (leader) {
    awaitMoment(ground, leader, wait);
    if (dice.chance(0.95)) ground.fault({ kind: dice.chance(0.3) ? 'power-off' : 'cable-cut', machine: leader.name });
  }
  restoreSome(ground, leader);
}

/**
 * Waits for the time to take the leader out: when its first entry is on its own disk and at most one other, at its
 * first commit before it can announce it, or at a random time.
 */
function awaitMoment(ground: StormGround, leader: Machine, wait: Wait): void {
  const { dice } = ground;
  const { log } = leader.swarm.manager!.raftNode.raft.state;
  const { commit } = log;
  const moment = dice.int(10);
  if (moment < 4) {
    letFewHear(ground, leader);
    wait(undefined, 1 << dice.between(10, 16));
  } else if (moment < 8) {
    wait(() => log.commit > commit, 200 * MILLISECOND);
    if (dice.chance(0.2)) wait(undefined, 1 << dice.between(8, 16));
  } else {
    if (dice.chance(0.5)) ground.command();
    wait(undefined, 1 << dice.between(8, 18));
  }
}

/** Cuts the leader's links to all members but at most one, so that its writes cannot commit. */
function letFewHear({ cluster, dice, fault }: StormGround, leader: Machine): void {
  const friend = dice.chance(0.5) ? dice.int(cluster.machines.length) : -1;
  for (const [index, { name }] of cluster.machines.entries())
    if (index !== friend && name !== leader.name) fault({ kind: 'link-cut', from: leader.name, to: name });
}

/**
 * Waits for a vote in a new term and restarts the voter. Sometimes also disconnects the candidate before it can lead.
 */
function strikeVoter(ground: StormGround, wait: Wait): void {
  const { cluster, dice } = ground;
  const known = highestTerm(cluster);
  const voters = (): Machine[] =>
    cluster.machines.filter(({ swarm }) => {
      const raft = swarm.manager?.raftNode.raft;
      return raft && raft.state.term > known && raft.state.vote !== null && raft.state.vote !== raft.config.id;
    });
  wait(() => voters().length > 0);
  const [voter] = shuffled(voters(), dice);
  if (!voter) return restoreSome(ground, null);
  wait(undefined, dice.int(1 << dice.between(8, 14)));
  const { vote } = voter.swarm.manager?.raftNode.raft.state ?? {};
  const candidate = cluster.machines.find(({ swarm }) => swarm.manager?.raftNode.state.raftId === vote);
  ground.fault({ kind: 'power-off', machine: voter.name });
  ground.fault({ kind: 'power-on', machine: voter.name });
  if (candidate && dice.chance(0.6)) ground.fault({ kind: 'cable-cut', machine: candidate.name });
  restoreSome(ground, candidate ?? null);
}

/** Makes all members send one entry per message. Call after every event, because a restart creates a new member. */
export function sendEntriesOneByOne(cluster: Cluster): void {
  for (const { swarm } of cluster.machines) {
    const config = swarm.manager?.raftNode.raft.config;
    if (config && config.maxEntriesPerAppend !== 1) Object.assign(config, { maxEntriesPerAppend: 1 });
  }
}

function highestTerm(cluster: Cluster): number {
  return Math.max(...cluster.machines.map(({ swarm }) => swarm.manager?.raftNode.raft.state.term ?? 0));
}

/** Restores machines: always enough for a majority, sometimes all, and rarely the one that was just taken out. */
function restoreSome({ cluster, dice, fault }: StormGround, struck: Machine | null): void {
  const out = cluster.machines.filter((machine) => machine !== struck && isOut(cluster, machine));
  const mostOut = Math.floor((cluster.machines.length - 1) / 2) - 1;
  for (const [index, { name: machine, hardwareState }] of shuffled(out, dice).entries()) {
    if (index < mostOut && dice.chance(0.5)) continue;
    fault(hardwareState.power ? { kind: 'cable-mend', machine } : { kind: 'power-on', machine });
    for (const { name: other } of cluster.machines) {
      if (other === machine || other === struck?.name) continue;
      fault({ kind: 'link-mend', from: machine, to: other });
      fault({ kind: 'link-mend', from: other, to: machine });
    }
  }
  if (struck && dice.chance(0.1)) fault({ kind: 'cable-mend', machine: struck.name });
}

function isOut(cluster: Cluster, { name, hardwareState: { power, cable } }: Machine): boolean {
  if (!power || !cable) return true;
  const others = cluster.machines.filter((other) => other.name !== name);
  return others.some((other) => cluster.hardware.link(name, other.name).cut);
}

/**
 * Makes some disks slow and some links slow, lossy or dead, so that messages arrive in a later term and members miss
 * terms.
 */
function degradeLinks({ cluster, dice, fault }: StormGround): void {
  for (const { name: from } of cluster.machines) {
    fault(
      dice.chance(0.3)
        ? { kind: 'disk-slow', machine: from, syncMs: 1 << dice.int(6) }
        : { kind: 'disk-mend', machine: from },
    );
    for (const { name: to } of cluster.machines) {
      if (from !== to && dice.chance(0.1)) fault({ kind: 'link-cut', from, to });
      if (from >= to) continue;
      const loss = dice.chance(0.3) ? dice.float() * 0.3 : 0;
      const reordering = dice.chance(0.5) ? dice.float() * 0.5 : 0;
      fault({ kind: 'link-quality', from, to, loss, reordering, delayMs: dice.int(25), jitterMs: dice.int(25) });
    }
  }
}
