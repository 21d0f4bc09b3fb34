/**
 * Finds the indirect causes of an event, for the inspector's Why tab. A message is lost because a link was cut earlier,
 * and a vote is refused because of an earlier vote, but neither is the event's recorded cause.
 */
import type { EventOf, TraceEvent } from '../../protocol/events.ts';
import type { Fault } from '../../protocol/faults.ts';
import { latest } from '../facts/history/event-ref.ts';
import { LinkHistory } from '../facts/history/link-history.ts';
import {
  actualCause,
  type EarlierEvents,
  eventIn,
  eventsBefore,
  faultOf,
  isTemplateOf,
  taskOf,
} from './actual-cause.ts';

type Events = readonly TraceEvent[];
type Condition = TraceEvent | undefined;

/** Returns an event's indirect causes. After a missed heartbeat, they include the fault that silenced the node. */
export function conditionsOf(event: TraceEvent, events: Events): TraceEvent[] {
  const silence = silenceBehind(event, events);
  return [event, ...(silence ? [silence] : [])]
    .flatMap((one) => conditionCandidates(one, events))
    .filter((one) => one !== undefined);
}

/** A replacement runs this many steps after the missed heartbeat, at most. */
const MAX_STEPS_TO_SILENCE = 24;

/** Follows the chain of causes back to a missed heartbeat (`node.silent`). Returns undefined if there is none. */
function silenceBehind(effect: TraceEvent, events: Events, steps = MAX_STEPS_TO_SILENCE): Condition {
  const recorded = steps > 0 ? eventIn(events, effect.cause) : undefined;
  const cause = recorded && actualCause(effect, recorded, events);
  if (!cause || cause.kind === 'node.silent') return cause;
  return silenceBehind(cause, events, steps - 1);
}

function conditionCandidates(event: TraceEvent, events: Events): Condition[] {
  const past = eventsBefore(event, events);
  const fault = eventIn(events, faultOf(event));
  switch (event.kind) {
    case 'node.silent': {
      const cause = departureBefore(event, past) ?? fault;
      if (cause?.kind !== 'input.fault' || cause.data.kind !== 'link-cut') return [cause];
      // An agent that cannot reach the leader reports through another manager, so it takes a cut to each.
      const earlier = events.filter(({ id }) => id < event.id);
      const managers = earlier.flatMap(({ kind, machine }) => (kind === 'raft.member.add' && machine) || []);
      return [lastCut(event.data.hostname, managers, earlier), cause];
    }
    case 'raft.vote':
      return refusalConditions(event, past, events);
    case 'node.state':
      // The wait for an Unknown node begins with the new leader's election.
      return event.data.from === 'unknown' && event.data.state === 'down'
        ? [past.find(({ kind }) => kind === 'manager.leader.started')]
        : [];
    case 'task.state':
      if (event.data.state === 'running') return [specChangeBefore(event, past)];
      return event.data.state === 'rejected' ? [rejectionCondition(event, past)] : [];
    case 'swarm.locked':
      return [past.find((one) => one.kind === 'manager.unlock-key' && one.machine === event.machine && one.data.locks)];
    case 'swarm.expired': {
      const clock = lastFault(event.machine, past, ({ kind }) => kind.startsWith('clock-'));
      return clock?.kind === 'input.fault' && clock.data.kind !== 'clock-mend' ? [clock] : [];
    }
    default:
      return [fault];
  }
}

/** Returns the newest of the faults since which a host's links to these peers are cut. */
export function lastCut(host: string, peers: readonly string[], events: Events): Condition {
  const links = new LinkHistory();
  for (const event of events) links.note(event);
  return eventIn(events, latest(peers.map((peer) => links.cutSince(host, peer)))?.id);
}

const lastFault = (
  host: string | null | undefined,
  past: EarlierEvents,
  matches: (fault: Fault) => boolean,
): Condition => past.find(({ kind, data, machine }) => kind === 'input.fault' && machine === host && matches(data));

/** Returns the `docker swarm leave` that silenced a node. A host that has joined again since is another node. */
function departureBefore({ at, data: { hostname, waited } }: EventOf<'node.silent'>, past: EarlierEvents): Condition {
  const last = past.find(
    (one) =>
      one.machine === hostname && (one.kind === 'swarm.leave' || (one.kind === 'swarm.join' && one.at < at - waited)),
  );
  return last?.kind === 'swarm.leave' ? last : undefined;
}

/** Explains a refused vote by the vote for another candidate, or by a missed entry and the fault behind that. */
function refusalConditions(vote: EventOf<'raft.vote'>, past: EarlierEvents, events: Events): Condition[] {
  const { voter, term, candidate, reasonCode: refusal } = vote.data;
  if (refusal?.code === 'already-voted')
    return [
      past.find(({ kind, data }) => kind === 'raft.vote' && data.granted && data.voter === voter && data.term === term),
    ];
  if (refusal?.code !== 'log-behind') return [];
  const missed = past.find(
    ({ kind, data }) =>
      ((kind === 'net.dropped' && data.to === candidate && data.message.startsWith('raft.')) ||
        (kind === 'node.silent' && data.hostname === candidate)) &&
      data.fault !== undefined,
  );
  return [
    past.find(({ kind, data }) => kind === 'store.commit' && data.index === refusal.voter.index),
    missed && eventIn(events, faultOf(missed)),
  ];
}

/** Returns the spec change or the full disk for which a task was rejected, whatever caused its creation. */
function rejectionCondition(event: EventOf<'task.state'>, past: EarlierEvents): Condition {
  const { err, hostname } = event.data;
  if (err.includes('no space left')) return lastFault(hostname, past, ({ kind }) => kind === 'disk-full');
  const created = past.of(taskOf(event), 'task.created');
  return created && past.find((one) => one.id < created.id && isTemplateOf(event, one));
}

/** Returns the spec change that a replacement task picked up. It gets the newest spec even without an update. */
function specChangeBefore(event: TraceEvent, past: EarlierEvents): Condition {
  const created = past.of(taskOf(event), 'task.created');
  if (created?.kind !== 'task.created' || created.data.reasonCode?.code !== 'replaces') return undefined;
  const before = past.of(`task:${created.data.reasonCode.task}`, 'task.created');
  return before && past.find((one) => one.id > before.id && one.id < created.id && isTemplateOf(event, one));
}
