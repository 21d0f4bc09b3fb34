/**
 * Evaluates the goals and hints of one step as snapshots and events arrive, for the page, the grader and the tests. It
 * keeps the state of checks that span time, so going back in time needs a new watch. A trial is a check that runs on a
 * copy of the cluster (`course/trials`).
 */
import { plural, t } from '@lingui/core/macro';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import {
  type Check,
  type HistoryCheck,
  isTrial,
  matchesCount,
  operandsOf,
  type StateCheck,
  staysTrueOnceMet,
  type TimeCheck,
  type TrialCheck,
} from '../format/check.ts';
import { type Hint, movesOf, type Step } from '../format/lesson.ts';
import {
  forbidsRaftMoves,
  isRaftMoveEvent,
  type RuleViolation,
  violationOf,
  violationText,
} from '../format/puzzle-rules.ts';
import { PrintedWatch } from './printed/printed-watch.ts';
import { stateVerdict } from './state-checks.ts';
import { StepRequests } from './step-requests.ts';
import { type Freshness, type RunTrial, TrialSchedule, type TrialVerdict } from './trial-schedule.ts';

export interface StepState {
  /** Whether each goal is met. */
  goals: readonly boolean[];
  /** Whether each goal has become unreachable without going back in time. */
  broken: readonly boolean[];
  /** The feedback for each unmet goal: one sentence, or an empty string. */
  seen?: readonly string[];
  /** Whether each goal waits for a trial, and so has no feedback yet. */
  checking?: readonly boolean[];
  /** The requests of the background clients that have failed in this step, if a check counts them. */
  failedRequests: number;
  /** A command has been run, a fault caused or the cluster changed since the step began. */
  hasActed?: boolean;
  /** The number of moves so far, in a puzzle. */
  moves?: number;
  /** The broken rule that keeps all goals from counting, such as releasing the held messages in a puzzle. */
  foul?: RuleViolation | null;
  done: boolean;
  hint: string | null;
}

/** The history of a step from before this watch was created, for example before a reload. */
interface StepHistory {
  start: Snapshot;
  events: readonly TraceEvent[];
  /** The `sighted` flags of the previous watch. */
  sighted?: readonly boolean[];
}

/** Null means unknown, and so does its negation: a trial has yet to run, or a hint's check cannot be answered. */
type CheckResult = TrialVerdict | null;

const verdictWithoutNote = (holds: boolean): Verdict => ({ holds, saw: '' });

const withNestedChecks = (check: Check): Check[] => [check, ...operandsOf(check).flatMap(withNestedChecks)];

/** The state of one check that spans time. */
type CheckState =
  | { kind: 'events'; count: number; seen: Set<string>; flows: Set<number> }
  | { kind: 'available'; running: Set<string>; broken: boolean }
  | { kind: 'printed'; watch: PrintedWatch }
  | { kind: 'failures'; requests: StepRequests; missedChange: boolean }
  | { kind: 'held'; since: Micros | null }
  | { kind: 'ever'; was: boolean };

export class StepWatch {
  readonly #step: Step;
  readonly #checkStates = new Map<Check, CheckState>();
  /** The checks of the hints, with all their parts. */
  readonly #hintChecks: ReadonlySet<Check>;
  /** The step began after this event. */
  readonly since: EventId;
  /** The clients' requests in this step. The goals and the Overview show the same counts. */
  readonly requests: StepRequests;
  readonly #trials: TrialSchedule;
  readonly #movesBefore: number;
  #foul: RuleViolation | null = null;
  #hasTrials = false;
  #snapshot: Snapshot;
  #state: StepState;

  constructor(step: Step, snapshot: Snapshot, earlier?: StepHistory) {
    this.#step = step;
    this.#hintChecks = new Set(step.hints?.flatMap(({ when }) => withNestedChecks(when)));
    this.since = snapshot.eventCount;
    this.#snapshot = snapshot;
    this.#trials = new TrialSchedule(snapshot.now);
    this.requests = new StepRequests(earlier?.start ?? snapshot);
    this.requests.observe(snapshot);
    for (const check of this.#checks()) this.#initCheckState(check, earlier?.start ?? snapshot);
    this.#movesBefore = (earlier?.start ?? snapshot).raftHold?.moves ?? 0;
    for (const event of earlier?.events ?? []) this.#applyEvent(event);
    for (const [index, tracked] of this.#unrecoverableStates.entries()) if (earlier?.sighted?.[index]) markMet(tracked);
    for (const [check, tracked] of this.#checkStates) this.#updateCheckState(check, tracked);
    this.#state = this.#computeState();
  }

  get state(): StepState {
    return this.#state;
  }

  /** For each check that cannot be recomputed from events, whether it has been met. The page saves these flags. */
  get sighted(): boolean[] {
    return this.#unrecoverableStates.map(wasMet);
  }

  /** The states behind `sighted`. The `ever` checks come first, because earlier releases saved only theirs. */
  get #unrecoverableStates(): CheckState[] {
    const where = (has: (check: Check) => boolean): CheckState[] =>
      [...this.#checkStates].flatMap(([check, tracked]) => (has(check) ? [tracked] : []));
    return [...where((check) => 'ever' in check), ...where((check) => 'typed' in check || 'printed' in check)];
  }

  /** Takes a new snapshot and the events since the previous one. */
  observe(snapshot: Snapshot, events: readonly TraceEvent[]): StepState {
    this.#snapshot = snapshot;
    this.requests.observe(snapshot);
    for (const event of events) if (event.id > this.since) this.#noteLiveEvent(event);
    for (const [check, tracked] of this.#checkStates) this.#updateCheckState(check, tracked);
    this.#state = this.#computeState();
    return this.#state;
  }

  /** Records a command line that was run on a host. */
  noteCommand(host: string, command: string): void {
    this.#trials.noteAction(this.#snapshot.now);
    for (const [check, tracked] of this.#checkStates) {
      if (tracked.kind === 'printed') tracked.watch.noteCommand(host, command);
      if (tracked.kind !== 'events' || !('typed' in check)) continue;
      const isMatch = new RegExp(check.typed.replaceAll(' ', '\\s+')).test(command);
      if (isMatch && (check.on === undefined || check.on === host)) tracked.count++;
    }
    this.#state = this.#computeState();
  }

  /** Records a piece of a host's terminal output. */
  noteOutput(host: string, output: string): void {
    for (const tracked of this.#checkStates.values())
      if (tracked.kind === 'printed') tracked.watch.noteOutput(host, output);
    this.#state = this.#computeState();
  }

  /** Marks the trials' results as outdated, because they may have seen a transient state. */
  noteSettled(): void {
    this.#trials.noteChange(this.#snapshot.now);
    this.#state = this.#computeState();
  }

  hasDueTrial(freshness: Freshness): boolean {
    return this.#dueTrial(new Set(), freshness) !== undefined;
  }

  /** Runs each trial that is due at most once. A trial is needed only if the checks before it in an `all` hold. */
  async runTrials(runTrial: RunTrial, freshness: Freshness = 'verdict'): Promise<StepState> {
    const tried = new Set<TrialCheck>();
    for (let check = this.#dueTrial(tried, freshness); check; check = this.#dueTrial(tried, freshness)) {
      tried.add(check);
      await this.#trials.run(check, this.#snapshot.now, runTrial);
    }
    return tried.size > 0 ? this.observe(this.#snapshot, []) : this.#state;
  }

  #dueTrial(tried: ReadonlySet<TrialCheck>, freshness: Freshness): TrialCheck | undefined {
    if (!this.#hasTrials) return undefined;
    return [...this.#checks()]
      .flatMap((check) => this.#neededTrials(check))
      .find((one) => !tried.has(one) && this.#trials.isDue(one, this.#snapshot.now, freshness));
  }

  /** Returns the trials that can affect a check now. In an `all`, those after the first unmet part cannot. */
  #neededTrials(check: Check): TrialCheck[] {
    if (isTrial(check)) return [check];
    if ('ever' in check && this.#holds(check)) return [];
    const operands = operandsOf(check);
    const last = operands.findIndex((part) => 'all' in check && !this.#holds(part));
    return operands.slice(0, last < 0 ? undefined : last + 1).flatMap((part) => this.#neededTrials(part));
  }

  #awaitsTrial(check: Check): boolean {
    const isPending = (verdict: CheckResult): boolean => verdict === null || verdict.isOutdated === true;
    return !this.#evaluate(check) && this.#neededTrials(check).some((one) => isPending(this.#trials.verdictOf(one)));
  }

  *#checks(): Iterable<Check> {
    for (const { check } of this.#step.goals ?? []) yield check;
    for (const { when } of this.#step.hints ?? []) yield when;
  }

  #computeState(): StepState {
    const { goals = [], hints = [], puzzle } = this.#step;
    const { raftHold } = this.#snapshot;
    const foul = puzzle && !raftHold ? 'released' : this.#foul;
    const outcomes = goals.map(({ check }): CheckResult => (foul ? verdictWithoutNote(false) : this.#evaluate(check)));
    // While a trial is pending, goals and hints stay as they are, so that neither flickers with every command.
    const before: Partial<StepState> = this.#state ?? {};
    const done = outcomes.every((outcome) => outcome?.holds);
    const isDue = ({ when, say }: Hint): boolean =>
      this.#holds(when) || (say === before.hint && this.#awaitsTrial(when));
    const hint = done || foul === 'released' ? null : hints.find(isDue);
    return {
      goals: outcomes.map((outcome, index) => outcome?.holds ?? before.goals?.[index] ?? false),
      seen: outcomes.map((outcome) => (outcome?.holds === false ? outcome.saw : '')),
      checking: outcomes.map((outcome) => outcome === null || outcome.isOutdated === true),
      broken: goals.map(({ check }) => this.#isBroken(check)),
      failedRequests:
        [...this.#checkStates.values()].find((tracked) => tracked.kind === 'failures')?.requests.failed ?? 0,
      hasActed: this.#trials.hasActed,
      ...(puzzle && { foul, moves: raftHold ? raftHold.moves - this.#movesBefore : 0 }),
      done,
      hint: foul === 'by-hand' ? violationText(foul) : (hint?.say ?? null),
    };
  }

  /** Creates the state of a check that spans time, and of those nested in it. */
  #initCheckState(check: Check, start: Snapshot): void {
    for (const part of operandsOf(check)) this.#initCheckState(part, start);
    if (isTrial(check)) this.#hasTrials = true;
    else if ('happened' in check || 'asked' in check || 'answerers' in check || 'typed' in check)
      this.#checkStates.set(check, { kind: 'events', count: 0, seen: new Set(), flows: new Set() });
    else if ('printed' in check)
      this.#checkStates.set(check, { kind: 'printed', watch: new PrintedWatch(check, commandsOf(this.#step)) });
    else if ('failedRequests' in check)
      this.#checkStates.set(check, { kind: 'failures', requests: this.requests, missedChange: false });
    else if ('available' in check) {
      const running = start.tasks.filter((task) => task.serviceName === check.available && task.state === 'running');
      this.#checkStates.set(check, { kind: 'available', running: new Set(running.map(({ id }) => id)), broken: false });
    } else if ('held' in check) this.#checkStates.set(check, { kind: 'held', since: null });
    else if ('ever' in check) this.#checkStates.set(check, { kind: 'ever', was: false });
  }

  #noteLiveEvent(event: TraceEvent): void {
    this.#trials.noteEvent(event);
    this.#applyEvent(event);
    if (event.kind !== 'task.state') return;
    // Without clients, nobody would notice the requests that this change makes fail.
    for (const tracked of this.#checkStates.values())
      if (tracked.kind === 'failures') tracked.missedChange ||= !areClientsRunning(this.#snapshot);
  }

  /** Updates the broken rule and the checks' counts. Events from before a reload pass through here too. */
  #applyEvent(event: TraceEvent): void {
    if (this.#step.puzzle) {
      if (this.#foul !== 'released') this.#foul = violationOf(event) ?? this.#foul;
    } else if (isRaftMoveEvent(event) && forbidsRaftMoves(this.#step)) this.#foul = 'by-hand';
    for (const [check, tracked] of this.#checkStates) {
      if (tracked.kind === 'events') countEvent(check as HistoryCheck, tracked, event, this.#snapshot);
      else if (tracked.kind === 'available') trackRunningTask(check as AvailableCheck, tracked, event);
    }
  }

  #updateCheckState(check: Check, tracked: CheckState): void {
    if (tracked.kind === 'held' && 'held' in check) {
      const outcome = this.#evaluate(check.held);
      // Held messages freeze the store, so that anything would last.
      if (this.#snapshot.raftHold) tracked.since = null;
      else if (outcome) tracked.since = outcome.holds ? (tracked.since ?? this.#snapshot.now) : null;
    } else if (tracked.kind === 'available' && 'available' in check) {
      // The tasks of a removed service report nothing more. Without a manager, a snapshot lists no services either.
      const { services, quorum } = this.#snapshot;
      const isRemoved = Boolean(quorum?.leader) && !services.some(({ name }) => name === check.available);
      tracked.broken ||= isRemoved && tracked.running.size > 0 && check.atLeast > 0;
    } else if (tracked.kind === 'ever' && 'ever' in check) tracked.was ||= this.#holds(check.ever);
  }

  #holds(check: Check): boolean {
    return this.#evaluate(check)?.holds === true;
  }

  #evaluate(check: Check): CheckResult {
    if ('all' in check) {
      let outcome: CheckResult = verdictWithoutNote(true);
      for (const part of check.all) if (outcome?.holds) outcome = this.#evaluate(part);
      return outcome;
    }
    if ('any' in check) {
      const outcomes = check.any.map((part) => this.#evaluate(part));
      const met = outcomes.find((one) => one?.holds);
      if (met) return met;
      return outcomes.includes(null) ? null : (outcomes[0] ?? verdictWithoutNote(false));
    }
    if ('not' in check) {
      const outcome = this.#evaluate(check.not);
      return outcome && { ...outcome, holds: !outcome.holds };
    }
    const tracked = this.#checkStates.get(check);
    if (tracked) return this.#evaluateTracked(check, tracked);
    const verdict: CheckResult = isTrial(check)
      ? this.#trials.verdictOf(check)
      : stateVerdict(check as StateCheck, this.#snapshot);
    // A goal takes the verdict as it is, so that saved results keep their scores.
    return this.#hintChecks.has(check) && (verdict?.isUnknown || verdict?.isOutdated) ? null : verdict;
  }

  /** Evaluates a check that spans time from its state. */
  #evaluateTracked(check: Check, tracked: CheckState): CheckResult {
    switch (tracked.kind) {
      case 'events':
        return 'answerers' in check
          ? answerersVerdict(check, tracked.seen.size)
          : verdictWithoutNote(matchesCount(('times' in check ? check.times : undefined) ?? { min: 1 }, tracked.count));
      case 'available':
        return availableVerdict(check as AvailableCheck, tracked.broken);
      case 'held': {
        const { held, seconds } = check as HeldCheck;
        const outcome = this.#evaluate(held);
        if (!outcome?.holds) return outcome;
        const holds = tracked.since !== null && this.#snapshot.now - tracked.since >= seconds * 1e6;
        return { holds, saw: holds ? outcome.saw : t`This is true now, and has to stay true for ${seconds} s.` };
      }
      case 'failures':
        return failuresVerdict(check as FailuresCheck, tracked, this.#snapshot);
      case 'printed':
        return tracked.watch.verdict;
      case 'ever':
        return tracked.was ? verdictWithoutNote(true) : this.#evaluate(operandsOf(check)[0]!);
    }
  }

  /** Returns true if the check can never hold again, for example because too many requests have failed. */
  #isBroken(check: Check): boolean {
    if ('all' in check) return check.all.some((part) => this.#isBroken(part));
    if ('not' in check) return staysTrueOnceMet(check.not) && this.#holds(check.not);
    const tracked = this.#checkStates.get(check);
    if (tracked?.kind === 'failures' && 'failedRequests' in check) {
      const limit = failureLimit(check);
      return limit !== undefined && (tracked.missedChange || tracked.requests.failed > limit);
    }
    return tracked?.kind === 'available' && tracked.broken;
  }
}

function wasMet(tracked: CheckState): boolean {
  if (tracked.kind === 'printed') return tracked.watch.verdict.holds;
  if (tracked.kind === 'ever') return tracked.was;
  return tracked.kind === 'events' && tracked.count > 0;
}

function markMet(tracked: CheckState): void {
  if (tracked.kind === 'printed') tracked.watch.notePrinted();
  else if (tracked.kind === 'ever') tracked.was = true;
  else if (tracked.kind === 'events') tracked.count ||= 1;
}

type AvailableCheck = Extract<TimeCheck, { available: string }>;
type HeldCheck = Extract<TimeCheck, { held: Check }>;
type FailuresCheck = Extract<TimeCheck, { failedRequests: unknown }>;

/** Returns true if the background clients send requests, for which they need a published port. */
const areClientsRunning = ({ network, services }: Snapshot): boolean =>
  (network?.loads.some(({ ambient, running }) => ambient && running) ?? false) &&
  (services.length === 0 || services.some(({ ports }) => ports.length > 0));

const failureLimit = ({ failedRequests: allowed }: FailuresCheck): number | undefined =>
  typeof allowed === 'number' ? allowed : allowed.max;

function failuresVerdict(
  check: FailuresCheck,
  { requests: { failed: count, waiting }, missedChange }: Extract<CheckState, { kind: 'failures' }>,
  snapshot: Snapshot,
): Verdict {
  const saw = plural(count, {
    one: '# request has failed in this step.',
    other: '# requests have failed in this step.',
  });
  if (!matchesCount(check.failedRequests, count)) return { holds: false, saw };
  if (failureLimit(check) === undefined) return { holds: true, saw };
  if (!areClientsRunning(snapshot)) return { holds: false, saw: t`The clients are not sending requests.` };
  if (!missedChange && !matchesCount(check.failedRequests, count + waiting))
    return { holds: false, saw: t`Some requests are still waiting for an answer.` };
  return { holds: !missedChange, saw: missedChange ? t`Tasks changed while the clients sent no requests.` : saw };
}

function answerersVerdict(
  { answerers, of, network }: Extract<HistoryCheck, { answerers: unknown }>,
  count: number,
): Verdict {
  if (network !== undefined && count === 0)
    return {
      holds: matchesCount(answerers, count),
      saw: t`No request over the network ${network} has been answered yet.`,
    };
  const saw =
    of === undefined
      ? plural(count, {
          one: '# container has answered without an error.',
          other: '# containers have answered without an error.',
        })
      : plural(count, {
          one: `# task of ${of} has answered without an error.`,
          other: `# tasks of ${of} have answered without an error.`,
        });
  return { holds: matchesCount(answerers, count), saw };
}

function availableVerdict({ available: name, atLeast }: AvailableCheck, isBroken: boolean): Verdict {
  if (!isBroken) return verdictWithoutNote(true);
  const saw = plural(atLeast, {
    one: `For a moment, no task of ${name} was running.`,
    other: `For a moment, fewer than # tasks of ${name} were running.`,
  });
  return { holds: false, saw };
}

/** Returns the command lines that the step offers or runs. */
function commandsOf(step: Step): string[] {
  return movesOf(step).flatMap((move) => (move.kind === 'command' ? [move.command] : []));
}

function countEvent(
  check: HistoryCheck,
  tracked: Extract<CheckState, { kind: 'events' }>,
  event: TraceEvent,
  snapshot: Snapshot,
): void {
  const { kind, machine, data } = event;
  if ('answerers' in check) {
    // A name can be resolved on one network while the request takes another.
    if (kind === 'packet.hop' && check.network && data.network === check.network && data.ruleCode.code !== 'dns-answer')
      tracked.flows.add(data.flow);
    if (kind !== 'packet.answered' || data.status >= 500) return;
    if (check.network !== undefined && !tracked.flows.has(data.flow)) return;
    if (check.of === undefined || serviceOf(data.by, snapshot) === check.of) tracked.seen.add(data.by);
    return;
  }
  if ('typed' in check || 'printed' in check || (check.on !== undefined && check.on !== machine)) return;
  if ('asked' in check) {
    if (kind === 'input.request' && `${data.method} ${data.path}`.startsWith(check.asked)) tracked.count++;
    return;
  }
  if (kind !== check.happened) return;
  const fields: Readonly<Record<string, unknown>> = data;
  if (Object.entries(check.where ?? {}).every(([name, value]) => fields[name] === value)) tracked.count++;
}

/** Returns the name of the service that a container belongs to. The id may be abbreviated. */
function serviceOf(containerId: string, { machines, tasks }: Snapshot): string | undefined {
  if (containerId === '') return undefined;
  const container = machines.flatMap(({ containers }) => containers).find(({ id }) => id.startsWith(containerId));
  return tasks.find(({ id }) => id === container?.taskId)?.serviceName;
}

function trackRunningTask(
  check: AvailableCheck,
  tracked: Extract<CheckState, { kind: 'available' }>,
  event: TraceEvent,
): void {
  if (event.kind !== 'task.state' || event.data?.service !== check.available) return;
  const id = event.objects.find((ref) => ref.startsWith('task:'))?.slice('task:'.length);
  if (id === undefined) return;
  if (String(event.data.state) === 'running') tracked.running.add(id);
  else tracked.running.delete(id);
  if (tracked.running.size < check.atLeast) tracked.broken = true;
}
