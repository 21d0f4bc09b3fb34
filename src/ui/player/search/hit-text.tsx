/** A passage that the search has found, with the matching words marked. */
import { t } from '@lingui/core/macro';
import { ExternalLink } from 'lucide-react';
import type { JSX } from 'react';
import { headingOf } from '../../../course/search/heading.ts';
import type { Hit } from '../../../course/search/search.ts';
import { useHelpLimits } from '../../state/findings.ts';
import { isScormPackage } from '../../state/is-scorm-package.ts';
import { hasManual } from '../../state/manual.ts';

/** Returns the URL of a hit's full page, which opens in a new tab. Graded work and SCORM packages get none. */
export function hitUrl({ passage: { address, lesson } }: Hit): string | undefined {
  if (useHelpLimits.getState().isGraded || isScormPackage()) return undefined;
  return hasManual() ? address && `./${address}` : lesson && `?lesson=${lesson}`;
}

export function HitText({ hit }: { hit: Hit }): JSX.Element {
  const { group, title, language } = headingOf(hit.passage);
  return (
    <>
      <span className="w-20 flex-none text-small text-t3 phone:w-full">{group}</span>{' '}
      <span className="min-w-0 flex-1 wrap-anywhere">
        <span lang={language} translate={hit.passage.command ? 'no' : undefined} className="font-semibold">
          {title}
        </span>{' '}
        {hitUrl(hit) && <ExternalLink size={12} aria-label={t`Opens in a new tab`} className="inline text-t3" />}
        <span lang={language} className="block whitespace-pre-wrap text-t2">
          {hit.pieces.map(({ text, isCode, isMatch }, index) => {
            const Tag = isMatch ? 'mark' : 'span';
            return (
              <Tag
                // biome-ignore lint/suspicious/noArrayIndexKey: the pieces have no state.
                key={index}
                translate={isCode ? 'no' : undefined}
                className={`${isCode ? 'font-mono text-small' : ''} ${isMatch ? 'bg-accent/15 text-t1' : ''}`}
              >
                {text}
              </Tag>
            );
          })}
        </span>
      </span>
    </>
  );
}
