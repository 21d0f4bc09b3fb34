/** The rules of a recording's clock that need no cluster. */
import type { Micros } from '../../protocol/events.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import type { Move } from '../format/move.ts';
import { isWatching, type RecordedLine } from '../format/recording.ts';

type Lines = readonly RecordedLine[];

/** An action is watched for this long, unless a wait follows it. */
export const GLANCE: Micros = SECOND;

export const actionBefore = (lines: Lines, index: number): Move | undefined =>
  lines.findLast(({ move }, other) => other < index && !isWatching(move))?.move;

/**
 * Returns the time at which an action begins, or null if it has to follow the one before it. That is so if its time is
 * missing or has passed, or is also that of the command before it, as when a teacher has typed in paused time.
 */
export function dueTimeOf(lines: Lines, index: number): Micros | null {
  const { at } = lines[index]!.move;
  const before = actionBefore(lines, index);
  if (at === undefined || before?.at === undefined) return at ?? null;
  return at > before.at || (at === before.at && before.kind !== 'command') ? at : null;
}

/** Returns false if some times can only be found by playing. */
export const isTimed = (lines: Lines): boolean =>
  lines.every(({ move }, index) => isWatching(move) || dueTimeOf(lines, index) !== null);

/** Returns the seconds of the waits that follow a line. */
export function waitedAfter(lines: Lines, index: number): number {
  const move = lines[index + 1]?.move;
  return move?.kind === 'wait' && isWatching(move) ? move.seconds + waitedAfter(lines, index + 1) : 0;
}

/** Returns the time up to which a line that begins `now` is watched. The next action's time cuts that short. */
export function watchedUntil(lines: Lines, index: number, now: Micros): Micros {
  const { move, step, until } = lines[index]!;
  const following = lines[index + 1];
  const glance = following?.step === step && isWatching(following.move) ? 0 : GLANCE;
  const end = until ?? now + (move.kind === 'wait' ? Math.round(move.seconds * SECOND) : glance);
  const next = lines.find((line, other) => other > index && line.move.at !== undefined)?.move.at;
  return Math.max(now, Math.min(end, next ?? end));
}
