/** One task or container: its name, its state and the button that kills it. */

import { t } from '@lingui/core/macro';
import { Check, CircleHelp, Hourglass, type LucideIcon, Minus, Plus, TriangleAlert, X } from 'lucide-react';
import type { JSX } from 'react';
import { killContainer, killTask } from '../../../actions/quick-actions.ts';
import { Tooltip } from '../../../components/tooltip.tsx';
import type { Point } from '../../../state/geometry.ts';
import { heldText } from '../../../state/held-data.ts';
import { splitRef } from '../../../state/rows.ts';
import { useHueStyle } from '../../canvas/hue-style.ts';
import type { PlacedTile } from '../layout/card-layout.ts';
import type { Density } from '../layout/density.ts';
import type { Tile, TileLook } from '../model/tiles.ts';
import { useTileHighlight } from '../parts/highlight.ts';
import { markStyle } from '../parts/hue-mark.ts';
import { DetailLines } from './holding-lines.tsx';
import { BusyMeter, TaskQueue } from './load-marks.tsx';
import { Probes, probesText } from './probes.tsx';

/** Stand for the state where its word has no room. */
const icons: Partial<Record<TileLook, LucideIcon>> = {
  starting: Hourglass,
  pending: Hourglass,
  unconfirmed: CircleHelp,
  failed: TriangleAlert,
  ended: Check,
  comes: Plus,
  goes: Minus,
};

interface Props {
  placed: PlacedTile;
  /** Position of the element that contains the tile. */
  origin: Point;
  form: Density['task'];
  canKill: boolean;
}

export function TaskTile({ placed, origin, form, canKill }: Props): JSX.Element {
  const { tile, box, lines, state, image } = placed;
  const highlight = useTileHighlight(tile);
  const hue = useHueStyle(tile.hueIndex);
  const { name } = tile;
  const details = form === 'cell' ? undefined : tile.details;
  const hasButton = canKill && tile.canBeKilled && placed.hasButtonRoom;
  const Icon =
    state === '' && !hasButton && form !== 'cell' && (placed.hasButtonRoom || !tile.canBeKilled)
      ? icons[tile.look]
      : undefined;
  const style = { left: box.x - origin.x, top: box.y - origin.y, width: box.w, height: box.h };
  const held = tile.holds ? [heldText(tile.holds)] : [];
  const description = `${name}, ${tile.states[0]}`;
  return (
    <div
      data-ref={tile.ref}
      data-tile
      data-layer="tasks"
      data-look={tile.look}
      data-form={form}
      data-generation={tile.generation}
      data-outdated={tile.outdated || undefined}
      data-highlight={highlight}
      className="overview-tile overview-marked"
      style={{ ...style, ...markStyle(tile.hueIndex), ...hue }}
    >
      {tile.generation === 'new' && !tile.version && form === 'tile' && tile.look !== 'failed' && (
        <span data-text={t`new`} className="overview-new" />
      )}
      {details && (
        <div className="overview-details">
          <DetailLines details={details} />
        </div>
      )}
      {tile.load && !placed.meterWidth && <BusyMeter placed={placed} />}
      {tile.load === 'server' && <TaskQueue placed={placed} />}
      {tile.probes && <Probes probes={tile.probes} hasRoom={placed.hasProbeRoom === true} />}
      <Tooltip
        content={[description, ...held, ...tile.facts, ...(tile.probes ? [probesText(tile.probes)] : [])].join(' · ')}
      >
        <button
          type="button"
          aria-label={description}
          aria-pressed={highlight === 'selected'}
          className="overview-tile-text"
          style={details && { paddingBottom: `calc(${details.length} * var(--status-line))` }}
        >
          <b>{lines.join('\n')}</b>
          {state && <span>{state}</span>}
          {placed.meterWidth && <BusyMeter placed={placed} />}
          {image && <span>{image}</span>}
          {Icon && <Icon aria-hidden="true" size={13} className="flex-none" />}
        </button>
      </Tooltip>
      {hasButton && (
        <Tooltip content={t`Kill ${name}`}>
          <button
            type="button"
            data-action
            data-control="faults"
            aria-label={t`Kill ${name}`}
            className="overview-tile-kill"
            onClick={(event) => kill(tile, event.currentTarget)}
          >
            <X aria-hidden="true" strokeWidth={2.5} />
          </button>
        </Tooltip>
      )}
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
