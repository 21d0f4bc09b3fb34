/** How busy a task or a node is. These figures change all the time, so each mark reads its own, and the model has none. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import { machineNamed } from '../../../state/rows.ts';
import { isFull, LONG_QUEUE, loadOf, percentText, queueText, usesAllCores } from '../../../state/task-loads.ts';
import { BusyBar } from '../../canvas/busy-bar.tsx';
import type { PlacedTile } from '../layout/card-layout.ts';
import { queueDots } from '../layout/queue-layout.ts';
import './load-marks.css';

interface Props {
  placed: PlacedTile;
}

const useLoad = ({ tile }: PlacedTile, field: 'busy' | 'waiting'): number =>
  useCluster(({ snapshot }) => loadOf(snapshot, tile.container)?.[field] ?? 0);

export function BusyMeter({ placed }: Props): JSX.Element {
  const busy = useLoad(placed, 'busy');
  if (!placed.meterWidth) return <BusyBar busy={busy} className="absolute inset-x-1 -bottom-px h-[5px]" />;
  return (
    <span className="flex items-center font-semibold" style={{ width: placed.meterWidth }}>
      <BusyBar busy={busy} className="h-[0.7em] flex-1" />
      <span className="w-[2.6em] text-right">{isFull(busy) ? t`full` : percentText(busy)}</span>
    </span>
  );
}

/** Without room below the tile, only the figure is shown, on the tile's end. */
export function TaskQueue({ placed }: Props): JSX.Element | null {
  const waiting = useLoad(placed, 'waiting');
  const { queue } = placed;
  if (waiting < (queue ? 1 : LONG_QUEUE)) return null;
  const text = queueText(waiting);
  const shared = { role: 'img', 'aria-label': text, 'data-queue': waiting };
  if (!queue)
    return (
      <span {...shared} className="overview-queue-count">
        {waiting}
      </span>
    );
  const { top, height, pitch, isBeside, hasWord } = queue;
  const dots = queueDots(queue, waiting);
  return (
    <span {...shared} className="overview-queue" style={{ top, height, flexDirection: isBeside ? 'row' : 'column' }}>
      <svg aria-hidden="true" width={dots.width} height={dots.height}>
        <path d={dots.path} strokeWidth={pitch * 0.8} />
      </svg>
      {waiting >= LONG_QUEUE && <span>{hasWord ? text : waiting}</span>}
    </span>
  );
}

/** The line keeps its room while it is empty. */
export function CoresLine({ node }: { node: string }): JSX.Element {
  const isBusy = useCluster(({ snapshot }) => usesAllCores(snapshot, machineNamed(snapshot, node)));
  return (
    <div className="overview-line h-(--status-line) font-semibold text-danger">
      {isBusy && (
        <span
          className="truncate"
          data-hint={t`Its tasks use all of its CPUs. Another task here would only share them.`}
        >
          {t`All CPUs busy`}
        </span>
      )}
    </div>
  );
}
