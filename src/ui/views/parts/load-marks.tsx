/** Shows how busy a task or a node is. The metrics change constantly, so each component reads them from the store. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { LONG_QUEUE } from '../../../protocol/task-load.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box } from '../../state/geometry.ts';
import { machineNamed } from '../../state/rows.ts';
import { isSaturated, loadOf, loadsOn, percentText, queueText, totalOf } from '../../state/task-loads.ts';
import { BusyBar } from '../shared/busy-bar.tsx';
import { boxStyle } from '../shared/geometry.ts';
import { useHueStyle } from '../shared/hue-style.ts';
import { LabelledMark } from './labelled-mark.tsx';
import { QUEUE } from './sizes.ts';
import type { Tile } from './tile.ts';

const COUNT_WIDTH = { alone: 22, withWord: 78 } as const;
/** A node with more cores than this shows one box for all of them. */
const MAX_CORE_BOXES = 8;
/** The widths of the label beside the cores, and of a digit and the padding of a task's number in them. */
const CORES_WIDTH = { label: 52, wideLabel: 88, digit: 8, padding: 6 } as const;

export const busyOf = (snapshot: Snapshot | null, { container }: Tile): number =>
  loadOf(snapshot, container)?.busy ?? 0;

export const busyText = (busy: number): string => (isSaturated(busy) ? t`full` : percentText(busy));

/** A task's CPU bar: with a percentage if `hasFigure`, and else along the lower edge of its tile. */
export function BusyMeter({ tile, hasFigure }: { tile: Tile; hasFigure?: boolean }): JSX.Element {
  const busy = useCluster(({ snapshot }) => busyOf(snapshot, tile));
  if (!hasFigure) return <BusyBar busy={busy} className="absolute inset-x-1 -bottom-px h-[5px]" />;
  return (
    <span className="flex grow items-center font-semibold">
      <BusyBar busy={busy} className="h-2 flex-1" />
      <span className="w-[2.6em] text-right">{busyText(busy)}</span>
    </span>
  );
}

/** Draws a dot per waiting request in the box `room`, so that queues compare like bars. Without it, shows the count. */
export function TaskQueue({ tiles, room }: { tiles: readonly Tile[]; room?: Box }): JSX.Element | null {
  const waiting = useCluster(({ snapshot }) =>
    tiles.reduce((sum, { container }) => sum + (loadOf(snapshot, container)?.waiting ?? 0), 0),
  );
  if (waiting < (room ? 1 : LONG_QUEUE)) return null;
  const text = queueText(waiting);
  const shared = { role: 'img', 'aria-label': text, 'data-queue': waiting };
  if (!room)
    return (
      <span {...shared} className="task-queue-count">
        {waiting}
      </span>
    );
  const { pitch } = QUEUE;
  const hasWord = room.w >= COUNT_WIDTH.withWord + 8 * pitch;
  const columns = Math.max(1, Math.floor((room.w - (hasWord ? COUNT_WIDTH.withWord : COUNT_WIDTH.alone)) / pitch));
  const rows = Math.floor(room.h / pitch);
  const dots = Array.from(
    { length: Math.min(waiting, columns * rows) },
    (_, at) => `M${(Math.floor(at / rows) + 0.5) * pitch} ${((at % rows) + 0.5) * pitch}h0`,
  );
  return (
    <span {...shared} className="task-queue" data-before={room.x < 0 || undefined} style={boxStyle(room)}>
      <svg aria-hidden="true" width={Math.ceil(dots.length / rows) * pitch} height={rows * pitch}>
        <path d={dots.join('')} strokeWidth={pitch - 1.5} />
      </svg>
      {waiting >= LONG_QUEUE && <span>{hasWord ? text : waiting}</span>}
    </span>
  );
}

interface CoresProps {
  node: string;
  tiles: readonly Tile[];
  isWide: boolean;
  width: number;
}

/** A node's cores, which its tasks fill one after the other, each with its own colour and number. */
export function Cores({ node, tiles, isWide, width }: CoresProps): JSX.Element {
  const total = useCluster(({ snapshot }) => machineNamed(snapshot, node)?.cpus ?? 1);
  const share = useCluster(({ snapshot }) => {
    const machine = machineNamed(snapshot, node);
    // The share of the node's CPUs that is in use, in steps of 5%.
    return machine ? Math.round((20 * totalOf(loadsOn(snapshot, machine), 'cores')) / machine.cpus) / 20 : 0;
  });
  const used = useCluster(
    useShallow(({ snapshot }) => tiles.map((one) => loadOf(snapshot, one.container)?.cores ?? 0)),
  );
  const boxes = total > MAX_CORE_BOXES ? 1 : Math.ceil(total);
  const boxWidth = (width - CORES_WIDTH[isWide ? 'wideLabel' : 'label']) / boxes;
  // The tasks lie end to end, so one can reach from a box into the next.
  const startInBox = (task: number, box: number): number => {
    const before = used.slice(0, task).reduce((sum, cores) => sum + cores, 0);
    return Math.max(0, Math.min(1, (before * boxes) / total - box));
  };
  const cores = plural(total, { one: '# CPU', other: '# CPUs' });
  const percent = percentText(Math.min(1, share));
  const label = isSaturated(share)
    ? `${t`All CPUs busy`}. ${t`Its tasks use all of its CPUs. Another task here would only share them.`}`
    : t`${cores}, ${percent} busy`;
  return (
    <LabelledMark
      label={label}
      data-layer="tasks"
      data-drawing="cores"
      data-cores={isSaturated(share) ? 'full' : share}
      className="part-line cores"
    >
      {[...Array(boxes).keys()].map((box) => (
        <i key={box}>
          {tiles.map((tile, at) => (
            <CoreShare
              key={tile.ref}
              tile={tile}
              share={startInBox(at + 1, box) - startInBox(at, box)}
              boxWidth={boxWidth}
            />
          ))}
        </i>
      ))}
      <span data-wide={isWide || undefined}>{isWide && isSaturated(share) ? t`All CPUs busy` : cores}</span>
    </LabelledMark>
  );
}

function CoreShare({ tile, share, boxWidth }: { tile: Tile; share: number; boxWidth: number }): JSX.Element | null {
  const hue = useHueStyle(tile.hueIndex);
  if (share === 0) return null;
  return (
    <b className="core-share" style={{ ...hue, width: `${100 * share}%` }}>
      {share * boxWidth >= tile.initial.length * CORES_WIDTH.digit + CORES_WIDTH.padding && tile.initial}
    </b>
  );
}
