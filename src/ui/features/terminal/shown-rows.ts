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
  /** The rows of output below these. A note on them takes one row. */
  more: number;
}

export function shownRows(output: LastOutput, { most, isLowered, isScripted }: RowLimits): ShownRows {
  const { start, end, promptEnd, hasInput, isProgress, tableColumns } = output;
  const isRunning = promptEnd === end;
  const isCut = isProgress ? isRunning || !isScripted : isLowered && !isScripted;
  const limit = isCut ? Math.min(most, RESTING_ROWS) : most;
  const last = isScripted ? end : promptEnd;
  // The top of a table or of a progress display says what the rest is. Other output has its news at the end.
  const keepsTop = start >= 0 && !hasInput && (isProgress ? isRunning : tableColumns > 0 && !isLowered);
  if (keepsTop && end - start > limit) return { first: start, count: limit - 1, more: end - start - limit + 1 };
  const first = keepsTop ? start : Math.max(0, start, last - limit);
  return { first, count: Math.max(0, Math.min(limit, last - first)), more: 0 };
}
