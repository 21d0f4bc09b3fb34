/**
 * The caption above the view says what matters most now and what comes next: the current phase of a story, a finding, or else
 * the state of the cluster. Its height depends only on its width and the layout, so the picture below never jumps.
 */

import { t } from '@lingui/core/macro';
import { Footprints, SlidersHorizontal } from 'lucide-react';
import { type ReactNode, Suspense, useEffect, useState } from 'react';
import { retrying } from '../../../lib/retry.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import { openWhy } from '../../actions/open-why.ts';
import { killLeader, useCanFault } from '../../actions/quick-actions.ts';
import { setStepByStep } from '../../actions/step-by-step.ts';
import { Button } from '../../components/button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { Popover } from '../../components/popover.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { firstPaint } from '../../state/first-paint.ts';
import { isFollowing } from '../../state/followed.ts';
import { useStories } from '../../state/stories.ts';
import { FittedText } from './fitted-text.tsx';
import { type StoryParts, useCaption, useIsGuided } from './use-caption.ts';

const CaptionOptions = lazyWithRetry(() => import('./caption-options.tsx'));
const HoldCaption = lazyWithRetry(() => import('./hold-caption.tsx'));

/** `count` opens the problem list. It takes its room from the text, so that it moves no button. */
export function Caption({ count }: { count: ReactNode }) {
  const isHeld = useCluster(({ snapshot }) => Boolean(snapshot?.raftHold));
  if (!isHeld) return <StoryCaption count={count} />;
  return (
    <Suspense fallback={<div data-control="hold-caption" className="h-14 flex-none" />}>
      <HoldCaption />
    </Suspense>
  );
}

function StoryCaption({ count }: { count: ReactNode }) {
  const parts = useStoryParts();
  const { text, story, offer } = useCaption(parts);
  const follows = useCluster(isFollowing);
  const isSimulated = useCanFault();
  // In a lesson, finding the remedy is the student's part.
  const fix = !useIsGuided() && isSimulated && text.fix;
  return (
    <div data-caption data-control="caption" className="@container flex-none in-data-reading:hidden">
      <div className="flex h-14 gap-x-2 px-5 py-px @max-[640px]:h-auto @max-[640px]:flex-col @max-[640px]:px-3 @max-[640px]:py-0 compact:h-[52px] compact:flex-row compact:py-px desktop:low:px-2">
        <div className="flex min-h-0 min-w-0 flex-1 gap-2 @max-[640px]:h-16 @max-[640px]:flex-none compact:h-auto compact:flex-1">
          <FittedText text={text} className="flex-1" />
          {count}
        </div>
        <div className="flex items-center justify-end gap-1 @max-[640px]:min-h-9 @max-[640px]:flex-wrap compact:flex-nowrap phone:min-h-11!">
          {fix && parts && <parts.FixButton fix={fix} />}
          {offer && !(fix && offer === 'failed') && parts && <parts.FollowButton offer={offer} />}
          {story && parts && !(offer === 'typed' && story.phase.is === 'recap') && <parts.StoryButtons story={story} />}
          <div className="flex items-center @max-[640px]:-order-1 @max-[640px]:mr-auto">
            {text.why && <WhyButton subject={text.why} />}
            {isSimulated && <StepByStepToggle />}
            <OptionsButton />
          </div>
          {follows
            ? parts && <parts.FollowingButtons />
            : isSimulated && <KillLeaderButton isPrimary={!story && !offer && !fix} />}
        </div>
      </div>
    </div>
  );
}

/** It keeps its place, and the keyboard focus, while the managers elect a new leader. */
function KillLeaderButton({ isPrimary }: { isPrimary: boolean }) {
  const hasSwarm = useCluster(({ snapshot }) => snapshot?.machines.some(({ role }) => role === 'manager') ?? false);
  const leader = useCluster(({ snapshot }) => snapshot?.quorum?.leader ?? null);
  const isGuided = useIsGuided();
  if (!hasSwarm) return null;
  return (
    <Button
      variant={isPrimary && leader && !isGuided ? 'primary' : 'default'}
      size="large"
      data-control="faults"
      aria-disabled={!leader}
      tooltip={leader ? <span translate="no">docker-machine kill {leader}</span> : t`There is no leader to kill.`}
      className="min-w-[148px] font-semibold aria-disabled:opacity-45 low:min-w-0 low:px-2.5! @max-[1100px]:min-w-0 @max-[1100px]:px-2.5!"
      onClick={() => leader && killLeader()}
    >
      {t`Kill the leader`}
    </Button>
  );
}

function StepByStepToggle(): ReactNode {
  const stepByStep = useStories((state) => state.stepByStep);
  return (
    <Button
      variant="quiet"
      size="small"
      icon={Footprints}
      data-control="story"
      aria-pressed={stepByStep}
      tooltip={t`Pause at each step until you press Next`}
      className="compact:hidden @max-[720px]:hidden"
      onClick={() => setStepByStep(!stepByStep)}
    >
      <span className="@max-[860px]:sr-only">{t`Step by step`}</span>
    </Button>
  );
}

export function OptionsButton() {
  return (
    <Popover
      variant="quiet"
      size="small"
      icon={SlidersHorizontal}
      data-control="story"
      aria-label={t`Caption options`}
      title={t`Caption options`}
      placement="bottom end"
      content={() => <CaptionOptions />}
    />
  );
}

export function WhyButton({ subject }: { subject: ObjectRef }) {
  return (
    <Button
      variant="quiet"
      size="small"
      data-control="problems"
      className="font-semibold text-accent!"
      onClick={() => openWhy(subject)}
    >
      {t`Why?`}
    </Button>
  );
}

/** Until the parts have arrived, and if they never do, the caption says only that something is going on. */
function useStoryParts(): StoryParts | null {
  const [parts, setParts] = useState<StoryParts | null>(null);
  useEffect(() => {
    firstPaint
      .then(() => retrying(() => import('./story-parts.ts')))
      .then(setParts, (error: unknown) => console.warn('Stories could not be loaded.', error));
  }, []);
  return parts;
}
