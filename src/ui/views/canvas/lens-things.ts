/**
 * The shapes of nodes and tasks, which the transition between views moves from their old place to the new one. A view that paints on a
 * canvas registers its shapes here; those of other views are read from their elements.
 */

import type { ObjectRef } from '../../../protocol/events.ts';
import type { View } from '../../state/geometry.ts';
import type { Lens } from '../../state/world.ts';
import type { Scene } from './layout.ts';
import type { Box } from './scene.ts';
import type { StageLook } from './stage-look.ts';

export interface Thing {
  ref: ObjectRef;
  box: Box;
  /** Depth of the points left and right, as of a hexagon; 0: none. */
  point: number;
  radius: number;
  fill: string;
  edge: string;
  label: string;
  /** Ink of the label, its size, and where it begins, from the box's corner; its middle, if `centred`. */
  ink: string;
  size: number;
  at: { x: number; y: number };
  centred: boolean;
}

/** The view transitions. They are listed here so that they can be finished without loading their code. */
export const switches = new Set<{ finish(): void }>();

/** Finishes running transitions at once, for exports and tests. */
export function finishSwitches(): void {
  for (const one of switches) one.finish();
}

const tellers = new Map<Lens, () => Thing[] | null>();

/** Registers a view's shapes. Returns a function that unregisters them. */
export function tellThings(lens: Lens, things: () => Thing[] | null): () => void {
  tellers.set(lens, things);
  return () => {
    if (tellers.get(lens) === things) tellers.delete(lens);
  };
}

/** Returns the objects that a view paints on a canvas; none if it is drawn as elements. */
export function paintedThings(lens: Lens): Thing[] {
  return tellers.get(lens)?.() ?? [];
}

/** Cards and squares. */
export function clusterThings(scene: Scene, { k, x, y }: View, look: StageLook): Thing[] {
  const { palette } = look;
  return scene.machines.flatMap((mark) => {
    const box = { x: mark.box.x * k + x, y: mark.box.y * k + y, w: mark.box.w * k, h: mark.box.h * k };
    const card: Thing = {
      ref: mark.ref,
      box,
      point: mark.point,
      radius: 12,
      fill: palette.node,
      edge: mark.facts.leads ? palette.t1 : palette.nodeEdge,
      label: mark.nameText,
      ink: palette.t1,
      size: mark.nameSize,
      at: mark.nameAt,
      centred: false,
    };
    const squares = mark.tasks.map((task): Thing => {
      const { fill, edge, ink } = look.service(task.service.hueIndex);
      const side = task.box.w;
      const isThere = task.look.kind === 'running';
      return {
        ref: task.ref,
        box: { ...task.box, x: box.x + task.box.x, y: box.y + task.box.y },
        point: 0,
        radius: 4,
        fill: isThere ? fill : palette.stage,
        edge,
        label: task.label[0] ?? '',
        ink: isThere ? ink : palette.t2,
        size: side * 0.42,
        at: { x: side / 2, y: side * 0.6 },
        centred: true,
      };
    });
    return [card, ...squares];
  });
}
