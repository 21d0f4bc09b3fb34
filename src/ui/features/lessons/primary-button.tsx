/** A step's Next button. It reads Continue while the step's story (its captioned playback) or a paused chapter is waiting. */
import { t } from '@lingui/core/macro';
import { type JSX, type Ref, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { nextStep } from '../../player/play/lesson-controller.ts';
import { useScriptedTime } from '../../player/play/scripted-time.ts';
import { playUnlessHeld } from '../../player/play/step-presentation.ts';
import { canContinue, type LessonState, stepOf, useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { requestedPlayback, useCluster } from '../../state/cluster-store.ts';
import { finishAndSaveCopy, useSavesCopy } from './save-copy.ts';

/** Returns true if the button resumes playback: in a step that pauses at decisions, or once the goals are met. */
function resumesPlayback(state: LessonState, isPlaying: boolean): boolean {
  const { isStoryPlaying, isDone } = visitOf(state);
  if (!isStoryPlaying || state.busy !== null || state.stepIndex < state.reached) return false;
  return stepOf(state)?.time === 'decisions' || (isDone && !isPlaying);
}

/**
 * The button stays enabled during playback, so that it keeps the keyboard focus. On a phone, Next leaves the place of
 * Continue free, so that one tap too many does not skip the step's result. With `hasNeighbour`, another button takes it.
 */
export function PrimaryButton({
  ref,
  hasNeighbour,
}: {
  ref: Ref<HTMLButtonElement>;
  hasNeighbour: boolean;
}): JSX.Element {
  const isPlaying = useCluster((state) => requestedPlayback(state).playing);
  const isPausedChapter = useScriptedTime(({ isPaused }) => isPaused);
  const isContinue = useLesson((state) => resumesPlayback(state, isPlaying)) || isPausedChapter;
  const stepIndex = useLesson((state) => state.stepIndex);
  const [continuedStep, setContinuedStep] = useState<number | null>(null);
  const continued = isContinue || continuedStep === stepIndex ? stepIndex : null;
  if (continued !== continuedStep) setContinuedStep(continued);
  const standsAside = continued !== null && !isContinue && !hasNeighbour;
  const isReady = useLesson(canContinue);
  const isLast = useLesson((state) => state.stepIndex + 1 === state.lesson?.steps.length);
  const savesCopy = useSavesCopy();
  const finishLabel = savesCopy ? t`Finish and save a copy` : t`Finish`;
  return (
    <Button
      ref={ref}
      variant="primary"
      size="large"
      shortcut="PageDown"
      disabled={!isReady && !isContinue}
      aria-disabled={(isContinue && isPlaying) || undefined}
      onClick={isContinue ? playUnlessHeld : savesCopy ? finishAndSaveCopy : nextStep}
      className={`ml-auto grow scrolling:h-8 ${isContinue || savesCopy ? 'max-w-fit' : 'max-w-20'} ${standsAside ? 'phone:mr-24' : ''}`}
    >
      {isContinue ? t`Continue` : isLast ? finishLabel : t`Next`}
    </Button>
  );
}
