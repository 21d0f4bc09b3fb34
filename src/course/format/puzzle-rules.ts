/** A puzzle is played with the controls of the Raft view while messages are held, so that counts of moves can be compared. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import { type Fault, isRaftMove } from '../../protocol/faults.ts';

/** The reason why a position does not count. */
export type Foul = 'released' | 'other-move' | 'before-start';

export const isPuzzleMove = (fault: Fault): boolean =>
  isRaftMove(fault)
    ? fault.kind !== 'raft-hold' && fault.kind !== 'raft-release'
    : fault.kind === 'power-off' || fault.kind === 'power-on';

export function foulOf({ kind, data }: TraceEvent): Foul | null {
  if (kind === 'input.request' || kind === 'input.firewall') return 'other-move';
  if (kind !== 'input.fault' || isPuzzleMove(data)) return null;
  return isRaftMove(data) ? 'released' : 'other-move';
}

export function foulText(foul: Foul): string {
  switch (foul) {
    case 'released':
      return t`A puzzle counts only if the messages are held from start to finish. Restart the step.`;
    case 'other-move':
      return t`Only the buttons of the Raft view are moves in a puzzle. Press Undo, or restart the step.`;
    case 'before-start':
      return t`You have gone back to before the puzzle began. Restart the step.`;
  }
}
