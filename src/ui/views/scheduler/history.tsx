/** The tabs of the Scheduler view's details: a service's task history, the nodes' heartbeats and their reservations. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { TabList } from '../../components/tabs.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useRequestedPanels } from '../../state/requested-panels.ts';
import { reservedByNode } from '../../state/reservations.ts';
import { useElementSize } from '../shared/element-size.ts';
import { HeartbeatChart } from './heartbeat-chart.tsx';
import { ReservationTable } from './reservation-table.tsx';
import { TaskHistory } from './task-history.tsx';

interface HistoryProps {
  service: ServiceView;
  nodes: ReadonlySet<string>;
  isFiltered: boolean;
  isWide: boolean;
  isCompact: boolean;
}

export function History({ service, nodes, isFiltered, isWide, isCompact }: HistoryProps): JSX.Element {
  const [panel, { width, height }] = useElementSize<HTMLDivElement>();
  const [tab, setTab] = useState<'tasks' | 'heartbeats' | 'reservations'>('tasks');
  const requested = useRequestedPanels((state) => state.panels);
  useEffect(() => {
    if (requested) setTab(requested.find((panel) => panel === 'heartbeats' || panel === 'reservations') ?? 'tasks');
  }, [requested]);
  const hasReservations = useCluster(({ snapshot }) => snapshot !== null && reservedByNode(snapshot.tasks).size > 0);
  const reservations =
    hasReservations || tab === 'reservations' ? [{ id: 'reservations', label: t`Reservations` } as const] : [];
  // A real swarm does not report heartbeats.
  const heartbeats = useCapability('internals') ? [{ id: 'heartbeats', label: t`Node heartbeats` } as const] : [];
  return (
    <div className={`flex min-w-0 flex-col border-line ${isWide ? 'flex-1 border-l' : 'border-t'}`}>
      <TabList
        name={t`History`}
        tabs={[{ id: 'tasks', label: t`Task history` }, ...heartbeats, ...reservations]}
        active={tab}
        onChange={setTab}
        controls="scheduler-history"
        className="mx-4 my-px flex-none self-start"
      />
      <div ref={panel} id="scheduler-history" role="tabpanel" className="flex min-h-0 flex-auto flex-col">
        {width > 0 &&
          (tab === 'tasks' ? (
            <TaskHistory
              key={service.id}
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
