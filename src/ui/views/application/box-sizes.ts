/** The sizes within a box, and the widths that its name needs. The layout and the boxes both measure with these. */
import type { Measure } from '../canvas/geometry.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { SMALL_TYPE, TILE_SIZES } from '../parts/sizes.ts';
import { MARK_PITCH, metricsOf } from './layout/metrics.ts';
import type { Density, GraphBox } from './layout/types.ts';
import type { WorkloadInfo } from './workloads.ts';

/** `head` is the height of the name, and `type` its largest size. `inner` is the least width of the tiles below it. */
export const BOX = { head: 28, padding: 5, gap: 4, type: TILE_SIZES.large.type, inner: 108 } as const;
export const ICON_WIDTH = TILE_SIZES.line.icon + BOX.gap;
/** The space at the two sides of a box's text, together. */
export const SIDES = 2 * BOX.padding + 4;
/** A box of this width holds a tile with a node's name. */
const NARROWEST = 80;
const VOLUME_ICON_WIDTH = SMALL_TYPE + BOX.gap;

type Widths = Pick<GraphBox, 'leastWidths' | 'markedWidths'>;

export const monoWidth = (text: string): number => Math.ceil(text.length * 0.6 * SMALL_TYPE);

/** Returns the width of a head without its icon. It has room for any count with as many digits, so that a failure moves nothing. */
export function headWidth(workload: WorkloadInfo, type: number, measure: Measure): number {
  const { replicas, mounts } = workload;
  const count = replicas ? measure(`${replicas.desired}/${replicas.desired}`, SMALL_TYPE, 700) + BOX.gap : 0;
  const volume = mounts.length > 0 ? VOLUME_ICON_WIDTH : 0;
  return Math.ceil(measure(withoutStack(workload), type, 700) + count + volume + SIDES);
}

export function workloadWidths(workload: WorkloadInfo, hasMarks: boolean, measure: Measure): Widths {
  const least = headWidth(workload, SMALL_TYPE, measure);
  const marked = least + (hasMarks ? workload.networks.length * MARK_PITCH + BOX.gap : 0);
  return {
    leastWidths: byDensity(() => least),
    markedWidths: byDensity((density) =>
      density === 'full'
        ? Math.max(marked + ICON_WIDTH, BOX.inner + SIDES)
        : Math.max(marked, density === 'tiny' ? 0 : NARROWEST),
    ),
  };
}

export function plainWidths(name: string, isNarrow: boolean, measure: Measure): Widths {
  const least = Math.ceil(measure(name, SMALL_TYPE, 700)) + SIDES;
  return {
    leastWidths: byDensity(() => least),
    markedWidths: byDensity((density) =>
      Math.max(least, isNarrow || density === 'tiny' ? metricsOf[density].narrowWidth[0] : BOX.inner + SIDES),
    ),
  };
}

function byDensity(width: (density: Density) => number): Record<Density, number> {
  return { large: width('large'), full: width('full'), compact: width('compact'), tiny: width('tiny') };
}
