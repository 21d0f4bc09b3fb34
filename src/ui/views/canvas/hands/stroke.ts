/**
 * What a hand draws on the stage, as geometry: the stroke of the scissors that parts the machines in two, the lasso around things, the cable
 * that is pulled until it gives. Pure; points are screen pixels of the stage.
 */
import type { Point } from '../../../state/geometry.ts';
import type { Box } from '../scene.ts';

/** A cable gives when it is pulled this far, and holds again when it is brought back this near: it cannot flutter between both. */
export const GIVES_AT = 44;
export const HOLDS_AT = 20;

/** Is the cable out, with its end so far from its socket? */
export function isOut(wasOut: boolean, distance: number): boolean {
  return distance > (wasOut ? HOLDS_AT : GIVES_AT);
}

/** A stroke whose ends come this near each other is closed. */
const CLOSES_AT = 28;

/** A stroke parts the whole stage: an open one goes on straight at both ends, a closed one has an inside. */
export function wholeStroke(path: readonly Point[]): Point[] {
  const [first, last] = [path[0], path.at(-1)];
  if (!first || !last || path.length < 2) return [...path];
  if (path.length > 8 && Math.hypot(last.x - first.x, last.y - first.y) < CLOSES_AT) return [...path, first];
  return [beyond(pointAway(path, 0), first), ...path, beyond(pointAway(path, path.length - 1), last)];
}

/** Far enough to be outside of every stage. */
const FAR = 20_000;
/** The direction of an end is that of its last so many pixels: the hand trembles. */
const END = 36;

function pointAway(path: readonly Point[], end: number): Point {
  const from = path[end]!;
  const order = end === 0 ? path : [...path].reverse();
  return order.find((point) => Math.hypot(point.x - from.x, point.y - from.y) >= END) ?? order.at(-1)!;
}

function beyond(inner: Point, end: Point): Point {
  const length = Math.hypot(end.x - inner.x, end.y - inner.y) || 1;
  return { x: end.x + ((end.x - inner.x) / length) * FAR, y: end.y + ((end.y - inner.y) / length) * FAR };
}

/** The side of a whole stroke on which a point is: two points on different sides have the stroke between them. */
export function sideOf(stroke: readonly Point[], point: Point): boolean {
  // Parity of crossings on the way to a place far outside, in a direction that no stroke is likely to follow.
  const outside = { x: point.x + FAR * 3.1, y: point.y + FAR * 1.7 };
  let side = false;
  for (let index = 1; index < stroke.length; index++)
    if (crosses(stroke[index - 1]!, stroke[index]!, point, outside)) side = !side;
  return side;
}

function crosses(a: Point, b: Point, c: Point, d: Point): boolean {
  const turn = (p: Point, q: Point, r: Point) => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
  return turn(a, b, c) > 0 !== turn(a, b, d) > 0 && turn(c, d, a) > 0 !== turn(c, d, b) > 0;
}

/** Is the middle of a box inside a closed path? */
export function isInside(path: readonly Point[], { x, y, w, h }: Box): boolean {
  const point = { x: x + w / 2, y: y + h / 2 };
  let inside = false;
  for (let index = 0; index < path.length; index++) {
    const [a, b] = [path[index]!, path[(index + 1) % path.length]!];
    if (a.y > point.y !== b.y > point.y && point.x < ((b.x - a.x) * (point.y - a.y)) / (b.y - a.y) + a.x)
      inside = !inside;
  }
  return inside;
}

/** Distance of a point from the line between two others. */
export function distanceToLine(point: Point, a: Point, b: Point): number {
  const length = (b.x - a.x) ** 2 + (b.y - a.y) ** 2 || 1;
  const share = Math.max(0, Math.min(1, ((point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y)) / length));
  return Math.hypot(point.x - a.x - share * (b.x - a.x), point.y - a.y - share * (b.y - a.y));
}
