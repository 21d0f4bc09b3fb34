/** The Raft view: the ring of managers beside the message sequence chart and the replicated log. */

import { t } from '@lingui/core/macro';
import { FoldVertical } from 'lucide-react';
import { type JSX, useMemo, useState } from 'react';
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import type { Micros } from '../../../protocol/events.ts';
import { Button } from '../../components/button.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { historyKey, useCluster } from '../../state/cluster-store.ts';
import { useGuide } from '../../state/guide.ts';
import { useRaftPanel } from '../../state/raft-panel.ts';
import { type Size, useElementSize } from '../shared/element-size.ts';
import { ScrollCue } from '../shared/scroll-cue.tsx';
import { useCutStripHeight } from '../shared/tools/cut-strip.tsx';
import { Details, DetailTabs } from './details.tsx';
import { ExperimentNotice } from './experiment.tsx';
import { HeldView } from './held-view.tsx';
import { LogTable } from './log-table.tsx';
import { type Manager, managersOf } from './managers.ts';
import { MessageCard } from './message-card.tsx';
import { RaftBar } from './raft-bar.tsx';
import { RaftStatus } from './raft-status.tsx';
import { Ring } from './ring.tsx';
import { detailsWidthBeside, minRingHeight } from './ring-space.ts';

/** In a taller region, the chart and the log are both shown. */
const BOTH_PANELS_HEIGHT = 620;
/** The height of the row of controls. On a phone, the count of managers has a line of its own. */
const BAR_HEIGHT = { desktop: 30, phone: 68 };
/** The row's controls keep this far from the two edges of the details, in sum. */
const BAR_INSETS = 22;
/** The ring's best and least height where the chart stands below it. */
const STACKED_RING_HEIGHT = { desktop: { best: 290, least: 188 }, phone: { best: 290, least: 250 } };
/** The tabs, the header and three rows of the chart. */
const MIN_DETAILS_HEIGHT = 140;
/** The space for the scroll cue, which would otherwise cover a timer, and on a phone the tabs. */
const SCROLL_CUE_HEIGHT = { desktop: 14, phone: 46 };

export default function RaftView(): JSX.Element {
  return (
    <div className="flex h-full flex-col">
      <ExperimentNotice />
      <Panels />
    </div>
  );
}

function Panels(): JSX.Element {
  const [root, { width, height }] = useElementSize<HTMLDivElement>();
  const machines = useCluster((state) => state.snapshot?.machines);
  const quorum = useCluster((state) => state.snapshot?.quorum ?? null);
  // Followers count as silent after two seconds, so half-second steps are precise enough.
  const now = useCluster((state) => Math.floor((state.snapshot?.now ?? 0) / 500_000) * 500_000);
  const managers = useMemo(() => managersOf({ machines: machines ?? [], quorum }), [machines, quorum]);
  const hasLostAllManagers = useCluster(({ snapshot }) => snapshot !== null && hasNoRunningManager(snapshot));
  const hasLesson = useHasLesson();
  const hold = useCluster((state) => state.snapshot?.raftHold);
  // Another cluster or branch reuses the ids of messages.
  const history = useCluster(historyKey);
  const isScene = useGuide(({ stage }) => stage === 'scene');
  // The list of cut links would cover the lowest managers and the newest message.
  const stripHeight = useCutStripHeight();
  const shared = { managers, now, width, height };
  return (
    <div
      ref={root}
      data-view="raft"
      className="flex min-h-0 flex-1 flex-col overflow-y-auto bg-stage"
      style={{ marginBottom: isScene || hold || stripHeight === 0 ? 0 : stripHeight + 6 }}
    >
      {managers.length === 0 ? (
        <div className="grid size-full place-content-center gap-2 px-6 text-center">
          <p className="text-large font-semibold">
            {hasLostAllManagers ? t`The swarm has no manager left.` : t`There are no managers yet.`}
          </p>
          {!hasLesson && !hasLostAllManagers && (
            <p className="text-t2">{t`Run docker swarm init to create the first one.`}</p>
          )}
        </div>
      ) : (
        width > 0 && (hold ? <HeldView {...shared} hold={hold} /> : <RunningView {...shared} />)
      )}
      <MessageCard key={history} />
    </div>
  );
}

interface PanelProps {
  managers: Manager[];
  now: Micros;
}

function RunningView({ managers, now, width, height }: PanelProps & Size): JSX.Element {
  const device = useIsPhone() ? 'phone' : 'desktop';
  const count = managers.length;
  const freeHeight = height - BAR_HEIGHT[device];
  const detailsWidth = useMemo(() => detailsWidthBeside(count, width, freeHeight), [count, width, freeHeight]);
  const leastHeight = useMemo(() => minRingHeight(count, width), [count, width]);
  const tab = useRaftPanel((state) => state.raftPanel);
  const [collapse, setCollapse] = useState(true);
  const isScene = useGuide(({ stage }) => stage === 'scene');
  const isWide = detailsWidth !== null;
  const showsBoth = isWide && height >= BOTH_PANELS_HEIGHT;
  const controls = (
    <>
      {!showsBoth && <DetailTabs />}
      {(showsBoth || tab === 'messages') && (
        <Button
          data-on-demand
          variant="quiet"
          size="small"
          icon={FoldVertical}
          aria-label={t`Collapse repeats`}
          aria-pressed={collapse}
          onClick={() => setCollapse(!collapse)}
        />
      )}
    </>
  );
  const bar = (
    <div className="flex flex-none flex-wrap items-center gap-x-3 pr-3.5 pl-5">
      <RaftStatus managers={managers} now={now} />
      <div className="ml-auto flex" style={{ minWidth: isWide ? detailsWidth - BAR_INSETS : undefined }}>
        {isWide && <div className="flex items-center gap-1">{controls}</div>}
        <RaftBar count={count} />
      </div>
    </div>
  );
  const details = { managers, now, collapse, showsBoth, width: detailsWidth ?? width };
  if (isWide)
    return (
      <>
        {bar}
        <div className="flex min-h-0 flex-1">
          <RingPanel managers={managers} now={now} />
          <Details {...details} className="border-l" />
        </div>
      </>
    );
  // Nobody scrolls in front of a class, so a narrow region shows only what the scene is about: the log or the ring.
  if (isScene)
    return (
      <>
        {bar}
        {tab === 'log' ? (
          <LogTable managers={managers} now={now} width={width} />
        ) : (
          <RingPanel managers={managers} now={now} />
        )}
      </>
    );
  // The chart is either in sight with its newest row, or wholly below a ring that fills the region.
  const { best, least } = STACKED_RING_HEIGHT[device];
  const sharesHeight = freeHeight - MIN_DETAILS_HEIGHT >= least;
  const ringHeight = sharesHeight
    ? Math.min(best, freeHeight - MIN_DETAILS_HEIGHT)
    : Math.max(leastHeight, freeHeight - SCROLL_CUE_HEIGHT[device]);
  return (
    <>
      {bar}
      <RingPanel managers={managers} now={now} ringHeight={ringHeight} />
      <Details
        {...details}
        className={`border-t ${sharesHeight ? 'min-h-32 flex-1!' : 'h-[min(100%,440px)] min-h-32'}`}
      >
        <div className="flex flex-none items-center gap-1 px-3 pt-px">{controls}</div>
      </Details>
      <ScrollCue isAtSide={device === 'phone'} />
    </>
  );
}

/** Without a `ringHeight`, the panel takes all the room that is left. */
function RingPanel({ managers, now, ringHeight }: PanelProps & { ringHeight?: number }): JSX.Element {
  const fills = ringHeight === undefined;
  const [area, { width, height }] = useElementSize<HTMLElement>();
  return (
    <section
      ref={area}
      aria-label={t`Managers`}
      className={`min-w-0 ${fills ? 'min-h-0 flex-1 overflow-auto' : 'flex-none overflow-x-auto'}`}
      style={{ minHeight: ringHeight }}
    >
      {width > 0 && <Ring managers={managers} now={now} width={width} height={ringHeight ?? height} />}
      {fills && <ScrollCue />}
    </section>
  );
}
