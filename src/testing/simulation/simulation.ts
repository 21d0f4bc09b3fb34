/**
 * One seeded run. First a random swarm gets random commands and faults, with checkers after every event (safety). Then
 * all faults are cleared, and it must converge in bounded time, pass the probes, and leave nothing behind when
 * everything is removed (liveness). The same seed gives the same run, and so does replaying its steps.
 */

import type { Cluster } from '../../engine/cluster.ts';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { stopGrowing } from '../../engine/kernel/trace.ts';
import type { Machine } from '../../engine/machine.ts';
import { createCluster } from '../../images/clusters.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import { isRaftMove } from '../../protocol/faults.ts';
import type { Start } from '../../protocol/start.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import { type AddressChecker, allocationsOf } from '../invariants/address-checker.ts';
import type { CommittedHistory } from '../invariants/committed-history.ts';
import { checkConvergence } from '../invariants/convergence-checker.ts';
import { Invariants } from '../invariants/invariants.ts';
import { NarrationChecker } from '../invariants/narration/narration-checker.ts';
import { NetworkConvergenceChecker } from '../invariants/network-checker.ts';
import type { PacketChecker } from '../invariants/packet-checker.ts';
import { Violation } from '../invariants/violation.ts';
import type { Command } from './commands.ts';
import { Driver, type RunPosition } from './driver.ts';
import {
  drawCommand,
  FAILURE_DRAWS,
  type GeneratorContext,
  joinBy,
  NETWORK_DRAWS,
  ROLE_DRAWS,
  SERVICE_DRAWS,
  staleNodes,
} from './generators/random-command.ts';
import { EXHAUSTION_DRAWS } from './generators/random-exhaustion.ts';
import { drawFault, drawPartition, healingFaults } from './generators/random-fault.ts';
import { PROGRAM_DRAWS } from './generators/random-program.ts';
import { drawMachineChange, SETTINGS_DRAWS, unlock } from './generators/random-settings.ts';
import { drawRequest } from './generators/random-traffic.ts';
import {
  type FaultProfile,
  hasFixedProbes,
  isRaftProfile,
  type RaftProfile,
  type SimulationOptions,
  sendsSingleEntries,
  startOf,
  timingOf,
} from './options.ts';
import { probeLists, probeNodeChanges, probeRefusals } from './probes/api-probes.ts';
import { probeAbsence, probeRenewal, probeRoleChanges } from './probes/certificate-probes.ts';
import { joinWithOldToken, probeEdgeCases } from './probes/edge-case-probes.ts';
import { probeEnforcement } from './probes/enforcement-probes.ts';
import { probeOtherIngress } from './probes/ingress-probes.ts';
import { probeLogs } from './probes/log-probes.ts';
import { probeMembers } from './probes/membership-probes.ts';
import { probeRareCases } from './probes/rare-case-probes.ts';
import { probeRecovery } from './probes/recovery-probes.ts';
import { probeAttachments, probeTemplates } from './probes/secret-probes.ts';
import { probeLeaderChange, probeLeaving, probeMesh, probeNames, probeSpread } from './probes/steady-state-probes.ts';
import { allocatorMismatch, tearDown } from './probes/teardown.ts';
import { probeTiming } from './probes/timing-probes.ts';
import { probeVolumes } from './probes/volume-probes.ts';
import type { RunContext } from './run-context.ts';
import type { Act, Step } from './step.ts';
import { stressCalmly } from './stress/calm-stress.ts';
import { sendEntriesOneByOne, stressElections } from './stress/election-stress.ts';
import { stressByHand } from './stress/hand-stress.ts';
import { stressMembership } from './stress/membership-stress.ts';
import { stressRaces } from './stress/race-stress.ts';
import { type StressContext, strandedManager } from './stress/stress-context.ts';

export {
  type FaultProfile,
  optionsOfSeed,
  PROFILES,
  ROTATING_PROFILES,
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
  /** Elections that were won. */
  leaders: number;
  /** How often a member replaced entries that conflicted with its leader's. */
  overwrites: number;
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
const STABLE_PERIOD: Micros = 15 * SECOND;
/** The part of a run's duration that is reserved for convergence, probes and teardown. */
const EPILOGUE: Readonly<Record<string, Micros>> = { docker: 150 * SECOND, paper: 40 * SECOND };
/** Faults accumulate until nothing works and nothing is tested, so long runs clear them all at this interval. */
const HEAL_INTERVAL: Micros = 450 * SECOND;
/** After this many failed renewals a node may back off for up to an hour, so its operator restarts it. */
const LONG_BACKOFF = 6;
/** If a leader can be elected at all, that happens within this time. */
const ELECTION_WAIT: Readonly<Record<string, Micros>> = { docker: 45 * SECOND, paper: 1.5 * SECOND };

/** More events than this in one microsecond indicate an endless loop. */
const MAX_EVENTS_PER_MICROSECOND = 250_000;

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
    faults: run?.driver.faults ?? 0,
    commands: run?.commands ?? 0,
    requests: run?.driver.requests ?? 0,
    answers: run?.driver.answers ?? 0,
    elections: run?.elections ?? 0,
    leaders: run?.leaders ?? 0,
    overwrites: run?.overwrites ?? 0,
    hash: run?.cluster.eventHash ?? '',
    steps: run?.steps ?? [],
    start: startOf(options),
    inputs: run?.driver.inputs ?? [],
    end: positionOf(run?.cluster),
    lastInput: run?.driver.lastInput ?? positionOf(undefined),
  };
}

function positionOf(cluster: Cluster | undefined): RunPosition {
  return { at: cluster?.now ?? 0, executed: cluster?.executed ?? 0, hash: cluster?.eventHash ?? '' };
}

const STRESS_TESTS: Readonly<Record<RaftProfile, (context: StressContext, end: Micros, electionWait: Micros) => void>> =
  {
    elections: stressElections,
    members: stressMembership,
    races: stressRaces,
    calm: stressCalmly,
    'by-hand': stressByHand,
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
  programs: { faults: 0.25, commands: 0.4, pause: 6 * SECOND },
  elections: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
  members: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
  races: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
  'by-hand': { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
  calm: { faults: 0.6, commands: 0.4, pause: 12 * SECOND },
};

/** The command weights of the profiles that do not use the default mix. */
const DRAWS: Partial<Readonly<Record<FaultProfile, typeof SERVICE_DRAWS>>> = {
  services: SERVICE_DRAWS,
  network: NETWORK_DRAWS,
  failures: FAILURE_DRAWS,
  crowded: EXHAUSTION_DRAWS,
  roles: ROLE_DRAWS,
  settings: SETTINGS_DRAWS,
  programs: PROGRAM_DRAWS,
};

export class Run implements RunContext {
  readonly cluster: Cluster;
  readonly driver: Driver;
  readonly steps: Step[] = [];
  commands = 0;
  elections = 0;
  leaders = 0;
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
  private readonly testsRecovery: boolean;
  /** In the other seeds of `roles`. */
  private readonly changesMembers: boolean;
  private readonly hasFixedProbes: boolean;
  private readonly sendsSingleEntries: boolean;
  private readonly end: Micros;
  private readonly rng: Random;
  private readonly invariants: Invariants;
  private readonly narration: NarrationChecker;
  private readonly context: GeneratorContext;
  private readonly networkConvergence: NetworkConvergenceChecker;
  private listeners: ((event: TraceEvent) => void)[] = [];

  constructor(options: SimulationOptions) {
    this.profile = options.profile ?? 'mixed';
    this.progress = options.progress;
    this.hasWrongClocks = this.profile === 'mixed' && options.seed % 4 === 0;
    this.waitsForRenewal =
      this.profile === 'settings' && options.managers + options.workers === 2 && !options.skipsLongWaits;
    this.waitsForADay = this.waitsForRenewal && options.seed % 4 === 3;
    this.testsRecovery = (this.profile === 'roles' || this.profile === 'failures') && options.seed % 2 === 0;
    this.changesMembers = this.profile === 'roles' && !this.testsRecovery;
    this.hasFixedProbes = hasFixedProbes(options);
    this.sendsSingleEntries = sendsSingleEntries(options);
    this.timing = timingOf(options.seed, this.profile);
    this.end = options.minutes * 60 * SECOND - EPILOGUE[this.timing]!;
    this.rng = new Random(seedStream(options.seed, 'simulation'));
    this.cluster = createCluster(startOf(options));
    stopGrowing(this.cluster.kernel.state.trace);
    this.invariants = new Invariants(this.cluster, { ...options, raftOnly: isRaftProfile(options.profile) });
    this.narration = new NarrationChecker(this.cluster);
    this.driver = new Driver(this.cluster, this.invariants);
    this.networkConvergence = new NetworkConvergenceChecker(this.cluster, this.history);
    this.context = { cluster: this.cluster, history: this.history, rng: this.rng, next: 1 };
    this.cluster.kernel.onEventOf('raft.election.started', () => this.elections++);
    this.cluster.kernel.onEventOf('raft.leader', () => this.leaders++);
    this.cluster.kernel.onEvent((event) => {
      for (const listener of this.listeners) listener(event);
    });
    this.invariants.observe();
  }

  get history(): CommittedHistory {
    return this.invariants.history;
  }

  get overwrites(): number {
    return this.invariants.raft.overwrites;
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
    if (isRaftProfile(this.profile)) return this.stress(this.profile);
    let healedAt = 0;
    while (this.cluster.now < this.end) {
      if (this.cluster.now - healedAt > HEAL_INTERVAL) {
        healedAt = this.cluster.now;
        for (const fault of healingFaults(this.cluster)) this.perform({ kind: 'fault', fault });
      }
      this.advance(Math.min(this.end, this.cluster.now + this.rng.between(100_000, TEMPO[this.profile].pause)));
      for (const act of this.drawActs()) this.perform(act);
    }
  }

  private drawActs(): Act[] {
    const { rng, context, profile } = this;
    const { faults, commands } = TEMPO[profile];
    const roll = rng.float();
    if (profile === 'settings' && roll < faults / 2) return [drawMachineChange(context)];
    if (roll < faults)
      return rng.chance(0.03) ? drawPartition(this.cluster, rng) : [drawFault(this.cluster, rng, this.hasWrongClocks)];
    if (roll < faults + commands) {
      // Users sometimes issue several commands at once.
      const count = rng.chance(0.15) ? rng.between(2, 4) : 1;
      return Array.from({ length: count }, () => drawCommand(context, DRAWS[profile]));
    }
    return Array.from({ length: rng.between(1, 4) }, () => drawRequest(context)).filter((act) => act !== null);
  }

  private stress(profile: RaftProfile): void {
    STRESS_TESTS[profile](this.stressContext(), this.end, ELECTION_WAIT[this.timing]!);
  }

  stressContext(): StressContext {
    return {
      cluster: this.cluster,
      rng: this.rng,
      advance: (until, stop) => this.advance(until, stop),
      fault: (fault) => this.perform({ kind: 'fault', fault }),
      command: () => this.perform(drawCommand(this.context)),
      ask: (host, command) => this.perform({ kind: 'command', host, command }),
    };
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
    this.driver.perform(act);
    this.driver.deliver();
    // A move changes a member's state without an event.
    if (act.kind === 'fault' && isRaftMove(act.fault)) this.invariants.observe();
  }

  // ---- the phase in which all must come to rest

  heal(): void {
    for (const fault of healingFaults(this.cluster)) this.driver.fault(fault);
  }

  settle(): boolean {
    const begin = this.cluster.now;
    const until = begin + SETTLE[this.timing]!;
    let stableSince: Micros | null = null;
    let violation: Violation | null = null;
    while (this.cluster.now < until) {
      this.advance(this.cluster.now + SECOND);
      violation = this.unsettled();
      stableSince = violation ? null : (stableSince ?? this.cluster.now);
      if (stableSince !== null && this.isStableSince(stableSince)) break;
      if ((this.cluster.now - begin) % (20 * SECOND) === 0) this.tidy();
    }
    if (violation && !this.leader() && strandedManager(this.cluster)) return false;
    if (violation)
      throw new Violation(
        violation.invariant,
        `${SETTLE[this.timing]! / SECOND} s after everything was mended: ${violation.message}`,
      );
    this.invariants.compare();
    return true;
  }

  /** Flooded gossip may lag for longer than the stable period, so differences from its start are waited for. */
  private isStableSince(time: Micros): boolean {
    if (this.cluster.now - time < STABLE_PERIOD) return false;
    return isRaftProfile(this.profile) || !this.networkConvergence.hasOpenDifferenceFrom(time);
  }

  tidy(): void {
    if (isRaftProfile(this.profile)) return;
    const managers = this.cluster.machines.filter(({ swarm }) => swarm.manager !== null);
    for (const machine of this.cluster.machines) {
      const { localState, identity, renewalFailures } = machine.swarm.state;
      const unlocking = unlock(machine);
      if (unlocking) this.driver.command(machine.name, unlocking);
      if (renewalFailures >= LONG_BACKOFF) this.driver.fault({ kind: 'daemon-restart', machine: machine.name });
      const isRemoved = identity !== null && !this.history.tables.node.has(identity.nodeId);
      if (isRemoved && machine.swarm.manager && managers.length === 1) this.promoteAnother();
      else if (isRemoved || this.isLost(machine))
        this.driver.command(machine.name, { op: 'swarm leave', machine: machine.name, force: true });
      if (localState === 'inactive' && managers[0])
        this.driver.command(machine.name, joinBy(machine, managers[0], 'Worker'));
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
    const successor = [...this.history.tables.node.values()].find(({ status }) => status.state === 'ready');
    if (successor) this.onManager({ op: 'node update', node: successor.id, change: { role: 'manager' } });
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
    const networks = this.networkConvergence.check();
    if (isRaftProfile(this.profile)) return checkRaftConvergence(this.cluster);
    return (
      checkRaftConvergence(this.cluster) ??
      checkConvergence(this.cluster, this.history) ??
      this.staleReadyNode() ??
      networks
    );
  }

  /** With a long heartbeat period, a node without a machine stays ready for longer than the stable period. */
  private staleReadyNode(): Violation | null {
    const node = staleNodes(this).find(({ status }) => status.state === 'ready');
    return node ? new Violation('nodes come to rest', `${node.description?.hostname} is gone, and still ready`) : null;
  }

  /** Runs the probes on the converged swarm, then removes everything. */
  conclude(): void {
    if (isRaftProfile(this.profile)) return;
    if (this.profile === 'settings') this.restoreDefaults();
    if (this.testsRecovery) probeRecovery(this);
    this.addresses.checkNetworks();
    this.addresses.checkContainers();
    this.checkAllocations();
    probeMesh(this);
    probeNames(this);
    if (this.hasFixedProbes) this.runFixedProbes();
    probeLeaving(this);
    if (this.profile === 'services') probeLists(this);
    tearDown(this);
    if (this.profile === 'services') {
      probeLogs(this);
      tearDown(this);
      probeTiming(this);
      tearDown(this);
      probeRefusals(this);
      probeNodeChanges(this);
    }
    if (this.profile === 'crowded') {
      probeVolumes(this);
      probeTemplates(this);
      probeAttachments(this);
      tearDown(this);
      probeEnforcement(this);
      tearDown(this);
    }
    if (this.profile === 'network') {
      probeOtherIngress(this);
      tearDown(this);
    }
    if (this.profile === 'failures') {
      probeEdgeCases(this);
      tearDown(this);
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
  private runFixedProbes(): void {
    probeSpread(this, null);
    probeSpread(this, 'node.labels.zone');
    probeRareCases(this);
    probeLeaderChange(this);
  }

  /** Probes restart daemons and expect them to return unlocked and with the default heartbeat. */
  private restoreDefaults(): void {
    this.onManager({ op: 'swarm set', part: 'EncryptionConfig', fields: { AutoLockManagers: false } });
    this.advance(this.cluster.now + SECOND);
    this.onManager({ op: 'swarm set', part: 'Dispatcher', fields: { HeartbeatPeriod: 0 } });
    this.advance(this.cluster.now + SECOND);
  }

  /** The allocator's state includes writes that are not committed yet, so a mismatch is checked again. */
  private checkAllocations(): void {
    let wrong = allocatorMismatch(this);
    for (let looks = 1; wrong && looks < 10; looks++) {
      this.advance(this.cluster.now + 7_000);
      wrong = allocatorMismatch(this);
    }
    if (wrong) throw wrong;
  }

  leader(): Machine | undefined {
    return this.cluster.machines.find(({ swarm }) => swarm.manager?.isLeading);
  }

  onManager(command: Command): void {
    const leader = this.leader();
    if (leader) this.driver.command(leader.name, command);
  }

  leaderAllocations(): string[] | null {
    const manager = this.leader()?.swarm.manager;
    return manager ? allocationsOf(manager) : null;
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
      const next = Math.min(until, Math.max(this.driver.due, this.cluster.now));
      while (!stop?.() && this.runNext(next)) {
        // The checkers look after every event.
      }
      this.isMidway = stop?.() ?? false;
      if (!this.isMidway) kernel.passTo(next);
      this.driver.deliver();
      if (!this.isMidway) this.driver.sendDue();
      if (this.isMidway || next >= until) break;
    }
    this.cluster.takeEvents();
  }

  private runNext(until: Micros): boolean {
    if (this.sendsSingleEntries) sendEntriesOneByOne(this.cluster);
    const { now } = this.cluster;
    if (this.progress) {
      this.progress[0] = this.cluster.nextEventAt ?? now;
      this.progress[1] = this.cluster.executed + 1;
    }
    if (!this.cluster.kernel.runNext(until)) return false;
    this.ranNow = this.cluster.now === now ? this.ranNow + 1 : 1;
    if (this.ranNow > MAX_EVENTS_PER_MICROSECOND)
      throw new Violation('S13 events end', `time stands still, for ${MAX_EVENTS_PER_MICROSECOND} events`);
    this.driver.deliver();
    this.invariants.observe();
    this.narration.observe();
    return true;
  }
}

/**
 * Requires one leader, with every member caught up. A node that was removed before it started is never notified, and is
 * skipped.
 */
function checkRaftConvergence({ machines }: Cluster): Violation | null {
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
