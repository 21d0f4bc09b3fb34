/** How busy a box's tasks are on average, and how many requests wait before them. It reads the figures itself, so they cost no layout. */
import type { JSX } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { TaskLoad } from '../../../protocol/task-load.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { splitRef } from '../../state/rows.ts';
import { LONG_QUEUE, queueText, totalOf } from '../../state/task-loads.ts';
import { BusyBar } from '../canvas/busy-bar.tsx';

/** `header` is the height of the box's coloured part, on whose lower edge the bar lies. */
export function WorkloadLoad({ of, header }: { of: ObjectRef; header: number }): JSX.Element {
  const { id } = splitRef(of);
  const loadsIn = ({ snapshot }: ClusterState): TaskLoad[] =>
    snapshot?.taskLoads?.filter(({ service, container }) => (service ?? container) === id) ?? [];
  const busy = useCluster((state) => totalOf(loadsIn(state), 'busy') / (loadsIn(state).length || 1));
  const waiting = useCluster((state) => totalOf(loadsIn(state), 'waiting'));
  return (
    <span className="pointer-events-none absolute inset-x-2 top-0" style={{ height: header }}>
      <BusyBar busy={busy} className="absolute inset-x-0 -bottom-1 h-1.5" />
      {waiting >= LONG_QUEUE && (
        <b
          data-queue={waiting}
          className="absolute -top-3 -right-1 rounded-full bg-danger px-1.5 text-caption leading-4 text-on-inverse"
        >
          {queueText(waiting)}
        </b>
      )}
    </span>
  );
}
