/**
 * The rules of a puzzle, a challenge that is solved by delivering held Raft messages by hand. Only the controls of the
 * Raft view are allowed, so that move counts can be compared. Other challenges forbid those controls.
 */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import { type Fault, isRaftMove, isRaftSwitch } from '../../protocol/faults.ts';
import { leafChecksOf } from './check.ts';
import { movesOf, type Step } from './lesson.ts';

/** The broken rule that keeps the goals from counting. `violationText` explains each. */
export type RuleViolation = 'released' | 'other-move' | 'before-start' | 'by-hand';

export const isPuzzleMove = (fault: Fault): boolean =>
  isRaftMove(fault)
    ? fault.kind !== 'raft-hold' && fault.kind !== 'raft-release' && !isRaftSwitch(fault)
    : fault.kind === 'power-off' || fault.kind === 'power-on';

const isManualRaftMove = (fault: Fault): boolean => isRaftMove(fault) && fault.kind !== 'raft-release';

/** Returns true for a challenge that neither uses nor offers Raft moves. A real swarm has no such controls. */
export const forbidsRaftMoves = (step: Step): boolean =>
  step.kind === 'challenge' &&
  !step.show?.includes('moves') &&
  !step.goals?.some(({ check }) => leafChecksOf(check).some((leaf) => 'raft' in leaf)) &&
  !movesOf(step).some((move) => move.kind === 'fault' && isManualRaftMove(move.fault));

export const isRaftMoveEvent = ({ kind, data }: TraceEvent): boolean =>
  kind === 'input.fault' && isManualRaftMove(data);

/** Returns the rule that an event breaks during a puzzle, or null if it is allowed. */
export function violationOf({ kind, data }: TraceEvent): RuleViolation | null {
  if (kind === 'input.request' || kind === 'input.firewall') return 'other-move';
  if (kind !== 'input.fault' || isPuzzleMove(data)) return null;
  return isRaftMove(data) && !isRaftSwitch(data) ? 'released' : 'other-move';
}

export function violationText(violation: RuleViolation): string {
  switch (violation) {
    case 'released':
      return t`This exercise counts only if the messages are held from start to finish. Restart the step.`;
    case 'other-move':
      return t`Only the buttons of the Raft view are moves in this exercise. Press Undo, or restart the step.`;
    case 'by-hand':
      return t`Solve this exercise as on a real swarm, where nobody can hold a message or end a timer. Restart the step.`;
    case 'before-start':
      return t`You have gone back to before the exercise began. Restart the step.`;
  }
}
