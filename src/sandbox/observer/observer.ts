/**
 * Follows a copy of the cluster until it is at rest, and gives its outcome. It is at rest when all has been well for a
 * few seconds, and stuck when nothing new has happened for longer than any of its timers could explain.
 */
import { assess } from '../../diagnosis/assessment/assess.ts';
import type { Decision } from '../../protocol/decision.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { LoadView } from '../../protocol/network-view.ts';
import {
  type DataHarm,
  type Ending,
  type Figures,
  isPaused,
  type Outcome,
  type Shortage,
} from '../../protocol/outcome.ts';
import type { Setting } from '../../protocol/settings.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Wait, WaitReason } from '../../protocol/wait.ts';
import { SECOND, type Trial } from '../copy/trial.ts';
import type { World } from '../simulation/world.ts';
import { type Condition, type Count, conditionOf, countTasks, type Expectation } from './condition.ts';
import { DataWatch } from './data-watch.ts';
import { placeOf, standingsOf } from './standing.ts';

/** What to expect of a copy. Each field replaces a default. */
export interface Watch extends Expectation {
  /** The copy is followed for at least and at most this long. */
  least?: Micros;
  longest?: Micros;
  /** All has to be well for this long. */
  quiet?: Micros;
  /** It gives up after this long without progress, and not as soon as no timer could help any more. */
  patience?: Micros;
  /** Waits for `ALARM_WINDOW` if nothing goes wrong at once. */
  expectsHarm?: boolean;
  /** Says whether more than tasks is to come. By default that is a leader, its news of a node, or an update's end. */
  isPending?(observer: Observer): boolean;
  /** By default, it waits for the requests of all clients to succeed again. */
  areRequestsFailing?(): boolean;
  /** Requests fail without end if they still do this long after all else is well. */
  requestPatience?: Micros;
  /** Returns true once there is no need to wait any longer. */
  isFinal?(observer: Observer, now: Micros): boolean;
}

/** The worst that a service has been through. */
export interface Low {
  service: string;
  fewest: number;
  /** The longest time for which it lacked every task. Null if it never did. */
  outage: Micros | null;
}

/** `follow` assesses the cluster after each step with an event that matters. Times come from the events. */
const STEP: Micros = SECOND / 10;
const MATTERS =
  /^(input|machine|daemon|swarm|manager|service|container|node)\.|^task\.(state|desired|left|removed)|^raft\.(leader|stepped-down|member)/;

const QUIET: Micros = 5 * SECOND;
/** This covers several rounds of an election, a slow start, and an agent's longest backoff. */
export const PATIENCE: Micros = 60 * SECOND;
/** Without a quorum, only a manager that is still starting can change anything. */
const PATIENCE_WITHOUT_QUORUM: Micros = 30 * SECOND;
/** A slow link or disk may harm nothing at first. False alarms count for this long, whatever the length of a run. */
const ALARM_WINDOW: Micros = 60 * SECOND;
export const LONGEST_RUN: Micros = 900 * SECOND;

export class Observer {
  readonly began: Micros;
  /** While no manager runs, it keeps the services and tasks that were last known, whose containers go on. */
  snapshot: Snapshot;
  condition: Condition;
  /** The judged services. */
  counts: readonly Count[] = [];
  /** The names of those whose update or rollback is under way. */
  updating: readonly string[] = [];
  /** By the id of the service. */
  readonly lows = new Map<string, Low>();
  /** When each service was last seen to be short of tasks or updating, by its name. */
  readonly disturbedAt = new Map<string, Micros>();
  /** Since when no service lacks a task. Null while one does. */
  completeSince: Micros | null;
  /** When a slot last got its first new task, which is a step of an update or a recovery. */
  gainedAt: Micros;
  /** The time that the swarm has spent without a leader, up to its latest election. */
  leaderless: Micros = 0;

  readonly #world: World;
  readonly #watch: Watch;
  readonly #first: Snapshot;
  readonly #oldTasks: ReadonlySet<string>;
  readonly #absentBefore: ReadonlySet<string>;
  readonly #data: DataWatch;
  #ending: Ending | null = null;
  #lookedAt: Micros;
  /** A crash loop returns to conditions that it has been in, so only a new one is progress. */
  readonly #seen = new Set<string>();
  #progressAt: Micros;
  /** Since when there also is a leader and no update, and since when nothing at all is pending. */
  #wholeSince: Micros | null;
  #calmSince: Micros | null;
  #leaderlessSince: Micros | null = null;
  readonly #stoppedSince = new Map<string, Micros>();
  /** The longest wait with a deadline that the engine has reported, such as a restart delay. */
  #longestWait: Micros = 0;
  readonly #waited = new Map<WaitReason, Micros>();
  readonly #decisions = new Map<string, Decision>();
  readonly #settings = new Map<string, Setting>();
  readonly #failedBefore: number;
  #failed: number;
  #lastFailureAt: Micros = Number.NEGATIVE_INFINITY;
  #firstReportAt: Micros | null = null;
  readonly #failedNodes = new Set<string>();
  readonly #markedDown = new Map<string, Micros>();
  #falseAlarms = 0;
  #wasShort = false;
  /** By the id of the service. */
  readonly #mostRunning = new Map<string, number>();
  readonly #dips = new Map<string, Shortage>();
  readonly #updated = new Set<string>();

  /** Create it before anything is done to the copy. */
  constructor(world: World, watch: Watch = {}) {
    this.#world = world;
    this.#watch = watch;
    this.began = this.gainedAt = this.#lookedAt = this.#progressAt = world.now;
    this.completeSince = this.#wholeSince = this.#calmSince = world.now;
    this.#failedBefore = this.#failed = world.failedRequests;
    this.#first = this.snapshot = world.snapshot();
    this.#oldTasks = new Set(this.#first.tasks.map(({ id }) => id));
    this.condition = conditionOf(this.#first);
    this.#absentBefore = new Set(this.condition.absent);
    this.#data = new DataWatch(world);
    world.takeEvents();
    this.look(this.#first);
  }

  get short(): Count[] {
    return this.counts.filter(({ isShort }) => isShort);
  }

  /** For how long all tasks have run, with nothing pending. Null if that is not so. */
  get calmFor(): Micros | null {
    return this.#calmSince === null ? null : this.#world.now - this.#calmSince;
  }

  /** For how long nothing new has happened. */
  get idleFor(): Micros {
    return this.#world.now - this.#progressAt;
  }

  /** Runs the copy to its end. `act` is called before each step, and returns true while it has more to do. */
  async follow(copy: Pick<Trial, 'step'>, act: () => boolean = () => false): Promise<void> {
    for (let step = 1; ; step++) {
      const isActing = act();
      this.note(this.#world.takeEvents());
      if (isActing) this.#progressAt = this.#world.now;
      this.note(await copy.step(STEP));
      if (step % (SECOND / STEP) === 0 && this.isOver(isActing)) return;
    }
  }

  /** Takes the events of a step, and looks at the cluster if they matter. */
  note(events: readonly TraceEvent[]): void {
    const relevant = events.filter(({ kind }) => MATTERS.test(kind));
    if (relevant.length === 0) return;
    const leaderAt = relevant.findLast(({ kind }) => /^(manager\.leader|input)\./.test(kind))?.at;
    this.#assess(this.#world.snapshot(), relevant.at(-1)!.at, leaderAt);
    this.#data.note(relevant);
    for (const { kind, data, at } of relevant) {
      if (kind === 'node.state' && data.state === 'down' && data.hostname !== null) {
        if (!this.#markedDown.has(data.hostname)) this.#markedDown.set(data.hostname, at);
        const isAlive = !this.#failedNodes.has(data.hostname) && !this.#absentBefore.has(data.hostname);
        if (isAlive && at - this.began <= ALARM_WINDOW) this.#falseAlarms++;
        this.#firstReportAt ??= at;
      } else if (kind === 'task.state' && ['failed', 'rejected'].includes(data.state)) this.#firstReportAt ??= at;
    }
  }

  /** Looks at the cluster now. The observers of one copy can share its snapshot. */
  look(current = this.#world.snapshot()): void {
    this.#assess(current, this.#world.now);
  }

  /** `at` is the time of the latest change, and `leaderAt` that of the latest one to the leader. */
  #assess(current: Snapshot, at: Micros, leaderAt = at): void {
    for (const reason of new Set(this.snapshot.waits?.map((wait) => wait.reason)))
      this.#waited.set(reason, (this.#waited.get(reason) ?? 0) + at - this.#lookedAt);
    this.#lookedAt = at;
    this.condition = conditionOf(current);
    const { leader, absent } = this.condition;
    const { services, tasks } = this.snapshot;
    this.snapshot = leader !== null || current.services.length > 0 ? current : { ...current, services, tasks };
    this.#noteReports();
    this.#noteServices(at);
    for (const node of absent) if (!this.#absentBefore.has(node)) this.#failedNodes.add(node);
    if (leader === null) this.#leaderlessSince ??= leaderAt;
    else {
      this.leaderless += leaderAt - (this.#leaderlessSince ?? leaderAt);
      this.#leaderlessSince = null;
    }
    const { short, updating } = this;
    const isWhole = leader !== null && short.length === 0 && updating.length === 0;
    const isPending = this.#watch.isPending?.(this) ?? (!isWhole || this.condition.misjudged.length > 0);
    this.completeSince = short.length === 0 ? (this.completeSince ?? at) : null;
    this.#wholeSince = isWhole ? (this.#wholeSince ?? at) : null;
    this.#calmSince = short.length === 0 && !isPending ? (this.#calmSince ?? at) : null;
    this.#noteProgress(JSON.stringify([this.condition, short, updating]), at);
  }

  #noteReports(): void {
    const { waits = [], decisions = [] } = this.snapshot;
    const made = decisions.filter(({ at }) => at >= this.began);
    this.#longestWait = Math.max(this.#longestWait, ...waits.map(lengthOf));
    for (const decision of made) this.#decisions.set(`${decision.outcome} ${decision.subject.id}`, decision);
    for (const { setting } of [...waits, ...made])
      if (setting) this.#settings.set(`${setting.name} ${setting.object}`, setting);
  }

  #noteServices(at: Micros): void {
    const { snapshot } = this;
    this.counts = countTasks(snapshot, this.condition, this.#first, this.#watch);
    this.updating = snapshot.services
      .filter((service) => /^(updating|rollback_started)$/.test(service.updateStatus?.state ?? ''))
      .flatMap((service) => (this.#watch.judges?.(service) === false ? [] : service.name));
    for (const name of this.updating) this.#updated.add(name);
    for (const count of this.counts) {
      const { id, service, running, isShort } = count;
      this.#noteDip(count);
      this.#wasShort ||= isShort;
      if (isShort || this.updating.includes(service)) this.disturbedAt.set(service, at);
      const low = this.lows.get(id) ?? { service, fewest: running, outage: null };
      const isStopped = isShort && running === 0;
      const since = this.#stoppedSince.get(id) ?? (isStopped ? at : null);
      const outage = since === null ? low.outage : Math.max(low.outage ?? 0, at - since);
      this.lows.set(id, { service, fewest: Math.min(low.fewest, running), outage });
      if (isStopped) this.#stoppedSince.set(id, since!);
      else this.#stoppedSince.delete(id);
      for (const one of standingsOf(snapshot).get(id)?.live ?? [])
        if (!this.#oldTasks.has(one.task.id) && this.#noteProgress(`${id} ${placeOf(one)}`, at)) this.gainedAt = at;
    }
  }

  #noteDip({ id, service, running, desired: wanted, isShort }: Count): void {
    const most = Math.max(running, this.#mostRunning.get(id) ?? 0);
    this.#mostRunning.set(id, most);
    const [desired, deepest] = [Math.min(most, wanted), this.#dips.get(id)];
    if (isShort && running / desired < (deepest ? deepest.running / deepest.desired : 1))
      this.#dips.set(id, { service, running, desired });
  }

  /** Returns false if the cluster has been in this state before. */
  #noteProgress(state: string, at: Micros): boolean {
    if (this.#seen.has(state)) return false;
    this.#seen.add(state);
    this.#progressAt = at;
    return true;
  }

  /** Decides whether to stop here. Ask at least once a second if the failed requests are to be judged. */
  isOver(isActing = false): boolean {
    const { now, failedRequests } = this.#world;
    if (failedRequests > this.#failed) [this.#failed, this.#lastFailureAt] = [failedRequests, now];
    const { longest = LONGEST_RUN, isFinal } = this.#watch;
    if (!isActing && (isFinal?.(this, now) || this.#hasSettled))
      this.#ending = this.#calmSince === null ? 'stuck' : 'rest';
    else if (now - this.began >= longest || this.idleFor >= (this.#watch.patience ?? Infinity)) {
      this.look();
      const isAtWork = this.idleFor < PATIENCE + Math.max(0, ...(this.snapshot.waits ?? []).map(lengthOf));
      this.#ending = isAtWork ? 'cut-off' : 'stuck';
    }
    return this.#ending !== null;
  }

  get #hasSettled(): boolean {
    const {
      least = 0,
      quiet = QUIET,
      patience,
      expectsHarm,
      areRequestsFailing,
      requestPatience = PATIENCE,
    } = this.#watch;
    const { calmFor } = this;
    const isUnharmed = this.#calmSince === this.began || this.#falseAlarms > 0;
    if (this.#world.now - this.began < Math.max(least, isUnharmed && expectsHarm ? ALARM_WINDOW : 0)) return false;
    if (calmFor !== null) {
      if (calmFor < quiet) return false;
      const isWaiting = (): boolean => loadsOf(this.#world.snapshot()).some(({ waiting }) => waiting);
      return calmFor >= requestPatience || !(areRequestsFailing?.() ?? (this.#areRequestsFailing || isWaiting()));
    }
    if (patience !== undefined) return false;
    if (!this.condition.hasQuorum) return this.idleFor >= PATIENCE_WITHOUT_QUORUM;
    if (this.idleFor < PATIENCE) return false;
    // A wait can begin without an event, as that for an overdue heartbeat does.
    this.look();
    return this.idleFor >= PATIENCE + this.#longestWait;
  }

  /** Clients ask their targets in turn, so one dead target fails a request only once in each round. */
  get #areRequestsFailing(): boolean {
    const rounds = loadsOf(this.snapshot).map(({ targets, perSecond }) => (targets.length / perSecond) * SECOND);
    return this.#world.now - this.#lastFailureAt < Math.max(QUIET, 2 * Math.max(...rounds));
  }

  /** One that is read before the end counts as cut off. */
  get outcome(): Outcome {
    const ending = this.#ending ?? 'cut-off';
    const [data, update, { now }] = [this.#data.harms, this.#update, this.#world];
    // A request can time out after the latest assessment.
    const failures = loadsOf(this.#world.snapshot()).flatMap((load) => load.failures);
    const { group, total } = assess(this.snapshot).quorum;
    const outages = [...this.lows].flatMap(([id, { service, outage }]) =>
      outage === null ? [] : [[service, inSeconds(Math.max(outage, now - (this.#stoppedSince.get(id) ?? now)))]],
    );
    return {
      ending,
      figures: this.#figures(data, ending === 'cut-off' ? inSeconds(now - this.began) : null),
      seconds: inSeconds(now - this.began),
      data,
      short: this.short.map(({ id, service, running, desired }) => {
        const obstacle = this.#obstacleOf(id);
        return { service, running, desired, ...(obstacle && { obstacle }) };
      }),
      outages: Object.fromEntries(outages),
      dips: [...this.#dips.values()],
      managers: { reachable: group.length, total },
      failedNodes: [...this.#failedNodes],
      markedDown: [...this.#failedNodes].filter((node) => this.#markedDown.has(node)),
      requestsLostAt: [...new Set(failures.filter(({ lastAt }) => lastAt > this.began).map(({ machine }) => machine))],
      disturbed: [...this.disturbedAt.keys()],
      wasShort: this.#wasShort,
      ...(update && { update }),
      settings: [...this.#settings.values()],
      waited: Object.fromEntries([...this.#waited].map(([reason, span]) => [reason, inSeconds(span)])),
      decisions: [...this.#decisions.values()],
    };
  }

  #obstacleOf(id: string): Wait | Decision | undefined {
    const waits = this.snapshot.waits?.filter(({ subject }) => subject.id === id) ?? [];
    return (
      waits.find(({ reason }) => reason === 'eligible-node' || reason === 'allocation') ??
      this.#decisions.get(`not-restarted ${id}`) ??
      this.#decisions.get(`paused ${id}`) ??
      this.#decisions.get(`failure-ignored ${id}`) ??
      waits.find((wait) => lengthOf(wait) > PATIENCE)
    );
  }

  /** The state of the updates that have run. One that is paused speaks for all. */
  get #update(): string | undefined {
    const updated = this.snapshot.services.filter(({ name }) => this.#updated.has(name));
    const states = updated.map(({ updateStatus }) => updateStatus?.state);
    return states.find(isPaused) ?? states[0];
  }

  /** `unfinished` is the figure of what has not ended. */
  #figures(data: readonly DataHarm[], unfinished: number | null): Figures {
    const figures: Figures = {};
    const secondsTo = (at: Micros): number | null => (Number.isFinite(at) ? inSeconds(at - this.began) : unfinished);
    // A node that is back before it is marked Down leaves nothing to notice.
    const downAt = [...this.#failedNodes].flatMap(
      (node) => this.#markedDown.get(node) ?? (this.condition.absent.includes(node) ? Infinity : []),
    );
    const reportAt = this.#failedNodes.size > 0 ? null : this.#firstReportAt;
    const noticedAt = downAt.length > 0 ? Math.max(...downAt) : reportAt;
    if (noticedAt !== null) figures.noticed = secondsTo(noticedAt);
    if (this.#leaderlessSince !== null)
      figures.leaderless = unfinished && inSeconds(this.leaderless + this.#world.now - this.#leaderlessSince);
    else if (this.leaderless > 0) figures.leaderless = inSeconds(this.leaderless);
    figures.recovered = isPaused(this.#update) ? null : secondsTo(this.#wholeSince ?? Infinity);
    if (loadsOf(this.snapshot).length > 0)
      figures.failedRequests =
        unfinished === null && this.#areRequestsFailing ? null : this.#failed - this.#failedBefore;
    const counts = data.flatMap((harm) => (harm.is === 'split' ? [] : (harm.amount?.count ?? [])));
    if (counts.length > 0 || holdsData(this.#first)) figures.lostData = counts.reduce((sum, count) => sum + count, 0);
    if (this.#falseAlarms > 0) figures.falseAlarms = this.#falseAlarms;
    return figures;
  }
}

const inSeconds = (span: Micros): number => Math.round(span / 1000) / 1000;

const lengthOf = ({ since, until }: Wait): Micros => (until ?? since) - since;

const loadsOf = ({ network }: Snapshot): LoadView[] =>
  network?.loads.filter(({ running, sent }) => running && sent > 0) ?? [];

const holdsData = ({ machines }: Snapshot): boolean =>
  machines.some(
    ({ containers, volumes }) => containers.some(({ holds }) => holds) || volumes?.some(({ empty }) => !empty),
  );
