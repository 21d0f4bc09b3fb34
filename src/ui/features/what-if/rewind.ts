/** Decides at which moment a change is made. It was tried before the action, and may do harm after it. */
import { graveHarmsOf } from '../../../protocol/outcome.ts';
import { actionsIn, type Repeatable } from '../../../protocol/repeatable.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Answer, Question } from '../../../protocol/what-if.ts';

export interface Rewind {
  /** The first event of the action. */
  before: number;
}

/**
 * Returns null if the change can be made now: the action is a fault that the swarm gets over, and nothing has followed
 * it. Any command may have changed what the change builds on, such as the spec that a rollback returns to.
 */
export function rewindFor(
  { subject, instead }: Question,
  { variants: [unchanged] }: Answer,
  all: readonly Repeatable[],
  snapshot: Snapshot | null,
): Rewind | null {
  const own = subject?.is === 'history' ? actionsIn(all, subject) : [];
  const first = own.at(-1);
  const isOvercome =
    !instead &&
    own[0] === all[0] &&
    own.every(({ actions }) => actions.every(({ kind }) => kind === 'fault')) &&
    unchanged!.runs.every((run) => graveHarmsOf(run).length === 0) &&
    snapshot?.quorum?.leader;
  return !first || isOvercome ? null : { before: first.after + 1 };
}
