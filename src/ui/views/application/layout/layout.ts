/**
 * Lays out the Application view: a pure function of the graph and the container's size.
 *
 * Each group is a grid. Its columns follow the calls from left to right, or from top to bottom in a narrow container.
 * The boxes of a column are on the same networks, so a network is a rectangle around some columns. An arrow crosses the
 * gutter to the next column, or takes a lane between the rows. Of all sizes of box and numbers of rows, the layout
 * takes the most readable that fits. Where areas do not fit, the boxes carry marks of their networks. If nothing fits,
 * the layout that overflows least scrolls.
 */

import { cached } from '../../../../lib/cached.ts';
import type { Box } from '../../../state/geometry.ts';
import type { Size } from '../../shared/element-size.ts';
import { translated } from '../../shared/geometry.ts';
import { labelArrows } from './arrow-labels.ts';
import { drawGrid } from './draw-grid.ts';
import { type Grid, gridOf } from './grid.ts';
import { layersOf } from './layers.ts';
import { type MeasuredGrid, measureGrid } from './measure-grid.ts';
import { LABEL_HEIGHT, MARK_PITCH, SIZES } from './metrics.ts';
import type { GraphGroup, Layout, LayoutStyle, PlacedGroup } from './types.ts';

const ROW_COUNTS = [1, 2, 3, 4, 5, 6, 8, 11, 15, 20, 30, 50];
const MAX_GROUPS_PER_ROW = 3;
const GROUP_GAP = { x: 24, y: 4 };
const HEADER_GAP = { x: 12, y: 0 };
/** Each of these is as bad as so many steps towards smaller boxes. */
const COST = { lane: 2, row: 0.1, marks: 12, otherDirection: 20, splitNetwork: 100 } as const;
/** In a narrower container, columns run from top to bottom if they can. */
const MIN_HORIZONTAL_WIDTH = 520;

interface Option extends Size {
  readonly cost: number;
}

interface GroupOption extends Option {
  readonly measured: MeasuredGrid;
  /** The title, if the group has one, and then the networks of the legend. */
  readonly header: readonly Box[];
  /** The grid begins at this height. */
  readonly top: number;
}

/**
 * Pass the same `groups` while only the size changes, so that their grids are computed once.
 * `isLarge`: the groups have too many boxes for areas, and are listed one below the other.
 */
export function layOut(groups: readonly GraphGroup[], size: Size, isLarge: boolean): Layout {
  // `SIZES` begins with the largest boxes, which only services with several tasks need.
  const needsLargestBoxes = groups.some(({ boxes }) => boxes.some(({ hasSeveralTasks }) => hasSeveralTasks));
  const styles = SIZES.slice(needsLargestBoxes ? 0 : 1).flatMap((metrics) =>
    (isLarge ? [false] : [true, false]).flatMap((hasAreas) =>
      [false, true].map((isVertical): LayoutStyle => ({ metrics, hasAreas, isVertical })),
    ),
  );
  // Tries each style with `index + 1` groups side by side. Each group takes its best grid for its share of the space.
  const options = styles.flatMap((style) =>
    Array.from({ length: isLarge ? 1 : Math.min(groups.length, MAX_GROUPS_PER_ROW) }, (_, index) => {
      const width = Math.floor((size.width - index * GROUP_GAP.x) / (index + 1));
      const share = { width, height: size.height / Math.ceil(groups.length / (index + 1)) - GROUP_GAP.y };
      const chosen = groups.map((group) => bestOf(optionsOf(group, style, share, isLarge), share));
      const isUnusualDirection = style.isVertical !== size.width < MIN_HORIZONTAL_WIDTH;
      const cost =
        SIZES.indexOf(style.metrics) +
        (style.hasAreas ? 0 : COST.marks) +
        (isUnusualDirection ? COST.otherDirection : 0) +
        chosen.reduce((sum, one) => sum + one.cost / groups.length, 0);
      return { ...wrapIntoLines(chosen, isLarge ? 0 : size.width, GROUP_GAP), style, chosen, cost };
    }),
  );
  const { width, height, rects, style, chosen } = bestOf(options, size);
  const placed = groups.map((group, index) => placeGroup(group, chosen[index]!, style, rects[index]!));
  return { width, height, ...style, groups: placed };
}

/** A projector's diagram shrinks through these scales. Below the last, nobody could read it. */
const PROJECTED_SCALES = [1, 0.9, 0.8, 0.7, 0.6, 0.5];

/** A class cannot scroll. Returns the layout of the largest scale at which all of it fits, or else of the smallest. */
export function layOutWhole(groups: readonly GraphGroup[], size: Size): { layout: Layout; shrinkage: number } {
  for (let index = 0; ; index++) {
    const shrinkage = PROJECTED_SCALES[index]!;
    const space = { width: size.width / shrinkage, height: size.height / shrinkage };
    const layout = layOut(groups, space, false);
    const fits = layout.width <= space.width && layout.height <= space.height;
    if (fits || index === PROJECTED_SCALES.length - 1) return { layout, shrinkage };
  }
}

/** Returns the cheapest option that fits, or else the one that overflows least. Scrolling sideways is much worse. */
function bestOf<One extends Option>(options: readonly One[], space: Size): One {
  const overflow = ({ width, height }: Size): number =>
    1000 * Math.max(0, width - space.width) + Math.max(0, height - space.height);
  return options.toSorted((a, b) => overflow(a) - overflow(b) || a.cost - b.cost)[0]!;
}

const gridCache = { areas: new WeakMap<GraphGroup, Grid[]>(), marks: new WeakMap<GraphGroup, Grid[]>() };

function gridsOf(group: GraphGroup, hasAreas: boolean): Grid[] {
  return cached(gridCache[hasAreas ? 'areas' : 'marks'], group, () => {
    const layers = layersOf(group, hasAreas);
    const longest = Math.max(0, ...layers.map(({ length }) => length));
    const counts = [...ROW_COUNTS.filter((rows) => rows < longest), longest];
    return counts.map((rows) => gridOf(layers, group.arrows, rows));
  });
}

function optionsOf(group: GraphGroup, style: LayoutStyle, space: Size, isLarge: boolean): GroupOption[] {
  const legend = style.hasAreas ? [] : Object.values(group.networkWidths).map((width) => MARK_PITCH + width);
  const widths = [group.titleWidth, ...legend].filter((width) => width > 0);
  const sizes = widths.map((width) => ({ width: Math.min(width, space.width), height: LABEL_HEIGHT }));
  const header = wrapIntoLines(sizes, space.width, HEADER_GAP);
  return gridsOf(group, style.hasAreas).map((grid) => {
    const measured = measureGrid(group, grid, style, { ...space, height: space.height - header.height });
    const { areas } = measured;
    const splits = areas.length - new Set(areas.map(({ network }) => network)).size;
    const lanes = grid.routes.filter(({ lane }) => lane).length;
    return {
      width: Math.max(header.width, measured.width),
      height: header.height + measured.height,
      cost: COST.lane * lanes + COST.row * grid.rows + COST.splitNetwork * splits,
      measured,
      // A title that collapses its group has to stay under the pointer.
      header: isLarge ? header.rects : alignedHeader(header, measured, style),
      top: header.height,
    };
  });
}

/**
 * Keeps a stack's name from seeming to label the callers. It moves to where the members begin. In a grid that runs
 * downwards, it takes the whole width instead, and is drawn as a heading with a rule.
 */
function alignedHeader(
  { rects, width }: Size & { rects: Box[] },
  measured: MeasuredGrid,
  { isVertical }: LayoutStyle,
): Box[] {
  const spare = Math.max(0, measured.width - width);
  if (isVertical) return rects.length === 1 ? [{ ...rects[0]!, w: width + spare }] : rects;
  const firstMember = measured.grid.columns.findIndex(([box]) => box!.role !== 'caller');
  const x = Math.min(spare, measured.columns[firstMember]?.[0] ?? 0);
  return rects.map((rect) => translated(rect, { x, y: 0 }));
}

function placeGroup(
  group: GraphGroup,
  { measured, header, top }: GroupOption,
  style: LayoutStyle,
  rect: Box,
): PlacedGroup {
  const drawn = drawGrid(group, measured, style, { x: 0, y: top });
  const title = group.titleWidth > 0 ? header[0] : undefined;
  const legend = header.slice(title ? 1 : 0);
  const networks = style.hasAreas
    ? drawn.networks
    : Object.keys(group.networkWidths).map((network, index) => ({ network, label: legend[index]! }));
  const arrows = labelArrows(group.arrows, drawn, header, { ...rect, x: 0, y: 0 });
  return { ...rect, id: group.id, title, boxes: drawn.boxes, networks, arrows };
}

/** Sets items side by side, and begins a new line where one would reach beyond `available`. */
function wrapIntoLines(items: readonly Size[], available: number, gap: typeof GROUP_GAP): Size & { rects: Box[] } {
  let [x, y, width, height] = [0, 0, 0, 0];
  const rects = items.map(({ width: w, height: h }) => {
    if (x > 0 && x + w > available) [x, y] = [0, height + gap.y];
    const rect = { x, y, w, h };
    width = Math.max(width, x + w);
    height = Math.max(height, y + h);
    x += w + gap.x;
    return rect;
  });
  return { width, height, rects };
}
