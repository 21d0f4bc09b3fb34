/** A step's Next button. It reads Continue while the step's story (its captioned playback) or a paused chapter is waiting. */
import { t } from '@lingui/core/macro';
import type { JSX, Ref } from 'react';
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

/** The button stays enabled during playback, so that it keeps the keyboard focus. */
export function PrimaryButton({ ref }: { ref: Ref<HTMLButtonElement> }): JSX.Element {
  const isPlaying = useCluster((state) => requestedPlayback(state).playing);
  const isPausedChapter = useScriptedTime(({ isPaused }) => isPaused);
  const isContinue = useLesson((state) => resumesPlayback(state, isPlaying)) || isPausedChapter;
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
      className={`ml-auto grow scrolling:h-8 ${isContinue || savesCopy ? 'max-w-fit' : 'max-w-20'}`}
    >
      {isContinue ? t`Continue` : isLast ? finishLabel : t`Next`}
    </Button>
  );
}
