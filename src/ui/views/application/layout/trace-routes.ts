/**
 * Turns planned routes into lines. It works in grid coordinates: `u` runs along the columns and `v` along the rows. A horizontal
 * group draws them as x and y, a vertical one as y and x.
 */
import type { Cell } from './arrange.ts';
import { TRACK_PITCH } from './metrics.ts';
import type { Route, RoutePlan } from './plan-routes.ts';

export type GridPoint = readonly [u: number, v: number];

/** Where a box is, and the stretches of its edges at which arrows may attach. */
export interface BoxFrame {
  readonly u: readonly [number, number];
  readonly v: readonly [number, number];
  /** Arrows from a channel attach within this distance of `u[0]`. */
  readonly face: number;
  /** Arrows from a gutter attach at `side`, or up to `spread` away from it. */
  readonly side: number;
  readonly spread: number;
}

export interface GridFrame {
  box(id: string): BoxFrame;
  lane(lane: NonNullable<Route['lane']>): number;
  /** Start and end of a gutter. */
  gutter(index: number): readonly [number, number];
}

const SIDE_PITCH = 14;
/** Tracks keep this distance from the boxes, and lie on the source's side so that labels fit before the target. */
export const TRACK_MARGIN = 17;

export function traceRoutes({ routes, tracks }: RoutePlan, frame: GridFrame): GridPoint[][] {
  const faceAt = faceAnchors(routes, frame);
  const sideAt = sideAnchors(routes, frame);
  const trackAt = (gutter: number, index: number): number => {
    const [start, end] = frame.gutter(gutter);
    const isLeftward = routes.every(({ track, from }) => track?.gutter !== gutter || from.column > gutter);
    const offset = TRACK_MARGIN + TRACK_PITCH * (isLeftward ? tracks[gutter]! - 1 - index : index);
    return isLeftward ? end - offset : start + offset;
  };
  return routes.map((route) => {
    const { arrow, from, to, lane, track } = route;
    const source = frame.box(arrow.from);
    const target = frame.box(arrow.to);
    const points: GridPoint[] = [];
    if (lane) {
      const u = faceAt(route, from);
      points.push([u, source.v[from.row === lane.channel ? 1 : 0]], [u, frame.lane(lane)]);
    } else points.push([source.u[to.column > from.column ? 1 : 0], sideAt(route, 'from')]);
    const level = points.at(-1)![1];
    if (lane && !track) {
      const u = faceAt(route, to);
      points.push([u, level], [u, target.v[to.row === lane.channel ? 1 : 0]]);
    } else {
      const v = sideAt(route, 'to');
      if (track) points.push([trackAt(track.gutter, track.index), level], [trackAt(track.gutter, track.index), v]);
      points.push([target.u[to.column > from.column ? 0 : 1], v]);
    }
    return withoutStraightCorners(points);
  });
}

/** Spreads the arrows that meet a column in one channel over its width, in the order of their other ends. */
function faceAnchors(routes: readonly Route[], frame: GridFrame): (route: Route, end: Cell) => number {
  return (route, end) => {
    const { column } = end;
    const otherColumn = ({ from, to }: Route): number => (from.column === column ? to.column : from.column);
    // Outer lanes attach nearer to the middle, so that nested arrows do not cross.
    const rank = (one: Route): number => (otherColumn(one) === column ? 0 : 1 / (otherColumn(one) - column));
    const here = routes
      .filter(({ lane }) => lane?.channel === route.lane!.channel)
      .filter(({ from, to, track }) => from.column === column || (to.column === column && !track))
      .sort((a, b) => rank(a) - rank(b));
    const { u, face } = frame.box(end === route.from ? route.arrow.from : route.arrow.to);
    return Math.round(u[0] + (face * (here.indexOf(route) + 1)) / (here.length + 1));
  };
}

/** A straight arrow takes the middle of a side. Outgoing arrows share one anchor; each incoming one gets its own. */
function sideAnchors(routes: readonly Route[], frame: GridFrame): (route: Route, end: 'from' | 'to') => number {
  const offsets = new Map<string, Map<Route | 'out', number>>();
  const slotOf = (route: Route, end: 'from' | 'to'): number => {
    const isAfter = route.to.column > route.from.column === (end === 'from');
    const side = `${isAfter} ${route.arrow[end]}`;
    const taken = offsets.get(side) ?? new Map<Route | 'out', number>();
    offsets.set(side, taken);
    const user = end === 'from' ? 'out' : route;
    const direction = route[end === 'from' ? 'to' : 'from'].row < route[end].row ? -1 : 1;
    let slot = taken.get(user) ?? 0;
    if (!taken.has(user)) while ([...taken.values()].includes(slot)) slot += direction;
    taken.set(user, slot);
    return slot;
  };
  for (const route of routes)
    if (!route.lane && !route.track) for (const end of ['from', 'to'] as const) slotOf(route, end);
  return (route, end) => {
    const { side, spread } = frame.box(route.arrow[end]);
    const offset = slotOf(route, end) * Math.min(SIDE_PITCH, spread);
    return side + Math.max(-spread, Math.min(spread, offset));
  };
}

function withoutStraightCorners(points: readonly GridPoint[]): GridPoint[] {
  const kept: GridPoint[] = [];
  for (const point of points) {
    const [a, b] = kept.slice(-2);
    if (a && b && ([0, 1] as const).some((axis) => a[axis] === b[axis] && b[axis] === point[axis])) kept.pop();
    kept.push(point);
  }
  return kept;
}
