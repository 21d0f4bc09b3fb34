/**
 * Detects events that report a change which has not taken effect. A leader emits an event such as `service.created`
 * when it proposes the change, before Raft commits it. If it has lost its majority, the event must not be told as a
 * fact.
 */
import { assess } from '../../diagnosis/assessment/assess.ts';
import type { EventKind, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { eventWithId, nextEvent } from '../state/event-log.ts';

const PROPOSAL_KINDS =
  /^((service|network|secret|config|cluster)\.(created|updated|removed|rolled-back)|node\.(updated|joined|role)|task\.(created|desired)|scheduler\.decision)$/;

/** A leader has one write in flight at a time, so the first of these on its host tells that write's fate. */
const OUTCOME_KINDS: ReadonlySet<EventKind> = new Set([
  'store.commit',
  'raft.stepped-down',
  'manager.leader.stopped',
  'machine.power-off',
  'daemon.stopped',
]);

/** Returns true if the leader that proposed this change cannot commit it, and no later leader has done so. */
export function isUncommitted(event: TraceEvent, log: readonly TraceEvent[], snapshot: Snapshot | null): boolean {
  const { id, kind, machine } = event;
  if (!PROPOSAL_KINDS.test(kind) || !snapshot) return false;
  // Without the leader's own reports, only what has been committed is seen.
  if (assess(snapshot).decisions === 'unknown' || !eventWithId(log, id)) return false;
  const outcome = nextEvent(log, id, (later) => later.machine === machine && OUTCOME_KINDS.has(later.kind));
  if (outcome?.kind === 'store.commit') return false;
  const successor = nextEvent(log, id, (later) => later.kind === 'manager.leader.started');
  // `inherited` has the events behind the last change in the next leader's log, which that leader commits.
  if (successor?.kind === 'manager.leader.started') return !successor.data.inherited?.includes(id);
  if (outcome) return true;
  // The write is still in flight, and counts as failed if its host is not the working leader.
  return event.at <= snapshot.now && assess(snapshot).quorum.leader !== machine;
}
