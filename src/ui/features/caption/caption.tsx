/**
 * The caption, the headline above the view. It shows the current step of a story (a narrated change, such as a
 * failover), a diagnosed problem, or else the cluster's state. Its height is fixed, so the view below never jumps.
 */

import { t } from '@lingui/core/macro';
import { type ReactNode, Suspense, useEffect, useState } from 'react';
import { retrying } from '../../../lib/retry.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useCanAskWhatIf } from '../../actions/can-ask-what-if.ts';
import { openWhy } from '../../actions/open-why.ts';
import { useCanFault } from '../../actions/quick-actions.ts';
import { Button } from '../../components/button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { useChecklist } from '../../state/checklist.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { firstPaint } from '../../state/first-paint.ts';
import { isFollowing } from '../../state/followed.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { useStories } from '../../state/stories.ts';
import { mainControl, showsProblemCount, yieldsToWhatIf } from './caption-controls.ts';
import { usePublishedLayers } from './caption-layers.ts';
import type { Caption as ShownCaption } from './caption-text.ts';
import { FaultsMenu, KillLeaderButton } from './faults-menu.tsx';
import { FittedText } from './fitted-text.tsx';
import { type StoryParts, useCaption, useFindings, useIsGuided } from './use-caption.ts';

const HoldCaption = lazyWithRetry(() => import('./hold-caption.tsx'));

/** On a phone, Tools stands at the left end of the buttons' row, and their labels wrap rather than run into it. */
const PHONE_ROW =
  'group/buttons phone:h-11! phone:pl-9 phone:[&_button:not([aria-expanded])]:min-w-auto phone:[&_button:not([aria-expanded])]:shrink phone:[&_button:not([aria-expanded])]:leading-none phone:[&_button:not([aria-expanded])]:whitespace-normal';

export interface CaptionProps {
  /** Renders the problem count, which opens the list. It takes its space from the text, so that no button moves. */
  count(isWanted: boolean): ReactNode;
}

export function Caption({ count }: CaptionProps) {
  const parts = useStoryParts();
  const text = useCaption(parts);
  usePublishedLayers(text);
  if (text.topic !== 'held-messages') return <StandardCaption count={count} parts={parts} text={text} />;
  return (
    <Suspense fallback={<div data-control="hold-caption" className="h-15 flex-none low:h-13" />}>
      <HoldCaption text={text} />
    </Suspense>
  );
}

function StandardCaption({ count, parts, text }: CaptionProps & { parts: StoryParts | null; text: ShownCaption }) {
  const { story, offer, told } = text;
  const isFollowingRequest = useCluster(isFollowing);
  const isSimulated = useCanFault();
  const isGuided = useIsGuided();
  // In a lesson, the student has to find the fix.
  const fix = !isGuided && isSimulated && text.fix;
  const isStepping = useStories((state) => state.stepByStep);
  const hidden = useHiddenParts((state) => state.hidden);
  const usual = mainControl({ story, isStepping, hasFix: Boolean(fix), hasRequest: offer !== undefined, hidden });
  const hasCount = showsProblemCount(useFindings(), told, Boolean(text.why));
  const yielding = useCanAskWhatIf() ? yieldsToWhatIf(story, usual, hasCount) : null;
  const hidesFaults = yielding === 'faults' && !hidden.includes('story');
  const goal = useChecklist(({ announcement }) => (text.topic === 'report' ? announcement : null));
  const main = yielding === 'main' || goal?.experiment ? null : usual;
  return (
    <div data-caption data-control="caption" className="@container flex-none in-data-reading:hidden">
      <div className="flex h-15 gap-x-4 px-5 pb-1 @max-[640px]:h-auto @max-[640px]:flex-col @max-[640px]:px-4 desktop:low:h-13 desktop:low:flex-row desktop:low:gap-x-1 desktop:low:px-2 desktop:low:pb-0">
        <FittedText
          text={text}
          className="flex-1 @max-[640px]:h-16 @max-[640px]:flex-none desktop:low:h-auto desktop:low:flex-1"
        />
        <div
          data-on-demand="aside"
          className={`flex items-center justify-end gap-1.5 @max-[640px]:h-9 desktop:low:h-auto ${PHONE_ROW}`}
        >
          {count(hasCount)}
          {!hasCount && !yielding && text.why && <WhyButton subject={text.why} />}
          {isFollowingRequest ? (
            parts && <parts.FollowingButtons />
          ) : (
            <>
              {isSimulated && (
                // A narrow caption keeps the menu, which is smaller and has What if too.
                <div className={hidesFaults ? 'hidden @max-[640px]:contents' : 'contents'}>
                  <FaultsMenu />
                </div>
              )}
              {main === 'kill-leader' && isSimulated && <KillLeaderButton isPrimary={!isGuided && !goal} />}
              {goal?.experiment && parts && <parts.WatchButton experiment={goal.experiment} />}
              {main === 'next' && parts && <parts.NextButton />}
              {main === 'step-by-step' && parts && <parts.StepByStepButton />}
              {main === 'replay' && story && parts && <parts.ReplayButton story={story} />}
              {main === 'follow' && offer && parts && <parts.FollowButton offer={offer} />}
              {main === 'fix' && fix && parts && <parts.FixButton fix={fix} />}
              {yielding && parts && (
                <div className={hidesFaults ? 'contents @max-[640px]:hidden' : 'contents'}>
                  <parts.WhatIfButton isPrimary={main === 'replay' || main === null} />
                </div>
              )}
            </>
          )}
        </div>
      </div>
    </div>
  );
}

export function WhyButton({ subject }: { subject: ObjectRef }) {
  return (
    <Button variant="quiet" data-control="problems" onClick={() => openWhy(subject)}>
      {t`Why?`}
    </Button>
  );
}

/** Loads `story-parts.ts`. Returns null until then, or if that fails, and the caption shows a placeholder. */
function useStoryParts(): StoryParts | null {
  const [parts, setParts] = useState<StoryParts | null>(null);
  useEffect(() => {
    firstPaint
      .then(() => retrying(() => import('./story-parts.ts')))
      .then(setParts, (error: unknown) => console.warn('Stories could not be loaded.', error));
  }, []);
  return parts;
}
