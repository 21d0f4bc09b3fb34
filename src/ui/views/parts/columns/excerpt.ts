/** Reduces a cluster that is too large for one column per node to an excerpt: a few of its nodes. */
import type { RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { type Frame, frameOf, type Space } from './frame.ts';
import type { Shown } from './node-tiles.ts';
import { columnPlan, MOST_NODES } from './plan.ts';

/** The space that a node needs to be readable, as a column or as a row, and the minimum number of nodes. */
const EXCERPT = { column: 170, row: 80, least: 3 } as const;

/** Returns the geometry that the Overview would have, or null if the nodes do not fit into columns. */
export const fittingFrame = (
  snapshot: Snapshot,
  { machines }: Shown,
  asked: RequestedDrawings,
  space: Space,
): Frame | null => (machines.length <= MOST_NODES ? frameOf(columnPlan(snapshot, machines, asked), space) : null);

export function excerptSize({ width, height }: Space): number {
  const room = Math.floor(Math.max(width / EXCERPT.column, width < 520 ? height / EXCERPT.row - 1 : 0));
  return Math.min(MOST_NODES, Math.max(EXCERPT.least, room));
}

/** Keeps the `count` nodes with the lowest `priorityOf` value, and their tasks. */
export function withNodes({ machines, tasks }: Shown, priorityOf: (name: string) => number, count: number): Shown {
  const ordered = machines
    .map(({ name }) => ({ name, priority: priorityOf(name) }))
    .sort((a, b) => a.priority - b.priority);
  const kept = new Set(ordered.slice(0, count).map(({ name }) => name));
  return {
    machines: machines.filter(({ name }) => kept.has(name)),
    tasks: tasks.filter(({ machine }) => machine === null || kept.has(machine)),
  };
}
