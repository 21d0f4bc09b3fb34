/**
 * The `calm` profile: one fault at a time, and none that separates the leader from a majority. It tests stability and
 * progress more than safety. A leader that a majority hears stays in office; with pre-vote, also when a member returns
 * after a long absence or hears only some peers. Joins cause no election. After a leader fails, a successor commits
 * writes within a few election timeouts. Two of three seeds use pre-vote, which Swarm does not.
 */
import type { Machine } from '../../../engine/machine.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import {
  electionTime,
  expectLeader,
  expectLeaderAmong,
  expectWrites,
  membersOf,
  newestLeader,
  pickOne,
  SECOND,
  type StressContext,
  snapshotOften,
  workingLeader,
} from './stress-context.ts';

/**
 * The number of election timeouts within which a leader is elected. Three are normal without packet loss, but a member
 * that returns with an old log and campaigns in vain delays the others.
 */
const TIMES = 5;

export function stressCalmly(context: StressContext, end: Micros): void {
  const { cluster, rng } = context;
  snapshotOften(context);
  for (let round = 0; cluster.now < end; round++) {
    expectLeader(context, TIMES, `round ${round}`);
    expectWrites(context, `round ${round}`);
    const roll = rng.int(100);
    if (roll < 40) disturbFollower(context);
    else if (roll < 65) endLeader(context);
    else if (roll < 90) changeMembers(context);
    else restartAll(context);
    if (rng.chance(0.5)) context.command();
    context.advance(cluster.now + rng.between(SECOND, 15 * SECOND));
  }
}

/**
 * Makes a follower absent, unable to send or receive, or slow for longer than an election timeout, then restores it.
 */
function disturbFollower(context: StressContext): void {
  const { cluster, rng } = context;
  const leader = newestLeader(cluster);
  const follower = pickOne(
    cluster.machines.filter((machine) => machine !== leader && machine.swarm.manager),
    rng,
  );
  // With two managers, losing either loses quorum.
  if (!leader || !follower || (leader.swarm.manager?.raftNode.members().length ?? 0) < 3) return;
  const machine = follower.name;
  const others = cluster.machines.filter((other) => other !== follower).map(({ name }) => name);
  const deaf = (from: string): Disturbance => ({
    begin: [{ kind: 'link-cut', from, to: machine }],
    end: [{ kind: 'link-mend', from, to: machine }],
  });
  const troubles: readonly (() => Disturbance)[] = [
    () => ({ begin: [{ kind: 'cable-cut', machine }], end: [{ kind: 'cable-mend', machine }] }),
    () => ({ begin: [{ kind: 'power-off', machine }], end: [{ kind: 'power-on', machine }] }),
    () => ({ begin: [{ kind: 'daemon-pause', machine }], end: [{ kind: 'daemon-resume', machine }] }),
    () => ({ begin: [{ kind: 'disk-slow', machine, syncMs: 3000 }], end: [{ kind: 'disk-mend', machine }] }),
    () => ({ begin: [{ kind: 'clock-rate', machine, rate: 0.7 }], end: [{ kind: 'clock-mend', machine }] }),
    // The follower stops hearing the leader, stops hearing anybody, or cannot be heard.
    () => deaf(leader.name),
    () => deaf(leader.name),
    () => together(others.map(deaf)),
    () =>
      together(
        others.map((to) => ({
          begin: [{ kind: 'link-cut', from: machine, to }],
          end: [{ kind: 'link-mend', from: machine, to }],
        })),
      ),
  ];
  const { begin, end } = pickOne(troubles, rng)!();
  for (const fault of begin) context.fault(fault);
  if (rng.chance(0.4)) context.command();
  context.advance(cluster.now + rng.between(electionTime(cluster), 3 * electionTime(cluster)));
  for (const fault of end) context.fault(fault);
  context.advance(cluster.now + electionTime(cluster));
}

interface Disturbance {
  begin: Fault[];
  end: Fault[];
}

function together(troubles: readonly Disturbance[]): Disturbance {
  return { begin: troubles.flatMap(({ begin }) => begin), end: troubles.flatMap(({ end }) => end) };
}

/** Takes the leader out, and brings it back once it has a successor. */
function endLeader(context: StressContext): void {
  const { cluster, rng } = context;
  const leader = newestLeader(cluster);
  const members = leader?.swarm.manager?.raftNode.members().length ?? 0;
  if (!leader || members < 3) return;
  const machine = leader.name;
  const [begin, end] = pickOne<[Fault, Fault]>(
    [
      [
        { kind: 'power-off', machine },
        { kind: 'power-on', machine },
      ],
      [
        { kind: 'cable-cut', machine },
        { kind: 'cable-mend', machine },
      ],
      [
        { kind: 'daemon-pause', machine },
        { kind: 'daemon-resume', machine },
      ],
    ],
    rng,
  )!;
  const { term } = leader.swarm.manager!.raftNode.raft.state;
  context.fault(begin);
  const isSucceeded = (): boolean => (newestLeader(cluster)?.swarm.manager?.raftNode.raft.state.term ?? 0) > term;
  context.advance(cluster.now + TIMES * electionTime(cluster), isSucceeded);
  expectLeader(context, isSucceeded() ? 1 : 0, `the end of the leader ${machine}`);
  context.advance(cluster.now + rng.between(0, 40 * SECOND));
  context.fault(end);
  context.advance(cluster.now + electionTime(cluster));
}

/** Adds or removes one manager, never the leader. The link to a new manager is sometimes slow. */
function changeMembers(context: StressContext): void {
  const { cluster, rng } = context;
  const leader = workingLeader(cluster);
  if (!leader) return;
  const managers = (machine: Machine): boolean => machine.swarm.manager !== null;
  const many = cluster.machines.filter(managers).length;
  const isMore = many < 3 || (many < 6 && rng.chance(0.6));
  const machine = pickOne(
    cluster.machines.filter((other) => other !== leader && managers(other) !== isMore),
    rng,
  );
  const node = machine?.swarm.state.identity?.nodeId;
  if (!machine || !node) return;
  const isSlow = isMore && rng.chance(0.7);
  const link = { from: leader.name, to: machine.name };
  if (isSlow) context.fault({ kind: 'link-quality', ...link, delayMs: rng.between(500, 4000) });
  context.ask(leader.name, { op: 'node update', node, change: { role: isMore ? 'manager' : 'worker' } });
  context.advance(cluster.now + rng.between(SECOND, 3 * electionTime(cluster)));
  if (isSlow) context.fault({ kind: 'link-quality', ...link, delayMs: 0.2 });
  context.advance(cluster.now + 10 * SECOND);
}

/** Restarts the managers at once or in turn. A minority stays down for a long time. */
export function restartAll(context: StressContext): void {
  const { cluster, rng } = context;
  const managers = cluster.machines.filter(({ swarm }) => swarm.manager);
  // A manager that has not heard of its removal still runs, but has no vote.
  const members = membersOf(cluster);
  const voters = managers.filter(({ swarm }) => members.has(swarm.manager!.raftNode.state.raftId));
  const away = voters.slice(0, -majorityOf(members.size));
  for (const { name } of managers) context.fault({ kind: 'power-off', machine: name });
  context.advance(cluster.now + rng.between(0, 5 * SECOND));
  const isAllAtOnce = rng.chance(0.5);
  for (const { name } of managers.filter((manager) => !away.includes(manager))) {
    context.fault({ kind: 'power-on', machine: name });
    if (!isAllAtOnce) context.advance(cluster.now + rng.between(0, 8 * SECOND));
  }
  expectLeaderAmong(context, voters.slice(away.length), 'a restart of a majority');
  for (const { name } of away) context.fault({ kind: 'power-on', machine: name });
  context.advance(cluster.now + electionTime(cluster));
}
