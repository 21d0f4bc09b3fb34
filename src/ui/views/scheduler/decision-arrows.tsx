/**
 * The Previous and Next buttons that step through the scheduler's decisions without changing the time that is shown.
 */
import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight, LocateFixed } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { timeText } from '../../narration/time-text.ts';
import type { DecisionState } from './use-subject.ts';

export function DecisionArrows({ state, isWide }: { state: DecisionState; isWide: boolean }): JSX.Element {
  const { decisions, subject, isChosen, choose } = state;
  const total = decisions.length;
  const number = subject ? decisions.indexOf(subject.decision) + 1 : 0;
  const time = timeText(subject?.decision.at ?? 0, 0);
  const go = (to: number): void => choose(`event:${decisions[to - 1]!.id}`);
  return (
    <>
      {isChosen && (
        <Button
          size="small"
          variant="inviting"
          icon={LocateFixed}
          aria-label={t`Follow the caption`}
          onClick={() => choose(null)}
        >
          {isWide ? t`Follow the caption` : undefined}
        </Button>
      )}
      {subject ? (
        <span className="flex items-center text-small whitespace-nowrap text-t2">
          {total > 1 && (
            <Button
              size="small"
              variant="quiet"
              icon={ChevronLeft}
              aria-label={t`Previous decision`}
              disabled={number === 1}
              onClick={() => go(number - 1)}
            />
          )}
          {isWide ? t`Decision ${number} of ${total}, at ${time}` : t`${number} of ${total}`}
          {total > 1 && (
            <Button
              size="small"
              variant="quiet"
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
