/** Offers the label pass the spots along each arrow, those nearest to its tip first. */
import type { Box } from '../../../state/geometry.ts';
import { placeLabels } from '../../canvas/labels/place-labels.ts';
import { LABEL_HEIGHT } from './metrics.ts';
import type { GraphArrow, PlacedArrow, Point, Rect } from './types.ts';

/** A label leaves this much of a segment uncovered, for the arrowhead or a corner. */
const CLEARANCE = 9;
const SLIDE = 16;

export function labelArrows(
  arrows: readonly GraphArrow[],
  lines: readonly (readonly Point[])[],
  obstacles: readonly Rect[],
  bounds: Rect,
  hasRoomBeside: boolean,
): PlacedArrow[] {
  const offers = arrows.map(({ id, labelWidth }, index) => ({
    id,
    points: lines[index]!,
    spots: spotsAlong(lines[index]!, labelWidth, hasRoomBeside),
  }));
  return withLabels(offers, obstacles, bounds);
}

const boxOf = (rect: Rect): Box & { rect: Rect } => ({ x: rect.x, y: rect.y, w: rect.width, h: rect.height, rect });

export function withLabels(
  arrows: readonly (Omit<PlacedArrow, 'label'> & { spots: readonly Rect[] })[],
  obstacles: readonly Rect[],
  bounds: Rect,
): PlacedArrow[] {
  const labels = arrows.map(({ spots }) => ({ priority: 0, places: spots.map(boxOf) }));
  const places = placeLabels(labels, obstacles.map(boxOf), boxOf(bounds));
  return arrows.map(({ id, points }, index) => ({ id, points, label: places[index]?.rect ?? null }));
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
