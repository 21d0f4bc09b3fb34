/**
 * Places the arrows' port labels. It offers `placeLabels` the spots beside each arrow first and those on it last, and
 * prefers spots that are clear of other lines and of the areas' edges.
 */
import { type Box, overlaps } from '../../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../../shared/geometry.ts';
import { contains, placeLabels, shiftedCopies } from '../../shared/labels/place-labels.ts';
import { ARROWHEAD_CLEARANCE, LABEL_HEIGHT } from './metrics.ts';
import type { GraphArrow, PlacedArrow, PlacedGroup } from './types.ts';

const SLIDE_STEP = 16;

export function labelArrows(
  arrows: readonly GraphArrow[],
  { lines, boxes, networks }: Pick<PlacedGroup, 'boxes' | 'networks'> & { lines: readonly Polyline[] },
  header: readonly Box[],
  bounds: Box,
): PlacedArrow[] {
  const corners = lines.flat().map((point) => ({ ...point, w: 0, h: 0 }));
  // A spot costs 2 if it covers a bend of any arrow, and 1 if it lies across the edge of a network's area.
  const costOf = (spot: Box): number =>
    2 * Number(corners.some((corner) => overlaps(spot, corner))) +
    Number(networks.some(({ area }) => overlaps(area!, spot) && !contains(area!, spot)));
  const labels = lines.map((line, at) => ({ priority: 0, places: spotsAlong(line, arrows[at]!.labelWidth, costOf) }));
  const obstacles = [...header, ...boxes.map(({ rect }) => rect), ...networks.map(({ label }) => label)];
  const places = placeLabels(labels, obstacles, bounds);
  return arrows.map(({ id }, index) => ({ id, points: lines[index]!, label: places[index] ?? null }));
}

/**
 * Yields boxes for a label of width `w`: on both sides of the arrow near its head, cheapest first, and then on the line
 * towards its tail. Distances are measured from the head.
 */
function* spotsAlong(line: Polyline, w: number, costOf: (spot: Box) => number): Generator<Box> {
  const [length, h] = [lengthOf(line), LABEL_HEIGHT];
  const isHorizontal = line.at(-1)!.y === line.at(-2)!.y;
  const [dx, dy] = isHorizontal ? [0, -h / 2 - 3] : [w / 2 + ARROWHEAD_CLEARANCE / 2, 0];
  const isStraight = line.length === 2;
  const nearHead = isHorizontal ? w / 2 + ARROWHEAD_CLEARANCE / 2 : h / 2 + 1;
  const preferredDistance = isStraight ? length / 2 : nearHead;
  const spotAt = (distance: number, side: number): Box => {
    const { x, y } = pointAlong(line, length - distance);
    return { x: Math.round(x + side * dx - w / 2), y: Math.round(y + side * dy - h / 2), w, h };
  };
  const beside = [1, -1].flatMap((side) => [
    ...shiftedCopies(spotAt(preferredDistance, side), isHorizontal ? SLIDE_STEP : 0, isHorizontal ? 0 : SLIDE_STEP),
  ]);
  const costs = new Map(beside.map((spot) => [spot, costOf(spot)]));
  yield* beside.sort((a, b) => costs.get(a)! - costs.get(b)!);
  for (let distance = preferredDistance; distance < length; distance += SLIDE_STEP) yield spotAt(distance, 0);
}
