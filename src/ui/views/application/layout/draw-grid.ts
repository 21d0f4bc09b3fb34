/**
 * Turns a measured grid into rectangles and lines. Arrows stay in the gutters (between columns) and channels (between
 * rows), so they never cross a box. `u` runs along the columns and `v` along the rows.
 */
import type { Box, Point } from '../../../state/geometry.ts';
import { type Polyline, translated } from '../../shared/geometry.ts';
import type { Route } from './grid.ts';
import { heightOf, LANE_PITCH, type MeasuredGrid, type Span } from './measure-grid.ts';
import { ARROWHEAD_CLEARANCE, LABEL_HEIGHT } from './metrics.ts';
import type { GraphGroup, LayoutStyle, PlacedGroup } from './types.ts';

type GridPoint = readonly [u: number, v: number];

const CURVE_STEPS = 8;
/** Arrows that run backwards keep this distance from those that run forwards. */
const OPPOSITE_OFFSET = 11;
/** Arrows that run downwards attach this far from a box's right edge, clear of the names of networks. */
const INDENT = 52;

/** Returns the boxes, network areas and arrow lines of a group whose grid begins at `corner`. */
export function drawGrid(
  group: GraphGroup,
  measured: MeasuredGrid,
  style: LayoutStyle,
  corner: Point,
): Pick<PlacedGroup, 'boxes' | 'networks'> & { lines: Polyline[] } {
  const { grid, columns, rows, channels, areas } = measured;
  const { isVertical, metrics } = style;
  const pointAt = ([u, v]: GridPoint): Point => translated(isVertical ? { x: v, y: u } : { x: u, y: v }, corner);
  const rectAt = (u: Span, v: Span): Box => {
    const [start, end] = [pointAt([u[0], v[0]]), pointAt([u[1], v[1]])];
    return { ...start, w: end.x - start.x, h: end.y - start.y };
  };
  // Returns the `v` at which arrows meet the boxes of a row.
  const attachmentOf = (row: number): number => {
    const [start, end] = rows[row]!;
    return !isVertical ? start + metrics.boxHeight / 2 : areas.length > 0 ? end - INDENT : (start + end) / 2;
  };
  const spansOf = (id: string): [Span, Span] => {
    const { column, row } = grid.cells.get(id)!;
    const [u, v] = [columns[column]!, rows[row]!];
    const box = grid.columns[column]!.find((one) => one.id === id)!;
    const height = heightOf(box, style);
    return isVertical ? [[u[0], u[0] + height], v] : [u, [v[0], v[0] + height]];
  };

  const lineOf = ({ arrow, from, to, lane }: Route): GridPoint[] => {
    const [[source, sourceV], [target, targetV]] = [spansOf(arrow.from), spansOf(arrow.to)];
    const direction = Math.sign(to.column - from.column);
    // These index a span: `near` is the edge that the arrow meets first, and `far` the other.
    const [near, far] = direction > 0 ? ([0, 1] as const) : ([1, 0] as const);
    const opposes = (other: Route): boolean => other.from.column === to.column && other.to.column === from.column;
    const shift = direction < 0 && grid.routes.some(opposes) ? OPPOSITE_OFFSET : 0;
    const start: GridPoint = [source[far], attachmentOf(from.row) + shift];
    const exit: GridPoint = [columns[from.column]![far], start[1]];
    // An arrow to the next column is straight, or bends and then ends in a straight piece for its label.
    if (!lane) {
      const tip: GridPoint = [target[near], attachmentOf(to.row) + shift];
      if (from.row === to.row) return [start, tip];
      const bendEnd =
        columns[to.column]![near] -
        direction * (ARROWHEAD_CLEARANCE + (isVertical ? LABEL_HEIGHT - 8 : arrow.labelWidth - 4));
      return [start, ...curve(exit, [bendEnd, tip[1]]), tip];
    }
    // Any other arrow turns into its lane, runs along it, and turns off into its target.
    const laneV = channels[lane.channel]! + lane.index * LANE_PITCH;
    // An arrow leaves a box's face at its far quarter, and each lane enters at a place of its own.
    const leavingU = source[far] - (direction * (source[1] - source[0])) / 4;
    const enteringU = Math.max(target[0] + 6, (target[0] + target[1]) / 2 - lane.index * LANE_PITCH);
    const joiningU = columns[from.column + direction]![near] - direction * 4;
    const toLane =
      from.row === to.row
        ? [sourceV[1], laneV].map((v): GridPoint => [leavingU, v])
        : [start, ...curve(exit, [joiningU, laneV])];
    return [...toLane, [enteringU, laneV], [enteringU, targetV[1]]];
  };

  const networks = areas.map(({ network, u, v, named }) => {
    const area = rectAt(u, v);
    const { x, w } = rectAt(columns[named]!, rows[0]!);
    const nameWidth = Math.max(group.networkWidths[network]!, isVertical ? w - INDENT - 12 : w - 4);
    return { network, area, label: { x: x + 4, y: area.y, w: nameWidth, h: LABEL_HEIGHT } };
  });
  return {
    boxes: grid.columns.flat().map(({ id }) => ({ id, rect: rectAt(...spansOf(id)) })),
    networks,
    lines: grid.routes.map((route) => lineOf(route).map(pointAt)),
  };
}

/** Returns points on a cubic Bézier curve whose two control points lie halfway across. */
function curve([u, v]: GridPoint, [endU, endV]: GridPoint): GridPoint[] {
  return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS;
    return [u + (endU - u) * (1.5 * t * (1 - t) + t ** 3), v + (endV - v) * t * t * (3 - 2 * t)];
  });
}
