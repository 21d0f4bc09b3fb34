/**
 * One seeded run: a random swarm under random commands and faults with checkers after every event (safety), then everything is
 * mended and must come to rest within a bound, answer as it should, and leave nothing behind when all is removed (liveness). The
 * same seed gives the same run; its steps, played again without the dice, give it too.
 */

import { Cluster } from '../../engine/cluster.ts';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { stopGrowing } from '../../engine/kernel/trace.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { Start } from '../../protocol/start.ts';
import type { RecordedInput } from '../../worker/history/recording.ts';
import { type AddressChecker, booksOf } from '../invariants/address-checker.ts';
import type { CommittedHistory } from '../invariants/committed-history.ts';
import { unrest } from '../invariants/convergence-checker.ts';
import { Invariants } from '../invariants/invariants.ts';
import { NetworkRest } from '../invariants/network-checker.ts';
import type { PacketChecker } from '../invariants/packet-checker.ts';
import { Violation } from '../invariants/violation.ts';
import type { Command } from './commands.ts';
import { Hand, type RunPosition } from './driver.ts';
import {
  drawCommand,
  FAILURE_DRAWS,
  type Ground,
  joinBy,
  NETWORK_DRAWS,
  ROLE_DRAWS,
  SERVICE_DRAWS,
  staleNodes,
} from './generators/random-command.ts';
import { CROWDED_DRAWS } from './generators/random-exhaustion.ts';
import { drawFault, drawPartition, healing } from './generators/random-fault.ts';
import { drawRefit, SETTINGS_DRAWS, unlock } from './generators/random-settings.ts';
import { drawRequest } from './generators/random-traffic.ts';
import {
  type FaultProfile,
  hasSetPieces,
  isRaftProfile,
  type RaftProfile,
  type SimulationOptions,
  startOf,
  timingOf,
} from './options.ts';
import { probeLists, probeNodeChanges, probeRefusals } from './probes/api-probes.ts';
import { probeAbsence, probeRenewal, probeRoleChanges } from './probes/certificate-probes.ts';
import { joinWithOldToken, visitCorners } from './probes/edge-case-probes.ts';
import { probeEnforcement } from './probes/enforcement-probes.ts';
import { probeOtherIngress } from './probes/ingress-probes.ts';
import { probeLogs } from './probes/log-probes.ts';
import { probeMembers } from './probes/membership-probes.ts';
import { bringAboutRarities } from './probes/rare-case-probes.ts';
import { probeRecovery } from './probes/recovery-probes.ts';
import { probePlaces, probeTemplates } from './probes/secret-probes.ts';
import { probeLeaving, probeMesh, probeNames, probeSpread, probeSuccession } from './probes/steady-state-probes.ts';
import { clear, wrongBooks } from './probes/teardown.ts';
import { probePace } from './probes/timing-probes.ts';
import { probeVolumes } from './probes/volume-probes.ts';
import type { RunContext } from './run-context.ts';
import type { Act, Step } from './step.ts';
import { stormCalmly } from './stress/calm-stress.ts';
import { sendEntriesOneByOne, stormElections } from './stress/election-stress.ts';
import { stormMembers } from './stress/membership-stress.ts';
import { stormRaces } from './stress/race-stress.ts';
import { type StormGround, strandedManager } from './stress/stress-context.ts';

export {
  type FaultProfile,
  optionsOfSeed,
  PROFILES,
  replayCommand,
  type SimulationOptions,
} from './options.ts';

export interface SimulationResult {
  seed: number;
  violation: { invariant: string; message: string; at: number; event: number } | null;
  /** Without those in which a scene has only waited for hours to pass: they cost next to nothing, and would flatter the speed. */
  virtualSeconds: number;
  events: number;
  faults: number;
  commands: number;
  requests: number;
  answers: number;
  elections: number;
  hash: string;
  /** What was done to the swarm before it was mended: enough to see the run again. */
  steps: readonly Step[];
  /** The world that it began with, and all that went in: a session that the page can play. */
  start: Start;
  inputs: readonly RecordedInput[];
  /** Where it ended, and where it stood at its last input. */
  end: RunPosition;
  lastInput: RunPosition;
}

const SECOND = 1_000_000;
/** After the last fault is mended everything must be at rest within this: elections, grace of unknown nodes, updates, delays. */
const SETTLE: Readonly<Record<string, Micros>> = { docker: 240 * SECOND, paper: 40 * SECOND };
/** At rest is what stays so for a while. */
const REST: Micros = 15 * SECOND;
/** Kept of the run's time for coming to rest, probes and removal. */
const EPILOGUE: Readonly<Record<string, Micros>> = { docker: 150 * SECOND, paper: 40 * SECOND };
/** Faults pile up until nothing works and nothing is tested: in long runs all are mended after so long, and it begins again. */
const STRETCH: Micros = 450 * SECOND;
/** After so many renewals that have failed a node may wait minutes, up to an hour, before the next: its keeper restarts it. */
const LONG_BACKOFF = 6;
/** Within this somebody is elected, if anybody can be. */
const PATIENCE: Readonly<Record<string, Micros>> = { docker: 45 * SECOND, paper: 1.5 * SECOND };

/** Events of one microsecond: more are a loop. */
const MOST_AT_ONCE = 250_000;

/** What is broken when the engine itself has noticed that something cannot be, and stopped. */
export const ENGINE_ASSERTION = 'engine assertion';

/** Runs a seed; with `script`, those steps in place of what the dice would say. */
export function simulate(options: SimulationOptions, script?: readonly Step[]): SimulationResult {
  let run: Run | null = null;
  let violation: SimulationResult['violation'] = null;
  try {
    run = new Run(options);
    if (script) run.play(script);
    else run.draw();
    run.heal();
    if (run.settle()) run.conclude();
  } catch (error) {
    violation = {
      invariant: error instanceof Violation ? error.invariant : ENGINE_ASSERTION,
      message: error instanceof Violation ? error.message : `${ENGINE_ASSERTION}: ${(error as Error).stack ?? error}`,
      at: (run?.cluster.now ?? 0) / SECOND,
      event: run?.cluster.executed ?? 0,
    };
  }
  return {
    seed: options.seed,
    violation,
    virtualSeconds: run ? (run.cluster.now - run.waited) / SECOND : 0,
    events: run?.cluster.executed ?? 0,
    faults: run?.hand.faults ?? 0,
    commands: run?.commands ?? 0,
    requests: run?.hand.requests ?? 0,
    answers: run?.hand.answers ?? 0,
    elections: run?.elections ?? 0,
    hash: run?.cluster.eventHash ?? '',
    steps: run?.steps ?? [],
    start: startOf(options),
    inputs: run?.hand.inputs ?? [],
    end: positionOf(run?.cluster),
    lastInput: run?.hand.lastInput ?? positionOf(undefined),
  };
}

function positionOf(cluster: Cluster | undefined): RunPosition {
  return { at: cluster?.now ?? 0, executed: cluster?.executed ?? 0, hash: cluster?.eventHash ?? '' };
}

const STORMS: Readonly<Record<RaftProfile, (ground: StormGround, end: Micros, patience: Micros) => void>> = {
  elections: stormElections,
  members: stormMembers,
  races: stormRaces,
  calm: stormCalmly,
};

/** How often what is done, by profile: shares of faults and commands, the rest is traffic; and the longest pause. */
const TEMPO: Readonly<Record<FaultProfile, { faults: number; commands: number; pause: Micros }>> = {
  mixed: { faults: 0.4, commands: 0.3, pause: 9 * SECOND },
  services: { faults: 0.12, commands: 0.68, pause: 8 * SECOND },
  network: { faults: 0.3, commands: 0.25, pause: 4 * SECOND },
  failures: { faults: 0.15, commands: 0.6, pause: 9 * SECOND },
  crowded: { faults: 0.12, commands: 0.7, pause: 6 * SECOND },
  roles: { faults: 0.15, commands: 0.75, pause: 6 * SECOND },
  settings: { faults: 0.2, commands: 0.75, pause: 6 * SECOND },
  elections: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
  members: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
  races: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
  calm: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
};

/** What is drawn where it is not everything. */
const DRAWS: Partial<Readonly<Record<FaultProfile, typeof SERVICE_DRAWS>>> = {
  services: SERVICE_DRAWS,
  network: NETWORK_DRAWS,
  failures: FAILURE_DRAWS,
  crowded: CROWDED_DRAWS,
  roles: ROLE_DRAWS,
  settings: SETTINGS_DRAWS,
};

class Run implements RunContext {
  readonly cluster: Cluster;
  readonly hand: Hand;
  readonly steps: Step[] = [];
  commands = 0;
  elections = 0;
  /** Time of the scenes that last for hours. */
  waited: Micros = 0;
  private readonly profile: FaultProfile;
  private readonly timing: string;
  private readonly progress: Float64Array | undefined;
  /** In every fourth seed. */
  private readonly hasWrongClocks: boolean;
  /** In the smallest swarms of `settings`: it takes most of an hour. */
  private readonly waitsForRenewal: boolean;
  /** In every other one of those. */
  private readonly waitsForADay: boolean;
  /** In every other seed of `roles` and `failures`. */
  private readonly meetsDisaster: boolean;
  /** In those of `roles` that do not. */
  private readonly changesMembers: boolean;
  private readonly hasSetPieces: boolean;
  private readonly end: Micros;
  private readonly dice: Random;
  private readonly invariants: Invariants;
  private readonly ground: Ground;
  private readonly networkRest: NetworkRest;
  private listeners: ((event: TraceEvent) => void)[] = [];

  constructor(options: SimulationOptions) {
    this.profile = options.profile ?? 'mixed';
    this.progress = options.progress;
    this.hasWrongClocks = this.profile === 'mixed' && options.seed % 4 === 0;
    this.waitsForRenewal = this.profile === 'settings' && options.managers + options.workers === 2;
    this.waitsForADay = this.waitsForRenewal && options.seed % 4 === 3;
    this.meetsDisaster = (this.profile === 'roles' || this.profile === 'failures') && options.seed % 2 === 0;
    this.changesMembers = this.profile === 'roles' && !this.meetsDisaster;
    this.hasSetPieces = hasSetPieces(options);
    this.timing = timingOf(options.seed, this.profile);
    this.end = options.minutes * 60 * SECOND - EPILOGUE[this.timing]!;
    this.dice = new Random(seedStream(options.seed, 'simulation'));
    this.cluster = Cluster.create(startOf(options));
    stopGrowing(this.cluster.kernel.state.trace);
    this.invariants = new Invariants(this.cluster, { ...options, raftOnly: isRaftProfile(options.profile) });
    this.hand = new Hand(this.cluster, this.invariants);
    this.networkRest = new NetworkRest(this.cluster, this.history);
    this.ground = { cluster: this.cluster, history: this.history, dice: this.dice, next: 1 };
    this.cluster.kernel.onEventOf('raft.election.started', () => this.elections++);
    this.cluster.kernel.onEvent((event) => {
      for (const listener of this.listeners) listener(event);
    });
    this.invariants.observe();
  }

  get history(): CommittedHistory {
    return this.invariants.history;
  }

  get addresses(): AddressChecker {
    return this.invariants.addresses;
  }

  get packets(): PacketChecker {
    return this.invariants.packets;
  }

  /** Hears events as they are told; returns what ends it. */
  onEvent(listener: (event: TraceEvent) => void): () => void {
    this.listeners.push(listener);
    return () => {
      this.listeners = this.listeners.filter((other) => other !== listener);
    };
  }

  // ---- the phase in which anything may happen

  /** Does what the dice say. */
  draw(): void {
    if (isRaftProfile(this.profile)) return this.storm(this.profile);
    let mendedAt = 0;
    while (this.cluster.now < this.end) {
      if (this.cluster.now - mendedAt > STRETCH) {
        mendedAt = this.cluster.now;
        for (const fault of healing(this.cluster)) this.perform({ kind: 'fault', fault });
      }
      this.advance(Math.min(this.end, this.cluster.now + this.dice.between(100_000, TEMPO[this.profile].pause)));
      for (const act of this.drawActs()) this.perform(act);
    }
  }

  private drawActs(): Act[] {
    const { dice, ground, profile } = this;
    const { faults, commands } = TEMPO[profile];
    const fate = dice.float();
    if (profile === 'settings' && fate < faults / 2) return [drawRefit(ground)];
    if (fate < faults)
      return dice.chance(0.03)
        ? drawPartition(this.cluster, dice)
        : [drawFault(this.cluster, dice, this.hasWrongClocks)];
    if (fate < faults + commands) {
      // Users also do several things at once.
      const count = dice.chance(0.15) ? dice.between(2, 4) : 1;
      return Array.from({ length: count }, () => drawCommand(ground, DRAWS[profile]));
    }
    return Array.from({ length: dice.between(1, 4) }, () => drawRequest(ground)).filter((act) => act !== null);
  }

  private storm(profile: RaftProfile): void {
    const ground: StormGround = {
      cluster: this.cluster,
      dice: this.dice,
      advance: (until, stop) => this.advance(until, stop),
      fault: (fault) => this.perform({ kind: 'fault', fault }),
      command: () => this.perform(drawCommand(this.ground)),
      ask: (host, command) => this.perform({ kind: 'command', host, command }),
    };
    STORMS[profile](ground, this.end, PATIENCE[this.timing]!);
  }

  /** Does what is written. */
  play(script: readonly Step[]): void {
    let before: Step | null = null;
    for (const step of script) {
      // What was done together is done together again: nothing happens in between.
      if (step.at !== before?.at || step.turn !== before.turn) this.reach(step);
      this.perform(step.act);
      before = step;
    }
    if (this.cluster.now < this.end) this.advance(this.end);
  }

  private reach({ at, turn }: Step): void {
    if (turn === undefined) return this.advance(at);
    if (this.cluster.now < at) this.advance(at - 1);
    while ((this.cluster.now < at ? 0 : this.ranNow) < turn && this.runNext(at)) {
      // Only so many events of this microsecond.
    }
    this.cluster.kernel.passTo(at);
    this.isMidway = true;
  }

  private perform(act: Act): void {
    const { now } = this.cluster;
    this.steps.push({ at: now, ...(this.isMidway && { turn: this.ranNow }), act });
    if (act.kind === 'command') this.commands++;
    this.hand.perform(act);
    this.hand.deliver();
  }

  // ---- the phase in which all must come to rest

  /** All in order again. */
  heal(): void {
    for (const fault of healing(this.cluster)) this.hand.fault(fault);
  }

  /** Waits until nothing is left to be done, and stays so. Returns whether there is a swarm to ask more of: not where no majority can be had. */
  settle(): boolean {
    const begin = this.cluster.now;
    const until = begin + SETTLE[this.timing]!;
    let restSince: Micros | null = null;
    let trouble: Violation | null = null;
    while (this.cluster.now < until) {
      this.advance(this.cluster.now + SECOND);
      trouble = this.unsettled();
      restSince = trouble ? null : (restSince ?? this.cluster.now);
      if (restSince !== null && this.hasRestedSince(restSince)) break;
      if ((this.cluster.now - begin) % (20 * SECOND) === 0) this.tidy();
    }
    if (trouble && !this.leader() && strandedManager(this.cluster)) return false;
    if (trouble)
      throw new Violation(
        trouble.invariant,
        `${SETTLE[this.timing]! / SECOND} s after everything was mended: ${trouble.message}`,
      );
    this.invariants.compare();
    return true;
  }

  /** Flooded gossip may take longer than a rest lasts: what it owed when the rest began is waited for. */
  private hasRestedSince(moment: Micros): boolean {
    if (this.cluster.now - moment < REST) return false;
    return isRaftProfile(this.profile) || !this.networkRest.hasDoubtsFrom(moment);
  }

  /** Locked machines get their keys; those in no swarm, or in one that has removed them, join; nodes that no machine is any more are removed. */
  tidy(): void {
    if (isRaftProfile(this.profile)) return;
    const managers = this.cluster.machines.filter(({ swarm }) => swarm.manager !== null);
    for (const machine of this.cluster.machines) {
      const { localState, identity, renewalFailures } = machine.swarm.state;
      const unlocking = unlock(machine);
      if (unlocking) this.hand.command(machine.name, unlocking);
      if (renewalFailures >= LONG_BACKOFF) this.hand.fault({ kind: 'daemon-restart', machine: machine.name });
      const isForsaken = identity !== null && !this.history.tables.node.has(identity.nodeId);
      if (isForsaken && machine.swarm.manager && managers.length === 1) this.promoteAnother();
      else if (isForsaken || this.isLost(machine))
        this.hand.command(machine.name, { op: 'swarm leave', machine: machine.name, force: true });
      if (localState === 'inactive' && managers[0])
        this.hand.command(machine.name, joinBy(machine, managers[0], 'Worker'));
    }
    // Two managers that are demoted at once each pass as not the last one.
    if (![...this.history.tables.node.values()].some(({ spec }) => spec.desiredRole === 'manager'))
      this.promoteAnother();
    for (const { id, role, spec, status } of staleNodes(this)) {
      if (spec.desiredRole === 'manager') this.onManager({ op: 'node update', node: id, change: { role: 'worker' } });
      // One that was promoted, and went before it was a member of the raft group, cannot be demoted, but removed.
      if (role !== spec.desiredRole || status.state !== 'ready')
        this.onManager({ op: 'node rm', node: id, force: true });
    }
  }

  /** The last manager was removed: it goes on, but cannot leave before there is another. */
  private promoteAnother(): void {
    const heir = [...this.history.tables.node.values()].find(({ status }) => status.state === 'ready');
    if (heir) this.onManager({ op: 'node update', node: heir.id, change: { role: 'manager' } });
  }

  /** It was away while all managers that it knows were replaced: nobody is left to tell it who they are now. */
  private isLost({ swarm }: Machine): boolean {
    const { identity } = swarm.state;
    if (!identity || this.history.tables.node.get(identity.nodeId)?.status.state === 'ready') return false;
    const leader = this.leader()?.swarm.manager;
    const managers = new Set(leader?.raftNode.members().map(({ nodeId }) => nodeId));
    return leader !== undefined && !identity.managers.some(({ nodeId }) => managers.has(nodeId));
  }

  /** What is still not as it should be, or null. */
  private unsettled(): Violation | null {
    const networks = this.networkRest.look();
    if (isRaftProfile(this.profile)) return raftUnrest(this.cluster);
    return raftUnrest(this.cluster) ?? unrest(this.cluster, this.history) ?? this.notMissedYet() ?? networks;
  }

  /** With long heartbeats a node that no machine is any more counts as ready for longer than a rest lasts. */
  private notMissedYet(): Violation | null {
    const node = staleNodes(this).find(({ status }) => status.state === 'ready');
    return node ? new Violation('nodes come to rest', `${node.description?.hostname} is gone, and still ready`) : null;
  }

  /** At rest: asks what has known answers, then removes everything. */
  conclude(): void {
    if (isRaftProfile(this.profile)) return;
    if (this.profile === 'settings') this.restoreDefaults();
    if (this.meetsDisaster) probeRecovery(this);
    this.addresses.checkNetworks();
    this.addresses.checkWire();
    this.checkBooks();
    probeMesh(this);
    probeNames(this);
    if (this.hasSetPieces) this.playSetPieces();
    probeLeaving(this);
    if (this.profile === 'services') probeLists(this);
    clear(this);
    if (this.profile === 'services') {
      probeLogs(this);
      clear(this);
      probePace(this);
      clear(this);
      probeRefusals(this);
      probeNodeChanges(this);
    }
    if (this.profile === 'crowded') {
      probeVolumes(this);
      probeTemplates(this);
      probePlaces(this);
      clear(this);
      probeEnforcement(this);
      clear(this);
    }
    if (this.profile === 'network') {
      probeOtherIngress(this);
      clear(this);
    }
    if (this.profile === 'failures') {
      visitCorners(this);
      clear(this);
      joinWithOldToken(this);
    }
    if (this.profile === 'roles') probeRoleChanges(this);
    if (this.changesMembers) probeMembers(this);
    const { now } = this.cluster;
    if (this.waitsForRenewal) probeRenewal(this);
    if (this.waitsForADay) probeAbsence(this);
    this.waited = this.cluster.now - now;
    this.invariants.compare();
  }

  /** Scenes with services of their own, the same whatever the seed. */
  private playSetPieces(): void {
    probeSpread(this, null);
    probeSpread(this, 'node.labels.zone');
    bringAboutRarities(this);
    probeSuccession(this);
  }

  /** Probes restart daemons, and count on their coming back by themselves and in the usual time. */
  private restoreDefaults(): void {
    this.onManager({ op: 'swarm set', part: 'EncryptionConfig', fields: { AutoLockManagers: false } });
    this.advance(this.cluster.now + SECOND);
    this.onManager({ op: 'swarm set', part: 'Dispatcher', fields: { HeartbeatPeriod: 0 } });
    this.advance(this.cluster.now + SECOND);
  }

  /** The allocator has in its books what it is writing, before anybody has committed it: then another look follows. */
  private checkBooks(): void {
    let wrong = wrongBooks(this);
    for (let looks = 1; wrong && looks < 10; looks++) {
      this.advance(this.cluster.now + 7_000);
      wrong = wrongBooks(this);
    }
    if (wrong) throw wrong;
  }

  /** The machine of a leader at work. */
  leader(): Machine | undefined {
    return this.cluster.machines.find(({ swarm }) => swarm.manager?.isLeading);
  }

  /** Asks the leader's own machine. */
  onManager(command: Command): void {
    const leader = this.leader();
    if (leader) this.hand.command(leader.name, command);
  }

  /** The leader's allocator's own books, in the words of `AddressChecker.books`. */
  allocatorBooks(): string[] | null {
    const manager = this.leader()?.swarm.manager;
    return manager ? booksOf(manager) : null;
  }

  // ---- time

  /** The world stands between two events of one microsecond. */
  private isMidway = false;
  private ranNow = 0;

  /** Runs to `until`, or until right after the event that makes `stop` true. Conversations go on as they are answered. */
  advance(until: Micros, stop?: () => boolean): void {
    const { kernel } = this.cluster;
    for (;;) {
      // Some users take their time between two requests.
      const next = Math.min(until, Math.max(this.hand.due, this.cluster.now));
      while (!stop?.() && this.runNext(next)) {
        // The checkers look after every event.
      }
      this.isMidway = stop?.() ?? false;
      if (!this.isMidway) kernel.passTo(next);
      this.hand.deliver();
      if (!this.isMidway) this.hand.goOn();
      if (this.isMidway || next >= until) break;
    }
    this.cluster.takeEvents();
  }

  private runNext(until: Micros): boolean {
    if (this.profile === 'elections') sendEntriesOneByOne(this.cluster);
    const { now } = this.cluster;
    if (this.progress) {
      this.progress[0] = this.cluster.nextEventAt ?? now;
      this.progress[1] = this.cluster.executed + 1;
    }
    if (!this.cluster.kernel.runNext(until)) return false;
    this.ranNow = this.cluster.now === now ? this.ranNow + 1 : 1;
    if (this.ranNow > MOST_AT_ONCE)
      throw new Violation('S13 events end', `time stands still, for ${MOST_AT_ONCE} events`);
    this.hand.deliver();
    this.invariants.observe();
    return true;
  }
}

/** One leader, and every member has what it has: who was removed before it had begun is told by nobody. */
function raftUnrest({ machines }: Cluster): Violation | null {
  const leaders = machines.filter(({ swarm }) => swarm.manager?.isLeading);
  if (leaders.length !== 1) return new Violation('converges', `${leaders.length} leaders`);
  const { log, configuration } = leaders[0]!.swarm.manager!.raftNode.raft.state;
  const { applied } = log;
  for (const { name, swarm } of machines) {
    const raft = swarm.manager?.raftNode.raft;
    const own = raft && configuration.members.has(raft.config.id) ? raft.state.log.applied : applied;
    if (own < applied - 3) return new Violation('converges', `${name} has applied ${own} of ${applied}`);
  }
  return null;
}
