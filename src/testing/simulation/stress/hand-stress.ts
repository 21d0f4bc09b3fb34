/**
 * The `by-hand` profile: a user plays Raft with the `raft-` faults. Evenly drawn moves hardly ever elect anybody, so
 * most follow a plan: elect a manager with a bare majority, let few others store its entries, and turn to the next one.
 */

import { raftMessagesOn } from '../../../engine/hardware/held-messages.ts';
import type { Machine } from '../../../engine/machine.ts';
import { RAFT_TIMING } from '../../../engine/manager/raft-node.ts';
import { finishMove } from '../../../engine/raft-moves.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import { pick } from '../generators/random-command.ts';
import { drawFault, healingFaults } from '../generators/random-fault.ts';
import { electionTime, type StressContext, shuffled, snapshotOften } from './stress-context.ts';

const HOLDS = 3;
const TERMS_PER_HOLD = 8;
/** Enough for a vote, a rejected append and its repair. */
const ROUNDS = 8;
const ROUND_TRIP: Micros = 3000;

export function stressByHand(context: StressContext, end: Micros): void {
  const { cluster, rng } = context;
  const player = new Player(context);
  if (rng.chance(0.2)) snapshotOften(context);
  for (let hold = 0; hold < HOLDS && cluster.now < end; hold++) {
    player.playUnheld();
    player.move({ kind: 'raft-hold' });
    for (let term = 0; term < TERMS_PER_HOLD && cluster.now < end; term++) player.playTerm();
    if (rng.chance(0.2)) player.wait(4 * electionTime(cluster));
    player.move({ kind: 'raft-release' });
    player.wait(electionTime(cluster));
    for (const fault of healingFaults(cluster)) context.fault(fault);
  }
  context.advance(Math.max(end, cluster.now));
}

class Player {
  private readonly context: StressContext;
  private readonly managers: readonly Machine[];
  private readonly hasOtherFaults: boolean;

  constructor(context: StressContext) {
    this.context = context;
    this.managers = context.cluster.machines.filter(({ swarm }) => swarm.manager);
    this.hasOtherFaults = context.rng.chance(0.3);
  }

  move(fault: Fault): void {
    this.context.fault(fault);
    finishMove(this.context.cluster, this.context.advance);
  }

  wait(longest: Micros): void {
    const { cluster, rng, advance } = this.context;
    advance(cluster.now + rng.between(1, longest));
  }

  /** Each move comes while a message is in flight, so that there is one to drop. */
  playUnheld(): void {
    const { cluster, rng, advance } = this.context;
    for (let moves = rng.between(2, 12); moves > 0; moves--) {
      this.wait(rng.chance(0.2) ? electionTime(cluster) : ROUND_TRIP);
      advance(cluster.now + electionTime(cluster), () => raftMessagesOn(cluster.hardware.state).length > 0);
      this.moveAtRandom();
    }
  }

  playTerm(): void {
    const { cluster, rng } = this.context;
    const voters = shuffled(this.managers, rng).slice(0, majorityOf(this.managers.length) + Number(rng.chance(0.2)));
    const candidate = voters[0]!;
    const { name: machine } = candidate;
    const hasWon = (): boolean => candidate.swarm.manager?.raftNode.isLeader === true;
    for (const { name, hardwareState } of voters)
      if (!hardwareState.power) this.move({ kind: 'power-on', machine: name });
    // The first attempt may only teach the candidate the current term.
    for (let attempt = 0; attempt < 2 && !hasWon(); attempt++) {
      if (rng.chance(0.9)) this.move({ kind: 'raft-tick', ticks: RAFT_TIMING[cluster.start.profile].electionTicks });
      if (rng.chance(0.8)) this.move({ kind: 'raft-drop-all' });
      this.move({ kind: 'raft-timeout', machine });
      if (rng.chance(0.15)) this.move({ kind: 'raft-timeout', machine: pick(rng, this.managers).name });
      this.deliverAmong(voters, hasWon);
    }
    if (rng.chance(0.5)) {
      this.deliverAmong(voters);
      this.move({ kind: 'raft-write', machine });
    }
    this.deliverAmong(voters.slice(0, rng.between(1, voters.length)), () => rng.chance(0.1));
    if (rng.chance(0.4)) this.move({ kind: 'power-off', machine });
  }

  private deliverAmong(group: readonly Machine[], isDone = (): boolean => false): void {
    const { cluster, rng } = this.context;
    const names = new Set(group.map(({ name }) => name));
    for (let moves = ROUNDS * (names.size - 1); moves > 0 && !isDone(); moves--) {
      if (rng.chance(0.1)) this.moveAtRandom();
      const waiting = raftMessagesOn(cluster.hardware.state).filter(({ from, to }) => names.has(from) && names.has(to));
      if (waiting.length === 0) return;
      const { from, to } = pick(rng, waiting);
      this.move({ kind: 'raft-deliver', from, to });
    }
  }

  /** The engine refuses the moves that do not fit. */
  private moveAtRandom(): void {
    const { cluster, rng, command } = this.context;
    if (rng.chance(0.08)) return command();
    if (rng.chance(0.08)) return this.wait(electionTime(cluster) / 4);
    const other = this.hasOtherFaults && rng.chance(0.4) ? drawFault(cluster, rng) : null;
    if (other?.kind === 'fault') return this.move(other.fault);
    const { name: machine } = pick(rng, this.managers);
    const messages = raftMessagesOn(cluster.hardware.state);
    const { from, to } = messages.length > 0 ? pick(rng, messages) : { from: machine, to: machine };
    this.move(
      pick<Fault>(rng, [
        { kind: 'raft-timeout', machine },
        { kind: 'raft-write', machine },
        { kind: 'raft-deliver', from, to },
        { kind: 'raft-drop', from, to },
        { kind: 'raft-drop', from, to, position: rng.between(1, 3) },
        { kind: rng.chance(0.8) ? 'raft-deliver-all' : 'raft-drop-all' },
        { kind: 'raft-tick', ticks: rng.between(1, 12) },
        { kind: rng.chance(0.4) ? 'power-off' : 'power-on', machine },
      ]),
    );
  }
}
