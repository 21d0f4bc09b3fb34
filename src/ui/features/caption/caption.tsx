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
    <Suspense fallback={<div data-control="hold-caption" className="h-[72px] flex-none" />}>
      <HoldCaption />
    </Suspense>
  );
}

function StoryCaption({ count }: { count: ReactNode }) {
  const parts = useStoryParts();
  const { text, story } = useCaption(parts);
  const isSimulated = useCanFault();
  // On a phone a recap takes the room of the step bar.
  const isRecap = story?.phase.is === 'recap';
  const rows = !story ? 'row-end-3' : isRecap ? '@max-[640px]:row-end-3' : '';
  return (
    <div data-caption data-control="caption" className="@container flex-none in-data-reading:hidden">
      <div className="grid h-[72px] grid-cols-[minmax(0,1fr)_auto] grid-rows-[42px_24px] gap-x-4 px-5 pt-1 @max-[640px]:h-auto @max-[640px]:grid-rows-[60px_22px_auto] @max-[640px]:gap-x-0 @max-[640px]:px-3 @max-[640px]:pb-1 compact:flex compact:h-[52px] compact:gap-x-2 compact:py-px desktop:low:px-2">
        <div className={`col-start-1 row-start-1 flex min-h-0 min-w-0 flex-1 gap-2 @max-[640px]:col-end-3 ${rows}`}>
          <FittedText text={text} className="flex-1" />
          {count}
        </div>
        {story && parts && (
          <parts.StepBar
            story={story}
            className={`col-start-1 row-start-2 flex compact:hidden @max-[640px]:col-end-3 ${isRecap ? '@max-[640px]:hidden' : ''}`}
          />
        )}
        <div className="col-start-2 row-start-1 flex items-center justify-end gap-2 compact:order-1 @max-[640px]:row-start-3 @max-[640px]:min-h-9 @max-[640px]:gap-1 phone:min-h-11!">
          {story && parts && <parts.StoryButtons story={story} />}
          {isSimulated && <KillLeaderButton isPrimary={story === null} />}
        </div>
        <div className="col-start-2 row-start-2 flex items-center justify-end gap-1 @max-[640px]:col-start-1 @max-[640px]:row-start-3 @max-[640px]:justify-start @max-[640px]:gap-0">
          {text.why && <WhyButton subject={text.why} />}
          {isSimulated && <StepByStepToggle />}
          <OptionsButton />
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
      className="min-w-[148px] font-semibold aria-disabled:opacity-45 low:min-w-0 low:px-2.5! @max-[720px]:min-w-0 @max-[720px]:px-2.5!"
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
      tooltip={t`Pause at each step of a story until you press Next`}
      className="compact:hidden @max-[720px]:hidden"
      onClick={() => setStepByStep(!stepByStep)}
    >
      {t`Step by step`}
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
