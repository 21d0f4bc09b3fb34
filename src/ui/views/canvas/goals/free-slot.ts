/** Finds where a node's next task would be drawn, from the boxes of the tasks in the view. */

import type { Box } from '../../../state/geometry.ts';
import type { ObjectBoxes } from '../objects/object-boxes.ts';

const GAP = 6;
/** The slot in a view without any task, relative to the node. */
const FIRST_SLOT: Box = { x: 10, y: 76, w: 72, h: 40 };
/** A smaller slot has no room for a service's name. */
const MIN_WIDTH = 48;

const contains = (outer: Box, { x, y, w, h }: Box): boolean =>
  x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;

/** Returns null if the node has no room for another task. */
export function freeSlot(node: Box, boxes: ObjectBoxes): Box | null {
  const ofKind = (kind: string): Box[] => [...boxes].filter(([ref]) => ref.startsWith(kind)).map(([, box]) => box);
  const tasks = [...ofKind('task:'), ...ofKind('container:')].sort((a, b) => a.y - b.y || a.x - b.x);
  const own = tasks.filter((task) => contains(node, task));
  const [first, last] = [own[0], own.at(-1)];
  const candidates =
    first && last
      ? [
          { ...last, x: last.x + last.w + GAP },
          { ...first, y: last.y + last.h + GAP },
        ]
      : [firstSlot(node, ofKind('machine:'), tasks)];
  return candidates.find((slot) => slot.w >= MIN_WIDTH && contains(node, slot)) ?? null;
}

/** An empty node's first slot lies where another node has its first task. */
function firstSlot(node: Box, nodes: readonly Box[], [task]: readonly Box[]): Box {
  const host = task && nodes.find((other) => contains(other, task));
  const offset = task && host ? { ...task, x: task.x - host.x, y: task.y - host.y } : FIRST_SLOT;
  return { ...offset, x: node.x + offset.x, y: node.y + offset.y };
}
