/**
 * The `calm` profile: one fault at a time, and none that separates the leader from a majority. It tests stability and
 * progress more than safety. A leader that a majority hears stays in office; with pre-vote, also when a member returns
 * after a long absence or hears only some peers. Joins cause no election. After a leader fails, a successor commits
 * writes within a few election timeouts. Two of three seeds use pre-vote, which Swarm does not.
 */
import type { Machine } from '../../../engine/machine.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Fault } from '../../../protocol/faults.ts';
import {
  electionTime,
  expectLeader,
  expectWrites,
  newestLeader,
  pickOne,
  SECOND,
  type StormGround,
  snapshotOften,
  workingLeader,
} from './stress-context.ts';

/**
 * The number of election timeouts within which a leader is elected. Three are normal without packet loss, but a member
 * that returns with an old log and campaigns in vain delays the others.
 */
const TIMES = 5;

export function stormCalmly(ground: StormGround, end: Micros): void {
  const { cluster, dice } = ground;
  snapshotOften(ground);
  for (let round = 0; cluster.now < end; round++) {
    expectLeader(ground, TIMES, `round ${round}`);
    expectWrites(ground, `round ${round}`);
    const fate = dice.int(100);
    if (fate < 40) disturbFollower(ground);
    else if (fate < 65) endLeader(ground);
    else if (fate < 90) changeMembers(ground);
    else restartAll(ground);
    if (dice.chance(0.5)) ground.command();
    ground.advance(cluster.now + dice.between(SECOND, 15 * SECOND));
  }
}

/**
 * Makes a follower absent, unable to send or receive, or slow for longer than an election timeout, then restores it.
 */
function disturbFollower(ground: StormGround): void {
  const { cluster, dice } = ground;
  const leader = newestLeader(cluster);
  const follower = pickOne(
    cluster.machines.filter((machine) => machine !== leader && machine.swarm.manager),
    dice,
  );
  // With two managers, losing either loses quorum.
  if (!leader || !follower || (leader.swarm.manager?.raftNode.members().length ?? 0) < 3) return;
  const machine = follower.name;
  const others = cluster.machines.filter((other) => other !== follower).map(({ name }) => name);
  const deaf = (from: string): Trouble => ({
    begin: [{ kind: 'link-cut', from, to: machine }],
    end: [{ kind: 'link-mend', from, to: machine }],
  });
  const troubles: readonly (() => Trouble)[] = [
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
  const { begin, end } = pickOne(troubles, dice)!();
  for (const fault of begin) ground.fault(fault);
  if (dice.chance(0.4)) ground.command();
  ground.advance(cluster.now + dice.between(electionTime(cluster), 3 * electionTime(cluster)));
  for (const fault of end) ground.fault(fault);
  ground.advance(cluster.now + electionTime(cluster));
}

interface Trouble {
  begin: Fault[];
  end: Fault[];
}

function together(troubles: readonly Trouble[]): Trouble {
  return { begin: troubles.flatMap(({ begin }) => begin), end: troubles.flatMap(({ end }) => end) };
}

/** Takes the leader out, and brings it back once it has a successor. */
function endLeader(ground: StormGround): void {
  const { cluster, dice } = ground;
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
    dice,
  )!;
  const { term } = leader.swarm.manager!.raftNode.raft.state;
  ground.fault(begin);
  const isSucceeded = (): boolean => (newestLeader(cluster)?.swarm.manager?.raftNode.raft.state.term ?? 0) > term;
  ground.advance(cluster.now + TIMES * electionTime(cluster), isSucceeded);
  expectLeader(ground, isSucceeded() ? 1 : 0, `the end of the leader ${machine}`);
  ground.advance(cluster.now + dice.between(0, 40 * SECOND));
  ground.fault(end);
  ground.advance(cluster.now + electionTime(cluster));
}

/** Adds or removes one manager, never the leader. The link to a new manager is sometimes slow. */
function changeMembers(ground: StormGround): void {
  const { cluster, dice } = ground;
  const leader = workingLeader(cluster);
  if (!leader) return;
  const managers = (machine: Machine): boolean => machine.swarm.manager !== null;
  const many = cluster.machines.filter(managers).length;
  const isMore = many < 3 || (many < 6 && dice.chance(0.6));
  const machine = pickOne(
    cluster.machines.filter((other) => other !== leader && managers(other) !== isMore),
    dice,
  );
  const node = machine?.swarm.state.identity?.nodeId;
  if (!machine || !node) return;
  const isSlow = isMore && dice.chance(0.7);
  const link = { from: leader.name, to: machine.name };
  if (isSlow) ground.fault({ kind: 'link-quality', ...link, delayMs: dice.between(500, 4000) });
  ground.ask(leader.name, { op: 'node update', node, change: { role: isMore ? 'manager' : 'worker' } });
  ground.advance(cluster.now + dice.between(SECOND, 3 * electionTime(cluster)));
  if (isSlow) ground.fault({ kind: 'link-quality', ...link, delayMs: 0.2 });
  ground.advance(cluster.now + 10 * SECOND);
}

/** Restarts the managers at once or in turn. A minority stays down for a long time. */
function restartAll(ground: StormGround): void {
  const { cluster, dice } = ground;
  const managers = cluster.machines.filter(({ swarm }) => swarm.manager);
  for (const { name } of managers) ground.fault({ kind: 'power-off', machine: name });
  ground.advance(cluster.now + dice.between(0, 5 * SECOND));
  const away = Math.floor((managers.length - 1) / 2);
  const isAllAtOnce = dice.chance(0.5);
  for (const [i, { name }] of managers.entries()) {
    if (i < away) continue;
    ground.fault({ kind: 'power-on', machine: name });
    if (!isAllAtOnce) ground.advance(cluster.now + dice.between(0, 8 * SECOND));
  }
  expectLeader(ground, TIMES + 1, 'a restart of a majority');
  for (const { name } of managers.slice(0, away)) ground.fault({ kind: 'power-on', machine: name });
  ground.advance(cluster.now + electionTime(cluster));
}
