/** Chooses the rows of the latest output that a projector shows. A class cannot scroll. */
import type { LastOutput } from './last-commands.ts';

/** The rows of a terminal at rest, to which a progress display is cut. */
export const RESTING_ROWS = 4;

export interface RowLimits {
  /** The rows that the nodes can spare. */
  most: number;
  /** The user or a story has asked for the picture. */
  isLowered: boolean;
  /** A scene's step refers to its output, so all of it stays, and there is no prompt. */
  isScripted: boolean;
}

export interface ShownRows {
  first: number;
  count: number;
  /** The rows of output above and below these. A note on them takes one row. */
  earlier: number;
  more: number;
}

export function shownRows(output: LastOutput, { most, isLowered, isScripted }: RowLimits): ShownRows {
  const { start, end, promptEnd, hasInput, kind, tableColumns } = output;
  const isRunning = promptEnd === end;
  const isCut = kind === 'progress' ? isRunning || !isScripted : (isLowered || kind === 'report') && !isScripted;
  const limit = isCut ? Math.min(most, RESTING_ROWS) : most;
  const last = isScripted ? end : promptEnd;
  const top = last - start <= RESTING_ROWS || (isScripted && !isCut) ? start : output.gist;
  // The top of a table, a document or a progress display says what the rest is. Other output has its news at the end.
  const hasHead = kind === 'progress' ? isRunning : (tableColumns > 0 || kind === 'document') && !isLowered;
  if (hasHead && !hasInput && output.command !== undefined) {
    if (end - top > limit) return { first: top, count: limit - 1, earlier: 0, more: end - top - limit + 1 };
    return { first: top, count: Math.min(limit, last - top), earlier: 0, more: 0 };
  }
  // A progress display ends with its result, and a line that is being typed needs its rows.
  const hasNote = last - top > limit && limit > 2 && kind !== 'progress' && !hasInput;
  const first = Math.max(top, last - limit + Number(hasNote));
  return { first, count: Math.max(0, last - first), earlier: hasNote ? first - start : 0, more: 0 };
}
