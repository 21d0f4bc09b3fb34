/** The Raft view: the ring of managers beside the message sequence chart and the replicated log. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useMemo, useRef, useState } from 'react';
import { hasNoRunningManager } from '../../../diagnosis/facts/working-quorum.ts';
import type { Micros } from '../../../protocol/events.ts';
import { Checkbox } from '../../components/fields.tsx';
import { TabList } from '../../components/tabs.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { historyKey, useCluster } from '../../state/cluster-store.ts';
import { useFilter } from '../../state/filter.ts';
import { useGuide } from '../../state/guide.ts';
import { useRaftPanel } from '../../state/raft-panel.ts';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import { useElementSize } from '../canvas/element-size.ts';
import { ScrollCue } from '../canvas/scroll-cue.tsx';
import { ExperimentNotice } from './experiment.tsx';
import { HeldView } from './held-view.tsx';
import { isOfElection } from './kept-messages.ts';
import { BALLOT, BALLOT_SIGNS } from './labels.ts';
import { LogTable } from './log-table.tsx';
import { type Manager, managersOf } from './managers.ts';
import { MessageCard } from './message-card.tsx';
import { RaftBar } from './raft-bar.tsx';
import { RaftStatus } from './raft-status.tsx';
import { Ring } from './ring.tsx';
import { detailsWidthBeside, leastRingHeight } from './ring-room.ts';
import { SequenceChart } from './sequence-chart.tsx';
import { refusedDemotion } from './status-text.ts';
import { StoryEntries } from './story-entries.tsx';

/** In a taller region, the chart and the log are both shown. */
const BOTH_PANELS = 620;
/** Where the chart stands below the ring: the ring's best and least height, and that of its status line and legend. */
const STACKED = { desktop: { best: 290, least: 188, frame: 56 }, phone: { best: 290, least: 290, frame: 96 } };
/** The tabs, the header and three rows of the chart. */
const LEAST_DETAILS = 160;
/** The room for the sign that there is more below. It would cover the legend, and on a phone the tabs. */
const SCROLL_CUE = { desktop: 14, phone: 46 };
/** In a lower region on a phone, the legend follows the details, so that their tabs stay in sight. */
const LEGEND_ABOVE_TABS = 440;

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
  const isAbandoned = useCluster(({ snapshot }) => snapshot !== null && hasNoRunningManager(snapshot));
  const hasLesson = useHasLesson();
  const hold = useCluster((state) => state.snapshot?.raftHold);
  // Another cluster or branch reuses the ids of messages.
  const history = useCluster(historyKey);
  const count = managers.length;
  const detailsWidth = useMemo(() => detailsWidthBeside(count, width, height), [count, width, height]);
  const leastHeight = useMemo(() => leastRingHeight(count, width), [count, width]);
  const isWide = detailsWidth !== null;
  const isScene = useGuide(({ stage }) => stage === 'scene');
  // The chart is either in sight with its newest row, or wholly below a ring that fills the region.
  const layout = useIsPhone() ? 'phone' : 'desktop';
  const { best, least, frame } = STACKED[layout];
  const sharesHeight = height - frame - LEAST_DETAILS >= least;
  const ringHeight = sharesHeight
    ? Math.min(best, height - frame - LEAST_DETAILS)
    : Math.max(leastHeight, height - frame - SCROLL_CUE[layout]);
  const isLegendLast = layout === 'phone' && !isWide && height < LEGEND_ABOVE_TABS;
  const stackedDetails = sharesHeight ? 'min-h-32 flex-1!' : 'h-[min(100%,440px)] min-h-32';
  return (
    <div
      ref={root}
      data-view="raft"
      className={`flex min-h-0 flex-1 bg-stage ${isWide ? '' : 'flex-col overflow-y-auto'}`}
    >
      {count === 0 ? (
        <div className="grid size-full place-content-center gap-2 px-6 text-center">
          <p className="text-large font-semibold">
            {isAbandoned ? t`The swarm has no manager left.` : t`There are no managers yet.`}
          </p>
          {!hasLesson && !isAbandoned && <p className="text-t2">{t`Run docker swarm init to create the first one.`}</p>}
        </div>
      ) : hold ? (
        width > 0 && <HeldView managers={managers} hold={hold} now={now} width={width} height={height} />
      ) : isScene && !isWide ? (
        width > 0 && <ScenePanel managers={managers} now={now} width={width} />
      ) : (
        width > 0 && (
          <>
            <RingPanel
              managers={managers}
              now={now}
              ringHeight={isWide ? null : ringHeight}
              hasLegend={!isLegendLast}
            />
            <Details
              managers={managers}
              now={now}
              width={detailsWidth ?? width}
              showsBoth={isWide && height >= BOTH_PANELS}
              showsStory={isWide && !hasLesson}
              className={isWide ? 'border-l' : `border-t ${stackedDetails}`}
            />
            {isLegendLast && <Legend count={count} />}
            {!isWide && <ScrollCue isAtSide={layout === 'phone'} />}
          </>
        )
      )}
      <MessageCard key={history} />
    </div>
  );
}

/** Nobody scrolls in front of a class, so a narrow region shows only what the scene is about: the log or the ring. */
function ScenePanel({ managers, now, width }: { managers: Manager[]; now: Micros; width: number }): JSX.Element {
  const showsLog = useRaftPanel(({ raftPanel }) => raftPanel === 'log');
  if (!showsLog) return <RingPanel managers={managers} now={now} ringHeight={null} hasLegend />;
  return (
    <>
      <RaftStatus managers={managers} now={now} />
      <LogTable managers={managers} now={now} width={width} />
    </>
  );
}

/** Without a `ringHeight`, the panel has the full height of the view. */
function RingPanel(props: {
  managers: Manager[];
  now: Micros;
  ringHeight: number | null;
  hasLegend: boolean;
}): JSX.Element {
  const { managers, now, ringHeight, hasLegend } = props;
  const isWide = ringHeight === null;
  const [area, { width, height }] = useElementSize<HTMLDivElement>();
  const leastHeight = useMemo(() => leastRingHeight(managers.length, width), [managers.length, width]);
  const isFiltered = useFilter((state) => state.text.trim() !== '');
  return (
    <section
      aria-label={t`Managers`}
      className={`flex min-w-0 flex-col ${isWide ? 'flex-1 overflow-y-auto' : 'flex-none'}`}
    >
      <div className="flex flex-none items-center justify-between pr-2">
        <RaftStatus managers={managers} now={now} />
        {isFiltered && <FilterControl />}
      </div>
      <div
        ref={area}
        className={isWide ? 'flex-1 overflow-auto' : 'overflow-x-auto'}
        style={{ minHeight: ringHeight ?? leastHeight }}
      >
        {width > 0 && <Ring managers={managers} now={now} width={width} height={ringHeight ?? height} />}
        {isWide && <ScrollCue />}
      </div>
      {hasLegend && <Legend count={managers.length} />}
    </section>
  );
}

/** A refusal takes the legend's place, so that the ring keeps its size. */
function Legend({ count }: { count: number }): JSX.Element {
  const refusal = useCluster(({ snapshot }) => snapshot && refusedDemotion(snapshot));
  const isVoting = useCluster(({ snapshot }) => snapshot?.messages.some(isOfElection) === true);
  if (refusal)
    return (
      <p className="mx-2 flex-none self-center rounded-control bg-danger px-2 text-center text-body/5 font-semibold text-on-inverse">
        {refusal}
      </p>
    );
  if (count === 1)
    return (
      <p className="flex-none px-4 pb-1 text-center text-caption text-t2">{t`A single manager needs no Raft messages, and nobody can take over from it.`}</p>
    );
  const shape = isVoting ? `${BALLOT} size-4` : 'size-2.5 rounded-full border-2';
  const item = 'flex items-center gap-1.5';
  return (
    <ul
      aria-label={t`Legend`}
      className="flex flex-none flex-wrap justify-center gap-x-4 px-4 pb-1 text-caption text-t2"
    >
      <li className={item}>
        <span className="size-3.5 rotate-45 rounded-full border-[3px] border-accent border-l-line" />
        {t`Time left until it starts an election`}
      </li>
      <li className={item}>
        <span className={`border-accent bg-accent text-on-inverse ${shape}`}>{isVoting && BALLOT_SIGNS.request}</span>
        {isVoting ? 'RequestVote' : t`Heartbeat`}
      </li>
      <li className={item}>
        <span className={`border-accent text-accent ${shape}`}>{isVoting && BALLOT_SIGNS.granted}</span>
        {isVoting ? t`Vote granted` : t`Reply`}
      </li>
      <li className={item}>
        <b aria-hidden="true" className="text-danger">
          ✕
        </b>
        {t`Lost`}
      </li>
    </ul>
  );
}

interface DetailsProps {
  managers: Manager[];
  now: Micros;
  width: number;
  showsBoth: boolean;
  showsStory: boolean;
  className: string;
}

function Details({ managers, now, width, showsBoth, showsStory, className }: DetailsProps): JSX.Element {
  const tab = useRaftPanel((state) => state.raftPanel);
  const [collapse, setCollapse] = useState(true);
  const panel = useRef<HTMLDivElement>(null);
  // In a narrow region the log starts out of sight below the ring, also when a scene opens with it.
  useEffect(() => {
    if (tab === 'log') panel.current?.scrollIntoView({ block: 'nearest' });
  }, [tab]);
  const showsChart = showsBoth || tab === 'messages';
  const chart = <SequenceChart names={managers.map(({ name }) => name).join(' ')} collapse={collapse} />;
  const log = <LogTable managers={managers} now={now} width={width} />;
  const heading = 'flex h-8 items-center px-3 font-semibold';
  return (
    <div
      ref={panel}
      className={`flex min-w-0 flex-none flex-col border-line ${className}`}
      style={{ width, maxWidth: '100%' }}
    >
      <RaftBar count={managers.length} />
      <div className="flex flex-none flex-wrap items-center justify-between pr-3">
        {showsBoth ? (
          <h2 className={heading}>{t`Messages`}</h2>
        ) : (
          <TabList
            name={t`Raft details`}
            tabs={[
              { id: 'messages', label: t`Messages` },
              { id: 'log', label: t`Replicated log` },
            ]}
            active={tab}
            onChange={(raftPanel) => useRaftPanel.setState({ raftPanel })}
            controls="raft-details"
            className="mx-3 my-px"
          />
        )}
        {showsChart && (
          <Checkbox
            className="min-h-6 cursor-pointer gap-1.5 pl-3 text-small text-t2 phone:min-h-11"
            checked={collapse}
            onChange={setCollapse}
          >
            {t`Collapse repeats`}
          </Checkbox>
        )}
      </div>
      <div id="raft-details" role={showsBoth ? undefined : 'tabpanel'} className="flex min-h-0 flex-1 flex-col pt-1">
        {showsChart ? chart : log}
      </div>
      {showsStory && showsChart && <StoryEntries managers={managers} />}
      {showsBoth && (
        <div className="flex max-h-1/2 flex-none flex-col border-t border-line">
          <h2 className={`${heading} flex-none`}>{t`Replicated log`}</h2>
          {log}
        </div>
      )}
    </div>
  );
}
