/** Reduces a cluster that is too large for one column per node to an excerpt: a few of its nodes. */
import type { RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { type ColumnFrame, frameOf, type Space } from './frame.ts';
import type { ShownRows } from './node-tiles.ts';
import { columnPlan, MAX_COLUMN_NODES } from './plan.ts';

/** The space that a node needs to be readable, as a column or as a row, and the minimum number of nodes. */
const EXCERPT = { column: 170, row: 80, least: 3 } as const;

/** Returns the geometry that the Overview would have, or null if the nodes do not fit into columns. */
export const fittingFrame = (
  snapshot: Snapshot,
  { machines }: ShownRows,
  requested: RequestedDrawings,
  space: Space,
): ColumnFrame | null =>
  machines.length <= MAX_COLUMN_NODES ? frameOf(columnPlan(snapshot, machines, requested), space) : null;

export function excerptSize({ width, height }: Space): number {
  const fittingCount = Math.floor(Math.max(width / EXCERPT.column, width < 520 ? height / EXCERPT.row - 1 : 0));
  return Math.min(MAX_COLUMN_NODES, Math.max(EXCERPT.least, fittingCount));
}

/** Keeps the `count` nodes with the lowest `priorityOf` value, and their tasks. */
export function keepTopNodes(
  { machines, tasks }: ShownRows,
  priorityOf: (name: string) => number,
  count: number,
): ShownRows {
  const ordered = machines
    .map(({ name }) => ({ name, priority: priorityOf(name) }))
    .sort((a, b) => a.priority - b.priority);
  const kept = new Set(ordered.slice(0, count).map(({ name }) => name));
  return {
    machines: machines.filter(({ name }) => kept.has(name)),
    tasks: tasks.filter(({ machine }) => machine === null || kept.has(machine)),
  };
}
