/**
 * Works out what a pointer stroke would do, and does it on release: `scissors` partitions the network along it, and
 * `lasso` selects the objects inside. Points are in the pixels of `#stage`.
 */

import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { runEffects } from '../../../actions/effects.ts';
import { partitionEffects } from '../../../actions/link-effects.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { openForm } from '../../../state/dialog.ts';
import type { Box, Point } from '../../../state/geometry.ts';
import type { Tool } from '../../../state/tools.ts';
import { centreOf, distanceTo } from '../geometry.ts';
import type { ObjectBoxes } from '../objects/object-boxes.ts';
import { type Partition, partitionsAfter } from './partitions.ts';
import { completedStroke, isInside, sideOf } from './stroke.ts';

export type Gesture = { path: readonly Point[]; boxes: ObjectBoxes } & (
  | {
      tool: 'scissors';
      /** The nodes on one side of the stroke. */
      side: readonly string[];
      partitions: readonly Partition[];
    }
  | { tool: 'lasso'; refs: readonly ObjectRef[] }
);

/** A drag that began on a task's or container's tile. `to` is the host under the pointer. */
export interface TaskDrag {
  tool: null;
  object: ObjectRef;
  from: Point;
  at: Point;
  to: string | null;
  boxes: ObjectBoxes;
}

export function taskDragOf(
  object: ObjectRef,
  from: Point,
  at: Point,
  boxes: ObjectBoxes,
  { machines }: Snapshot,
): TaskDrag {
  const isUnder = (box?: Box): boolean => box !== undefined && distanceTo(box, at) === 0;
  const to = machines.find(({ name }) => isUnder(boxes.get(`machine:${name}`)))?.name ?? null;
  return { tool: null, object, from, at, to, boxes };
}

export function gestureOf(tool: Tool, path: readonly Point[], boxes: ObjectBoxes, snapshot: Snapshot): Gesture {
  if (tool === 'lasso') return { tool, path, boxes, refs: refsInside(path, boxes) };
  const side = smallerSide(path, boxes, snapshot);
  const partitions = side.length > 0 ? partitionsAfter(snapshot, side) : [];
  return { tool, path, boxes, side, partitions };
}

/** Returns the hosts on the stroke's smaller side. Those that the view does not show stay with the larger one. */
function smallerSide(path: readonly Point[], boxes: ObjectBoxes, { machines }: Snapshot): string[] {
  const stroke = completedStroke(path);
  const sides: [string[], string[]] = [[], []];
  for (const { name } of machines) {
    const box = boxes.get(`machine:${name}`);
    if (box) sides[sideOf(stroke, centreOf(box)) ? 0 : 1].push(name);
  }
  return sides[0].length < sides[1].length ? sides[0] : sides[1];
}

/** Returns the nodes inside a lasso; if there are none, the tasks and containers. */
function refsInside(path: readonly Point[], boxes: ObjectBoxes): ObjectRef[] {
  const inside = [...boxes].filter(([, box]) => isInside(path, box)).map(([ref]) => ref);
  const machines = inside.filter((ref) => ref.startsWith('machine:'));
  return machines.length > 0 ? machines : inside.filter((ref) => /^(task|container):/.test(ref));
}

export function finishGesture(gesture: Gesture | TaskDrag): void {
  const { snapshot, pick } = useCluster.getState();
  if (gesture.tool === null) openForm({ kind: 'move', object: gesture.object, to: gesture.to });
  else if (gesture.tool === 'lasso') pick(gesture.refs);
  else if (snapshot) runEffects(partitionEffects(snapshot, gesture.side));
}
