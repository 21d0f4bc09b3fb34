/** Gives sizes and positions to a group that runs from top to bottom, one box per line. This fits any narrow container. */
import type { Grid } from './arrange.ts';
import { labelArrows } from './arrow-labels.ts';
import { AREA_INSET, metricsOf, NAME_HEIGHT } from './metrics.ts';
import { networkRuns, type Run } from './network-runs.ts';
import { planRoutes } from './plan-routes.ts';
import { traceRoutes } from './trace-routes.ts';
import type { GraphGroup, PlacedArea, PlacedGroup, Rect } from './types.ts';

const DENSITY = 'compact';
const BOX_WIDTH = [170, 300] as const;
const PADDING = 10;
/** Each area that begins above a box takes this much for its name. */
const HEADER = NAME_HEIGHT + 8;
const LEAST_GAP = 36;
/** Straight arrows run this far from the right edge of the boxes, clear of the names of networks. */
const ARROW_INDENT = 52;
/** A lane needs half a label's width on either side. */
const LANE_MARGIN = 32;
const LANE_PITCH = 12;

/** `grid` must have one row. The result is wider than `available` only if very many arrows pass one box. */
export function placeDown(group: GraphGroup, grid: Grid, available: number): PlacedGroup {
  const { boxHeight, volumeHeight } = metricsOf[DENSITY];
  const plan = planRoutes(grid, group.arrows);
  const runs = networkRuns(grid);
  const deepest = Math.max(0, ...runs.map(({ level }) => level));
  const margin = runs.length > 0 ? PADDING + deepest * AREA_INSET : 0;
  const lanesWidth = (count: number): number => (count > 0 ? 2 * LANE_MARGIN + (count - 1) * LANE_PITCH : 0);
  const inner = lanesWidth(plan.lanes[0]!);
  const outer = lanesWidth(plan.outerLanes);
  const around = 2 * margin + inner + outer;
  const boxWidth = Math.floor(Math.max(BOX_WIDTH[0], Math.min(BOX_WIDTH[1], available - around)));
  const boxRight = margin + boxWidth;
  const width = boxWidth + around;

  const count = (side: 'first' | 'last', column: number, level = -1): number =>
    runs.filter((run) => run[side] === column && run.level > level).length;
  const below = (column: number, level?: number): number => PADDING + AREA_INSET * count('last', column, level);
  const title =
    group.titleWidth > 0 ? { x: 0, y: 0, width: Math.min(group.titleWidth, width), height: NAME_HEIGHT } : null;
  let y = title ? NAME_HEIGHT + 6 : 0;
  const rects = grid.columns.map(({ like }, column): Rect => {
    const headers = HEADER * count('first', column);
    y += column === 0 ? headers : Math.max(LEAST_GAP, below(column - 1) + headers + 8);
    const rect = { x: margin, y, width: boxWidth, height: boxHeight + (like.hasVolume ? volumeHeight : 0) };
    y += rect.height;
    return rect;
  });
  const height = y + below(rects.length - 1);

  const areas = runs.map(({ network, first, last, level }: Run): PlacedArea => {
    const top = rects[first]!.y - HEADER * (count('first', first, level) + 1);
    const bottom = rects[last]!.y + rects[last]!.height + below(last, level);
    const x = level * AREA_INSET;
    return {
      network,
      rect: { x, y: top, width: width - outer - 2 * x, height: bottom - top },
      label: { x: margin + 2, y: top + 4, width: boxWidth - ARROW_INDENT - 10, height: NAME_HEIGHT },
    };
  });
  const rectOf = (id: string): Rect => rects[grid.cells.get(id)!.column]!;
  const lines = traceRoutes(plan, {
    box(id) {
      const { y, height } = rectOf(id);
      return { u: [y, y + height], v: [margin, boxRight], face: boxHeight, side: boxRight - ARROW_INDENT, spread: 0 };
    },
    lane: ({ isOuter, index }) => (isOuter ? width - outer : boxRight) + LANE_MARGIN + index * LANE_PITCH,
    gutter: (index) => [rects[index]!.y + rects[index]!.height, rects[index + 1]?.y ?? height],
  }).map((line) => line.map(([u, v]) => ({ x: v, y: u })));
  const obstacles = [...rects, ...areas.map(({ label }) => label), ...(title ? [title] : [])];
  return {
    id: group.id,
    density: DENSITY,
    width,
    height,
    title,
    boxes: group.boxes.map(({ id }) => ({ id, rect: rectOf(id) })),
    areas,
    legend: null,
    arrows: labelArrows(group.arrows, lines, obstacles, { x: 0, y: 0, width, height }, true),
  };
}
