/** Back, the help and Next. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef } from 'react';
import { type Step, solutionOf } from '../../../course/format/lesson.ts';
import { onClicker } from '../../actions/clicker.ts';
import { Button } from '../../components/button.tsx';
import { useChallenge } from '../../player/homework/graded-challenge.ts';
import { enterStep, nextStep, showSolution } from '../../player/play/lesson-state.ts';
import { awaitsAnswer, canContinue, useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { HelpButtons } from './help-buttons.tsx';
import { ObstacleNotice } from './obstacle-notice.tsx';
import { GoalControls } from './step-goals.tsx';
import { useNextFocus } from './use-next-focus.ts';

export function StepFooter({ step, className }: { step: Step; className: string }): JSX.Element {
  const { isDone } = useLesson(visitOf);
  const isBusy = useLesson((state) => state.busy !== null);
  const isChecking = useChallenge((state) => state.notice?.is === 'checking');
  const stepIndex = useLesson((state) => state.stepIndex);
  const isLast = useLesson((state) => state.stepIndex + 1 === state.lesson?.steps.length);
  const isAsking = useLesson(awaitsAnswer);
  const isReady = useLesson(canContinue);
  const offersHelp = step.goals !== undefined && !isDone && !isAsking;
  const solution = solutionOf(step).length > 0 ? { tooltip: t`Run the solution`, show: showSolution } : null;
  const next = useNextFocus(isReady);
  const back = useRef<HTMLButtonElement>(null);
  useEffect(
    () =>
      onClicker('lesson', (direction) => {
        const button = (direction === 'next' ? next : back).current;
        const isEnabled = button?.disabled === false;
        if (isEnabled) button.click();
        return isEnabled;
      }),
    [next],
  );
  const buttons = (
    <div
      data-busy={isBusy || undefined}
      className={`flex flex-none flex-wrap items-center gap-1.5 pt-2 pb-3 phone:gap-1 phone:py-1.5 scrolling:py-1 ${className}`}
    >
      <Button
        ref={back}
        variant="quiet"
        className="-ml-1"
        disabled={stepIndex === 0 || isBusy}
        onClick={() => enterStep(stepIndex - 1)}
      >
        {t`Back`}
      </Button>
      {offersHelp && <HelpButtons isBusy={isBusy || isChecking} solution={solution} />}
      {step.goals && !isAsking && (
        <div className="flex desktop:hidden">
          <GoalControls isCompact />
        </div>
      )}
      <Button
        ref={next}
        variant="primary"
        size="large"
        shortcut="PageDown"
        disabled={!isReady}
        onClick={nextStep}
        className="ml-auto max-w-20 grow scrolling:h-8"
      >
        {isLast ? t`Finish` : t`Next`}
      </Button>
      <p role="status" className="sr-only">
        {isDone && step.goals ? t`Step completed.` : ''}
      </p>
    </div>
  );
  return (
    <>
      <ObstacleNotice className={className} />
      {buttons}
    </>
  );
}
