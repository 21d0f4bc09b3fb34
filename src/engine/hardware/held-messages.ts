/** The Raft messages on the links, which the user can drop and, during `raft-hold`, must deliver. */
import { raftMessageType } from '../../protocol/raft-messages.ts';
import type { Envelope, HardwareState } from './hardware.ts';

export const isPending = ({ kind, dropped, hold }: Envelope): boolean =>
  raftMessageType(kind) !== undefined && !dropped && hold !== 'passed';

/** Lists those of one direction of a link, or of all links, oldest first. */
export function raftMessagesOn({ inFlight }: HardwareState, link?: { from: string; to: string }): Envelope[] {
  return [...inFlight.values()].filter(
    (one) => isPending(one) && (!link || (link.from === one.from && link.to === one.to)),
  );
}

/**
 * Returns true if an arriving message must wait for the user.
 * Simplified: a waiting heartbeat is lost when its sender has a newer message for the same receiver, and so is a
 * heartbeat's reply when there is a newer one. Otherwise they would bury the messages that matter.
 */
export function holdBack(state: HardwareState, envelope: Envelope): boolean {
  if (!state.raftHold || !isPending(envelope)) return false;
  for (const { id, kind } of raftMessagesOn(state, envelope)) {
    const isRoutine = kind === 'raft.heartbeat' || (kind === 'raft.heartbeat-reply' && kind === envelope.kind);
    if (isRoutine && id < envelope.id) state.inFlight.delete(id);
  }
  envelope.hold = 'waits';
  return true;
}
