/** A service's tasks over time: one row per slot, one bar per task. It is `docker service ps` as a chart. */

import { plural, t } from '@lingui/core/macro';
import { type JSX, useMemo } from 'react';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { withShownWords } from '../../components/label-in-name.ts';
import { nameLookupOf } from '../../narration/event-subjects.ts';
import { timeText } from '../../narration/time-text.ts';
import { eventsShown, historyKey, useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { taskName } from '../../state/rows.ts';
import { objectProps } from '../shared/objects/object-props.ts';
import { useShortNames } from '../shared/task-names.ts';
import { EarlyCalls } from './early-calls.tsx';
import { firstSlots, type Lane, slotLanes } from './slot-lanes.ts';
import { BarLegend, barSummary, TaskBar } from './task-bar.tsx';
import { TimeChart, textWidth } from './time-chart.tsx';
import { useTimeWindow } from './time-window.ts';

/** Slots beyond this number are counted, not drawn. */
const MAX_LANES = 60;
const RIGHT_MARGIN = 24;
/** The axis and the legend take this much of the height. */
const FRAME_HEIGHT = 80;
/** From this height on, a row has its node below its name. Only a compact view has lower rows. */
const TWO_LINE_ROW = 34;
const ONE_LINE_ROW = 24;

interface Props {
  service: ServiceView;
  /** Names of the nodes that match the filter, or null if all do. */
  nodes: ReadonlySet<string> | null;
  width: number;
  height: number;
  isCompact: boolean;
}

export function TaskHistory({ service, nodes, width, height, isCompact }: Props): JSX.Element {
  const { name, hueIndex } = service;
  const shorten = useShortNames();
  const nameWidth = Math.max(76, textWidth(`${shorten(name)}.00`) + 28);
  const labelWidth = Math.min(width * (isCompact ? 0.45 : 0.4), nameWidth + (isCompact ? 36 : 0));
  const tasks = useCluster((state) => state.snapshot?.tasks);
  // The tasks that a lesson's step discusses must not scroll away while it is read.
  const isPinned = useDrawings(({ slot }) => slot !== undefined);
  const pinnedTasks = isPinned ? (tasks ?? []).filter(({ serviceId }) => serviceId === service.id) : [];
  pinnedTasks.sort((a, b) => b.createdAt - a.createdAt);
  const window = useTimeWindow(width - labelWidth - RIGHT_MARGIN, pinnedTasks[0]?.createdAt);
  const version = useCluster((state) => `${historyKey(state)} ${state.time.newest} ${state.events.dropped}`);
  const from = Math.floor(window.from / 1e6) * 1e6;
  const slotLimit = useMemo(() => firstSlots(tasks ?? [], service, nodes, MAX_LANES), [tasks, service, nodes]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the event log is edited in place, and `version` stands for it.
  const { lanes, marks } = useMemo(() => {
    const state = useCluster.getState();
    const { isUncommitted } = nameLookupOf(state.snapshot, state.events.list);
    return slotLanes({ tasks: tasks ?? [] }, service, eventsShown(state), from, slotLimit?.slots, isUncommitted);
  }, [tasks, service, from, version, slotLimit]);
  const failed = pinnedTasks.find(({ err, since }) => err && since >= from);
  const matching = lanes.filter(({ bars }) => !nodes || bars.some(({ machine }) => !machine || nodes.has(machine)));
  const shown = matching.slice(0, MAX_LANES);
  const hiddenCount = (slotLimit?.total ?? matching.length) - shown.length;
  const rowHeight = Math.max(
    isCompact ? ONE_LINE_ROW : TWO_LINE_ROW,
    Math.min(isPinned ? 96 : 56, Math.floor((height - FRAME_HEIGHT) / Math.max(1, shown.length))),
  );
  return (
    <>
      <TimeChart name={t`Task history of ${name}`} window={window} labelWidth={labelWidth} marks={marks}>
        {shown.map((lane) => (
          <div key={lane.key} className="flex border-t border-line" style={{ minHeight: rowHeight }}>
            <LaneLabel lane={lane} text={shorten(lane.label)} width={labelWidth} isOneLine={rowHeight < TWO_LINE_ROW} />
            <div className="relative flex-1">
              {lane.bars.map((bar) => (
                <TaskBar key={bar.task} bar={bar} lane={lane} window={window} hueIndex={hueIndex} />
              ))}
            </div>
          </div>
        ))}
        {isPinned && <EarlyCalls service={service.id} window={window} labelWidth={labelWidth} />}
        {shown.length === 0 && <p className="relative bg-stage px-4 py-2 text-t2">{t`No tasks to show.`}</p>}
        {hiddenCount > 0 && (
          <p className="relative bg-stage px-4 py-2 text-small text-t2">
            {plural(hiddenCount, { one: '# more slot is not shown.', other: '# more slots are not shown.' })}
          </p>
        )}
      </TimeChart>
      {failed && (
        <p className="flex-none px-4 font-mono text-small text-danger">
          {timeText(failed.since, 0)} {shorten(taskName(failed))}: {failed.err}
        </p>
      )}
      <BarLegend hueIndex={hueIndex} />
    </>
  );
}

/** The label selects the slot's current task, and describes the row for screen readers. */
function LaneLabel(props: { lane: Lane; text: string; width: number; isOneLine: boolean }): JSX.Element {
  const { lane, text, width, isOneLine } = props;
  const current = lane.bars.findLast(({ end }) => !end) ?? lane.bars.at(-1);
  const node = current?.machine;
  const summary = `${lane.label}: ${lane.bars.map(barSummary).join('; ')}`;
  return (
    <button
      type="button"
      {...objectProps(`task:${current?.task}`)}
      aria-label={withShownWords(summary, text, node !== lane.label && node)}
      data-hint={summary}
      className={`flex-none pr-1 pl-4 text-left text-small/3.5 wrap-anywhere hover:bg-raise in-data-compact:-mt-px phone:min-h-11 ${lane.isChanging ? 'font-bold text-accent' : 'font-semibold'}`}
      style={{ width }}
    >
      {text}{' '}
      {node !== lane.label && (
        <span className={`text-small/3.5 font-normal text-t2 ${isOneLine ? 'inline-block' : 'block'}`}>{node}</span>
      )}
    </button>
  );
}
