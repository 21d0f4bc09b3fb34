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
  type StressContext,
  shuffled,
  snapshotOften,
  strandedManager,
  termOfNewestLeader,
  timeoutsWithUnequalLogs,
} from './stress-context.ts';

const MILLISECOND = 1000;

/**
 * Attacks leaders until `end`. `patience` limits the wait for an election, which cannot succeed with too few members
 * up.
 */
export function stressElections(context: StressContext, end: Micros, electionWait: Micros): void {
  const { cluster, rng } = context;
  snapshotOften(context);
  degradeLinks(context);
  while (cluster.now < end) {
    const wait = (stop: (() => boolean) | undefined, longest = electionWait): void =>
      context.advance(Math.min(end, cluster.now + longest), stop);
    if (rng.chance(0.3)) restartVoter(context, wait);
    else takeOutLeader(context, wait);
    if (rng.chance(0.1)) degradeLinks(context);
  }
  leaveOnlyMajority(context);
}

/** Returns the machines of a random majority of the members. */
function majorityOf({ cluster, rng }: StressContext): string[] {
  const members = membersOf(cluster);
  const machines = cluster.machines.filter(({ swarm }) => members.has(swarm.state.identity?.raftId ?? ''));
  return shuffled(machines, rng)
    .slice(0, Math.floor(members.size / 2) + 1)
    .map(({ name }) => name);
}

/** Checks that a connected majority elects a leader while the others stay down, whatever happened before. */
function leaveOnlyMajority(context: StressContext): void {
  const { cluster, fault } = context;
  const someRuns = (): boolean => cluster.machines.some(({ swarm }) => swarm.manager !== null);
  // No running member could report the membership.
  if (!someRuns()) {
    for (const { name: machine } of cluster.machines) fault({ kind: 'power-on', machine });
    context.advance(cluster.now + 10 * electionTime(cluster), someRuns);
  }
  const core = majorityOf(context);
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
  awaitLateMessages(context, core);
  const stranded = strandedManager(cluster);
  if (stranded) context.ask(stranded.name, { op: 'swarm force', address: stranded.hardwareState.address });
  expectLeader(context, timeoutsWithUnequalLogs(core.length), 'a majority was put in order');
}

type Wait = (stop: (() => boolean) | undefined, longest?: Micros) => void;

/** Waits for the next leader, lets it work briefly, takes it out and restores others. */
function takeOutLeader(context: StressContext, wait: Wait): void {
  const { cluster, rng } = context;
  const known = termOfNewestLeader(cluster);
  wait(() => termOfNewestLeader(cluster) > known);
  const leader = newestLeader(cluster);
  if (leader) {
    awaitCrashPoint(context, leader, wait);
    if (rng.chance(0.95)) context.fault({ kind: rng.chance(0.3) ? 'power-off' : 'cable-cut', machine: leader.name });
  }
  restoreSome(context, leader);
}

/**
 * Waits for the time to take the leader out: when its first entry is on its own disk and at most one other, at its
 * first commit before it can announce it, or at a random time.
 */
function awaitCrashPoint(context: StressContext, leader: Machine, wait: Wait): void {
  const { rng } = context;
  const { log } = leader.swarm.manager!.raftNode.raft.state;
  const { commit } = log;
  const time = rng.int(10);
  if (time < 4) {
    isolateLeader(context, leader);
    wait(undefined, 1 << rng.between(10, 16));
  } else if (time < 8) {
    wait(() => log.commit > commit, 200 * MILLISECOND);
    if (rng.chance(0.2)) wait(undefined, 1 << rng.between(8, 16));
  } else {
    if (rng.chance(0.5)) context.command();
    wait(undefined, 1 << rng.between(8, 18));
  }
}

/** Cuts the leader's links to all members but at most one, so that its writes cannot commit. */
function isolateLeader({ cluster, rng, fault }: StressContext, leader: Machine): void {
  const friend = rng.chance(0.5) ? rng.int(cluster.machines.length) : -1;
  for (const [index, { name }] of cluster.machines.entries())
    if (index !== friend && name !== leader.name) fault({ kind: 'link-cut', from: leader.name, to: name });
}

/**
 * Waits for a vote in a new term and restarts the voter. Sometimes also disconnects the candidate before it can lead.
 */
function restartVoter(context: StressContext, wait: Wait): void {
  const { cluster, rng } = context;
  const known = highestTerm(cluster);
  const voters = (): Machine[] =>
    cluster.machines.filter(({ swarm }) => {
      const raft = swarm.manager?.raftNode.raft;
      return raft && raft.state.term > known && raft.state.vote !== null && raft.state.vote !== raft.config.id;
    });
  wait(() => voters().length > 0);
  const [voter] = shuffled(voters(), rng);
  if (!voter) return restoreSome(context, null);
  wait(undefined, rng.int(1 << rng.between(8, 14)));
  const { vote } = voter.swarm.manager?.raftNode.raft.state ?? {};
  const candidate = cluster.machines.find(({ swarm }) => swarm.manager?.raftNode.state.raftId === vote);
  context.fault({ kind: 'power-off', machine: voter.name });
  context.fault({ kind: 'power-on', machine: voter.name });
  if (candidate && rng.chance(0.6)) context.fault({ kind: 'cable-cut', machine: candidate.name });
  restoreSome(context, candidate ?? null);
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
function restoreSome({ cluster, rng, fault }: StressContext, struck: Machine | null): void {
  const out = cluster.machines.filter((machine) => machine !== struck && isOut(cluster, machine));
  const mostOut = Math.floor((cluster.machines.length - 1) / 2) - 1;
  for (const [index, { name: machine, hardwareState }] of shuffled(out, rng).entries()) {
    if (index < mostOut && rng.chance(0.5)) continue;
    fault(hardwareState.power ? { kind: 'cable-mend', machine } : { kind: 'power-on', machine });
    for (const { name: other } of cluster.machines) {
      if (other === machine || other === struck?.name) continue;
      fault({ kind: 'link-mend', from: machine, to: other });
      fault({ kind: 'link-mend', from: other, to: machine });
    }
  }
  if (struck && rng.chance(0.1)) fault({ kind: 'cable-mend', machine: struck.name });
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
function degradeLinks({ cluster, rng, fault }: StressContext): void {
  for (const { name: from } of cluster.machines) {
    fault(
      rng.chance(0.3)
        ? { kind: 'disk-slow', machine: from, syncMs: 1 << rng.int(6) }
        : { kind: 'disk-mend', machine: from },
    );
    for (const { name: to } of cluster.machines) {
      if (from !== to && rng.chance(0.1)) fault({ kind: 'link-cut', from, to });
      if (from >= to) continue;
      const loss = rng.chance(0.3) ? rng.float() * 0.3 : 0;
      const reordering = rng.chance(0.5) ? rng.float() * 0.5 : 0;
      fault({ kind: 'link-quality', from, to, loss, reordering, delayMs: rng.int(25), jitterMs: rng.int(25) });
    }
  }
}
