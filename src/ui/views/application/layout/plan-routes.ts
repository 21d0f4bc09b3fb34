/**
 * Decides which gaps of the grid each arrow takes, before any size is known. Gutter `n` lies after column `n` and holds tracks;
 * channel `n` lies after row `n` and holds lanes. Arrows stay in these gaps, so they never cross a box.
 */
import type { Cell, Grid } from './arrange.ts';
import type { GraphArrow } from './types.ts';

export interface Route {
  readonly arrow: GraphArrow;
  readonly from: Cell;
  readonly to: Cell;
  /** Set if it leaves its box into a channel. `isOuter`: the lane runs outside the network areas. */
  lane?: { readonly channel: number; readonly isOuter: boolean; index: number };
  /** Set if it changes rows in a gutter. It then enters its target from the side. */
  track?: { readonly gutter: number; index: number };
}

export interface RoutePlan {
  readonly routes: readonly Route[];
  /** Lanes per channel, not counting the outer ones. */
  readonly lanes: readonly number[];
  readonly outerLanes: number;
  /** Tracks per gutter; the gutter after the last column is included. */
  readonly tracks: readonly number[];
}

export function planRoutes(grid: Grid, arrows: readonly GraphArrow[]): RoutePlan {
  const routes = arrows.map((arrow) => routeOf(grid, arrow, arrows));
  const inLanes = (channel: number, isOuter: boolean): Route[] =>
    routes.filter(({ lane }) => lane?.channel === channel && lane.isOuter === isOuter);
  return {
    routes,
    lanes: Array.from({ length: grid.rows }, (_, channel) => assignLanes(inLanes(channel, false))),
    outerLanes: assignLanes(inLanes(grid.rows - 1, true)),
    tracks: grid.columns.map((_, gutter) => assignTracks(routes.filter(({ track }) => track?.gutter === gutter))),
  };
}

function routeOf({ cells, columns, rows }: Grid, arrow: GraphArrow, all: readonly GraphArrow[]): Route {
  const from = cells.get(arrow.from)!;
  const to = cells.get(arrow.to)!;
  const across = to.column - from.column;
  const down = to.row - from.row;
  const track = { gutter: across > 0 ? to.column - 1 : to.column, index: 0 };
  if (Math.abs(across) === 1) {
    if (down !== 0) return { arrow, from, to, track };
    // Of two opposite arrows between neighbours, only one can be straight.
    if (across === 1 || !all.some((other) => other.from === arrow.to && other.to === arrow.from))
      return { arrow, from, to };
  }
  const channel = down < 0 ? from.row - 1 : from.row;
  const isOuter = channel === rows - 1 && [from, to].some(({ column }) => columns[column]!.like.role !== 'member');
  return { arrow, from, to, lane: { channel, isOuter, index: 0 }, ...(Math.abs(down) > 1 && { track }) };
}

/** Gives each route the first lane that is free over its length, short routes first. Returns the number of lanes. */
function assignLanes(routes: readonly Route[]): number {
  const spans = routes.map(({ from, to, lane }) => ({
    lane: lane!,
    first: Math.min(from.column, to.column),
    last: Math.max(from.column, to.column),
  }));
  const lanes: (typeof spans)[] = [];
  for (const span of spans.sort((a, b) => a.last - a.first - (b.last - b.first))) {
    const free = lanes.findIndex((taken) => taken.every(({ first, last }) => last < span.first || span.last < first));
    span.lane.index = free < 0 ? lanes.push([]) - 1 : free;
    lanes[span.lane.index]!.push(span);
  }
  return lanes.length;
}

/** Arrows from one box share a track, like the branches of a tree. Returns the number of tracks. */
function assignTracks(routes: readonly Route[]): number {
  const sources = [...new Set(routes.map(({ arrow }) => arrow.from))];
  for (const { arrow, track } of routes) track!.index = sources.indexOf(arrow.from);
  return sources.length;
}
