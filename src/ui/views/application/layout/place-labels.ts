/** Puts the label of each arrow at the free spot nearest to its tip. */
import { LABEL_HEIGHT } from './metrics.ts';
import { contains, type GraphArrow, overlaps, type PlacedArrow, type Point, type Rect } from './types.ts';

/** A label leaves this much of a segment uncovered, for the arrowhead or a corner. */
const CLEARANCE = 9;
const SLIDE = 16;

export function placeLabels(
  arrows: readonly GraphArrow[],
  lines: readonly (readonly Point[])[],
  obstacles: readonly Rect[],
  bounds: Rect,
  hasRoomBeside: boolean,
): PlacedArrow[] {
  const taken = [...obstacles];
  const isFree = (spot: Rect): boolean => contains(bounds, spot) && !taken.some((other) => overlaps(spot, other));
  return arrows.map(({ id, labelWidth }, index) => {
    const points = lines[index]!;
    const label = spotsAlong(points, labelWidth, hasRoomBeside).find(isFree) ?? null;
    if (label) taken.push(label);
    return { id, points, label };
  });
}

function spotsAlong(points: readonly Point[], width: number, hasRoomBeside: boolean): Rect[] {
  const around = (x: number, y: number): Rect => ({
    x: Math.round(x - width / 2),
    y: Math.round(y - LABEL_HEIGHT / 2),
    width,
    height: LABEL_HEIGHT,
  });
  const spots: Rect[] = [];
  const fallbacks: Rect[] = [];
  for (let index = points.length - 1; index > 0; index--) {
    const tip = points[index]!;
    const tail = points[index - 1]!;
    const isLevel = tip.y === tail.y;
    const length = Math.abs(tip.x - tail.x) + Math.abs(tip.y - tail.y);
    const [x, y] = [(tip.x + tail.x) / 2, (tip.y + tail.y) / 2];
    const [dx, dy] = isLevel ? [0, LABEL_HEIGHT / 2] : [width / 2 + 3, 0];
    const beside = [around(x + dx, y - dy), around(x - dx, y + dy)];
    // A label on a short straight arrow would hide most of it.
    if (points.length === 2 && !hasRoomBeside) spots.push(around(x, y));
    (points.length === 2 ? spots : fallbacks).push(...beside);
    fallbacks.push(around(x, y));
    const reach = (isLevel ? width : LABEL_HEIGHT) / 2 + CLEARANCE;
    for (let distance = reach + Math.min(SLIDE, length / 2 - reach); distance >= reach; distance += SLIDE) {
      if (distance > length - reach) break;
      spots.push(
        around(tip.x + ((tail.x - tip.x) * distance) / length, tip.y + ((tail.y - tip.y) * distance) / length),
      );
    }
  }
  return [...spots, ...fallbacks];
}
