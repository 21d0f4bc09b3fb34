/** The buttons below a lesson step: Back, Hint, Show me, Play, Watch again and Next. Page Up and Down also page. */
import { t } from '@lingui/core/macro';
import { Play, RotateCcw } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import { type Step, solutionOf } from '../../../course/format/lesson.ts';
import { isChapter } from '../../../course/format/recording.ts';
import type { StoryView } from '../../../protocol/story.ts';
import { onClicker } from '../../actions/clicker.ts';
import { replayStory } from '../../actions/replay-story.ts';
import { Button, IconButton } from '../../components/button.tsx';
import { useChallenge } from '../../player/homework/graded-challenge.ts';
import { enterStep, playChapter, restoreCluster, showSolution } from '../../player/play/lesson-controller.ts';
import {
  awaitsAnswer,
  canContinue,
  isGraded,
  isStepComplete,
  type LessonState,
  stepOf,
  useLesson,
  visitOf,
} from '../../player/store/lesson-store.ts';
import { HelpButtons } from './help-buttons.tsx';
import { ObstacleNotice } from './obstacle-notice.tsx';
import { PrimaryButton } from './primary-button.tsx';
import { GoalControls } from './step-goals.tsx';
import { useNextFocus } from './use-next-focus.ts';

/** Returns the playback for Watch again. Graded work has none, because acting in the past can cost points. */
function storyToReplay(state: LessonState): StoryView | undefined {
  const isCurrent = state.stepIndex === state.reached && !isGraded(state);
  return isCurrent && stepOf(state)?.time === 'decisions' && isStepComplete(state) ? visitOf(state).story : undefined;
}

export function StepFooter({ step, className }: { step: Step; className: string }): JSX.Element {
  const { isDone } = useLesson(visitOf);
  const isBusy = useLesson((state) => state.busy !== null);
  const isChecking = useChallenge((state) => state.notice?.is === 'checking');
  const stepIndex = useLesson((state) => state.stepIndex);
  const isComplete = useLesson(isStepComplete);
  const story = useLesson(storyToReplay);
  const isAwaitingAnswer = useLesson(awaitsAnswer);
  const isReady = useLesson(canContinue);
  const offersHelp = step.goals !== undefined && !isDone && !isAwaitingAnswer;
  const solution = solutionOf(step).length > 0 ? { tooltip: t`Run the solution`, show: showSolution } : null;
  const isPlayable =
    useLesson((state) => isChapter(state.lesson, step) && state.stepIndex === state.reached) && !isAwaitingAnswer;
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
  return (
    <>
      <ObstacleNotice className={className} />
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
        {offersHelp && !isPlayable && <HelpButtons isBusy={isBusy || isChecking} solution={solution} />}
        {isPlayable && solution && (
          <Button icon={Play} disabled={isBusy} onClick={() => void playChapter()}>{t`Play this step`}</Button>
        )}
        {isPlayable && (
          <IconButton
            data-destructive
            icon={RotateCcw}
            disabled={isBusy}
            aria-label={t`Restore the cluster`}
            onClick={() => void restoreCluster()}
          />
        )}
        {story && (
          <Button
            className="phone:order-last"
            disabled={isBusy}
            onClick={() => void replayStory(story)}
          >{t`Watch again`}</Button>
        )}
        {step.goals && !isAwaitingAnswer && !isPlayable && (
          <div className="flex desktop:hidden">
            <GoalControls isCompact />
          </div>
        )}
        <PrimaryButton ref={next} hasNeighbour={story !== undefined} />
        <p role="status" className="sr-only">
          {isComplete && step.goals ? t`Step completed.` : ''}
        </p>
      </div>
    </>
  );
}
