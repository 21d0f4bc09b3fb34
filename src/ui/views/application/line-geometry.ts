/** Finds the place for a mark on an arrow. */
import { lengthOf, type Polyline, pointAlong } from '../canvas/geometry.ts';
import type { Point } from './layout/types.ts';

/** A badge on a shorter segment could cover the arrowhead or a box. */
const BADGE_ROOM = 28;

/** The middle of the longest segment, or the point halfway along a tight curve. */
export function middleOf(points: Polyline): Point {
  const segments = points.slice(1).map((point, index) => [points[index]!, point]);
  const longest = segments.sort((a, b) => lengthOf(b) - lengthOf(a))[0]!;
  const line = lengthOf(longest) >= BADGE_ROOM ? longest : points;
  return pointAlong(line, lengthOf(line) / 2 - 3);
}
