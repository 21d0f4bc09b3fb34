/** The time bar: play, clock, speed, the track, and the button that opens the History. */

import { t } from '@lingui/core/macro';
import { ChevronsRight, OctagonPause, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { lookAt, stopAt } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { type ClusterState, isPast, useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { isFollowing } from '../../state/followed.ts';
import { useGuide } from '../../state/guide.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { showHistory, useSidePanel } from '../../state/side-panel.ts';
import { SpeedMenu } from './speed-menu.tsx';
import { Track } from './track.tsx';
import { Clock, PlayButton, Transport } from './transport.tsx';
import { WayBack } from './way-back.tsx';

export function TimeBar({ phone = false, isLow = false }: Pick<ScrubberProps, 'phone' | 'isLow'>) {
  return (
    <section aria-label={t`Time`} className="flex-none border-t border-line bg-card">
      <Scrubber phone={phone} isLow={isLow}>
        <HistoryButton />
      </Scrubber>
    </section>
  );
}

/** While time is paused, `slowed` and `skipping` tell what playing would do. */
function paceNote({ time: { playing, slowed, skipping } }: ClusterState, isBrief: boolean): string | null {
  if (slowed) return isBrief ? t`Slowed` : t`Slow motion: ${slowed}`;
  if (!skipping) return null;
  if (playing) return isBrief ? t`Skipping` : t`Skipping a wait`;
  return isBrief ? t`Will skip` : t`Will skip a wait`;
}

interface ScrubberProps {
  phone?: boolean;
  /** The window is short of height, so a chapter gets one line. */
  isLow?: boolean;
  /** The picture can spare the height for a larger strip of requests. */
  mayGrow?: boolean;
  /** They are placed after the track. */
  children?: ReactNode;
}

/** Nothing beside the track takes its width from a label that changes, so the track keeps its place. */
export function Scrubber({ phone = false, isLow = false, mayGrow = !phone, children }: ScrubberProps) {
  const hasLargeStrip = useDrawings(({ requests }) => requests !== undefined) && mayGrow;
  const hasVirtualTime = useCapability('virtualTime');
  const hidesCaption = useHiddenParts(({ hidden }) => hidden.includes('caption'));
  const hasLesson = useHasLesson();
  const needsRoom = useGuide(({ stage }) => stage !== null) || (phone && hasLesson);
  const height = isLow || hidesCaption || needsRoom || !hasVirtualTime ? 'low' : phone ? 'thin' : 'tall';
  const hasTwoRows = height === 'thin';
  const row = hasTwoRows ? 'flex-wrap px-1' : phone ? 'h-12 px-1' : 'gap-x-1 px-2 narrow:flex-wrap';
  const status = hasTwoRows ? 'w-0 flex-1' : phone ? 'w-32 flex-none' : 'w-46 flex-none @max-[560px]:w-32';
  return (
    <>
      <WayBack />
      <div className={`@container flex items-center ${row} ${hasLargeStrip ? 'mt-6' : ''}`}>
        {hasVirtualTime && (phone && !hasTwoRows ? <PlayButton /> : <Transport />)}
        <div className={`flex items-center ${hasVirtualTime ? status : ''}`}>
          <Clock
            saysLoading={phone}
            mostDecimals={phone ? 2 : 3}
            className={phone ? 'mx-1 text-small!' : 'mx-1 text-body!'}
          />
          <Pace phone={phone} />
          <Breakpoints />
        </div>
        <Track
          height={height}
          hasLargeStrip={hasLargeStrip}
          className={
            hasTwoRows
              ? '-order-1 mx-2 w-full'
              : `mx-1.5 min-w-10 flex-1 ${phone ? '' : 'narrow:@max-[504px]:-order-1 narrow:@max-[504px]:basis-full'}`
          }
        />
        {!(phone && hasVirtualTime) && <BackToNow />}
        {children}
      </div>
    </>
  );
}

function Pace({ phone }: { phone: boolean }): ReactNode {
  const hasVirtualTime = useCapability('virtualTime');
  const showsPast = useCluster(isPast);
  const note = useCluster((state) => paceNote(state, phone));
  if (!hasVirtualTime) return <LiveNote showsPast={showsPast} />;
  return phone && showsPast ? <BackToNow /> : <SpeedMenu note={note} />;
}

/** It keeps its room at the newest moment. */
function BackToNow(): ReactNode {
  const follows = useCluster(isFollowing);
  const hasVirtualTime = useCapability('virtualTime');
  const showsPast = useCluster(isPast);
  return (
    <Button
      icon={ChevronsRight}
      aria-label={t`Back to now`}
      shortcut="n"
      tooltip={
        hasVirtualTime && !follows ? t`You are viewing the past. A change here starts a new branch.` : t`Back to now`
      }
      className={`gap-0.5! px-1.5! ${showsPast ? '' : 'invisible'}`}
      onClick={() => void lookAt('now')}
    >
      <span className="@max-[1000px]:hidden">{t`Now`}</span>
    </Button>
  );
}

function LiveNote({ showsPast }: { showsPast: boolean }) {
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
      id="history-button"
      data-control="history"
      aria-expanded={isShown}
      onClick={() => (isShown ? useSidePanel.setState({ historyOpen: false }) : showHistory())}
    >
      {t`History`}
    </Button>
  );
}

/** The conditions that pause time, and the one that has just done so. */
function Breakpoints() {
  const stops = useCluster((state) => state.stops);
  const condition = useCluster((state) => state.stopped?.condition);
  const count = stops.length;
  if (count === 0) return null;
  const label = condition ? t`Stopped: ${condition}` : t`Breakpoints: ${count}`;
  const items = stops.map((stop) => ({
    label: stop,
    icon: X,
    onAction: () => void stopAt(stops.filter((other) => other !== stop)),
  }));
  return (
    <Menu
      icon={OctagonPause}
      aria-label={label}
      placement="top start"
      sections={[{ title: t`Remove a breakpoint`, items }]}
      variant={condition ? 'primary' : 'default'}
      size="small"
      className="ml-auto"
    />
  );
}
