import { type Check, usesAny } from '../format/check.ts';
import type { Step } from '../format/lesson.ts';

const HISTORY_FIELDS = ['happened', 'asked', 'typed', 'printed', 'answerers', 'ever'];

/** Returns the checks that a rehearsal must meet. Its history begins now, so it is spared what has happened already. */
export function openChecks({ goals = [] }: Step, met: readonly boolean[]): Check[] {
  return goals.flatMap(({ check }, index) => (met[index] ? withoutHistory(check) : [check]));
}

/** The parts of a goal that are about the present can be lost again. */
function withoutHistory(check: Check): Check[] {
  if (!usesAny(check, HISTORY_FIELDS)) return [check];
  return 'all' in check ? check.all.flatMap(withoutHistory) : [];
}
