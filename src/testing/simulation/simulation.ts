/**
 * One seeded run. First a random swarm gets random commands and faults, with checkers after every event (safety). Then
 * all faults are cleared, and it must converge in bounded time, pass the probes, and leave nothing behind when
 * everything is removed (liveness). The same seed gives the same run, and so does replaying its steps.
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
  /** Excludes probes that only wait for hours. They cost almost nothing and would inflate the reported speed. */
  virtualSeconds: number;
  events: number;
  faults: number;
  commands: number;
  requests: number;
  answers: number;
  elections: number;
  hash: string;
  /** The steps before the healing phase, which are enough to reproduce the run. */
  steps: readonly Step[];
  /** The scenario. With `inputs` it forms a session that the page can replay. */
  start: Start;
  inputs: readonly RecordedInput[];
  /** The run's final position. The next field is its position at the last input. */
  end: RunPosition;
  lastInput: RunPosition;
}

const SECOND = 1_000_000;
/**
 * The time to converge after the last fault is cleared. It covers elections, the grace period of unknown nodes, updates
 * and delays.
 */
const SETTLE: Readonly<Record<string, Micros>> = { docker: 240 * SECOND, paper: 40 * SECOND };
/** A swarm counts as converged once it has stayed so for this long. */
const REST: Micros = 15 * SECOND;
/** The part of a run's duration that is reserved for convergence, probes and teardown. */
const EPILOGUE: Readonly<Record<string, Micros>> = { docker: 150 * SECOND, paper: 40 * SECOND };
/** Faults accumulate until nothing works and nothing is tested, so long runs clear them all at this interval. */
const STRETCH: Micros = 450 * SECOND;
/** After this many failed renewals a node may back off for up to an hour, so its operator restarts it. */
const LONG_BACKOFF = 6;
/** If a leader can be elected at all, that happens within this time. */
const PATIENCE: Readonly<Record<string, Micros>> = { docker: 45 * SECOND, paper: 1.5 * SECOND };

/** More events than this in one microsecond indicate an endless loop. */
const MOST_AT_ONCE = 250_000;

/** The invariant name that is reported when an assertion inside the engine fails. */
export const ENGINE_ASSERTION = 'engine assertion';

/** Runs a seed. A `script` replaces the randomly generated steps. */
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

/** Each profile's shares of faults and commands (the rest is traffic), and its longest pause between steps. */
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

/** The command weights of the profiles that do not use the default mix. */
const DRAWS: Partial<Readonly<Record<FaultProfile, typeof SERVICE_DRAWS>>> = {
  services: SERVICE_DRAWS,
  network: NETWORK_DRAWS,
  failures: FAILURE_DRAWS,
  crowded: CROWDED_DRAWS,
  roles: ROLE_DRAWS,
  settings: SETTINGS_DRAWS,
};

export class Run implements RunContext {
  readonly cluster: Cluster;
  readonly hand: Hand;
  readonly steps: Step[] = [];
  commands = 0;
  elections = 0;
  /** The virtual time spent in probes that wait for hours. */
  waited: Micros = 0;
  private readonly profile: FaultProfile;
  private readonly timing: string;
  private readonly progress: Float64Array | undefined;
  /** In every fourth seed. */
  private readonly hasWrongClocks: boolean;
  /** In the smallest swarms of `settings`. It takes most of a virtual hour. */
  private readonly waitsForRenewal: boolean;
  /** In every other one of those. */
  private readonly waitsForADay: boolean;
  /** In every other seed of `roles` and `failures`. */
  private readonly meetsDisaster: boolean;
  /** In the other seeds of `roles`. */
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

  onEvent(listener: (event: TraceEvent) => void): () => void {
    this.listeners.push(listener);
    return () => {
      this.listeners = this.listeners.filter((other) => other !== listener);
    };
  }

  // ---- the phase in which anything may happen

  /** Generates and performs random steps. */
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
      // Users sometimes issue several commands at once.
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

  /** Performs the steps of a script. */
  play(script: readonly Step[]): void {
    let before: Step | null = null;
    for (const step of script) {
      // Steps that were simultaneous replay with no event in between.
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

  heal(): void {
    for (const fault of healing(this.cluster)) this.hand.fault(fault);
  }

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

  /** Flooded gossip may lag for longer than the stable period, so differences from its start are waited for. */
  private hasRestedSince(moment: Micros): boolean {
    if (this.cluster.now - moment < REST) return false;
    return isRaftProfile(this.profile) || !this.networkRest.hasDoubtsFrom(moment);
  }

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
    // Two managers that are demoted at once both pass the last-manager check.
    if (![...this.history.tables.node.values()].some(({ spec }) => spec.desiredRole === 'manager'))
      this.promoteAnother();
    for (const { id, role, spec, status } of staleNodes(this)) {
      if (spec.desiredRole === 'manager') this.onManager({ op: 'node update', node: id, change: { role: 'worker' } });
      // A node that was promoted but left before it joined the Raft group cannot be demoted, only removed.
      if (role !== spec.desiredRole || status.state !== 'ready')
        this.onManager({ op: 'node rm', node: id, force: true });
    }
  }

  /**
   * Promotes a node after the last manager was removed. That manager keeps running and cannot leave until there is
   * another.
   */
  private promoteAnother(): void {
    const heir = [...this.history.tables.node.values()].find(({ status }) => status.state === 'ready');
    if (heir) this.onManager({ op: 'node update', node: heir.id, change: { role: 'manager' } });
  }

  /**
   * Returns true if all managers that a node knows were replaced while it was away, so that it cannot find the current
   * ones.
   */
  private isLost({ swarm }: Machine): boolean {
    const { identity } = swarm.state;
    if (!identity || this.history.tables.node.get(identity.nodeId)?.status.state === 'ready') return false;
    const leader = this.leader()?.swarm.manager;
    const managers = new Set(leader?.raftNode.members().map(({ nodeId }) => nodeId));
    return leader !== undefined && !identity.managers.some(({ nodeId }) => managers.has(nodeId));
  }

  /** Returns the first reason why the swarm has not converged, or null. */
  private unsettled(): Violation | null {
    const networks = this.networkRest.look();
    if (isRaftProfile(this.profile)) return raftUnrest(this.cluster);
    return raftUnrest(this.cluster) ?? unrest(this.cluster, this.history) ?? this.notMissedYet() ?? networks;
  }

  /** With a long heartbeat period, a node without a machine stays ready for longer than the stable period. */
  private notMissedYet(): Violation | null {
    const node = staleNodes(this).find(({ status }) => status.state === 'ready');
    return node ? new Violation('nodes come to rest', `${node.description?.hostname} is gone, and still ready`) : null;
  }

  /** Runs the probes on the converged swarm, then removes everything. */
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

  /** Runs the probes that create their own services and are the same for every seed. */
  private playSetPieces(): void {
    probeSpread(this, null);
    probeSpread(this, 'node.labels.zone');
    bringAboutRarities(this);
    probeSuccession(this);
  }

  /** Probes restart daemons and expect them to return unlocked and with the default heartbeat. */
  private restoreDefaults(): void {
    this.onManager({ op: 'swarm set', part: 'EncryptionConfig', fields: { AutoLockManagers: false } });
    this.advance(this.cluster.now + SECOND);
    this.onManager({ op: 'swarm set', part: 'Dispatcher', fields: { HeartbeatPeriod: 0 } });
    this.advance(this.cluster.now + SECOND);
  }

  /** The allocator's state includes writes that are not committed yet, so a mismatch is checked again. */
  private checkBooks(): void {
    let wrong = wrongBooks(this);
    for (let looks = 1; wrong && looks < 10; looks++) {
      this.advance(this.cluster.now + 7_000);
      wrong = wrongBooks(this);
    }
    if (wrong) throw wrong;
  }

  leader(): Machine | undefined {
    return this.cluster.machines.find(({ swarm }) => swarm.manager?.isLeading);
  }

  onManager(command: Command): void {
    const leader = this.leader();
    if (leader) this.hand.command(leader.name, command);
  }

  allocatorBooks(): string[] | null {
    const manager = this.leader()?.swarm.manager;
    return manager ? booksOf(manager) : null;
  }

  // ---- time

  /** True if the run has stopped between two events of the same microsecond. */
  private isMidway = false;
  private ranNow = 0;

  /** Commands continue as their responses arrive. */
  advance(until: Micros, stop?: () => boolean): void {
    const { kernel } = this.cluster;
    for (;;) {
      // Stop early if a delayed request is due.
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

/**
 * Requires one leader, with every member caught up. A node that was removed before it started is never notified, and is
 * skipped.
 */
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
