/** The buttons beside a manager: its move, and its power. */
import { t } from '@lingui/core/macro';
import { AlarmClock, Pencil } from 'lucide-react';
import { type JSX, useState } from 'react';
import { WRITTEN_LABEL } from '../../../protocol/faults.ts';
import { toggleNodePower } from '../../actions/quick-actions.ts';
import { makeMove } from '../../actions/raft-moves.ts';
import { Button } from '../../components/button.tsx';
import { AnchoredPopover } from '../../components/popover.tsx';
import type { Box } from '../../state/geometry.ts';
import { PowerButton } from '../canvas/controls/power-button.tsx';
import { isRunning, type Manager } from './managers.ts';

export function ManagerButtons({
  manager,
  box,
  hasLabels,
}: {
  manager: Manager;
  box: Box;
  hasLabels: boolean;
}): JSX.Element {
  const { name, status } = manager;
  const hasRoomForTwo = box.w !== box.h;
  const isOff = status === 'off';
  const action = isOff
    ? t({ message: 'Start', context: 'node button' })
    : t({ message: 'Kill', context: 'node button' });
  return (
    <div
      className={`absolute grid auto-cols-fr auto-rows-fr gap-1 *:size-full! *:px-0.5! ${box.w > 1.5 * box.h ? 'grid-flow-col' : ''}`}
      style={{ left: box.x, top: box.y, width: box.w, height: box.h }}
    >
      {hasRoomForTwo && (isRunning(manager) ? <MoveButton manager={manager} hasLabel={hasLabels} /> : <span />)}
      <PowerButton
        isOn={!isOff}
        {...(isOff && hasLabels && { variant: 'default' })}
        aria-label={isOff ? t`Start ${name}` : t`Kill ${name}`}
        onClick={() => toggleNodePower(name)}
      >
        {hasLabels ? action : undefined}
      </PowerButton>
    </div>
  );
}

function MoveButton({
  manager: { name: node, status, raft },
  hasLabel,
}: {
  manager: Manager;
  hasLabel: boolean;
}): JSX.Element {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const writes = status === 'leader';
  const index = raft?.lastIndex ?? 0;
  const mustWait = writes && raft?.heldAt !== undefined && index > raft.commitIndex;
  const label = writes ? t`Write an entry` : t`Time out`;
  return (
    <>
      <Button
        data-control="moves"
        {...(!hasLabel && { icon: writes ? Pencil : AlarmClock })}
        aria-label={writes ? t`Write an entry on ${node}` : t`Time out ${node}`}
        tooltip={
          writes
            ? `docker node update --label-add ${WRITTEN_LABEL}=… ${node}`
            : t`Lets its election timer run out now. A real swarm has no such control.`
        }
        className={`text-small/3.5! font-semibold whitespace-normal! ${mustWait ? 'border border-dashed border-line2 bg-transparent! text-t3!' : ''}`}
        onClick={({ currentTarget }) =>
          mustWait
            ? setAnchor(currentTarget)
            : makeMove({ kind: writes ? 'raft-write' : 'raft-timeout', machine: node })
        }
      >
        {hasLabel ? label : undefined}
      </Button>
      {anchor && (
        <AnchoredPopover anchor={anchor} title={label} onClose={() => setAnchor(null)}>
          <p className="max-w-64">{t`Swarm writes one entry at a time. First deliver messages until entry ${index} is committed.`}</p>
        </AnchoredPopover>
      )}
    </>
  );
}
