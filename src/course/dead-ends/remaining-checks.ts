import { type Check, usesAny } from '../format/check.ts';
import type { Step } from '../format/lesson.ts';

const HISTORY_FIELDS = ['happened', 'asked', 'typed', 'printed', 'answerers', 'ever'];

/**
 * Returns the checks that a rehearsal (`playtest/rehearsal.ts`) must meet, less the history that has happened already.
 */
export function remainingChecks({ goals = [] }: Step, met: readonly boolean[]): Check[] {
  return goals.flatMap(({ check }, index) => (met[index] ? withoutHistory(check) : [check]));
}

/** Returns the parts of a check that are about the present state, and so can become false again. */
function withoutHistory(check: Check): Check[] {
  if (!usesAny(check, HISTORY_FIELDS)) return [check];
  return 'all' in check ? check.all.flatMap(withoutHistory) : [];
}
