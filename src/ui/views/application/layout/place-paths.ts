/** Spreads ranked boxes over the available width, and joins them with curves that bend only between columns. */
import { withLabels } from './arrow-labels.ts';
import { LABEL_HEIGHT, metricsOf, type Range } from './metrics.ts';
import type { RankedPaths, Station } from './rank-paths.ts';
import type { Density, PlacedArrow, PlacedBox, Point, Rect, Size } from './types.ts';

/** Boxes and arrows that are placed as one piece. Coordinates are relative to its top left corner. */
export interface Block extends Size {
  readonly boxes: readonly PlacedBox[];
  readonly arrows: readonly PlacedArrow[];
}

const COLUMN_GAP: Range = [14, 56];
/** An arrow runs straight for this length before its tip. */
const HEAD_ROOM = 9;
const CURVE_STEPS = 8;

export function placePaths(ranked: RankedPaths, density: Density, available: number): Block {
  const { columnWidths, height } = ranked;
  const { boxHeight } = metricsOf[density];
  const gaps = columnWidths.length - 1;
  const filled = columnWidths.reduce((sum, width) => sum + width, 0);
  const isLevel = new Set([...ranked.boxes.values()].map(({ y }) => y)).size === 1;
  const widest = isLevel ? COLUMN_GAP[0] : COLUMN_GAP[1];
  const gap = Math.max(COLUMN_GAP[0], Math.min(widest, Math.floor((available - filled) / gaps)));
  const lefts = columnWidths.map((_, column) => columnWidths.slice(0, column).reduce((x, width) => x + width + gap, 0));
  const around = ({ column, y }: Station, width: number, tall: number): Rect => ({
    x: lefts[column]! + Math.floor((columnWidths[column]! - width) / 2),
    y: y - tall / 2,
    width,
    height: tall,
  });
  const boxes = [...ranked.boxes].map(([id, at]) => ({ id, rect: around(at, columnWidths[at.column]!, boxHeight) }));
  const boxColumns = new Set([...ranked.boxes.values()].map(({ column }) => column));
  const arrows = ranked.arrows.map(({ id, from, to, stations, labelWidth }) => {
    const [start, end] = [ranked.boxes.get(from)!, ranked.boxes.get(to)!];
    const direction = Math.sign(end.column - start.column);
    const sides = [start, ...stations, end].flatMap(({ column, y }) => {
      const pair = [lefts[column]!, lefts[column]! + columnWidths[column]!].map((x) => ({ x, y }));
      return direction > 0 ? pair : pair.reverse();
    });
    const spots = stations
      .filter(({ column }) => labelWidth > 0 && !boxColumns.has(column))
      .map((at) => around(at, labelWidth, LABEL_HEIGHT));
    const tip = sides.at(-2)!;
    const corners = [...sides.slice(1, -2), { x: tip.x - direction * HEAD_ROOM, y: tip.y }, tip];
    return { id, points: curveThrough(corners), spots: spots.reverse() };
  });
  const width = filled + gaps * gap;
  // The label of the outermost arrow may reach into the space around the block.
  const bounds = { x: 0, y: -LABEL_HEIGHT / 2, width, height: height + LABEL_HEIGHT };
  return {
    width,
    height,
    boxes,
    arrows: withLabels(
      arrows,
      boxes.map(({ rect }) => rect),
      bounds,
    ),
  };
}

/** Replaces each slanted segment with an S-curve, and joins consecutive level ones. */
function curveThrough(corners: readonly Point[]): Point[] {
  const points = corners.flatMap((to, index) => {
    const from = corners[index - 1];
    if (!from || from.y === to.y) return [to];
    return Array.from({ length: CURVE_STEPS }, (_, step) => {
      const t = (step + 1) / CURVE_STEPS;
      // A cubic Bézier curve whose two control points lie halfway across.
      const across = 1.5 * t * (1 - t) + t ** 3;
      const down = t * t * (3 - 2 * t);
      return { x: from.x + (to.x - from.x) * across, y: from.y + (to.y - from.y) * down };
    });
  });
  return points.filter(({ y }, index) => points[index - 1]?.y !== y || points[index + 1]?.y !== y);
}
