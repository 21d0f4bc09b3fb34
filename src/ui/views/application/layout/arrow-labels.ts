/** Offers the label pass the spots along each arrow: beside it before on it, and clear of the edges of areas if it can. */
import { type Box, overlaps } from '../../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../../canvas/geometry.ts';
import { contains, placeLabels } from '../../canvas/labels/place-labels.ts';
import { HEAD_ROOM, LABEL_HEIGHT } from './metrics.ts';
import type { GraphArrow, PlacedArrow } from './types.ts';

const SLIDE = 16;
/** The distances by which a label beside its arrow may move along it, nearest first. */
const SHIFTS = Array.from({ length: 15 }, (_, index) => (index % 2 === 0 ? index : -index - 1));

export function labelArrows(
  arrows: readonly GraphArrow[],
  lines: readonly Polyline[],
  obstacles: readonly Box[],
  areas: readonly Box[],
  bounds: Box,
): PlacedArrow[] {
  const labels = arrows.map(({ labelWidth }, index) => ({
    priority: 0,
    places: spotsAlong(lines[index]!, labelWidth, areas),
  }));
  const places = placeLabels(labels, obstacles, bounds);
  return arrows.map(({ id }, index) => ({ id, points: lines[index]!, label: places[index] ?? null }));
}

function* spotsAlong(line: Polyline, w: number, areas: readonly Box[]): Generator<Box> {
  const [length, h] = [lengthOf(line), LABEL_HEIGHT];
  const isLevel = line.at(-1)!.y === line.at(-2)!.y;
  const [dx, dy] = isLevel ? [0, -h / 2 - 3] : [w / 2 + HEAD_ROOM / 2, 0];
  const nearest = line.length === 2 ? length / 2 : isLevel ? w / 2 + HEAD_ROOM / 2 : h / 2 + 1;
  const at = (distance: number, side: number): Box => {
    const { x, y } = pointAlong(line, length - distance);
    return { x: Math.round(x + side * dx - w / 2), y: Math.round(y + side * dy - h / 2), w, h };
  };
  const beside = [1, -1].flatMap((side) => SHIFTS.map((by) => at(nearest + by, side)));
  const isOnEdge = (spot: Box): number => Number(areas.some((area) => overlaps(area, spot) && !contains(area, spot)));
  yield* beside.sort((a, b) => isOnEdge(a) - isOnEdge(b));
  for (let distance = nearest; distance < length; distance += SLIDE) yield at(distance, 0);
}
