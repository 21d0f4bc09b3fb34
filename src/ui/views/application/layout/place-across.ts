/** Gives sizes and positions to a group whose columns run from left to right. */
import type { Grid } from './arrange.ts';
import { labelArrows } from './arrow-labels.ts';
import { AREA_INSET, LABEL_HEIGHT, metricsOf, NAME_HEIGHT, type Range, TRACK_PITCH } from './metrics.ts';
import { networkRuns, type Run, shareColumn } from './network-runs.ts';
import { planRoutes, type RoutePlan } from './plan-routes.ts';
import { TRACK_MARGIN, traceRoutes } from './trace-routes.ts';
import type { Density, GraphGroup, PlacedArea, PlacedGroup, Rect } from './types.ts';

type Span = readonly [start: number, end: number];

/** A name keeps this distance from the edges of areas. */
const NAME_MARGIN = 10;
/** The most that a subnet takes after the name. */
const SUBNET_WIDTH = 140;

/** Returns null if the group needs more than `available` pixels of width. */
export function placeAcross(group: GraphGroup, grid: Grid, density: Density, available: number): PlacedGroup | null {
  const metrics = metricsOf[density];
  const { boxHeight, volumeHeight, padding, header, stagger, lanePitch, rowGap } = metrics;
  const plan = planRoutes(grid, group.arrows);
  const runs = networkRuns(grid);
  const measured = measureColumns(grid, plan, runs, density, available);
  if (!measured) return null;
  const { columns, width } = measured;

  const spans = new Map(runs.map((run) => [run, spanOf(run, runs, columns, padding)]));
  const freeOf = (run: Run, isShared: boolean): Span => nameSpace(run, spans, isShared);
  // Names share one line if each has a stretch of its area to itself. Otherwise every level gets a line.
  const isShared = runs.every((run) => lengthOf(freeOf(run, true)) >= group.networkWidths[run.network]!);
  const step = isShared ? stagger : Math.max(stagger, LABEL_HEIGHT);
  const deepest = Math.max(0, ...runs.map(({ level }) => level));
  const headers = runs.length > 0 ? header + deepest * step : 0;
  const firstArea = Math.min(width, ...[...spans.values()].map(([start]) => start));
  const isTitleInline = group.titleWidth <= firstArea - 4 && headers >= NAME_HEIGHT;
  const top = group.titleWidth > 0 && !isTitleInline ? NAME_HEIGHT + 2 : 0;

  const heightOf = (hasVolume: boolean): number => boxHeight + (hasVolume ? volumeHeight : 0);
  const laneGap = Math.max(lanePitch, LABEL_HEIGHT / 2 + 4);
  const rowTops: number[] = [];
  const rowBottoms: number[] = [];
  let y = top + headers;
  for (const [row, lanes] of plan.lanes.entries()) {
    rowTops.push(y);
    y += heightOf(group.boxes.some(({ id, hasVolume }) => hasVolume && grid.cells.get(id)!.row === row));
    rowBottoms.push(y);
    const channel = lanes > 0 ? 2 * laneGap + (lanes - 1) * lanePitch : 0;
    y += Math.max(channel, row < grid.rows - 1 ? rowGap : runs.length > 0 ? padding : 0);
  }
  const areasBottom = y + deepest * stagger;
  const firstOuterLane = Math.max(areasBottom + lanePitch - 2, rowBottoms.at(-1)! + laneGap);
  const lastOuterLane = firstOuterLane + (plan.outerLanes - 1) * lanePitch;
  const height = plan.outerLanes > 0 ? lastOuterLane + LABEL_HEIGHT / 2 : areasBottom;

  const isNested = runs.some((a) => runs.some((b) => a !== b && a.first <= b.first && b.last <= a.last));
  const areas = runs.map((run): PlacedArea => {
    const [left, right] = spans.get(run)!;
    const areaTop = top + run.level * step;
    const bottom = y + (isNested ? deepest - run.level : run.level) * stagger;
    const free = freeOf(run, isShared);
    const indent = Math.floor(((isShared ? Math.min(header, 32) : Math.min(header, step)) - NAME_HEIGHT + 1) / 2);
    return {
      network: run.network,
      rect: { x: left, y: areaTop, width: right - left, height: bottom - areaTop },
      label: {
        x: free[0],
        y: areaTop + indent,
        width: Math.min(lengthOf(free), group.networkWidths[run.network]! + SUBNET_WIDTH),
        height: NAME_HEIGHT,
      },
    };
  });
  const rects = new Map(
    group.boxes.map(({ id, hasVolume }): [string, Rect] => {
      const { column, row } = grid.cells.get(id)!;
      const span = columns[column]!;
      return [id, { x: span[0], y: rowTops[row]!, width: lengthOf(span), height: heightOf(hasVolume) }];
    }),
  );
  const lines = traceRoutes(plan, {
    box(id) {
      const rect = rects.get(id)!;
      const [u, v] = [[rect.x, rect.x + rect.width] as const, [rect.y, rect.y + rect.height] as const];
      return { u, v, face: rect.width, side: rect.y + boxHeight / 2, spread: boxHeight / 2 - 5 };
    },
    lane: ({ channel, isOuter, index }) =>
      (isOuter ? firstOuterLane : rowBottoms[channel]! + laneGap) + index * lanePitch,
    gutter: (index) => [columns[index]![1], columns[index + 1]?.[0] ?? width],
  }).map((line) => line.map(([u, v]) => ({ x: u, y: v })));

  const titleWidth = Math.min(group.titleWidth, available);
  const title = titleWidth > 0 ? { x: 0, y: 0, width: titleWidth, height: NAME_HEIGHT } : null;
  const obstacles = [...rects.values(), ...areas.map(({ label }) => label), ...(title ? [title] : [])];
  return {
    id: group.id,
    density,
    width: Math.max(width, titleWidth),
    height,
    title,
    boxes: [...rects].map(([id, rect]) => ({ id, rect })),
    areas,
    legend: null,
    arrows: labelArrows(group.arrows, lines, obstacles, { x: 0, y: 0, width, height }, density !== 'tiny'),
  };
}

/** Stretches boxes and gutters between their limits until they fill the width. Boxes grow first, as they hold the text. */
function measureColumns(
  grid: Grid,
  { tracks }: RoutePlan,
  runs: readonly Run[],
  density: Density,
  available: number,
): { columns: Span[]; width: number } | null {
  const metrics = metricsOf[density];
  const edges = (side: 'first' | 'last', column: number): number => {
    const count = runs.filter((run) => run[side] === column).length;
    return count > 0 ? metrics.padding + (count - 1) * AREA_INSET : 0;
  };
  const boxes = grid.columns.map(({ boxes }): Range => {
    const [least, most] = boxes.every(({ isNarrow }) => isNarrow) ? metrics.narrowWidth : metrics.boxWidth;
    const forNames = Math.max(...boxes.map(({ leastWidths }) => leastWidths[density]));
    return [Math.max(least, forNames), Math.max(most, forNames)];
  });
  const gutters = tracks.map((count, column): Range => {
    const forTracks = count > 0 ? TRACK_MARGIN + (count - 1) * TRACK_PITCH : 0;
    const forAreas = edges('last', column) + edges('first', column + 1);
    const [least, most] = column < tracks.length - 1 ? metrics.gutter : [0, 0];
    const needed = Math.max(forAreas + (least > 0 ? 8 : 0), forTracks + Math.max(least, count > 0 ? TRACK_MARGIN : 0));
    return [needed, Math.max(needed, most)];
  });
  const sum = (ranges: readonly Range[], limit: 0 | 1): number => ranges.reduce((all, range) => all + range[limit], 0);
  let x = edges('first', 0);
  const slack = available - x - sum(boxes, 0) - sum(gutters, 0);
  if (slack < 0) return null;
  const forBoxes = Math.min(0.85 * slack, sum(boxes, 1) - sum(boxes, 0));
  const stretch = (ranges: readonly Range[], extra: number): number[] => {
    const share = Math.min(1, extra / Math.max(1, sum(ranges, 1) - sum(ranges, 0)));
    return ranges.map(([least, most]) => Math.floor(least + share * (most - least)));
  };
  const gutterWidths = stretch(gutters, slack - forBoxes);
  const columns = stretch(boxes, forBoxes).map((boxWidth, column): Span => {
    const start = x;
    x += boxWidth + gutterWidths[column]!;
    return [start, start + boxWidth];
  });
  return { columns, width: x };
}

function spanOf(run: Run, runs: readonly Run[], columns: readonly Span[], padding: number): Span {
  const margin = (side: 'first' | 'last'): number =>
    padding + AREA_INSET * runs.filter((other) => other[side] === run[side] && other.level > run.level).length;
  return [columns[run.first]![0] - margin('first'), columns[run.last]![1] + margin('last')];
}

/** The widest stretch of an area's top line that no other area covers (`isShared`), or that no outer area's edge crosses. */
function nameSpace(run: Run, spans: ReadonlyMap<Run, Span>, isShared: boolean): Span {
  const [left, right] = spans.get(run)!;
  const others = [...spans]
    .filter(([other]) => other !== run && shareColumn(run, other) && (isShared || other.level < run.level))
    .map(([, span]) => span);
  const cuts = [left, ...others.flat().filter((x) => x > left && x < right), right].sort((a, b) => a - b);
  return cuts
    .slice(1)
    .map((end, index): Span => [cuts[index]! + NAME_MARGIN, end - NAME_MARGIN])
    .filter(([start, end]) => !isShared || others.every((other) => other[1] <= start || end <= other[0]))
    .reduce<Span>((best, span) => (lengthOf(span) > lengthOf(best) ? span : best), [left, left]);
}

function lengthOf([start, end]: Span): number {
  return end - start;
}
