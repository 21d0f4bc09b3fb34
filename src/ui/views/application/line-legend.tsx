/** The legend that explains solid arrows (calls that were seen) and dashed ones (calls that were inferred). */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';

export const INFERRED_DASH = '5 4';
const SAMPLE_WIDTH = 23;

export function LineLegend(): JSX.Element {
  return (
    <p className="mr-auto flex items-center gap-2 pl-4 text-small whitespace-nowrap text-t2">
      {[{ text: t`seen` }, { text: t`inferred from the file`, dash: INFERRED_DASH }].map(({ text, dash }) => (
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
