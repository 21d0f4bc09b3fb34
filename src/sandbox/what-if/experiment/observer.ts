/**
 * Follows a copy until it is at rest, and takes the measures of a run. It is at rest when all has been well for a few
 * seconds, or when nothing new has happened for longer than any of its timers could explain.
 */
import type { Micros, TraceEvent } from '../../../protocol/events.ts';
import type { Setting } from '../../../protocol/settings.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { type Figures, isPaused, type Run } from '../../../protocol/what-if.ts';
import { SECOND, type Trial } from '../../copy/trial.ts';
import { type Condition, conditionOf } from './condition.ts';
import { type Offering, offeringOf } from './withdrawals.ts';

export interface ObserverOptions {
  /** The copy is followed for at least this long. */
  least?: Micros;
  /** Waits for `ALARM_WINDOW` if nothing goes wrong at once. */
  expectsHarm?: boolean;
  /** The names of the services that may lack tasks. */
  ignored?: readonly string[];
  /** Also waits for the clients' requests to succeed again. */
  countsRequests?: boolean;
  /** Ends soon after a new leader is elected, and measures only the time without one. */
  isElection?: boolean;
}

/** The cluster is assessed after each step with an event that matters. Times come from the events. */
const STEP: Micros = SECOND / 10;
const MATTERS =
  /^(input|machine|daemon|swarm|manager|service|container|node)\.|^task\.(state|desired|left)|^raft\.(leader|stepped-down|member)/;

const QUIET: Micros = 5 * SECOND;
const AFTER_ELECTION: Micros = SECOND;
/** This covers several rounds of an election, a slow start, and an agent's longest backoff. */
const PATIENCE: Micros = 60 * SECOND;
/** Without a quorum, only a manager that is still starting can change anything. */
const PATIENCE_WITHOUT_QUORUM: Micros = 30 * SECOND;
/** A slow link or disk may harm nothing at first. False alarms count for this long, whatever the length of a run. */
const ALARM_WINDOW: Micros = 60 * SECOND;
export const LONGEST_RUN: Micros = 900 * SECOND;

export class Observer {
  condition: Condition;
  /** As of the latest time with a leader, without which the services are not known. */
  offering: Offering | null = null;
  readonly #trial: Trial;
  readonly #options: ObserverOptions;
  readonly #began: Micros;
  readonly #first: Snapshot;
  readonly #absentBefore: ReadonlySet<string>;
  #snapshot: Snapshot;
  /** A crash loop returns to conditions that it has been in, so only a new one is progress. */
  readonly #seen = new Set<string>();
  #progressAt: Micros;
  /** When the cluster last became whole, and when the managers also knew of every failed node. Null while it is not so. */
  #wholeSince: Micros | null;
  #calmSince: Micros | null;
  #leaderlessSince: Micros | null;
  #leaderless: Micros = 0;
  /** The longest wait with a deadline that the engine has reported, such as a restart delay. */
  #longestWait: Micros = 0;
  /** The settings that have had a say. */
  readonly #settings = new Map<string, Setting>();
  readonly #failedBefore: number;
  #failed: number;
  #lastFailureAt: Micros;
  #firstReportAt: Micros | null = null;
  readonly #failedNodes = new Set<string>();
  readonly #markedDown = new Map<string, Micros>();
  #falseAlarms = 0;
  #wasShort = false;
  readonly #updated = new Set<string>();
  readonly #lost = new Map<string, number>();
  /** When each service was last seen to be short of tasks or updating. */
  readonly disturbedAt = new Map<string, Micros>();

  constructor(trial: Trial, options: ObserverOptions) {
    const { now } = trial.world;
    this.#trial = trial;
    this.#options = options;
    this.#began = this.#progressAt = this.#wholeSince = this.#calmSince = now;
    this.#lastFailureAt = Number.NEGATIVE_INFINITY;
    this.#failedBefore = this.#failed = trial.world.failedRequests;
    this.#leaderlessSince = null;
    this.#first = this.#snapshot = trial.world.snapshot();
    this.condition = conditionOf(this.#first);
    this.#absentBefore = new Set(this.condition.absent);
    trial.world.takeEvents();
    this.#assess(now);
  }

  /** True if there is a leader that knows of every failed node, and all tasks run. */
  get isCalm(): boolean {
    return this.#calmSince !== null;
  }

  /** `act` is called before each step, and returns true while the action has more to do. */
  async follow(act: () => boolean = () => false): Promise<void> {
    const { world } = this.#trial;
    for (let step = 1; ; step++) {
      const isActing = act();
      this.#note(world.takeEvents());
      if (isActing) this.#progressAt = world.now;
      this.#note(await this.#trial.step(STEP));
      if (step % (SECOND / STEP) !== 0) continue;
      if (world.failedRequests > this.#failed) [this.#failed, this.#lastFailureAt] = [world.failedRequests, world.now];
      if (world.now - this.#began >= LONGEST_RUN || (!isActing && this.#isOver())) return;
    }
  }

  #note(events: readonly TraceEvent[]): void {
    const relevant = events.filter(({ kind }) => MATTERS.test(kind));
    if (relevant.length === 0) return;
    this.#assess(relevant.at(-1)!.at, relevant.findLast(({ kind }) => /^(manager\.leader|input)\./.test(kind))?.at);
    for (const { kind, data, at } of relevant) {
      if (kind === 'node.state' && data.state === 'down' && data.hostname !== null) {
        if (!this.#markedDown.has(data.hostname)) this.#markedDown.set(data.hostname, at);
        const isAlive = !this.#failedNodes.has(data.hostname) && !this.#absentBefore.has(data.hostname);
        if (isAlive && at - this.#began <= ALARM_WINDOW) this.#falseAlarms++;
        this.#firstReportAt ??= at;
      } else if (kind === 'task.state' && ['failed', 'rejected'].includes(data.state)) this.#firstReportAt ??= at;
      else if (kind === 'container.started') {
        // A task in a slot that has had no new one is a step of an update.
        this.#noteProgress(data.name.replace(/\.\w+$/, ''), at);
        if (data.missing) this.#lost.set(data.missing.container, data.missing.count);
      }
    }
  }

  /** `at` is the time of the latest change, and `leaderAt` that of the latest one to the leader. */
  #assess(at: Micros, leaderAt = at): void {
    this.#snapshot = this.#trial.world.snapshot();
    const { waits = [], decisions = [] } = this.#snapshot;
    for (const { since, until } of waits) this.#longestWait = Math.max(this.#longestWait, (until ?? since) - since);
    for (const { setting } of [...waits, ...decisions.filter((decision) => decision.at >= this.#began)])
      if (setting) this.#settings.set(`${setting.name} ${setting.object}`, setting);
    this.condition = conditionOf(this.#snapshot, this.#options.ignored);
    const { leader, short, updating, absent, misjudged } = this.condition;
    for (const node of absent) if (!this.#absentBefore.has(node)) this.#failedNodes.add(node);
    for (const name of [...short.map(({ service }) => service), ...updating]) this.disturbedAt.set(name, at);
    this.#wasShort ||= short.length > 0;
    for (const name of updating) this.#updated.add(name);
    if (leader === null) this.#leaderlessSince ??= leaderAt;
    else {
      this.offering = offeringOf(this.#snapshot);
      this.#leaderless += leaderAt - (this.#leaderlessSince ?? leaderAt);
      this.#leaderlessSince = null;
    }
    const isWhole = leader !== null && short.length === 0 && updating.length === 0;
    this.#wholeSince = isWhole ? (this.#wholeSince ?? at) : null;
    this.#calmSince = isWhole && misjudged.length === 0 ? (this.#calmSince ?? at) : null;
    this.#noteProgress(JSON.stringify(this.condition), at);
  }

  #noteProgress(state: string, at: Micros): void {
    if (!this.#seen.has(state)) this.#progressAt = at;
    this.#seen.add(state);
  }

  #isOver(): boolean {
    const { now } = this.#trial.world;
    const { least = 0, expectsHarm, countsRequests, isElection } = this.#options;
    if (isElection && this.#leaderless > 0 && this.#leaderlessSince === null)
      return now - this.#began >= this.#leaderless + AFTER_ELECTION;
    const isUnharmed = this.#calmSince === this.#began || this.#falseAlarms > 0;
    if (now - this.#began < Math.max(least, isUnharmed && expectsHarm ? ALARM_WINDOW : 0)) return false;
    const idle = now - this.#progressAt;
    if (this.#calmSince !== null) {
      if (now - this.#calmSince < QUIET) return false;
      const isServing = !countsRequests || (!this.#areRequestsFailing && !isWaiting(this.#trial.world.snapshot()));
      return isServing || now - this.#calmSince >= PATIENCE;
    }
    if (!this.condition.hasQuorum) return idle >= PATIENCE_WITHOUT_QUORUM;
    if (idle < PATIENCE) return false;
    // A wait can begin without an event, as that for an overdue heartbeat does.
    this.#assess(now);
    return idle >= PATIENCE + this.#longestWait;
  }

  /** Clients ask their targets in turn, so one dead target fails a request only once in each round. */
  get #areRequestsFailing(): boolean {
    const rounds = loadsOf(this.#snapshot).map(({ targets, perSecond }) => (targets.length / perSecond) * SECOND);
    return this.#trial.world.now - this.#lastFailureAt < Math.max(QUIET, 2 * Math.max(...rounds));
  }

  /** The result so far. */
  get result(): Omit<Run, 'hit' | 'hitsLeader' | 'error'> {
    const [short] = this.condition.short;
    const update = this.#update;
    // A request can time out after the latest assessment.
    const failures = loadsOf(this.#trial.world.snapshot()).flatMap((load) => load.failures);
    return {
      figures: this.#figures,
      seconds: this.#secondsTo(this.#trial.world.now),
      settings: [...this.#settings.values()],
      failedNodes: [...this.#failedNodes],
      markedDown: [...this.#failedNodes].filter((node) => this.#markedDown.has(node)),
      requestsLostAt: [...new Set(failures.filter(({ lastAt }) => lastAt > this.#began).map(({ machine }) => machine))],
      disturbed: [...this.disturbedAt.keys()],
      wasShort: this.#wasShort,
      ...(short && { short }),
      ...(update && { update }),
    };
  }

  /** The state of the updates that have run. One that is paused speaks for all. */
  get #update(): string | undefined {
    const updated = this.#snapshot.services.filter(({ name }) => this.#updated.has(name));
    const states = updated.map(({ updateStatus }) => updateStatus?.state);
    return states.find(isPaused) ?? states[0];
  }

  get #figures(): Figures {
    const figures: Figures = {};
    // A node that is back before it is marked Down leaves nothing to notice.
    const downAt = [...this.#failedNodes].flatMap(
      (node) => this.#markedDown.get(node) ?? (this.condition.absent.includes(node) ? Number.POSITIVE_INFINITY : []),
    );
    const reportAt = this.#failedNodes.size > 0 ? null : this.#firstReportAt;
    const noticedAt = downAt.length > 0 ? Math.max(...downAt) : reportAt;
    if (noticedAt !== null) figures.noticed = Number.isFinite(noticedAt) ? this.#secondsTo(noticedAt) : null;
    if (this.#leaderlessSince !== null) figures.leaderless = null;
    else if (this.#leaderless > 0) figures.leaderless = inSeconds(this.#leaderless);
    if (this.#options.isElection)
      return { leaderless: figures.leaderless === null ? null : inSeconds(this.#leaderless) };
    figures.recovered = this.#wholeSince === null || isPaused(this.#update) ? null : this.#secondsTo(this.#wholeSince);
    if (loadsOf(this.#snapshot).length > 0)
      figures.failedRequests = this.#areRequestsFailing ? null : this.#failed - this.#failedBefore;
    if (this.#lost.size > 0 || holdsData(this.#first))
      figures.lostData = [...this.#lost.values()].reduce((sum, count) => sum + count, 0);
    if (this.#falseAlarms > 0) figures.falseAlarms = this.#falseAlarms;
    return figures;
  }

  #secondsTo(at: Micros): number {
    return inSeconds(at - this.#began);
  }
}

const inSeconds = (span: Micros): number => Math.round(span / 1000) / 1000;

const loadsOf = ({ network }: Snapshot) => network?.loads.filter(({ running, sent }) => running && sent > 0) ?? [];

const isWaiting = (snapshot: Snapshot): boolean => loadsOf(snapshot).some(({ waiting }) => waiting);

const holdsData = ({ machines }: Snapshot): boolean =>
  machines.some(
    ({ containers, volumes }) => containers.some(({ holds }) => holds) || volumes?.some(({ empty }) => !empty),
  );
