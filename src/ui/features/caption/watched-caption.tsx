/**
 * The caption for a real swarm (`swarmscope watch`). It is red while there is a problem. While the swarm cannot be
 * read, it also says how old the last snapshot is.
 */
import { t } from '@lingui/core/macro';
import { ClockAlert } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { StaleView } from '../../../protocol/snapshot.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { type CaptionProps, WhyButton } from './caption.tsx';
import { FittedText } from './fitted-text.tsx';
import * as storyParts from './story-parts.ts';
import { useCaption, useFindings } from './use-caption.ts';
import { browserPage, monitorWatcherLink } from './watcher-link.ts';

interface WatchedCaptionProps extends CaptionProps {
  /** False on a wall display, which nobody operates. */
  hasControls: boolean;
}

export default function WatchedCaption({ hasControls, count }: WatchedCaptionProps): JSX.Element {
  useEffect(() => monitorWatcherLink(browserPage()), []);
  const stale = useCluster(({ snapshot }) => snapshot?.stale);
  const hasProblems = useFindings().some(({ severity }) => severity === 'problem');
  const text = useCaption(storyParts);
  return (
    <div
      data-caption={stale ? 'stale' : hasProblems ? 'problems' : 'fine'}
      className={`@container flex-none ${hasProblems ? 'bg-danger-soft shadow-[inset_5px_0_0_var(--danger)]' : ''}`}
    >
      <div className="grid h-[72px] grid-cols-[minmax(0,1fr)_auto] grid-rows-[36px_32px] gap-x-4 px-5 pt-1 @max-[640px]:h-auto @max-[640px]:grid-rows-[84px_auto] @max-[640px]:gap-x-0 @max-[640px]:px-3 desktop:low:flex desktop:low:h-13 desktop:low:gap-x-2 desktop:low:py-px">
        <div className={`flex min-h-0 min-w-0 flex-1 gap-2 ${stale ? 'col-span-2' : 'row-span-2'}`}>
          <FittedText text={text} className="flex-1" />
          {count(true)}
        </div>
        {stale && <SnapshotAge stale={stale} />}
        {hasControls && (
          <div className="col-start-2 row-start-2 flex items-center justify-end gap-1">
            {text.why && <WhyButton subject={text.why} />}
          </div>
        )}
      </div>
    </div>
  );
}

function SnapshotAge({ stale }: { stale: StaleView }): JSX.Element {
  const text = useCluster(({ snapshot }) => ageText(stale, snapshot?.now ?? stale.since));
  return (
    <p className="flex items-center gap-1.5 text-prominent font-bold text-danger tabular-nums">
      <ClockAlert size={16} aria-hidden="true" className="flex-none" />
      {text}
    </p>
  );
}

export function ageText({ lastGoodAt }: StaleView, now: Micros): string {
  if (lastGoodAt === null) return t`The swarm has not been read yet.`;
  const time = timeText(lastGoodAt, 0);
  const seconds = Math.max(0, Math.floor((now - lastGoodAt) / 1e6));
  const age = seconds < 60 ? `${seconds} s` : spanText(seconds * 1e6);
  return t`Last known state from ${time}, ${age} ago`;
}
