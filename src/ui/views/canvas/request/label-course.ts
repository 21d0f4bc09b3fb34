/**
 * Places the label of a followed packet. It takes the best place near the packet's rest, and travels with the packet for as long
 * as it covers neither end of the way.
 */
import { type Box, overlaps, type Point } from '../../../state/geometry.ts';
import type { Size } from '../element-size.ts';
import { lengthOf, type Polyline } from '../geometry.ts';
import { within } from '../labels/place-labels.ts';
import { boxAround, pointAt } from './story-marks.ts';

export interface LabelRoom {
  size: Size;
  /** The label never covers these, unless there is no other place. */
  ends: readonly Box[];
  obstacles: readonly Box[];
}

const GRID = 8;
const REACH = { x: 30 * GRID, y: 20 * GRID } as const;
/** The step's number stands out from the label's corner by this much. */
const MARGIN = 10;
/** The costs of a place, in pixels of distance from the packet. `line` is for hiding all of it. */
const COST = { end: 10_000, obstacle: 70, line: 220, offLine: 60 } as const;
const SAMPLES = 20;

/** Returns a function from the packet's share of `line` to the label's box, and the point of the line that it belongs to. */
export function labelCourse(
  line: Polyline,
  rest: number,
  label: Size,
  { size, ends, obstacles }: LabelRoom,
): (share: number) => { box: Box; anchor: Point } {
  const bounds = { x: MARGIN, y: MARGIN, w: size.width - MARGIN - 2, h: size.height - MARGIN - 2 };
  const kept = [...ends, ...[line[0]!, line.at(-1)!].map((end) => boxAround(end, 2 * MARGIN))].map(withMargin);
  const samples = Array.from({ length: SAMPLES }, (_, index) => boxAround(pointAt(line, index / SAMPLES), MARGIN));
  const boxAt = ({ x, y }: Point, shift: Point): Box =>
    within(boxAround({ x: x + shift.x, y: y + shift.y }, label.width, label.height), bounds);
  const resting = pointAt(line, rest);

  let best = { x: 0, y: 0, cost: Number.POSITIVE_INFINITY };
  for (let y = -REACH.y; y <= REACH.y; y += GRID)
    for (let x = -REACH.x; x <= REACH.x; x += GRID) {
      const box = boxAt(resting, { x, y });
      const covered = (others: readonly Box[]): number => others.filter((other) => overlaps(other, box)).length;
      const cost =
        Math.hypot(x / 2, y) +
        (y === 0 ? 0 : COST.offLine) +
        covered(kept) * COST.end +
        covered(obstacles) * COST.obstacle +
        (covered(samples) / SAMPLES) * COST.line;
      if (cost < best.cost) best = { x, y, cost };
    }

  const isClear = (share: number): boolean => {
    const box = boxAt(pointAt(line, share), best);
    return share >= 0 && share <= 1 && !kept.some((end) => overlaps(end, box));
  };
  const farthest = (step: number): number => {
    let share = rest;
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
