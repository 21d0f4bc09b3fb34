/** The events that a leader emits when it proposes a change. Without a majority, that change does not happen. */
import type { EventKind, TraceEvent } from '../../protocol/events.ts';
import { reachabilityOf } from '../../protocol/reachability.ts';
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
  // A watched swarm shows only what has been committed.
  if (!PROPOSAL_KINDS.test(kind) || !snapshot || snapshot.machines[0]?.known || !eventWithId(log, id)) return false;
  const outcome = nextEvent(log, id, (one) => one.machine === machine && OUTCOME_KINDS.has(one.kind));
  if (outcome?.kind === 'store.commit') return false;
  const successor = nextEvent(log, id, (one) => one.kind === 'manager.leader.started');
  if (successor?.kind === 'manager.leader.started') return !successor.data.inherited?.includes(id);
  if (outcome) return true;
  return event.at <= snapshot.now && reachabilityOf(snapshot).leader !== machine;
}
