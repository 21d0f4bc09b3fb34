/**
 * Places the label of the packet in a replayed request. A grid search finds the cheapest offset from where the packet
 * pauses. The label then moves with the packet for as long as it covers neither end of the route. Lengths are in
 * pixels, and a "share" is a fraction of the route from 0 to 1.
 */
import { type Box, overlaps, type Point } from '../../../state/geometry.ts';
import type { Size } from '../element-size.ts';
import { lengthOf, type Polyline } from '../geometry.ts';
import { clampedInto } from '../labels/place-labels.ts';
import { boxAround, pointAt } from './request-trail.ts';

export interface LabelSpace {
  size: Size;
  /** The label never covers these, unless there is no other place. */
  ends: readonly Box[];
  obstacles: readonly Box[];
}

const GRID = 8;
const SEARCH_RANGE = { x: 30 * GRID, y: 20 * GRID } as const;
/** The step's number stands out from the label's corner by this much. */
const MARGIN = 10;
/** Penalties for what the label covers, in pixels of distance from the packet. `line` is for hiding all of it. */
const COST = { end: 10_000, obstacle: 70, line: 220, offLine: 60, corner: 50 } as const;
const SAMPLES = 20;

/** Returns a function from the packet's share of `line` to the label's box and its anchor on the line. */
export function labelPlacement(
  line: Polyline,
  restShare: number,
  label: Size,
  { size, ends, obstacles }: LabelSpace,
): (share: number) => { box: Box; anchor: Point } {
  const bounds = { x: MARGIN, y: MARGIN, w: size.width - MARGIN - 2, h: size.height - MARGIN - 2 };
  const keptClear = [...ends, ...[line[0]!, line.at(-1)!].map((end) => boxAround(end, 2 * MARGIN))].map(withMargin);
  const samples = Array.from({ length: SAMPLES }, (_, index) => boxAround(pointAt(line, index / SAMPLES), MARGIN));
  const boxAt = ({ x, y }: Point, shift: Point): Box =>
    clampedInto(boxAround({ x: x + shift.x, y: y + shift.y }, label.width, label.height), bounds);
  const restPoint = pointAt(line, restShare);
  const packet = boxAround(restPoint, 2 * MARGIN);
  const corners = line.map((corner) => boxAround(corner, MARGIN));

  let best = { x: 0, y: 0, cost: Number.POSITIVE_INFINITY };
  for (let y = -SEARCH_RANGE.y; y <= SEARCH_RANGE.y; y += GRID)
    for (let x = -SEARCH_RANGE.x; x <= SEARCH_RANGE.x; x += GRID) {
      const box = boxAt(restPoint, { x, y });
      const covered = (others: readonly Box[]): number => others.filter((other) => overlaps(other, box)).length;
      // The label either stands for the packet, or leaves it in sight.
      const isOnLine = Math.abs(box.y + box.h / 2 - restPoint.y) < 1 && Math.abs(x) < label.width / 3;
      const cost =
        Math.hypot(x, y) +
        (isOnLine ? 0 : COST.offLine + covered([packet]) * COST.line) +
        covered(corners) * COST.corner +
        covered(keptClear) * COST.end +
        covered(obstacles) * COST.obstacle +
        (covered(samples) / SAMPLES) * COST.line;
      if (cost < best.cost) best = { x, y, cost };
    }

  // The label keeps that offset, and follows the packet between the shares `from` and `to`.
  const isClear = (share: number): boolean => {
    const box = boxAt(pointAt(line, share), best);
    return share >= 0 && share <= 1 && !keptClear.some((end) => overlaps(end, box));
  };
  const farthest = (step: number): number => {
    let share = restShare;
    while (isClear(share + step)) share += step;
    return share;
  };
  const step = GRID / 2 / Math.max(1, lengthOf(line));
  const [from, to] = [farthest(-step), farthest(step)];
  return (share) => {
    const anchor = pointAt(line, Math.max(from, Math.min(to, share)));
    return { box: boxAt(anchor, best), anchor };
  };
}

const withMargin = ({ x, y, w, h }: Box): Box => ({ x: x - 4, y: y - 4, w: w + 4 + MARGIN, h: h + 4 + MARGIN });
