/** Renders a tile: the box of one task or container, with its icon, name, state and kill button. */

import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import type { ComponentProps, JSX, ReactNode } from 'react';
import { killContainer, killTask } from '../../actions/quick-actions.ts';
import { withShownWords } from '../../components/label-in-name.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box } from '../../state/geometry.ts';
import { heldDataText } from '../../state/held-data.ts';
import { splitRef } from '../../state/rows.ts';
import { DetailLines } from './detail-lines.tsx';
import type { Highlight } from './highlight.ts';
import { BusyMeter, busyOf, busyText, TaskQueue } from './load-marks.tsx';
import { Probes, probesText } from './probes.tsx';
import { MARK_ICONS, STATE_ICONS, TaskIcon } from './task-icon.tsx';
import { useTaskStyle } from './task-style.ts';
import type { Tile } from './tile.ts';
import type { TileFace } from './tile-face.ts';

interface Props extends Omit<ComponentProps<'div'>, 'ref'> {
  tile: Tile;
  face: TileFace;
  /** The box for its queue of waiting requests, relative to the tile's corner. */
  queue?: Box | undefined;
  highlight?: Highlight;
  canKill: boolean;
  /** Rendered after the name and the state. */
  children?: ReactNode;
  /** The words that `children` show. */
  childrenText?: string | undefined;
}

export function TaskTile(props: Props): JSX.Element {
  const { tile, face, queue, highlight, canKill, style, children, childrenText, ...rest } = props;
  const { name, look, details, probes } = tile;
  const { size, lines, state } = face;
  const StateIcon = STATE_ICONS[look];
  const description = `${name}, ${tile.states[0]}`;
  const tag = size !== 'square' && tile.tag;
  const busy = useCluster(({ snapshot }) => face.hasMeterRoom && busyText(busyOf(snapshot, tile)));
  const StandInIcon = MARK_ICONS['stand-in'];
  const standIn = tile.isStandIn && t`A stand-in: the image's own code does not run here`;
  const facts = [
    ...(standIn ? [standIn] : []),
    ...(tile.holds ? [heldDataText(tile.holds)] : []),
    ...tile.tooltipLines,
    ...(probes ? [probesText(probes)] : []),
  ];
  return (
    <div
      {...rest}
      data-ref={tile.ref}
      data-tile
      data-size={size}
      data-layer="tasks"
      data-look={look}
      data-generation={tile.generation}
      data-outdated={tile.outdated || undefined}
      data-highlight={highlight}
      className="task"
      style={{ ...style, ...useTaskStyle(tile, size) }}
    >
      <Tooltip content={[description, ...facts].join(' · ')}>
        <button
          type="button"
          aria-label={withShownWords(description, ...lines, state, busy, tag, childrenText)}
          aria-pressed={highlight === 'selected'}
          className="task-face"
        >
          {face.icon && <TaskIcon kind={tile.kind} state={face.icon === 'state' ? look : undefined} />}
          {lines.length > 0 && (
            <span className="task-words" data-wraps={lines.length > 1 || undefined}>
              <b style={{ fontSize: face.type }}>{lines.join('\n')}</b>
              <span>
                {state && <span className="task-state">{state}</span>}
                {face.hasMeterRoom && <BusyMeter tile={tile} hasFigure />}
                {probes && face.hasProbeRoom && <Probes probes={probes} hasRoom />}
              </span>
            </span>
          )}
          {tag && <span className="task-version">{tag}</span>}
          {children}
        </button>
      </Tooltip>
      {canKill && tile.canBeKilled && (
        <Tooltip content={t`Kill ${name}`}>
          <button
            type="button"
            data-action
            data-control="faults"
            aria-label={t`Kill ${name}`}
            className="task-kill"
            onClick={(event) => kill(tile, event.currentTarget)}
          >
            <X aria-hidden="true" strokeWidth={2.2} />
          </button>
        </Tooltip>
      )}
      {face.hasStateMark && <StateIcon aria-hidden="true" className="task-mark" />}
      {standIn && <StandInIcon role="img" aria-label={standIn} className="task-stand-in" />}
      {details && (
        <div className="task-details">
          <DetailLines details={details} />
        </div>
      )}
      {tile.load && !face.hasMeterRoom && <BusyMeter tile={tile} />}
      {tile.load === 'server' && size !== 'square' && <TaskQueue tiles={[tile]} room={queue} />}
      {probes && !face.hasProbeRoom && <Probes probes={probes} hasRoom={false} />}
    </div>
  );
}

function kill({ ref }: Tile, button: HTMLElement): void {
  // The button goes with the container, so a keyboard user's focus moves to the tile.
  if (button.matches(':focus-visible')) button.parentElement?.querySelector('button')?.focus();
  const { kind, id } = splitRef(ref);
  if (kind === 'task') killTask(id);
  else killContainer(id);
}
