/** The time bar: play, clock and speed, the track, and Undo, Redo and History. */

import { t } from '@lingui/core/macro';
import { ChevronsRight, History, OctagonPause, X } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import { seekTo, setBreakpoints } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { isFollowing } from '../../state/followed.ts';
import { setHistoryOpen, showHistory, useSidePanel } from '../../state/side-panel.ts';
import { hasOwnWorker } from '../../state/worker-client.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import { NewBranchNotice } from './new-branch-notice.tsx';
import { SpeedMenu } from './speed-menu.tsx';
import { Track } from './track.tsx';
import { Clock, Transport } from './transport.tsx';
import { RedoButton, UndoButton } from './undo-buttons.tsx';

/** Below these widths in pixels, the bar drops its text labels, and then its step buttons, to widen the track. */
const MIN_WIDTH = { words: 800, steps: 560 } as const;

export function TimeBar({ phone = false }: { phone?: boolean }): JSX.Element {
  return (
    <section aria-label={t`Time`} className="flex-none">
      <Scrubber phone={phone} hasUndo={hasOwnWorker()}>
        <HistoryButton />
      </Scrubber>
    </section>
  );
}

interface ScrubberProps {
  phone?: boolean;
  hasUndo?: boolean;
  /** Further buttons, at the right end. */
  children?: ReactNode;
}

/** The row of controls. None is sized by a label that changes, so that the track keeps its width. */
export function Scrubber({ phone = false, hasUndo = false, children }: ScrubberProps): JSX.Element {
  const hasVirtualTime = useCapability('virtualTime');
  const showsPast = useCluster(isPast);
  // A phone's clock says that the engine is loading, and needs the speed menu's space for that.
  const isLoading = useCluster(({ isRecorded }) => isRecorded && phone);
  const [bar, { width }] = useElementSize<HTMLDivElement>('border');
  const isNarrowerThan = (minWidth: number): boolean => phone || (width > 0 && width < minWidth);
  const [isTight, foldsSteps] = [isNarrowerThan(MIN_WIDTH.words), isNarrowerThan(MIN_WIDTH.steps)];
  // A phone has one place for Undo and Back to now, and its Redo is in the More menu.
  const hasOnlyUndo = phone && hasUndo && !showsPast;
  return (
    <div ref={bar} className="relative">
      <NewBranchNotice />
      <div className={`@container/time flex items-center ${isTight ? 'px-3 phone:pr-1' : 'gap-0.5 px-5'}`}>
        {hasVirtualTime && <Transport foldsSteps={foldsSteps} />}
        <div className={`flex flex-none items-center ${!hasVirtualTime ? '' : isTight ? 'min-w-22' : 'min-w-42'}`}>
          <Clock
            showsLoading={phone}
            maxDecimals={isTight ? 0 : 3}
            className={isTight ? 'ml-2 text-small!' : 'mr-0.5 ml-1 text-body!'}
          />
          {hasVirtualTime ? (
            !isLoading && <SpeedMenu isTight={isTight} hasSteps={foldsSteps} />
          ) : (
            <LiveNote showsPast={showsPast} />
          )}
          <Breakpoints />
        </div>
        <Track className={`min-w-10 flex-1 ${isTight ? 'mr-2.5 ml-1' : 'mr-3 ml-1'}`} />
        {hasOnlyUndo ? <UndoButton /> : <BackToNow />}
        {hasUndo && !phone && (
          <>
            <UndoButton />
            <RedoButton />
          </>
        )}
        {children}
      </div>
    </div>
  );
}

/** The button is invisible at the newest time, but keeps its space. */
export function BackToNow(): ReactNode {
  const isFollowingRequest = useCluster(isFollowing);
  const hasVirtualTime = useCapability('virtualTime');
  const showsPast = useCluster(isPast);
  return (
    <Button
      icon={ChevronsRight}
      aria-label={t`Back to now`}
      shortcut="n"
      tooltip={
        hasVirtualTime && !isFollowingRequest
          ? t`You are viewing the past. A change here starts a new branch.`
          : t`Back to now`
      }
      className={`gap-0.5! px-2! ${showsPast ? '' : 'invisible'}`}
      onClick={() => void seekTo('now')}
    >
      <span className="@max-[1000px]/time:hidden">{t`Now`}</span>
    </Button>
  );
}

/** Replaces the speed menu for a real swarm, whose time cannot be controlled. */
export function LiveNote({ showsPast }: { showsPast: boolean }) {
  const isStale = useCluster((state) => Boolean(state.snapshot?.stale));
  const text = showsPast ? t`Recorded` : isStale ? t`Stale` : t`Live`;
  return <span className="w-22 flex-none text-center text-small text-t2">{text}</span>;
}

export function HistoryButton(): ReactNode {
  const isInspecting = useCluster((state) => state.isInspecting);
  const isShown = useSidePanel((state) => state.historyOpen) && !isInspecting;
  return (
    <Button
      variant="quiet"
      icon={History}
      id="history-button"
      data-control="history"
      aria-label={t`History`}
      aria-expanded={isShown}
      tooltip={t`Your actions, events, branches and bookmarks`}
      className="px-2!"
      onClick={() => (isShown ? setHistoryOpen(false) : showHistory())}
    >
      <span className="@max-[860px]/time:hidden">{t`History`}</span>
    </Button>
  );
}

/** The conditions that pause time, and the one that has just done so. */
export function Breakpoints() {
  const breakpoints = useCluster((state) => state.stops);
  const condition = useCluster((state) => state.stopped?.condition);
  const count = breakpoints.length;
  if (count === 0) return null;
  const label = condition ? t`Stopped: ${condition}` : t`Breakpoints: ${count}`;
  const items = breakpoints.map((stop) => ({
    label: stop,
    icon: X,
    onAction: () => void setBreakpoints(breakpoints.filter((other) => other !== stop)),
  }));
  return (
    <Menu
      icon={OctagonPause}
      aria-label={label}
      placement="top start"
      sections={[{ title: t`Remove a breakpoint`, items }]}
      variant={condition ? 'primary' : 'default'}
      size="small"
      className="ml-1"
    />
  );
}
