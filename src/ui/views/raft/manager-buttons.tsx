/** The buttons beside a manager on the ring: power, and a manual "move" (a leader writes, any other times out). */
import { t } from '@lingui/core/macro';
import { AlarmClock, Pencil } from 'lucide-react';
import { type JSX, useState } from 'react';
import { WRITTEN_LABEL } from '../../../protocol/faults.ts';
import { toggleNodePower } from '../../actions/quick-actions.ts';
import { makeRaftMove } from '../../actions/raft-moves.ts';
import { Button } from '../../components/button.tsx';
import { AnchoredPopover } from '../../components/popover.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box } from '../../state/geometry.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { PowerButton } from '../shared/controls/power-button.tsx';
import { boxStyle } from '../shared/geometry.ts';
import { isRunning, type Manager } from './managers.ts';

interface Props {
  manager: Manager;
  isOn: boolean;
  box: Box;
  hasLabels: boolean;
}

export function ManagerButtons({ manager, isOn, box, hasLabels }: Props): JSX.Element {
  const { name } = manager;
  // Moves are offered while the user delivers Raft messages by hand (`raftHold`), or has selected this manager.
  const isManual = useCluster(
    ({ snapshot, selection }) => Boolean(snapshot?.raftHold) || selection === `machine:${name}`,
  );
  // A lesson hides the moves unless its step asks for one.
  const hasLesson = useHasLesson();
  const isAllowed = useHiddenParts(({ hidden }) => !hidden.includes('moves'));
  // A square box has space for only the power button.
  const isSquare = box.w === box.h;
  const hasMove = !isSquare && isRunning(manager) && isAllowed && (isManual || hasLesson);
  const layout = box.w > 1.5 * box.h ? '*:h-full! *:w-[calc(50%-2px)]!' : 'flex-col *:h-[calc(50%-2px)]! *:w-full!';
  const action = isOn
    ? t({ message: 'Kill', context: 'node button' })
    : t({ message: 'Start', context: 'node button' });
  return (
    <div
      className={`absolute flex justify-center gap-1 *:px-0.5! ${isSquare ? '*:size-full!' : layout}`}
      style={boxStyle(box)}
    >
      {hasMove && <MoveButton manager={manager} hasLabel={hasLabels} />}
      <PowerButton
        isOn={isOn}
        size="small"
        aria-label={isOn ? t`Kill ${name}` : t`Start ${name}`}
        onClick={() => toggleNodePower(name)}
      >
        {hasLabels ? action : undefined}
      </PowerButton>
    </div>
  );
}

function MoveButton({ manager, hasLabel }: { manager: Manager; hasLabel: boolean }): JSX.Element {
  const { name: node, role, raft } = manager;
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const writes = role === 'leader';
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
            : makeRaftMove({ kind: writes ? 'raft-write' : 'raft-timeout', machine: node })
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
