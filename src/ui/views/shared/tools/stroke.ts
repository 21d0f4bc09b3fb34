/** The geometry of what the user draws, in pixels: a stroke that divides the view in two, and a lasso. */

import type { Box, Point } from '../../../state/geometry.ts';
import { centreOf } from '../geometry.ts';

/** A stroke whose ends come this close is a loop. */
const CLOSING_DISTANCE = 28;
/** A distance that lies outside any view. */
const FAR = 20_000;
/** The direction of a stroke's end is measured over this many pixels, to even out a shaky hand. */
const END_LENGTH = 36;

/** Closes a loop, or extends an open stroke at both ends so that it divides the whole view. */
export function completedStroke(path: readonly Point[]): Point[] {
  const [first, last] = [path[0], path.at(-1)];
  if (!first || !last || path.length < 2) return [...path];
  const hasLeftStart = path.some(({ x, y }) => Math.hypot(x - first.x, y - first.y) > 2 * CLOSING_DISTANCE);
  if (hasLeftStart && Math.hypot(last.x - first.x, last.y - first.y) < CLOSING_DISTANCE) return [...path, first];
  return [extensionPoint(path), ...path, extensionPoint(path.toReversed())];
}

/** Returns a far point in the direction in which the path's first end points. */
function extensionPoint(path: readonly Point[]): Point {
  const end = path[0]!;
  const inner = path.find(({ x, y }) => Math.hypot(x - end.x, y - end.y) >= END_LENGTH) ?? path.at(-1)!;
  const length = Math.hypot(end.x - inner.x, end.y - inner.y) || 1;
  return { x: end.x + ((end.x - inner.x) / length) * FAR, y: end.y + ((end.y - inner.y) / length) * FAR };
}

/** Returns the side of a whole stroke that a point is on. Only a comparison of two results has a meaning. */
export function sideOf(stroke: readonly Point[], point: Point): boolean {
  // Counts the crossings on the way to a far point, in a direction that a stroke is unlikely to follow.
  const outside = { x: point.x + FAR * 3.1, y: point.y + FAR * 1.7 };
  let side = false;
  for (let index = 1; index < stroke.length; index++)
    if (crosses(stroke[index - 1]!, stroke[index]!, point, outside)) side = !side;
  return side;
}

/** Returns true if the segment from `a` to `b` crosses the one from `c` to `d`. */
function crosses(a: Point, b: Point, c: Point, d: Point): boolean {
  const isClockwise = (p: Point, q: Point, r: Point): boolean =>
    (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x) > 0;
  // They cross if each has the other's ends on opposite sides.
  return isClockwise(a, b, c) !== isClockwise(a, b, d) && isClockwise(c, d, a) !== isClockwise(c, d, b);
}

/** Returns true if the centre of the box lies inside the path, which is treated as closed. */
export function isInside(path: readonly Point[], box: Box): boolean {
  return sideOf([...path, ...path.slice(0, 1)], centreOf(box));
}
