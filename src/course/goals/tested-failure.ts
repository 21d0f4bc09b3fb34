/**
 * Finds the failure, such as a power-off or a drain, that a step's goals test on a copy of the cluster. It returns the
 * moves (lesson actions) that cause it, so that the learner can watch the failure once the step is done.
 */
import type { Check } from '../format/check.ts';
import type { Goal } from '../format/lesson.ts';
import { type Move, parseMove } from '../format/move.ts';

const DISRUPTS = /--availability[ =]drain|service update .*--force/;

/** Returns the moves of that failure, or none. Trailing waits are dropped, because the learner watches time pass. */
export function testedFailureOf(goals: readonly Goal[]): Move[] {
  const moves =
    goals
      .flatMap(({ check }) => triedActions(check))
      .map((actions) => actions.map(parseMove))
      .find((sequence) =>
        sequence.some((move) => move.kind === 'fault' || (move.kind === 'command' && DISRUPTS.test(move.command))),
      ) ?? [];
  return moves.slice(0, moves.findLastIndex(({ kind }) => kind !== 'wait') + 1);
}

/** Returns the actions of each trial that must pass, and so of none under `any` or `not`. */
function triedActions(check: Check): (readonly string[])[] {
  if ('all' in check) return check.all.flatMap(triedActions);
  if ('held' in check) return triedActions(check.held);
  if ('keepsData' in check)
    return [check.after ?? [`!container-crash {{host:${check.keepsData}}} ${check.keepsData} 137`]];
  return 'after' in check ? [check.after] : [];
}
