/** The Scheduler view: for one service, how the scheduler chose a node for a task, beside the history of its tasks. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useMemo, useState } from 'react';
import { hasNoRunningManager } from '../../../diagnosis/facts/working-quorum.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { TabList } from '../../components/tabs.tsx';
import { useAskedPanels } from '../../state/asked-panels.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useFiltered } from '../../state/filter.ts';
import { reservedByNode } from '../../state/reservations.ts';
import { splitRef, taskWithId } from '../../state/rows.ts';
import { useAskedService } from '../canvas/asked-service.ts';
import { isCompactView } from '../canvas/compact-view.ts';
import { CommandButton } from '../canvas/controls/command-button.tsx';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import { useElementSize } from '../canvas/element-size.ts';
import { useFailingServices } from '../canvas/failing-services.ts';
import { ScrollCue } from '../canvas/scroll-cue.tsx';
import { HeartbeatChart } from './heartbeat-chart.tsx';
import { PlacementPanel } from './placement-panel.tsx';
import { ReservationTable } from './reservation-table.tsx';
import { ServicePicker } from './service-picker.tsx';
import { TaskHistory } from './task-history.tsx';

/** In a narrower region, the history stands below the decision. */
const TWO_COLUMNS = 900;
/** The label, the filter and the update status share the line of the service buttons. */
const HEADER_RESERVE = 420;
/** In a compact view the header and the decision take this share of the width, and the history has the full height. */
const COMPACT_SHARE = 0.58;

export default function SchedulerView(): JSX.Element {
  const [root, size] = useElementSize<HTMLDivElement>();
  const { width } = size;
  const services = useFiltered((snapshot) => snapshot?.services) ?? [];
  const machines = useFiltered((snapshot) => snapshot?.machines);
  const hasServices = useCluster((state) => (state.snapshot?.services.length ?? 0) > 0);
  const isUnknown = useCluster(({ snapshot }) => snapshot !== null && hasNoRunningManager(snapshot));
  const allNodes = useCluster((state) => state.snapshot?.machines.length === machines?.length);
  const nodes = useMemo(() => new Set(machines?.map(({ name }) => name)), [machines]);
  const [chosen, setChosen] = useChosenService();
  const service = services.find(({ id }) => id === chosen) ?? services[0];
  const isWide = width >= TWO_COLUMNS;
  const isHistoryAlone = useDrawings(({ slot, ranking }) => slot !== undefined && ranking === undefined);
  const isCompact = isWide && !isHistoryAlone && service !== undefined && isCompactView(size);
  const headerWidth = isCompact ? width * COMPACT_SHARE : width;
  const belief = t`This view shows what the managers believe. A task listed as Running may already have stopped.`;
  return (
    <div
      ref={root}
      data-view="scheduler"
      data-compact={isCompact || undefined}
      className={`h-full bg-stage ${isCompact ? 'grid grid-rows-[auto_minmax(0,1fr)]' : isWide ? 'flex flex-col' : 'overflow-y-auto'}`}
      style={isCompact ? { gridTemplateColumns: `${COMPACT_SHARE * 100}% minmax(0, 1fr)` } : undefined}
    >
      {hasServices && (
        <div className="flex flex-none flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-4 py-1 in-data-compact:gap-y-0 in-data-compact:py-px">
          {service && (
            <>
              <span className="text-small text-t2 in-data-compact:hidden">{t`Service`}</span>
              <ServicePicker
                services={services}
                shown={service}
                onChoose={setChosen}
                width={headerWidth - HEADER_RESERVE}
                size={isCompact ? 'small' : 'medium'}
              />
              {service.updateStatus && (
                <p className="text-small text-t2 first-letter:uppercase phone:order-last">
                  {service.updateStatus.message}
                </p>
              )}
            </>
          )}
          <div className="ml-auto">
            <FilterControl />
          </div>
          {isCompact && <p className="w-full text-caption/3.5 text-t2">{belief}</p>}
        </div>
      )}
      {service && !isCompact && !isHistoryAlone && (
        <p className="flex-none border-b border-line px-4 py-0.5 text-caption text-t2">{belief}</p>
      )}
      {service ? (
        <div key={service.id} className={isCompact ? 'contents' : isWide ? 'flex min-h-0 flex-1' : undefined}>
          {!isHistoryAlone && (
            <PlacementPanel
              service={service}
              nodes={nodes}
              isCompact={isCompact}
              className={isCompact ? 'row-start-2' : isWide ? 'w-[54%] flex-none' : ''}
            />
          )}
          <History service={service} nodes={nodes} isFiltered={!allNodes} isWide={isWide} isCompact={isCompact} />
        </div>
      ) : (
        <div
          className={`grid ${isWide ? 'min-h-0' : 'min-h-56'} flex-1 place-content-center justify-items-center gap-3 px-5 text-center`}
        >
          <p className="text-large font-semibold">
            {hasServices
              ? t`No service matches the filter.`
              : isUnknown
                ? t`No manager is running.`
                : t`There are no services yet.`}
          </p>
          {isUnknown && <p className="text-t2">{t`Without one, the services are not known.`}</p>}
          {!hasServices && !isUnknown && (
            <>
              <p className="text-t2">{t`Create one to see how the scheduler assigns its tasks to nodes.`}</p>
              <CommandButton command="docker service create --name web --replicas 4 nginx" />
            </>
          )}
        </div>
      )}
      {!isCompact && !isWide && <ScrollCue />}
    </div>
  );
}

/**
 * The view opens on a service that the scheduler cannot place, or else on one that is failing. Selecting a service or one of its
 * tasks, anywhere on the page, also chooses that service here, and so does a lesson's step that names it.
 */
function useChosenService(): [string | null, (id: string) => void] {
  const selected = useCluster(({ selection, snapshot }) => {
    if (!selection) return null;
    const { kind, id } = splitRef(selection);
    return kind === 'service' ? id : kind === 'task' ? (taskWithId(snapshot, id)?.serviceId ?? null) : null;
  });
  const [failing = null] = useFailingServices();
  const asked = useAskedService();
  const [chosen, setChosen] = useState(() => selected ?? asked ?? unplacedService() ?? failing);
  useEffect(() => {
    if (asked) setChosen(asked);
  }, [asked]);
  useEffect(() => {
    if (selected) setChosen(selected);
  }, [selected]);
  return [chosen, setChosen];
}

function unplacedService(): string | null {
  const tasks = useCluster.getState().snapshot?.tasks ?? [];
  const task = tasks.find(({ state, desiredState, err }) => state === 'pending' && desiredState === 'running' && err);
  return task?.serviceId ?? null;
}

interface HistoryProps {
  service: ServiceView;
  nodes: ReadonlySet<string>;
  isFiltered: boolean;
  isWide: boolean;
  isCompact: boolean;
}

function History({ service, nodes, isFiltered, isWide, isCompact }: HistoryProps): JSX.Element {
  const [panel, { width, height }] = useElementSize<HTMLDivElement>();
  const [tab, setTab] = useState<'tasks' | 'heartbeats' | 'reservations'>('tasks');
  const asked = useAskedPanels((state) => state.panels);
  useEffect(() => {
    if (asked) setTab(asked.find((panel) => panel === 'heartbeats' || panel === 'reservations') ?? 'tasks');
  }, [asked]);
  const hasReservations = useCluster(({ snapshot }) => snapshot !== null && reservedByNode(snapshot.tasks).size > 0);
  const reservations =
    hasReservations || tab === 'reservations' ? [{ id: 'reservations', label: t`Reservations` } as const] : [];
  // A real swarm does not report heartbeats.
  const heartbeats = useCapability('internals') ? [{ id: 'heartbeats', label: t`Node heartbeats` } as const] : [];
  return (
    <div
      className={`flex min-w-0 flex-col border-line in-data-compact:col-start-2 in-data-compact:row-span-full ${isWide ? 'flex-1 border-l' : 'border-t'}`}
    >
      <TabList
        name={t`History`}
        tabs={[{ id: 'tasks', label: t`Task history` }, ...heartbeats, ...reservations]}
        active={tab}
        onChange={setTab}
        controls="scheduler-history"
        className="flex flex-none gap-4 px-4"
        tabClass={(active) =>
          `h-8 border-b-2 in-data-compact:h-6.5 phone:h-11 ${active ? 'border-accent font-semibold' : 'border-transparent text-t2 hover:text-t1'}`
        }
      />
      <div ref={panel} id="scheduler-history" role="tabpanel" className="flex min-h-0 flex-auto flex-col">
        {width > 0 &&
          (tab === 'tasks' ? (
            <TaskHistory
              service={service}
              nodes={isFiltered ? nodes : null}
              width={width}
              height={isWide ? height : 0}
              isCompact={isCompact}
            />
          ) : tab === 'reservations' ? (
            <ReservationTable nodes={nodes} />
          ) : (
            <HeartbeatChart nodes={nodes} width={width} />
          ))}
      </div>
    </div>
  );
}
