/** Prints the result of each step of a suite, and counts those that fail. */
import { isDeepStrictEqual } from 'node:util';
import { wall } from '../../../node/watch/watch-swarm.ts';

/** The time that a snapshot may take to converge. */
const TIMEOUT_SECONDS = 90;

export class Report {
  failed = 0;

  add(name: string, problems: readonly string[]): void {
    if (problems.length > 0) this.failed++;
    console.log(`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${name}`);
    for (const line of problems) console.log(`     ${line}`);
  }

  /** Polls until there are no problems or the time is up. */
  async eventually(name: string, problemsNow: () => string[], seconds = TIMEOUT_SECONDS): Promise<void> {
    const startedAt = wall.now();
    let problems: string[] = [];
    do {
      await new Promise((resolve) => setTimeout(resolve, 300));
      problems = problemsNow();
    } while (problems.length > 0 && wall.now() - startedAt < seconds * 1000);
    this.add(`${name} (${((wall.now() - startedAt) / 1000).toFixed(1)} s)`, problems);
  }
}

/** Returns a problem if the values differ. */
export const unlessEqual = (actual: unknown, expected: unknown): string[] =>
  isDeepStrictEqual(actual, expected) ? [] : [`expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`];
