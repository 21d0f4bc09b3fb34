/** Draws an attempt to drag a task, which Swarm cannot move: the tile stays, and only a line follows the pointer. */
import { t } from '@lingui/core/macro';
import { Ban } from 'lucide-react';
import type { JSX } from 'react';
import type { TaskDrag } from './gesture.ts';
import { floatingBar } from './panel-classes.ts';

const BAN_ICON_SIZE = 22;

export function TaskDragLayer({ drag: { object, from, at, to, boxes } }: { drag: TaskDrag }): JSX.Element {
  const outlined = [boxes.get(object), boxes.get(`machine:${to}`)].filter((box) => box !== undefined);
  return (
    <>
      <svg
        aria-hidden="true"
        className="absolute inset-0 z-10 size-full cursor-grabbing stroke-t1"
        fill="none"
        strokeWidth={2}
      >
        {outlined.map(({ x, y, w, h }) => (
          <rect key={`${x} ${y}`} x={x - 2} y={y - 2} width={w + 4} height={h + 4} rx={10} />
        ))}
        <path d={`M${from.x} ${from.y}L${at.x} ${at.y}`} strokeDasharray="4 5" />
        <Ban
          x={at.x + BAN_ICON_SIZE / 3}
          y={at.y - BAN_ICON_SIZE}
          size={BAN_ICON_SIZE}
          strokeWidth={3}
          className="fill-stage text-danger"
        />
      </svg>
      <div role="status" aria-label={t`Tool hint`} className={`${floatingBar} pointer-events-none font-semibold`}>
        {object.startsWith('task:') ? t`Swarm never moves a task` : t`A container stays on its host`}
      </div>
    </>
  );
}
