/**
 * Follows one lesson step while the learner works on it. It receives snapshots, events and terminal activity, and keeps
 * a `StepState`: which goals are met, their feedback, and the hint to show. Each goal and hint has a check, which is
 * answered from the latest snapshot (`state-checks.ts`), by a tracker if it spans time (`trackers.ts`), or by a trial,
 * which is an experiment on a copy of the cluster (`trial-schedule.ts`).
 */
import { sortedBy } from '../../lib/sorted-by.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { EventId, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import {
  type Check,
  isTrial,
  operandsOf,
  type StateCheck,
  staysTrueOnceMet,
  type TrialCheck,
} from '../format/check.ts';
import type { Hint, Step } from '../format/lesson.ts';
import {
  forbidsRaftMoves,
  isRaftMoveEvent,
  type RuleViolation,
  violationOf,
  violationText,
} from '../format/puzzle-rules.ts';
import { mistypedImageHints } from './mistyped-image.ts';
import { stateVerdict } from './state-checks.ts';
import { StepRequests } from './step-requests.ts';
import { commandsOf, type TrackedStep, type Tracker, trackerFor, verdictWithoutNote } from './trackers.ts';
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

const withNestedChecks = (check: Check): Check[] => [check, ...operandsOf(check).flatMap(withNestedChecks)];

export class StepWatch {
  readonly #step: Step;
  readonly #trackers = new Map<Check, Tracker>();
  /** The checks of the hints, with all their parts. */
  readonly #hintChecks: ReadonlySet<Check>;
  /** The step began after this event. */
  readonly since: EventId;
  /** The clients' requests in this step. The goals and the Overview show the same counts. */
  readonly requests: StepRequests;
  readonly #trials: TrialSchedule;
  readonly #movesBefore: number;
  readonly #typoHint: (snapshot: Snapshot) => string | null;
  #foul: RuleViolation | null = null;
  #hasTrials = false;
  #snapshot: Snapshot;
  #state: StepState;

  /** `rules` are those of an earlier engine whose recording is replayed. */
  constructor(step: Step, snapshot: Snapshot, earlier?: StepHistory, rules: EarlierRules = []) {
    this.#step = step;
    this.#hintChecks = new Set(step.hints?.flatMap(({ when }) => withNestedChecks(when)));
    this.since = snapshot.eventCount;
    this.#snapshot = snapshot;
    this.#trials = new TrialSchedule(snapshot.now);
    const start = earlier?.start ?? snapshot;
    // A challenge is judged by its goals alone, so that any way to them counts and saved results keep their scores.
    this.#typoHint = mistypedImageHints(step.kind === 'challenge' ? [] : commandsOf(step), start);
    this.requests = new StepRequests(start, rules);
    this.requests.observe(snapshot);
    const tracked: TrackedStep = {
      step,
      start,
      requests: this.requests,
      latest: () => this.#snapshot,
      evaluate: (check) => this.#evaluate(check),
    };
    for (const check of this.#checks()) this.#track(check, tracked);
    this.#movesBefore = start.raftHold?.moves ?? 0;
    for (const event of earlier?.events ?? []) this.#noteEvent(event, false);
    for (const [index, tracker] of this.#savedTrackers.entries()) if (earlier?.sighted?.[index]) tracker.wasMet = true;
    for (const tracker of this.#trackers.values()) tracker.update?.();
    this.#state = this.#computeState();
  }

  get state(): StepState {
    return this.#state;
  }

  /** For each check that cannot be recomputed from events, whether it has been met. The page saves these flags. */
  get sighted(): boolean[] {
    return this.#savedTrackers.map(({ wasMet }) => wasMet === true);
  }

  /** The trackers behind `sighted`. The `ever` checks come first, because earlier releases saved only theirs. */
  get #savedTrackers(): Tracker[] {
    const saved = [...this.#trackers].filter(([, { wasMet }]) => wasMet !== undefined);
    return sortedBy(saved, ([check]) => ('ever' in check ? 0 : 1)).map(([, tracker]) => tracker);
  }

  /** Takes a new snapshot and the events since the previous one. */
  observe(snapshot: Snapshot, events: readonly TraceEvent[]): StepState {
    this.#snapshot = snapshot;
    this.requests.observe(snapshot);
    for (const event of events) if (event.id > this.since) this.#noteEvent(event, true);
    for (const tracker of this.#trackers.values()) tracker.update?.();
    this.#state = this.#computeState();
    return this.#state;
  }

  /** Records a command line that was run on a host. */
  noteCommand(host: string, command: string): void {
    this.#trials.noteAction(this.#snapshot.now);
    for (const tracker of this.#trackers.values()) tracker.noteCommand?.(host, command);
    this.#state = this.#computeState();
  }

  /** Records a piece of a host's terminal output. */
  noteOutput(host: string, output: string): void {
    for (const tracker of this.#trackers.values()) tracker.noteOutput?.(host, output);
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
    const firstUnmet = operands.findIndex((part) => 'all' in check && !this.#holds(part));
    return operands.slice(0, firstUnmet < 0 ? undefined : firstUnmet + 1).flatMap((part) => this.#neededTrials(part));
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
    const typoHint = this.#typoHint(this.#snapshot);
    const outcomes = goals.map(({ check }): CheckResult => {
      const outcome = foul ? verdictWithoutNote(false) : this.#evaluate(check);
      return typoHint && outcome?.holds !== false ? verdictWithoutNote(false) : outcome;
    });
    // While a trial is pending, goals and hints stay as they are, so that neither flickers with every command.
    const before: Partial<StepState> = this.#state ?? {};
    const done = outcomes.every((outcome) => outcome?.holds);
    const isDue = ({ when, say }: Hint): boolean =>
      this.#holds(when) || (say === before.hint && this.#awaitsTrial(when));
    const hint = done || foul === 'released' ? null : (hints.find(isDue)?.say ?? typoHint);
    return {
      goals: outcomes.map((outcome, index) => outcome?.holds ?? before.goals?.[index] ?? false),
      seen: outcomes.map((outcome) => (outcome?.holds === false ? outcome.saw : '')),
      checking: outcomes.map((outcome) => outcome === null || outcome.isOutdated === true),
      broken: goals.map(({ check }) => this.#isBroken(check)),
      failedRequests: [...this.#trackers.keys()].some((check) => 'failedRequests' in check) ? this.requests.failed : 0,
      hasActed: this.#trials.hasActed,
      ...(puzzle && { foul, moves: raftHold ? raftHold.moves - this.#movesBefore : 0 }),
      done,
      hint: foul === 'by-hand' ? violationText(foul) : hint,
    };
  }

  /** Creates the tracker of a check that spans time, after those of the checks that are nested in it. */
  #track(check: Check, tracked: TrackedStep): void {
    for (const part of operandsOf(check)) this.#track(part, tracked);
    this.#hasTrials ||= isTrial(check);
    const tracker = trackerFor(check, tracked);
    if (tracker) this.#trackers.set(check, tracker);
  }

  /** Updates the broken rule and the checks' counts. Events from before a reload pass through here too. */
  #noteEvent(event: TraceEvent, isLive: boolean): void {
    if (isLive) this.#trials.noteEvent(event);
    if (this.#step.puzzle) {
      if (this.#foul !== 'released') this.#foul = violationOf(event) ?? this.#foul;
    } else if (isRaftMoveEvent(event) && forbidsRaftMoves(this.#step)) this.#foul = 'by-hand';
    for (const tracker of this.#trackers.values()) tracker.noteEvent?.(event, isLive);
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
    const tracker = this.#trackers.get(check);
    if (tracker) return tracker.verdict();
    const verdict: CheckResult = isTrial(check)
      ? this.#trials.verdictOf(check)
      : stateVerdict(check as StateCheck, this.#snapshot);
    // For a hint, an unknown or outdated verdict counts as null. A goal takes it as it is, so that saved results keep
    // their scores.
    return this.#hintChecks.has(check) && (verdict?.isUnknown || verdict?.isOutdated) ? null : verdict;
  }

  /** Returns true if the check can never hold again, for example because too many requests have failed. */
  #isBroken(check: Check): boolean {
    if ('all' in check) return check.all.some((part) => this.#isBroken(part));
    if ('not' in check) return staysTrueOnceMet(check.not) && this.#holds(check.not);
    return this.#trackers.get(check)?.isBroken?.() ?? false;
  }
}
