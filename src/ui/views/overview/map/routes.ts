/**
 * Computes the map's lines in screen pixels: Raft links as arcs above the managers, and sessions as a vertical "drop"
 * from each node's card to the horizontal session line that they all share.
 */
import type { Point, ViewTransform } from '../../../state/geometry.ts';
import type { Polyline } from '../../shared/geometry.ts';
import type { NodeBox, NodePositions } from './node-positions.ts';

const ARC_SEGMENTS = 24;

const toScreen = (line: Polyline, { k, x, y }: ViewTransform): Point[] =>
  line.map((point) => ({ x: point.x * k + x, y: point.y * k + y }));

export function raftArc(
  { places, band, rise }: NodePositions,
  view: ViewTransform,
  from: string,
  to: string,
): Polyline | null {
  const [a, b] = [places.get(from), places.get(to)];
  if (!a?.isManager || !b?.isManager) return null;
  // The arc is a parabola, which is higher for managers that are further apart.
  const height = rise * Math.min(1, 0.25 + Math.abs(b.drop - a.drop) / band.w);
  const arc = Array.from({ length: ARC_SEGMENTS + 1 }, (_, index) => {
    const share = index / ARC_SEGMENTS;
    return { x: a.drop + (b.drop - a.drop) * share, y: a.y + (b.y - a.y) * share - 4 * height * share * (1 - share) };
  });
  return toScreen(arc, view);
}

/** Returns the way from a card to the session line. */
export function sessionDrop(
  { sessionLine }: NodePositions,
  view: ViewTransform,
  { x, y, h, drop, isManager }: NodeBox,
): Polyline {
  const exitY = isManager ? y + h : y + Math.min(12, h / 2);
  const line = [...(isManager ? [] : [{ x, y: exitY }]), { x: drop, y: exitY }, { x: drop, y: sessionLine }];
  return toScreen(line, view).map((point) => ({ x: Math.floor(point.x) + 0.5, y: Math.floor(point.y) + 0.5 }));
}

export function sessionPath(positions: NodePositions, view: ViewTransform, from: string, to: string): Polyline | null {
  const [a, b] = [positions.places.get(from), positions.places.get(to)];
  return a && b ? [...sessionDrop(positions, view, a), ...sessionDrop(positions, view, b).toReversed()] : null;
}

/** Returns the upright line between each side of a partition and the next. */
export function partitionBorders({ frames }: NodePositions, view: ViewTransform): Polyline[] {
  return frames.slice(1).map(({ x, y, h }, index) => {
    const before = frames[index]!;
    const middle = (before.x + before.w + x) / 2;
    const ends = [y, y + h].map((end) => ({ x: middle, y: end }));
    return toScreen(ends, view);
  });
}
