/**
 * The conditions that a lesson can check, as data: on the cluster's state (a snapshot), on its history (the events
 * since the step began), over time, and on a copy of the cluster. `step-watch.ts` evaluates them.
 */
import type { GenericSchema, InferOutput } from 'valibot';
import type { historyChecks, stateChecks, timeChecks, trialChecks } from './lesson-schema.ts';

/** An exact number, or a range. */
export type Count = number | { min?: number; max?: number };

export type Check =
  | { all: readonly Check[] }
  | { any: readonly Check[] }
  | { not: Check }
  | StateCheck
  | HistoryCheck
  | TimeCheck
  | TrialCheck;

export type StateCheck = CheckOf<typeof stateChecks>;
export type LogCheck = Extract<StateCheck, { log: string }>;
export type RoleCheck = Extract<StateCheck, { raft: string }>;
export type HistoryCheck = CheckOf<typeof historyChecks>;

export type TimeCheck =
  | CheckOf<typeof timeChecks>
  /** The check has been true for so long without a break. */
  | { held: Check; seconds: number }
  /** The check has been true at some time since the step began. */
  | { ever: Check };

/** A trial is an experiment on a copy of the cluster. `course/trials/trials.ts` runs these checks. */
export type TrialCheck =
  | CheckOf<typeof trialChecks>
  /** `then` holds once these actions have been played. Its history begins with them. */
  | { after: readonly string[]; then: Check };

type CheckOf<Forms extends readonly GenericSchema[]> = InferOutput<Forms[number]>;

const TRIAL_FIELDS = ['connects', 'isolated', 'request', 'inspect', 'after', 'keepsData', 'failureTest', 'serves'];

export const isTrial = (check: Check): check is TrialCheck => TRIAL_FIELDS.some((field) => field in check);

/** Returns the checks that a check combines or follows over time. */
export function operandsOf(check: Check): readonly Check[] {
  if ('all' in check) return check.all;
  if ('any' in check) return check.any;
  if ('not' in check) return [check.not];
  if ('ever' in check) return [check.ever];
  return 'held' in check ? [check.held] : [];
}

export function leafChecksOf(check: Check): Check[] {
  const operands = operandsOf(check);
  return operands.length > 0 ? operands.flatMap(leafChecksOf) : [check];
}

/** Returns true if the check asks that something does not happen, so that it holds at first and can only break. */
export function isInvariant(check: Check): boolean {
  if ('all' in check) return check.all.every(isInvariant);
  if ('not' in check) return staysTrueOnceMet(check.not);
  return 'available' in check || ('failedRequests' in check && matchesCount(check.failedRequests, 0));
}

/** Returns true if the check holds for good once it has held. */
export function staysTrueOnceMet(check: Check): boolean {
  if ('any' in check) return check.any.every(staysTrueOnceMet);
  return 'ever' in check || 'asked' in check || ('happened' in check && check.times === undefined);
}

/** Returns true if the value satisfies the count. */
export function matchesCount(count: Count | undefined, value: number): boolean {
  if (count === undefined) return true;
  if (typeof count === 'number') return value === count;
  return value >= (count.min ?? 0) && value <= (count.max ?? Number.POSITIVE_INFINITY);
}

/** Returns true if the check or one of its operands has one of these fields. */
export function usesAny(check: Check, fields: readonly string[]): boolean {
  return fields.some((field) => field in check) || operandsOf(check).some((operand) => usesAny(operand, fields));
}

/** Replaces the checks that contain no other. `isWanted` is false for one that has to fail, as under `not`. */
export function mapLeaves(check: Check, change: (leaf: Check, isWanted: boolean) => Check, isWanted = true): Check {
  const map = (part: Check): Check => mapLeaves(part, change, isWanted);
  if ('all' in check) return { all: check.all.map(map) };
  if ('any' in check) return { any: check.any.map(map) };
  if ('not' in check) return { not: mapLeaves(check.not, change, !isWanted) };
  if ('ever' in check) return { ever: map(check.ever) };
  if ('held' in check) return { ...check, held: map(check.held) };
  // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format, and never a function
  return 'then' in check ? { ...check, then: map(check.then) } : change(check, isWanted);
}
