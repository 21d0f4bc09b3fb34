/** The room below a tile in which its requests wait, one dot each. It is reserved, so no task moves as a queue grows. */
import { BACKLOG } from '../../../../protocol/task-load.ts';
import { queueText } from '../../../state/task-loads.ts';
import type { Measure } from '../../canvas/geometry.ts';
import type { Density } from './density.ts';

export interface QueuePlan {
  /** From the tile's upper edge. */
  top: number;
  height: number;
  /** The grid of the dots. */
  pitch: number;
  columns: number;
  rows: number;
  /** The figure stands beside the dots, not below them. */
  isBeside: boolean;
  hasWord: boolean;
}

const GAP = 2;
/** The word beside the figure must leave this many columns. */
const LEAST_COLUMNS = 3;

export function planQueue(top: number, width: number, { queue, taskState }: Density, measure: Measure): QueuePlan {
  const height = queue - GAP;
  const pitch = Math.ceil(taskState / 2);
  const isBeside = height < taskState + pitch;
  const leftBy = (text: string): number => width - measure(text, taskState, 700);
  const hasWord = leftBy(queueText(BACKLOG)) >= (isBeside ? LEAST_COLUMNS * pitch + GAP : -GAP);
  const room = isBeside ? leftBy(hasWord ? queueText(BACKLOG) : String(BACKLOG)) - GAP : width;
  const rows = Math.floor((height - (isBeside ? 0 : taskState)) / pitch);
  return { top: top + GAP, height, pitch, columns: Math.max(1, Math.floor(room / pitch)), rows, isBeside, hasWord };
}

/** Returns as many dots as fit, for a stroke with round caps. They fill column after column, so queues compare like bars. */
export function queueDots(
  { pitch, columns, rows }: QueuePlan,
  waiting: number,
): { path: string; width: number; height: number } {
  const length = Math.min(waiting, columns * rows);
  const dots = Array.from(
    { length },
    (_, at) => `M${(Math.floor(at / rows) + 0.5) * pitch} ${((at % rows) + 0.5) * pitch}h0`,
  );
  return { path: dots.join(''), width: Math.ceil(length / rows) * pitch, height: rows * pitch };
}
