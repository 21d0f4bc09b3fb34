/**
 * What an event owes not to the event that made it happen but to how things stood: a message is lost because a cable had been cut, a vote is
 * refused because of another vote. The chain of causes does not pass through that; this finds the event behind it.
 */
import type { TraceEvent } from '../../../protocol/events.ts';

type Events = readonly TraceEvent[];

/** Faults that hinder, and what ends each. */
const mendedBy: Readonly<Record<string, readonly string[]>> = {
  'power-off': ['power-on'],
  'daemon-stop': ['daemon-start', 'daemon-restart', 'power-on'],
  'daemon-restart': [],
  'daemon-pause': ['daemon-resume', 'power-on'],
  'cable-cut': ['cable-mend'],
  'link-cut': ['link-mend'],
  'link-clog': ['link-unclog'],
  'link-quality': [],
  'port-close': ['port-open'],
  'disk-slow': ['disk-mend'],
  'disk-full': ['disk-mend'],
  'disk-lost': [],
};

/** The newest fault of these machines that was in force before an event; `between`: only faults of the way from one to the other count. */
export function faultBehind(events: Events, machines: readonly string[], before: number): TraceEvent | null {
  const mended = new Set<string>();
  for (let index = events.length - 1; index >= 0; index--) {
    const event = events[index] as TraceEvent;
    if (event.id >= before || event.kind !== 'input.fault') continue;
    const { kind, machine, from, to } = (event.data ?? {}) as Record<string, unknown>;
    const isOfPair = typeof from === 'string' && typeof to === 'string';
    const isOf = isOfPair
      ? machines.includes(from) && (machines.length < 2 || machines.includes(to as string))
      : machines.includes(String(machine ?? event.machine ?? ''));
    if (!isOf) continue;
    const place = isOfPair ? `${from}>${String(to)}` : String(machine ?? event.machine);
    const ends = mendedBy[String(kind)];
    if (ends === undefined) {
      mended.add(`${place} ${String(kind)}`);
      continue;
    }
    if (!ends.some((end) => mended.has(`${place} ${end}`))) return event;
  }
  return null;
}

/** The events behind how things stood when this one happened. */
export function conditionsOf(event: TraceEvent, events: Events): TraceEvent[] {
  const { kind, data = {} } = event;
  switch (kind) {
    case 'net.dropped':
      return some(faultBehind(events, [event.machine ?? '', String(data.to ?? '')].filter(Boolean), event.id));
    case 'raft.vote':
      return data.granted === false ? refusalConditions(event, events) : [];
    case 'raft.election.started':
      return electionConditions(event, events);
    case 'packet.failed':
      return packetConditions(event, events);
    case 'swarm.locked':
      return some(
        events.findLast(
          (one) =>
            one.id < event.id &&
            one.kind === 'manager.unlock-key' &&
            one.machine === event.machine &&
            one.data?.locks === true,
        ),
      );
    case 'manager.failed':
    case 'node.silent':
      return some(faultBehind(events, [machineOf(event)], event.id));
    default:
      return [];
  }
}

const some = (event: TraceEvent | null | undefined): TraceEvent[] => (event ? [event] : []);

const machineOf = ({ data, objects, machine }: TraceEvent): string =>
  objects.find((ref) => ref.startsWith('machine:'))?.slice('machine:'.length) ??
  String(data?.hostname ?? machine ?? '');

/** The vote that had been given to another; the entry that the candidate lacks. */
function refusalConditions(event: TraceEvent, events: Events): TraceEvent[] {
  const { voter, term, reason, candidate } = (event.data ?? {}) as Record<string, unknown>;
  const before = (fits: (one: TraceEvent) => boolean) => events.findLast((one) => one.id < event.id && fits(one));
  if (String(reason).startsWith('already voted'))
    return some(
      before(
        ({ kind, data }) =>
          kind === 'raft.vote' && data?.granted === true && data.voter === voter && data.term === term,
      ),
    );
  const last = /< \((\d+),(\d+)\)/.exec(String(reason));
  if (!last) return [];
  return [
    ...some(before(({ kind, data }) => kind === 'store.commit' && data?.index === Number(last[2]))),
    ...some(faultBehind(events, [String(candidate)], event.id) ?? lastFaultOf(events, String(candidate), event.id)),
  ];
}

/** The newest thing that was done to a machine, mended or not. */
function lastFaultOf(events: Events, machine: string, before: number): TraceEvent | null {
  return (
    events.findLast(
      ({ id, kind, data }) =>
        id < before && kind === 'input.fault' && data?.machine === machine && mendedBy[String(data.kind)] !== undefined,
    ) ?? null
  );
}

/** Why the leader before was not heard of. */
function electionConditions(event: TraceEvent, events: Events): TraceEvent[] {
  const leader = event.data?.lastLeader;
  if (typeof leader !== 'string' || leader === '') return [];
  return some(faultBehind(events, [leader], event.id) ?? faultBehind(events, [event.machine ?? ''], event.id));
}

/** Where the packet was dropped, and what was wrong there. */
function packetConditions(event: TraceEvent, events: Events): TraceEvent[] {
  const { where, detail, why, reason } = (event.data ?? {}) as Record<string, unknown>;
  const words = `${String(detail ?? '')} ${String(why ?? '')} ${String(reason ?? '')}`;
  const named = [...new Set([...words.matchAll(/\b(node\d+)\b/g)].map((match) => match[1] as string))];
  const [place = ''] = String(where ?? '').split(' ');
  if (/port not published/.test(words))
    return some(
      events.findLast(
        ({ id, kind }) =>
          id < event.id && (kind === 'service.created' || kind === 'service.updated' || kind === 'service.removed'),
      ),
    );
  if (/no backend/.test(words)) return some(lastLossOfBackend(events, event.id));
  for (const machines of [named, [place]].filter((list) => list[0])) {
    const fault = faultBehind(events, machines, event.id);
    if (fault) return [fault];
  }
  const target = /^(\w[\w-]*)/.exec(String(event.data?.target ?? ''))?.[1];
  return some(target ? faultBehind(events, [target], event.id) : null);
}

/** What took the last backend away. */
export function lastLossOfBackend(events: Events, before: number, service?: string): TraceEvent | undefined {
  return events.findLast(
    ({ id, kind, data, objects }) =>
      id < before &&
      (service === undefined || objects.includes(`service:${service}`)) &&
      (kind === 'scheduler.unfit' ||
        kind === 'service.updated' ||
        kind === 'task.desired' ||
        (kind === 'task.state' && (data?.state === 'failed' || data?.state === 'rejected'))),
  );
}
