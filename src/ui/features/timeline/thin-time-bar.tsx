/** A projector's time bar: at rest only the clock and the track. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { useCapability } from '../../state/capabilities.ts';
import { isPast, requestedPlayback, useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useGuide } from '../../state/guide.ts';
import { NewBranchNotice } from './new-branch-notice.tsx';
import { BackToNow, Breakpoints, HistoryButton, LiveNote } from './scrubber.tsx';
import { SpeedMenu } from './speed-menu.tsx';
import { Track } from './track.tsx';
import { Clock, Transport } from './transport.tsx';

/** `children` are further controls, at the right end. */
export function ThinTimeBar({ children }: { children: ReactNode }): JSX.Element {
  const hasVirtualTime = useCapability('virtualTime');
  const showsPast = useCluster(isPast);
  const hasScene = useGuide(({ stage }) => stage === 'scene');
  // A scene is paused whenever its speaker talks, which is no news.
  const isPaused = useCluster((state) => !requestedPlayback(state).playing) && hasVirtualTime && !hasScene;
  const isBand = useDrawings(({ requests }) => requests !== undefined) && hasScene;
  return (
    <section
      data-thin-time
      aria-label={t`Time`}
      className="@container/time relative flex min-w-0 flex-1 items-center pl-5"
    >
      <NewBranchNotice />
      <Clock maxDecimals={0} className="mt-2 text-small!" />
      <span className={`mt-2 ml-1.5 text-small text-t3 ${isPaused ? '' : 'hidden'}`}>{t`paused`}</span>
      <Track isLinear={isBand} className="mr-5 ml-3 min-w-10 flex-1" />
      <div data-on-demand="aside" data-control="history" className="flex flex-none items-center pr-2">
        <Breakpoints />
        <BackToNow />
        {hasVirtualTime ? (
          <>
            <Transport foldsSteps={hasScene} />
            <SpeedMenu isTight hasSteps={hasScene} />
          </>
        ) : (
          <LiveNote showsPast={showsPast} />
        )}
        <HistoryButton />
        {children}
      </div>
    </section>
  );
}
