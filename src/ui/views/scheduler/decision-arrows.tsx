/** Steps through the scheduler's decisions without moving the playhead. */
import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { timeText } from '../../narration/time-text.ts';
import type { Following } from './use-subject.ts';

export function DecisionArrows({ following }: { following: Following }): JSX.Element {
  const { decisions, subject, isChosen, choose } = following;
  const total = decisions.length;
  const number = subject ? decisions.indexOf(subject.decision) + 1 : 0;
  const time = timeText(subject?.decision.at ?? 0, 0);
  const go = (to: number): void => choose(`event:${decisions[to - 1]!.id}`);
  return (
    <>
      {isChosen && (
        <Button size="small" variant="inviting" onClick={() => choose(null)}>{t`Follow the caption`}</Button>
      )}
      {subject ? (
        <span className="flex items-center gap-1.5 text-small text-t2">
          {total > 1 && (
            <Button
              size="small"
              icon={ChevronLeft}
              aria-label={t`Previous decision`}
              disabled={number === 1}
              onClick={() => go(number - 1)}
            />
          )}
          {t`Decision ${number} of ${total}, at ${time}`}
          {total > 1 && (
            <Button
              size="small"
              icon={ChevronRight}
              aria-label={t`Next decision`}
              disabled={number === total}
              onClick={() => go(number + 1)}
            />
          )}
        </span>
      ) : (
        total > 0 && (
          <Button
            size="small"
            variant="quiet"
            icon={ChevronLeft}
            onClick={() => go(total)}
          >{t`Earlier decisions`}</Button>
        )
      )}
    </>
  );
}
