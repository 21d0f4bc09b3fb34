/** The type sizes of a box at each density, and the widths that its name needs. The layout and the boxes both measure with these. */

import { withoutStack } from '../canvas/short-names.ts';
import { type Font, textWidth } from './fit-text.ts';
import { MARK_PITCH, metricsOf } from './layout/metrics.ts';
import type { Density, GraphBox } from './layout/types.ts';
import type { WorkloadInfo } from './workloads.ts';

export const looks: Record<
  Density,
  { header: number; name: number; text: number; padding: number; nodeLines: number }
> = {
  large: { header: 42, name: 20, text: 16, padding: 14, nodeLines: 2 },
  full: { header: 32, name: 16, text: 13, padding: 10, nodeLines: 2 },
  compact: { header: 26, name: 14, text: 12, padding: 7, nodeLines: 1 },
  tiny: { header: 26, name: 14, text: 12, padding: 7, nodeLines: 0 },
};

export const SMALLEST_NAME: Font = { size: 12, style: 'bold' };
/** The space at the two sides of a plain box's text, together. */
export const PLAIN_PADDING = 12;
/** The least width of the line below a name, in ems. It holds a note such as "No running task". */
const DETAIL_WIDTH = 7.5;

type Widths = Pick<GraphBox, 'leastWidths' | 'markedWidths'>;

export const countFont = (density: Density): Font => ({ size: Math.max(12, looks[density].name - 2), style: 'bold' });

export const countWidthOf = (count: string, isShort: boolean, density: Density): number =>
  textWidth(count, countFont(density)) + (isShort ? 8 : 0);

export const marksWidth = (count: number): number => (count > 0 ? count * MARK_PITCH + 6 : 0);

/** Returns how much of a header's width the name cannot use. */
export const spaceBesideName = (countWidth: number, hasVolumeIcon: boolean, density: Density): number =>
  2 * looks[density].padding + 2 + countWidth + (hasVolumeIcon ? 21 : 4);

/** Leaves room for the widest count with as many digits, so that a task that fails or starts moves nothing. */
export function workloadWidths({ name, stack, replicas, mounts, networks }: WorkloadInfo, hasMarks: boolean): Widths {
  const shown = withoutStack({ name, stack });
  const count = replicas ? `${replicas.desired}/${replicas.desired}`.replace(/\d/g, '0') : '';
  const beside = (density: Density): number =>
    spaceBesideName(countWidthOf(count, replicas !== null, density), mounts.length > 0, density);
  return {
    leastWidths: byDensity((density) => {
      const { nodeLines, padding } = looks[density];
      return textWidth(shown, SMALLEST_NAME) + (nodeLines > 0 ? padding + 3 : beside(density));
    }),
    markedWidths: byDensity((density) => {
      const { nodeLines, padding, text } = looks[density];
      const header = textWidth(shown, nameFont(density)) + beside(density);
      const marks = hasMarks ? marksWidth(networks.length) : 0;
      return nodeLines > 0 ? Math.max(header, Math.ceil(DETAIL_WIDTH * text) + 2 * padding + marks) : header + marks;
    }),
  };
}

export function plainWidths(name: string, isNarrow: boolean): Widths {
  const leastWidths = byDensity((density) => textWidth(name, nameFont(density)) + PLAIN_PADDING);
  const markedWidths = byDensity((density) => {
    const { nodeLines, text } = looks[density];
    const forLines = nodeLines > 0 && !isNarrow ? Math.ceil(DETAIL_WIDTH * text) + 2 * PLAIN_PADDING : 0;
    return Math.max(leastWidths[density], metricsOf[density].narrowWidth[0], forLines);
  });
  return { leastWidths, markedWidths };
}

const nameFont = (density: Density): Font => ({ size: looks[density].name, style: 'bold' });

function byDensity(width: (density: Density) => number): Record<Density, number> {
  return { large: width('large'), full: width('full'), compact: width('compact'), tiny: width('tiny') };
}
