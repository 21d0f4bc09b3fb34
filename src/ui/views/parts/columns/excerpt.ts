/** Reduces a cluster that is too large for columns to a few of its nodes. */
import type { RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { type Frame, frameOf, type Space } from './frame.ts';
import type { Shown } from './node-tiles.ts';
import { columnPlan, MOST_NODES } from './plan.ts';

/** An excerpt has as many nodes as are easy to read: each gets this width, or this height on its side. */
const EXCERPT = { column: 170, row: 80, least: 3 } as const;

/** Returns the Overview's frame, or null if the nodes do not fit into columns. */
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

/** Keeps the `count` nodes with the lowest priority, and their tasks. */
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
