/** Tells the two kinds of arrow apart, in the legend of a group that has inferred ones. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Measure } from '../canvas/geometry.ts';
import { SMALL_TYPE } from '../parts/sizes.ts';
import type { Rect } from './layout/types.ts';
import { rectStyle } from './rect-style.ts';

export const INFERRED_DASH = '5 4';
const SAMPLE_WIDTH = 23;
/** Beside a sample, on both sides together. */
const SAMPLE_GAPS = 12;

const entries = (): { text: string; dash?: string }[] => [
  { text: t`seen` },
  { text: t`inferred from the file`, dash: INFERRED_DASH },
];

export const lineLegendWidth = (measure: Measure): number =>
  entries().reduce((sum, { text }) => sum + SAMPLE_WIDTH + SAMPLE_GAPS + Math.ceil(measure(text, SMALL_TYPE, 400)), 0);

export function LineLegend({ rect }: { rect: Rect }): JSX.Element {
  return (
    <p className="absolute flex items-center gap-2 text-small whitespace-nowrap text-t2" style={rectStyle(rect)}>
      {entries().map(({ text, dash }) => (
        <span key={text} className="flex items-center gap-1">
          <svg role="img" aria-label={dash ? t`Dashed arrow:` : t`Solid arrow:`} width={SAMPLE_WIDTH} height={2}>
            <path d={`M0 1H${SAMPLE_WIDTH}`} stroke="var(--t1)" strokeWidth={2} strokeDasharray={dash} />
          </svg>
          {text}
        </span>
      ))}
    </p>
  );
}
