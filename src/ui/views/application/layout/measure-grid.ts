/**
 * Gives sizes to a grid's columns, rows and areas. It works as if the columns ran from left to right, along `u`, with
 * the rows along `v`. A grid that runs downwards swaps the two when it is drawn. A `Run` is a stretch of columns that
 * one network's area covers, and its `level` says how deeply it is nested. A gutter is the gap between two columns, and
 * a lane is an arrow's track in the gap after a row.
 *
 *     +-- area of a network ------------+    --> u
 *     |  [ box ] -- gutter --> [ box ]  |    |
 *     |          \____ lane ____        |    v
 *     |  [ box ]               [ box ]  |
 *     +---------------------------------+
 *        column 0              column 1
 */
import type { Size } from '../../shared/element-size.ts';
import type { Grid } from './grid.ts';
import { ARROWHEAD_CLEARANCE, LABEL_HEIGHT } from './metrics.ts';
import { networkRuns, type Run } from './network-runs.ts';
import type { GraphBox, GraphGroup, LayoutStyle } from './types.ts';

export type Span = readonly [start: number, end: number];
/** A least and a greatest length. */
type Range = readonly [number, number];

export interface MeasuredGrid extends Size {
  readonly grid: Grid;
  readonly columns: readonly Span[];
  readonly rows: readonly Span[];
  /** The position along `v` of the first lane in each channel, which is the gap after a row. */
  readonly channels: readonly number[];
  /** `named` is the column at which the network's name stands. */
  readonly areas: readonly (Run & { readonly u: Span; readonly v: Span; readonly named: number })[];
}

export const LANE_PITCH = 10;
/**
 * The widths up to which boxes and gaps grow. A `member` is a box of the group's own stack, unlike the clients or an
 * outside target. It may grow to `wide`, which fits three tasks side by side, in a large or vertical layout.
 */
const MAX_WIDTH = { wide: 370, member: 210, other: 140, rowGap: 14, gutter: 150 } as const;
/** A gutter of this width holds a usual label, so a new arrow in it moves nothing. */
const DEFAULT_GUTTER = 58;
/** An arrow needs this length to bend from one row to another. */
const BEND = 22;
/** The distance between the edges of two areas that would otherwise coincide. */
const INSET = 5;
/** The free space around a network's name, and around an arrow's label in a vertical layout. */
const TEXT_CLEARANCE = 4;
/** The free space between an arrow's label and the areas that end in its gutter. */
const LABEL_TO_AREAS = 2;
/** The least distance between neighbouring areas or boxes. */
const MIN_GUTTER = 8;
/** The gap beside a line of text is shortened by this much. */
const LABEL_OVERLAP = 6;

/** A box without tasks needs no more height, unless it has to match the others in its row. */
const PLAIN_HEIGHT = 92;
/** Columns or rows get up to this share of the spare space, and the gaps between them the rest. */
const TRACK_SHARE = 0.85;

export const heightOf = (
  { role, hasVolume }: GraphBox,
  { metrics: { boxHeight, volumeHeight }, isVertical }: LayoutStyle,
): number =>
  isVertical && role !== 'member' ? Math.min(boxHeight, PLAIN_HEIGHT) : boxHeight + (hasVolume ? volumeHeight : 0);

export function measureGrid(group: GraphGroup, grid: Grid, style: LayoutStyle, space: Size): MeasuredGrid {
  const { metrics, hasAreas, isVertical } = style;
  const { padding } = metrics;
  // 1. The areas: where their names stand, and the margins that nested ones need.
  const runs = hasAreas ? networkRuns(grid.columns) : [];
  const deepestLevel = Math.max(0, ...runs.map(({ level }) => level));
  const exclusiveColumn = ({ first, last }: Run): number =>
    grid.columns.findIndex(([box], column) => first <= column && column <= last && box!.networks.length === 1);
  const named = (run: Run): number => (isVertical ? run.first : Math.max(run.first, exclusiveColumn(run)));
  // Names share one line if each area has a column to itself. Otherwise every level gets a line.
  const levelOffset = isVertical || runs.every((run) => exclusiveColumn(run) >= 0) ? INSET : LABEL_HEIGHT;
  const margin = (run: Run, side: 'first' | 'last'): number => {
    const inner = runs.filter((other) => other[side] === run[side] && other.level > run.level).length;
    return isVertical && side === 'first' ? LABEL_HEIGHT * (inner + 1) : padding + INSET * inner;
  };
  const marginAt = (side: 'first' | 'last', column: number): number =>
    Math.max(0, ...runs.filter((run) => run[side] === column).map((run) => margin(run, side)));

  // 2. The least and greatest sizes of boxes and gutters.
  const widest = isVertical || metrics.density === 'large' ? MAX_WIDTH.wide : MAX_WIDTH.member;
  const widthRange = (boxes: readonly GraphBox[], names: readonly Run[]): Range => {
    // Without areas, a box shows a small mark for each of its networks.
    const forBoxes = boxes.map(({ width, marksWidth = 0 }) => width + (hasAreas ? 0 : marksWidth));
    const forNames = names.map(({ network }) => group.networkWidths[network]! + TEXT_CLEARANCE);
    const least = Math.max(metrics.boxWidth, ...forBoxes, ...forNames);
    return rangeOf(least, boxes.some(({ role }) => role === 'member') ? widest : MAX_WIDTH.other);
  };
  const heightRange = (boxes: readonly GraphBox[]): Range =>
    rangeOf(Math.max(...boxes.map((box) => heightOf(box, style))));
  // `before` is the column before the gutter.
  const gutterRange = (before: number): Range => {
    // An arrow with a lane needs only the gutter beside its source, to bend into that lane.
    const crossing = grid.routes.filter(({ from, to, lane }) =>
      lane
        ? from.row !== to.row && before === (to.column < from.column ? from.column - 1 : from.column)
        : before === Math.min(from.column, to.column),
    );
    const areaMargins = marginAt('last', before) + marginAt('first', before + 1);
    const forArrows = crossing.map(({ arrow, from, to }) => {
      const straight = isVertical
        ? LABEL_HEIGHT + TEXT_CLEARANCE
        : arrow.labelWidth + Math.max(ARROWHEAD_CLEARANCE, areaMargins + LABEL_TO_AREAS);
      return straight + (from.row === to.row ? 0 : BEND);
    });
    const mayHoldArrows = grid.routes.length > 0 && (hasAreas || crossing.length > 0);
    const least = Math.max(areaMargins + MIN_GUTTER, mayHoldArrows && !isVertical ? DEFAULT_GUTTER : 0, ...forArrows);
    if (!mayHoldArrows) return rangeOf(least, 0);
    return rangeOf(least, isVertical ? DEFAULT_GUTTER : MAX_WIDTH.gutter);
  };
  // 3. The columns and gutters share the space along `u`.
  const lastColumn = grid.columns.length - 1;
  const namedAt = (column: number): Run[] => runs.filter((run) => named(run) === column);
  const columnRanges = grid.columns.flatMap((boxes, column) => [
    isVertical ? heightRange(boxes) : widthRange(boxes, namedAt(column)),
    column < lastColumn ? gutterRange(column) : rangeOf(marginAt('last', column)),
  ]);
  const columns = distribute(marginAt('first', 0), columnRanges, isVertical ? space.height : space.width);

  // 4. The rows and their gaps share the space along `v`.
  // A label stands beside the piece of an arrow that leads from its lane to its target.
  const toLane = ARROWHEAD_CLEARANCE + (isVertical ? 2 * LABEL_HEIGHT : LABEL_HEIGHT - LABEL_OVERLAP);
  const spaceForLanes = (channel: number): number =>
    grid.lanes[channel] === 0 ? 0 : toLane + grid.lanes[channel]! * LANE_PITCH;
  const areaPadding = runs.length > 0 ? padding + deepestLevel * INSET : 0;
  const rowRanges = Array.from({ length: grid.rows }, (_, row) => {
    const boxes = grid.columns.flat().filter(({ id }) => grid.cells.get(id)!.row === row);
    const gap =
      row < grid.rows - 1
        ? rangeOf(spaceForLanes(row) || padding, MAX_WIDTH.rowGap)
        : rangeOf(spaceForLanes(row) + areaPadding);
    return [isVertical ? widthRange(boxes, row === 0 ? runs : []) : heightRange(boxes), gap];
  });
  const top =
    isVertical || runs.length === 0
      ? areaPadding
      : LABEL_HEIGHT + Math.max(0, padding - LABEL_OVERLAP) + deepestLevel * levelOffset;
  // The last channel lies outside the areas.
  const outerLaneCount = grid.lanes[grid.rows]!;
  const outerChannelSize = Math.max(
    spaceForLanes(grid.rows) - areaPadding,
    outerLaneCount === 0 ? 0 : (outerLaneCount + 1) * LANE_PITCH,
  );
  const rows = distribute(top, rowRanges.flat(), (isVertical ? space.width : space.height) - outerChannelSize);
  const outerLanes = rows.end + outerChannelSize - outerLaneCount * LANE_PITCH;
  return {
    grid,
    width: isVertical ? rows.end + outerChannelSize : columns.end,
    height: isVertical ? columns.end : rows.end + outerChannelSize,
    columns: columns.spans,
    rows: rows.spans,
    channels: [...rows.spans.map(([, end]) => end + toLane), outerLanes],
    areas: runs.map((run) => ({
      ...run,
      named: named(run),
      u: [columns.spans[run.first]![0] - margin(run, 'first'), columns.spans[run.last]![1] + margin(run, 'last')],
      v: [run.level * levelOffset, rows.end - run.level * INSET],
    })),
  };
}

const rangeOf = (least: number, most = least): Range => [least, Math.max(least, most)];

/** Grows `ranges` (tracks, each followed by a gap) to fill `available`. Tracks get most, as they hold the text. */
function distribute(start: number, ranges: readonly Range[], available: number): { spans: Span[]; end: number } {
  // Tracks have the even indexes (parity 0), and gaps the odd ones.
  const growth = (parity: number): number =>
    ranges.reduce((sum, [least, most], index) => sum + (index % 2 === parity ? most - least : 0), 0);
  const slack = Math.max(0, available - ranges.reduce((sum, [least]) => sum + least, start));
  const forTracks = Math.min(TRACK_SHARE * slack, growth(0));
  const shares = [forTracks, slack - forTracks].map((extra, parity) => Math.min(1, extra / (growth(parity) || 1)));
  const spans: Span[] = [];
  let end = start;
  for (const [index, [least, most]] of ranges.entries()) {
    const length = Math.floor(least + shares[index % 2]! * (most - least));
    if (index % 2 === 0) spans.push([end, end + length]);
    end += length;
  }
  return { spans, end };
}
