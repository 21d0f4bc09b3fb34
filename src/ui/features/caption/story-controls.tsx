/** The caption's buttons for a story (a narrated change): Step by step and Next while it plays, then Replay and What if. */

import { t } from '@lingui/core/macro';
import { Footprints, RotateCcw, StepForward } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import type { StoryView } from '../../../protocol/story.ts';
import { dispatchClick, onClicker } from '../../actions/clicker.ts';
import { replayStory } from '../../actions/replay-story.ts';
import { playNextCaption, setStepByStep, showPreviousCaption, stepStoryBack } from '../../actions/step-by-step.ts';
import { Button } from '../../components/button.tsx';
import { hasLesson } from '../../state/activity/activity.ts';
import { requestedPlayback, useCluster } from '../../state/cluster-store.ts';
import { useGuide } from '../../state/guide.ts';
import { openWhatIf } from '../../state/what-if.ts';

export function ReplayButton({ story }: { story: StoryView }): JSX.Element {
  return (
    <Button size="large" data-control="story" icon={RotateCcw} onClick={() => void replayStory(story)}>
      <span className="in-data-projected:sr-only">{t`Replay`}</span>
    </Button>
  );
}

export function WhatIfButton({ isPrimary }: { isPrimary: boolean }): JSX.Element {
  return (
    <Button
      variant={isPrimary ? 'primary' : 'default'}
      size="large"
      data-control="story"
      tooltip={t`Repeat this on many copies, with one setting changed`}
      onClick={() => openWhatIf()}
    >
      {t`What if…`}
    </Button>
  );
}

/** Turns stepping on. The speed menu turns it off again. */
export function StepByStepButton(): JSX.Element {
  return (
    <Button
      size="large"
      icon={Footprints}
      data-control="story"
      tooltip={t`Pause at each step until you press Next`}
      onClick={() => setStepByStep(true)}
    >
      {t`Step by step`}
    </Button>
  );
}

/** Also handles a presenter's clicker. It is never `disabled`, so that it keeps the keyboard focus. */
export function NextButton(): JSX.Element {
  const isPlaying = useCluster((state) => requestedPlayback(state).playing);
  useEffect(
    () =>
      onClicker('story', (direction) => {
        if (direction === 'next') playNextCaption();
        else if (hasLesson()) return showPreviousCaption(useGuide.getState().stepBeganAt ?? 0);
        else stepStoryBack();
        return true;
      }),
    [],
  );
  return (
    <Button
      variant={isPlaying ? 'default' : 'primary'}
      icon={StepForward}
      shortcut="PageDown"
      tooltip={t`Play the next step`}
      aria-disabled={isPlaying}
      size="large"
      onClick={() => dispatchClick('next')}
    >
      {t`Next`}
    </Button>
  );
}
