/**
 * Keeps the results of the checks that run on a copy of the cluster, and decides when each must run again. A result is
 * void once the learner has acted. While the cluster changes by itself, a result is renewed at short intervals, and after
 * that at growing ones, because some changes, such as a program that begins to listen, have no event.
 */
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import type { TrialCheck } from './check.ts';

/** Runs a check on a copy of the cluster as it is now. */
export type RunTrial = (check: TrialCheck) => Promise<Verdict>;

const INTERVAL: Micros = 2_000_000;
/** The failure test takes a second or more, and waits for the cluster to settle by itself. */
const FAILURE_TEST_INTERVAL: Micros = 30_000_000;

const CHANGE = /^(task\.state|container\.|node\.|machine\.|raft\.role)/;

export class TrialSchedule {
  readonly #results = new Map<TrialCheck, { verdict: Verdict; at: Micros; actions: number }>();
  #actions = 0;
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
    else if (CHANGE.test(kind)) this.#changedAt = at;
  }

  /** Returns null if the check has not run since the learner's last action. */
  verdictOf(check: TrialCheck): Verdict | null {
    const result = this.#results.get(check);
    return result?.actions === this.#actions ? result.verdict : null;
  }

  isDue(check: TrialCheck, now: Micros): boolean {
    const result = this.#results.get(check);
    if (result?.actions !== this.#actions) return true;
    const least = 'failureTest' in check ? FAILURE_TEST_INTERVAL : INTERVAL;
    return now - result.at >= Math.max(least, result.at - this.#changedAt);
  }

  async run(check: TrialCheck, now: Micros, runTrial: RunTrial): Promise<void> {
    const actions = this.#actions;
    this.#results.set(check, { verdict: await runTrial(check), at: now, actions });
  }
}
