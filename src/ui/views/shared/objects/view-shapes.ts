/**
 * The shapes of nodes and tasks, which the transition between views moves from their old place to the new one. A view
 * that paints on a canvas registers its shapes here; those of other views are read from their elements.
 */

import type { ObjectRef } from '../../../../protocol/events.ts';
import type { ViewId } from '../../../state/cluster-store.ts';
import type { Box } from '../../../state/geometry.ts';

export interface ObjectShape {
  ref: ObjectRef;
  box: Box;
  radius: number;
  fill: string;
  edge: string;
  label: string;
  /** `ink`, `size` and `at` are the label's colour, font size and position in the box. */
  ink: string;
  size: number;
  at: { x: number; y: number };
}

/** The view transitions. They are listed here so that they can be finished without loading their code. */
export const transitions = new Set<{ finish(): void }>();

/** Finishes running transitions at once, for exports and tests. */
export function finishTransitions(): void {
  for (const one of transitions) one.finish();
}

const providers = new Map<ViewId, () => ObjectShape[] | null>();

/** Registers a view's shapes. Returns a function that unregisters them. */
export function registerShapes(view: ViewId, shapes: () => ObjectShape[] | null): () => void {
  providers.set(view, shapes);
  return () => {
    if (providers.get(view) === shapes) providers.delete(view);
  };
}

/** Returns the objects that a view paints on a canvas; none if it is drawn as elements. */
export function paintedShapes(view: ViewId): ObjectShape[] {
  return providers.get(view)?.() ?? [];
}
