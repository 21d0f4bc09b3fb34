/** The sizes within a box, and the widths that its name needs. The layout and the boxes both measure with these. */
import type { Box } from '../../state/geometry.ts';
import { SMALL_FONT_SIZE, TILE_SIZES } from '../parts/sizes.ts';
import type { Measure } from '../shared/geometry.ts';
import { withoutStack } from '../shared/short-names.ts';
import type { WorkloadInfo } from './workloads.ts';

/** In pixels. `head` is the height of the row with the name, and `type` is the name's largest font size. */
export const BOX = { head: 28, padding: 5, gap: 4, type: TILE_SIZES.large.type } as const;
export const ICON_WIDTH = TILE_SIZES.line.icon + BOX.gap;
/** The space at the two sides of a box's text, together. */
export const TEXT_PADDING = 2 * BOX.padding + 4;
/** The least width for tasks beside the name. It holds one task's square and the count of the others. */
const MIN_WIDTH_BESIDE_NAME = 80;
const VOLUME_ICON_WIDTH = SMALL_FONT_SIZE + BOX.gap;

export const monoWidth = (text: string): number => Math.ceil(text.length * 0.6 * SMALL_FONT_SIZE);

/** Returns a head's width without its icon. It fits any count with as many digits, so a failure moves nothing. */
export function headWidth(workload: WorkloadInfo, type: number, measure: Measure): number {
  const { replicas, mounts } = workload;
  const count = replicas ? measure(`${replicas.desired}/${replicas.desired}`, SMALL_FONT_SIZE, 700) + BOX.gap : 0;
  const volume = mounts.length > 0 ? VOLUME_ICON_WIDTH : 0;
  return Math.ceil(measure(withoutStack(workload), type, 700) + count + volume + TEXT_PADDING);
}

/** Returns the room for a box's tasks: below its head, or else beside it. `head` is the width that the head needs. */
export function taskAreaOf(width: number, height: number, head: number): (Box & { isBeside: boolean }) | null {
  const { padding } = BOX;
  const line = TILE_SIZES.line.height;
  const below = { x: padding, y: BOX.head, w: width - 2 * padding, h: height - BOX.head - padding, isBeside: false };
  const beside = { x: head, y: (height - line) / 2, w: width - head - padding, h: line, isBeside: true };
  if (below.h >= line) return below;
  return beside.y >= padding && beside.w >= MIN_WIDTH_BESIDE_NAME ? beside : null;
}
