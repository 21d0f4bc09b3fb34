/**
 * Finds the events behind a precondition. A message is lost because a link was cut earlier, and a vote is refused because of an
 * earlier vote, but neither is the event's direct cause.
 */
import type { EventId, EventOf, TraceEvent } from '../../../protocol/events.ts';
import type { Fault, FaultKind } from '../../../protocol/faults.ts';
import type { DropDetail } from '../../../protocol/hop-rules.ts';
import { objectId } from '../../narration/event-subjects.ts';

type Events = readonly TraceEvent[];

/** The faults that impair a node, each with the inputs that end it. */
const endedBy: Partial<Record<FaultKind, readonly FaultKind[]>> = {
  'power-off': ['power-on'],
  'daemon-stop': ['daemon-start', 'daemon-restart', 'power-on'],
  'daemon-restart': [],
  'daemon-pause': ['daemon-resume', 'power-on'],
  'cable-cut': ['cable-mend'],
  'link-cut': ['link-mend', 'links-mend'],
  'link-clog': ['link-unclog', 'links-mend'],
  'link-quality': ['links-mend'],
  partition: ['links-mend'],
  'port-close': ['port-open'],
  'disk-slow': ['disk-mend'],
  'disk-full': ['disk-mend'],
  'disk-lost': [],
};

const hostsOf = (fault: Fault): readonly string[] =>
  'machines' in fault ? fault.machines : 'from' in fault ? [fault.from, fault.to] : [fault.machine];

/** With two nodes given, a link fault counts only if it lies between them. */
function affects(fault: Fault, nodes: readonly string[]): boolean {
  if ('from' in fault) return nodes.includes(fault.from) && (nodes.length < 2 || nodes.includes(fault.to));
  return hostsOf(fault).some((host) => nodes.includes(host));
}

function ends(repair: Fault, fault: Fault): boolean {
  if (!endedBy[fault.kind]?.includes(repair.kind)) return false;
  if (repair.kind === 'links-mend') return hostsOf(fault).some((host) => repair.machines.includes(host));
  return hostsOf(repair).join() === hostsOf(fault).join();
}

/** Returns the newest fault of these nodes that was still in force before the event with id `before`. */
export function faultBehind(events: Events, nodes: readonly string[], before: EventId): TraceEvent | undefined {
  const later: Fault[] = [];
  return events.findLast((event) => {
    if (event.id >= before || event.kind !== 'input.fault') return false;
    const fault = event.data;
    if (endedBy[fault.kind] && affects(fault, nodes) && !later.some((repair) => ends(repair, fault))) return true;
    later.push(fault);
    return false;
  });
}

export function conditionsOf(event: TraceEvent, events: Events): TraceEvent[] {
  return candidates(event, events).filter((one) => one !== undefined);
}

function candidates(event: TraceEvent, events: Events): (TraceEvent | undefined)[] {
  const { id, machine = '' } = event;
  switch (event.kind) {
    case 'net.dropped':
      return [faultBehind(events, [machine, event.data.to], id)];
    case 'raft.vote':
      return refusalConditions(event, events);
    case 'raft.election.started': {
      const { lastLeader } = event.data;
      return lastLeader ? [faultBehind(events, [lastLeader], id) ?? faultBehind(events, [machine], id)] : [];
    }
    case 'node.state':
      // The wait for an Unknown node begins with the new leader's election.
      return event.data.from === 'unknown' && event.data.state === 'down'
        ? [events.findLast((one) => one.id < id && one.kind === 'manager.leader.started')]
        : [];
    case 'packet.failed':
      return [packetCondition(event, events)];
    case 'swarm.locked':
      return [
        events.findLast(
          (one) => one.id < id && one.kind === 'manager.unlock-key' && one.machine === machine && one.data.locks,
        ),
      ];
    case 'manager.failed':
    case 'node.silent':
      return [faultBehind(events, [objectId(event.objects, 'machine')], id)];
    default:
      return [];
  }
}

/** Finds the vote that went to another candidate, or the entry that the candidate lacks and the fault that made it miss it. */
function refusalConditions({ id, data }: EventOf<'raft.vote'>, events: Events): (TraceEvent | undefined)[] {
  const { voter, term, candidate, reasonCode: refusal } = data;
  const before = (matches: (one: TraceEvent) => boolean) => events.findLast((one) => one.id < id && matches(one));
  if (refusal?.code === 'already-voted')
    return [
      before(
        (one) => one.kind === 'raft.vote' && one.data.granted && one.data.voter === voter && one.data.term === term,
      ),
    ];
  if (refusal?.code !== 'log-behind') return [];
  return [
    before((one) => one.kind === 'store.commit' && one.data.index === refusal.voter.index),
    faultBehind(events, [candidate], id) ??
      before(
        (one) => one.kind === 'input.fault' && endedBy[one.data.kind] !== undefined && affects(one.data, [candidate]),
      ),
  ];
}

const nodesIn = (detail: DropDetail | undefined): string[] =>
  !detail ? [] : 'node' in detail ? [detail.node] : 'from' in detail ? [detail.from, detail.to] : [];

function packetCondition(
  { id, data: { why, where = '', detailCode } }: EventOf<'packet.failed'>,
  events: Events,
): TraceEvent | undefined {
  if (detailCode?.code === 'mtu-exceeded')
    return events.findLast(
      (one) =>
        one.id < id && one.kind === 'input.fault' && one.data.kind === 'mtu' && one.data.machine === detailCode.node,
    );
  if (why === 'idle too long' || why === 'subnets overlap') return undefined;
  if (why === 'no backend') return lastLossOfBackend(events, id);
  if (why === 'port not published')
    return events.findLast(
      (one) =>
        one.id < id &&
        (one.kind === 'service.created' || one.kind === 'service.updated' || one.kind === 'service.removed'),
    );
  return faultBehind(events, nodesIn(detailCode), id) ?? faultBehind(events, where.split(' ', 1), id);
}

/** Returns the newest event that can have taken a running task away, of one service or of any. */
export function lastLossOfBackend(events: Events, before: EventId, service?: string): TraceEvent | undefined {
  return events.findLast(
    ({ id, kind, data, objects }) =>
      id < before &&
      (kind === 'scheduler.unfit' ||
        kind === 'service.updated' ||
        kind === 'task.desired' ||
        (kind === 'task.state' && (data.state === 'failed' || data.state === 'rejected'))) &&
      (service === undefined || objects.includes(`service:${service}`)),
  );
}
