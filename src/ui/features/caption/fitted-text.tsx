/** The caption's two lines, in the largest font that fits their box. If they are too long, they merge into one. */
import type { ReactNode } from 'react';
import type { CaptionText } from '../../../diagnosis/words/wording.ts';
import { useFittedFontSize } from '../../components/use-fitted-font-size.ts';
import { renderMatches, WithCode } from '../../components/with-code.tsx';
import { usePublishedHeadline } from '../../state/caption-subject.ts';

const FONT_SIZES = [21, 19, 18, 17, 16, 15, 14, 13];

/**
 * Captures the middle of a name of 28 or more characters: all but its first 8 and last 12. The end stays, because it
 * distinguishes the services of a stack.
 */
const MIDDLE_OF_NAME = /(?<=(?:^|[^\w./:@-])[a-z\d][\w-]{7})([\w-]{8,})(?=[\w-]{12})/;

/** Long names lose their middle if the text would not fit otherwise. */
const withShrinkingNames = (text: string): ReactNode[] =>
  renderMatches(text, MIDDLE_OF_NAME, (middle) => (
    <span className="in-data-tight:after:content-['…']">
      <span className="in-data-tight:hidden">{middle}</span>
    </span>
  ));

export function FittedText({ text, className }: { text: CaptionText; className: string }) {
  const { lead, rest, remark = '', isAlarming, misfit } = text;
  usePublishedHeadline(lead, isAlarming);
  const box = useFittedFontSize(FONT_SIZES, `${lead} ${rest} ${remark}`);
  return (
    <div
      ref={box}
      role="status"
      className={`${className} min-h-0 min-w-0 overflow-y-auto leading-[1.2] transition-none [overflow-wrap:anywhere] **:transition-none`}
    >
      <p className="flex min-h-full items-center">
        <span>
          <b className={`block font-bold tracking-[-0.01em] in-data-tight:inline ${isAlarming ? 'text-danger' : ''}`}>
            <WithCode text={lead} wrongPiece={misfit} prose={withShrinkingNames} />
          </b>{' '}
          <span className="mt-[0.1em] block min-h-[1.2em] text-[max(13px,0.715em)] text-t2 in-data-tight:inline in-data-tight:text-[1em]">
            <WithCode text={rest} prose={withShrinkingNames} />
            {remark && <b className="text-t1"> {remark}</b>}
          </span>
        </span>
      </p>
    </div>
  );
}
