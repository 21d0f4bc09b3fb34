/**
 * A lesson step's Hint and Show me buttons. Show me runs the solution: it appears once no hint is left, and asks first
 * if it costs points. Hint stays focusable when it is used up.
 */
import { t } from '@lingui/core/macro';
import { type JSX, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { isIncident } from '../../../course/incidents/incident.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { singlePress } from '../../components/single-press.ts';
import { activeChallenge } from '../../player/homework/graded-challenge.ts';
import { hintLabel } from '../../player/play/incident-state.ts';
import { showNextHint } from '../../player/play/lesson-record.ts';
import { type LessonState, stepOf, useLesson, visitOf, workOf } from '../../player/store/lesson-store.ts';

interface HelpButtonsProps {
  isBusy: boolean;
  /** The action of Show me. Null if the step has no solution. */
  solution: { tooltip: string; show(): Promise<void> } | null;
}

/**
 * Show me can cost points in homework (`assigned`), in a troubleshooting exercise, and in a test (which has a `pass`).
 */
function hasPointsAtStake(state: LessonState): boolean {
  const { lesson, assigned, wasSolutionShown } = state;
  if (assigned) return activeChallenge(state) !== null;
  if (lesson && isIncident(lesson)) return !wasSolutionShown;
  return lesson?.pass !== undefined && stepOf(state)?.kind === 'challenge' && !workOf(state).shown;
}

export function HelpButtons({ isBusy, solution }: HelpButtonsProps): JSX.Element {
  const { hintsShown, hasRunSolution } = useLesson(visitOf);
  const hintCount = useLesson((state) => stepOf(state)?.clues?.length ?? 0);
  const hint = useLesson(hintLabel);
  const costsPoints = useLesson(hasPointsAtStake);
  const [isConfirming, setConfirming] = useState(false);
  const showMeButton = useRef<HTMLButtonElement>(null);
  const hasMoreHints = hintsShown < hintCount;
  const close = (): void => {
    flushSync(() => setConfirming(false));
    showMeButton.current?.focus();
  };
  const show = (): void => {
    setConfirming(false);
    void solution?.show();
  };
  return (
    <div {...singlePress} className="contents">
      {hintCount > 0 && (
        <Button disabled={isBusy} aria-disabled={!hasMoreHints} onClick={hasMoreHints ? showNextHint : undefined}>
          {hint}
        </Button>
      )}
      {solution && !hasMoreHints && (
        <Button
          ref={showMeButton}
          disabled={isBusy || hasRunSolution}
          tooltip={solution.tooltip}
          onClick={costsPoints ? () => setConfirming(true) : show}
        >
          {t`Show me`}
        </Button>
      )}
      {isConfirming && (
        <Dialog title={t`Show the solution?`} onClose={close} width="w-[420px]">
          <p>{t`You then earn no points for solving this. It cannot be taken back.`}</p>
          <div className="mt-4 flex flex-wrap justify-end gap-2">
            <Button data-destructive variant="danger" disabled={isBusy} onClick={show}>{t`Give up the points`}</Button>
            <Button variant="primary" data-begin-here onClick={close}>{t`Keep trying`}</Button>
          </div>
        </Dialog>
      )}
    </div>
  );
}
