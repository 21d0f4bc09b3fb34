/** Geometry of the arrows' lines. */
import type { Point } from './layout/types.ts';

const CORNER_RADIUS = 10;
const HEAD_LENGTH = 9;
const HEAD_WIDTH = 5;
/** A badge on a shorter segment could cover the arrowhead or a box. */
const BADGE_ROOM = 28;

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

function towards(from: Point, to: Point, length: number): Point {
  const share = length / (distance(from, to) || 1);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** SVG path with rounded corners. With an arrowhead, it ends where the head begins. */
export function linePath(points: readonly Point[], hasHead: boolean): string {
  return points
    .map((point, index) => {
      const [before, after] = [points[index - 1], points[index + 1]];
      if (!before) return `M${point.x} ${point.y}`;
      if (!after) {
        const end = towards(point, before, hasHead ? Math.min(HEAD_LENGTH - 2, distance(point, before) / 2) : 0);
        return `L${end.x} ${end.y}`;
      }
      const radius = Math.min(CORNER_RADIUS, distance(point, before) / 2, distance(point, after) / 2);
      const [start, end] = [towards(point, before, radius), towards(point, after, radius)];
      return `L${start.x} ${start.y}Q${point.x} ${point.y} ${end.x} ${end.y}`;
    })
    .join('');
}

/** The last segment must be horizontal or vertical. */
export function headPath(points: readonly Point[]): string {
  const tip = points.at(-1)!;
  const base = towards(tip, points.at(-2)!, HEAD_LENGTH);
  const [dx, dy] = base.y === tip.y ? [0, HEAD_WIDTH] : [HEAD_WIDTH, 0];
  return `M${tip.x} ${tip.y}L${base.x + dx} ${base.y + dy}L${base.x - dx} ${base.y - dy}Z`;
}

/** The middle of the longest segment, or the point halfway across a tight curve. */
export function middleOf(points: readonly Point[]): Point {
  const segments = points.slice(1).map((point, index) => [points[index]!, point] as const);
  const [a, b] = segments.sort((one, other) => distance(...other) - distance(...one))[0]!;
  if (points.length === 2 || distance(a, b) >= BADGE_ROOM) return towards(a, b, distance(a, b) / 2 - 3);
  const x = (points[0]!.x + points.at(-1)!.x) / 2;
  return points.slice(1, -1).sort((one, other) => Math.abs(one.x - x) - Math.abs(other.x - x))[0]!;
}
