/** A bar that shows the load of a task or service, from 0 to 1. It lies on the service's colour in both themes. */
import type { JSX } from 'react';
import { palettes } from '../../look/palette.ts';
import { isSaturated } from '../../state/task-loads.ts';

const BUSY_TRACK: string = palettes.light.stage;
export const busyColour = (busy: number): string => palettes.light[isSaturated(busy) ? 'danger' : 't1'];

export function BusyBar({ busy, className }: { busy: number; className: string }): JSX.Element {
  const colour = busyColour(busy);
  return (
    <i
      data-busy={isSaturated(busy) ? 'full' : busy}
      className={`pointer-events-none rounded-full border ${className}`}
      style={{ borderColor: colour, background: `linear-gradient(90deg, ${colour} ${busy * 100}%, ${BUSY_TRACK} 0)` }}
    />
  );
}
