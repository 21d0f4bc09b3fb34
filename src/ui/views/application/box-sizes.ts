/** The sizes within a box, and the widths that its name needs. The layout and the boxes both measure with these. */
import type { Box } from '../../state/geometry.ts';
import type { Measure } from '../canvas/geometry.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { SMALL_TYPE, TILE_SIZES } from '../parts/sizes.ts';
import type { WorkloadInfo } from './workloads.ts';

/** `head` is the height of the name, and `type` its largest size. */
export const BOX = { head: 28, padding: 5, gap: 4, type: TILE_SIZES.large.type } as const;
export const ICON_WIDTH = TILE_SIZES.line.icon + BOX.gap;
/** The space at the two sides of a box's text, together. */
export const SIDES = 2 * BOX.padding + 4;
/** This width holds a square and the count of the other tasks. */
const LEAST_BESIDE = 80;
const VOLUME_ICON_WIDTH = SMALL_TYPE + BOX.gap;

export const monoWidth = (text: string): number => Math.ceil(text.length * 0.6 * SMALL_TYPE);

/** Returns the width of a head without its icon. It has room for any count with as many digits, so that a failure moves nothing. */
export function headWidth(workload: WorkloadInfo, type: number, measure: Measure): number {
  const { replicas, mounts } = workload;
  const count = replicas ? measure(`${replicas.desired}/${replicas.desired}`, SMALL_TYPE, 700) + BOX.gap : 0;
  const volume = mounts.length > 0 ? VOLUME_ICON_WIDTH : 0;
  return Math.ceil(measure(withoutStack(workload), type, 700) + count + volume + SIDES);
}

/** Returns the room for a box's tasks: below its head, or else beside it. `head` is the width that the head needs. */
export function bodyOf(width: number, height: number, head: number): (Box & { isBeside: boolean }) | null {
  const [{ padding }, line] = [BOX, TILE_SIZES.line.height];
  const below = { x: padding, y: BOX.head, w: width - 2 * padding, h: height - BOX.head - padding, isBeside: false };
  const beside = { x: head, y: (height - line) / 2, w: width - head - padding, h: line, isBeside: true };
  return below.h >= line ? below : beside.y >= padding && beside.w >= LEAST_BESIDE ? beside : null;
}
