/** A step's Next button. It reads Continue while the step's story (its captioned playback) is waiting. */
import { t } from '@lingui/core/macro';
import type { JSX, Ref } from 'react';
import { Button } from '../../components/button.tsx';
import { nextStep } from '../../player/play/lesson-state.ts';
import { playUnlessHeld } from '../../player/play/step-scene.ts';
import { canContinue, type LessonState, stepOf, useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { useCluster, wantedTime } from '../../state/cluster-store.ts';

/** Returns true if the button resumes playback: in a step that pauses at decisions, or once the goals are met. */
function continuesStory(state: LessonState, isPlaying: boolean): boolean {
  const { isUnfolding, isDone } = visitOf(state);
  if (!isUnfolding || state.busy !== null || state.stepIndex < state.reached) return false;
  return stepOf(state)?.time === 'decisions' || (isDone && !isPlaying);
}

/** The button stays enabled during playback, so that it keeps the keyboard focus. */
export function PrimaryButton({ ref }: { ref: Ref<HTMLButtonElement> }): JSX.Element {
  const isPlaying = useCluster((state) => wantedTime(state).playing);
  const isInStory = useLesson((state) => continuesStory(state, isPlaying));
  const isReady = useLesson(canContinue);
  const isLast = useLesson((state) => state.stepIndex + 1 === state.lesson?.steps.length);
  return (
    <Button
      ref={ref}
      variant="primary"
      size="large"
      shortcut="PageDown"
      disabled={!isReady && !isInStory}
      aria-disabled={(isInStory && isPlaying) || undefined}
      onClick={isInStory ? playUnlessHeld : nextStep}
      className={`ml-auto grow scrolling:h-8 ${isInStory ? 'max-w-fit' : 'max-w-20'}`}
    >
      {isInStory ? t`Continue` : isLast ? t`Finish` : t`Next`}
    </Button>
  );
}
