/** Gives `placeLabels` the ring's obstacles, and the candidate boxes for its labels. Lengths are in pixels. */

import type { Box, Point } from '../../state/geometry.ts';
import { clampedInto, shiftedCopies } from '../shared/labels/place-labels.ts';
import { boxAround } from '../shared/request/request-trail.ts';
import { pointOnLink, type RingLayout, timerLabelOf } from './ring-layout.ts';

type Size = Pick<Box, 'w' | 'h'>;

export const ringBounds = ({ width, height }: RingLayout): Box => ({ x: 2, y: 2, w: width - 4, h: height - 4 });

/** A label may cover this much of a manager's rim, which is its timer. */
const COVERABLE_RIM = 5;
/** A manager's circle is approximated by the rectangles that have their corners at these angles. */
const CORNER_ANGLES = [1, 3, 5, 7].map((part) => (part * Math.PI) / 16);

/** A tag usually names a vote or a condition. With a fault and a count of votes, it is at its widest. */
export const TAG_WIDTH = { usual: 88, widest: 132 };

export function ringObstacles({ positions, radius }: RingLayout, tagWidth = TAG_WIDTH.usual): Box[] {
  const diameter = 2 * (radius - COVERABLE_RIM);
  return positions.flatMap(({ button, center }) => [
    button,
    ...CORNER_ANGLES.map((angle) => boxAround(center, diameter * Math.cos(angle), diameter * Math.sin(angle))),
    // A manager has a badge on its upper rim, and its time left on the lower one.
    { x: center.x - tagWidth / 2, y: center.y - radius - 6, w: tagWidth, h: 18 },
    timerLabelOf(center, radius),
  ]);
}

/** Yields boxes along a link and just beside it, for each size in turn, and then further off for the last size. */
export function* candidatesOnLink(layout: RingLayout, from: Point, to: Point, sizes: readonly Size[]): Generator<Box> {
  const { radius } = layout;
  for (const { w, h } of sizes)
    for (const offset of [0, 14, -14, 26])
      for (const share of [0.5, 0.62, 0.38, 0.74, 0.26, 0.86, 0.14])
        yield clampedInto(boxAround(pointOnLink(from, to, radius, share, offset), w, h), ringBounds(layout));
  const { w, h } = sizes.at(-1)!;
  yield* shiftedCopies(boxAround(pointOnLink(from, to, radius, 0.5), w, h), 3 * radius, 3 * radius);
}

const ANGLE_OFFSETS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6].map((part) => (part * Math.PI) / 6);

/** Yields boxes around a manager. Those outside the ring come first, which leaves the links to the messages. */
export function* candidatesBeside(layout: RingLayout, center: Point, size: Size): Generator<Box> {
  const [dx, dy] = [layout.radius + size.w / 2, layout.radius + size.h / 2 + 12];
  const outwards = Math.atan2(center.y - layout.height / 2, center.x - layout.width / 2);
  for (const turn of ANGLE_OFFSETS) {
    const at = { x: center.x + dx * Math.cos(outwards + turn), y: center.y + dy * Math.sin(outwards + turn) };
    yield* shiftedCopies(clampedInto(boxAround(at, size.w, size.h), ringBounds(layout)), 16, 16);
  }
  yield* shiftedCopies(boxAround(center, size.w, size.h), dx + size.h, dy + size.h);
}
