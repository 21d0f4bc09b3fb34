/**
 * Caches the results of trials, the checks that run on a copy of the cluster, and decides when each must run again. A
 * result is void once the learner has acted. While the cluster changes by itself, a result is renewed at short
 * intervals, and after that at growing ones, because some changes, such as a program that begins to listen, have no
 * event. A result's feedback (`saw`) is dropped with the first change after it.
 */
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import type { TrialCheck } from '../format/check.ts';

/** Runs a check on a copy of the cluster as it is now. */
export type RunTrial = (check: TrialCheck) => Promise<Verdict>;

/** An outdated verdict has no `saw`, because the cluster has changed since the trial began. */
export type TrialVerdict = Verdict & { isOutdated?: boolean };

/** The part of a result that must be up to date: the verdict, or also its feedback, which takes more trials. */
export type Freshness = 'verdict' | 'note';

const INTERVAL: Micros = 2_000_000;
const LONG_INTERVAL: Micros = 30_000_000;
/** For this long after a change, a note is renewed at the shortest interval. */
const SETTLING_TIME: Micros = 60_000_000;

const CHANGE_EVENT = /^(task\.state|container\.|node\.|machine\.|raft\.role)/;

/** Returns true for a trial that takes a second or more, and itself waits for the cluster to settle. */
const isLong = (check: TrialCheck): boolean => 'failureTest' in check || 'serves' in check;

export class TrialSchedule {
  readonly #results = new Map<TrialCheck, { verdict: Verdict; at: Micros; actions: number; changes: number }>();
  #actions = 0;
  #changes = 0;
  #changedAt: Micros;

  constructor(now: Micros) {
    this.#changedAt = now;
  }

  get hasActed(): boolean {
    return this.#actions > 0;
  }

  noteAction(now: Micros): void {
    this.#actions++;
    this.#changedAt = now;
  }

  noteEvent({ kind, at }: TraceEvent): void {
    if (kind.startsWith('input.') && kind !== 'input.connection') this.noteAction(at);
    else if (CHANGE_EVENT.test(kind)) this.noteChange(at);
  }

  noteChange(now: Micros): void {
    this.#changes++;
    this.#changedAt = now;
  }

  /** Returns null if the check has not run since the learner's last action. */
  verdictOf(check: TrialCheck): TrialVerdict | null {
    const result = this.#results.get(check);
    if (result?.actions !== this.#actions) return null;
    // A long trial describes the settled cluster, and not this moment.
    const isCurrent = result.changes === this.#changes || isLong(check);
    return isCurrent ? result.verdict : { holds: result.verdict.holds, saw: '', isOutdated: true };
  }

  /** A result lasts as long as the cluster had been quiet when it was taken (`quietTime`), so the intervals double. */
  isDue(check: TrialCheck, now: Micros, freshness: Freshness): boolean {
    const result = this.#results.get(check);
    if (result?.actions !== this.#actions) return true;
    const [age, quietTime] = [now - result.at, result.at - this.#changedAt];
    if (isLong(check)) return age >= Math.max(LONG_INTERVAL, quietTime);
    if (freshness === 'verdict') return age >= Math.max(INTERVAL, quietTime);
    return result.changes !== this.#changes || age >= (quietTime < SETTLING_TIME ? INTERVAL : quietTime);
  }

  async run(check: TrialCheck, now: Micros, runTrial: RunTrial): Promise<void> {
    const [actions, changes] = [this.#actions, this.#changes];
    this.#results.set(check, { verdict: await runTrial(check), at: now, actions, changes });
  }
}
