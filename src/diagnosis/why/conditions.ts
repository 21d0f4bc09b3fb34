/**
 * Finds the events behind a precondition. A message is lost because a link was cut earlier, and a vote is refused because of an
 * earlier vote, but neither is the event's direct cause.
 */
import { type EventOf, isKind, type Micros, type TraceEvent } from '../../protocol/events.ts';
import type { Fault, FaultKind } from '../../protocol/faults.ts';
import type { DropDetail } from '../../protocol/hop-rules.ts';
import { GOSSIP_PORT, MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import { objectId } from '../../ui/narration/event-subjects.ts';
import { eventWithId } from '../../ui/state/event-log.ts';
import { isTemplateOf, ownCause } from './own-cause.ts';

type Events = readonly TraceEvent[];

/** The faults that can keep a node from being heard, each with the inputs that end it. */
const endedBy: Partial<Record<FaultKind, readonly FaultKind[]>> = {
  'power-off': ['power-on'],
  'machine-remove': ['machine-create'],
  'daemon-stop': ['daemon-start', 'daemon-restart', 'power-on'],
  'daemon-restart': [],
  'daemon-pause': ['daemon-resume', 'daemon-restart', 'daemon-start', 'power-on'],
  'cable-cut': ['cable-mend'],
  'link-cut': ['link-mend', 'links-mend'],
  'link-clog': ['link-unclog', 'links-mend'],
  'link-quality': ['links-mend'],
  partition: ['links-mend'],
  'port-close': ['port-open'],
  'clock-rate': ['clock-mend'],
  'disk-slow': ['disk-mend'],
  'disk-full': ['disk-mend'],
  'disk-lost': ['power-on'],
};

/** A host with one of these faults is silent, whatever else is wrong with it. */
const TOTAL: readonly FaultKind[] = [
  'power-off',
  'machine-remove',
  'disk-lost',
  'daemon-stop',
  'daemon-pause',
  'cable-cut',
];
/** These may be harmless, so they explain only what nothing else does. */
const GRADUAL: readonly FaultKind[] = ['link-quality', 'disk-slow', 'clock-rate'];
/** No default timeout is shorter than three of the periods that it watches, so a clock must be this far off to matter. */
const HARMFUL_DRIFT = 3;

const isHarmless = (fault: Fault): boolean =>
  fault.kind === 'clock-rate' && Math.max(fault.rate, 1 / fault.rate) < HARMFUL_DRIFT;

/** A restart, which no input ends, is over after this long at the latest. */
const PASSES_WITHIN = 60_000_000;

type FaultTest = (fault: Fault) => boolean;

const hindersRaft: FaultTest = (fault) => fault.kind !== 'port-close' || fault.port === MANAGER_PORT;

/** An agent needs neither its disk nor a port of its own. */
const silencesAgent: FaultTest = ({ kind }) => kind !== 'port-close' && kind !== 'disk-slow' && kind !== 'disk-full';

const hindersGossip: FaultTest = (fault) =>
  fault.kind === 'port-close' ? fault.port === GOSSIP_PORT : silencesAgent(fault);

/** An agent whose link to the leader works needs no other. */
export const partsAgentFrom =
  (leader: string): FaultTest =>
  (fault) =>
    silencesAgent(fault) && (!('from' in fault) || hostsOf(fault).includes(leader));

const faultsOfDrop: Partial<Record<DropDetail['code'], readonly FaultKind[]>> = {
  disconnected: ['cable-cut'],
  'powered-off': ['power-off', 'machine-remove', 'disk-lost'],
  'link-cut': ['link-cut', 'partition'],
  'link-congested': ['link-clog'],
  'packet-loss': ['link-quality'],
  'daemon-down': ['daemon-stop', 'daemon-restart', 'daemon-pause', 'power-off'],
  firewall: ['port-close'],
};

/** Accepts the faults that can drop a packet for this reason. */
const dropsFor =
  (detail: DropDetail | undefined): FaultTest =>
  (fault) =>
    detail?.code === 'port-closed'
      ? fault.kind === 'port-close' && fault.port === detail.port && fault.protocol === detail.protocol
      : ((detail && faultsOfDrop[detail.code]?.includes(fault.kind)) ?? silencesAgent(fault));

const hostsOf = (fault: Fault): readonly string[] =>
  'machines' in fault ? fault.machines : 'from' in fault ? [fault.from, fault.to] : [fault.machine];

/** With two nodes given, a link fault or a partition counts only if it lies between them. */
function affects(fault: Fault, nodes: readonly string[]): boolean {
  const named = nodes.filter((node) => hostsOf(fault).includes(node)).length;
  if (new Set(nodes).size < 2) return named > 0;
  return 'from' in fault ? named === 2 : fault.kind === 'partition' ? named === 1 : named > 0;
}

function ends(repair: Fault, fault: Fault): boolean {
  if (!endedBy[fault.kind]?.includes(repair.kind)) return false;
  if (repair.kind === 'links-mend') return hostsOf(fault).some((host) => repair.machines.includes(host));
  if ('port' in repair && 'port' in fault && (repair.port !== fault.port || repair.protocol !== fault.protocol))
    return false;
  return hostsOf(repair).join() === hostsOf(fault).join();
}

const hasPassed = (restart: TraceEvent, before: Pick<TraceEvent, 'id' | 'at'>, events: Events): boolean =>
  before.at - restart.at > PASSES_WITHIN ||
  events.some(
    ({ id, kind, machine }) =>
      id > restart.id && id < before.id && kind === 'agent.session' && machine === restart.machine,
  );

/**
 * Returns the gravest fault of these nodes that `matters` and was still in force before an event, or at any time from `since` on.
 * Of those that suffice by themselves it is the oldest, and otherwise the newest.
 */
export function faultBehind(
  events: Events,
  nodes: readonly string[],
  before: Pick<TraceEvent, 'id' | 'at'>,
  matters: FaultTest = hindersRaft,
  since: Micros = before.at,
): TraceEvent | undefined {
  const later: Fault[] = [];
  const inForce = events
    .filter(isKind('input.fault'))
    .reverse()
    .filter((event) => {
      const { id, at, data: fault } = event;
      if (id >= before.id) return false;
      const repairs = endedBy[fault.kind];
      const isOver =
        fault.kind === 'daemon-restart'
          ? hasPassed(event, before, events)
          : later.some((repair) => ends(repair, fault));
      if (at <= since) later.push(fault);
      return repairs !== undefined && !isOver && !isHarmless(fault) && matters(fault) && affects(fault, nodes);
    });
  const suffices = ({ kind }: Fault): boolean =>
    TOTAL.includes(kind) || (kind === 'partition' && new Set(nodes).size > 1);
  return (
    inForce.findLast(({ data }) => suffices(data)) ??
    inForce.find(({ data }) => !GRADUAL.includes(data.kind) && data.kind !== 'daemon-restart') ??
    inForce.find(({ data }) => !GRADUAL.includes(data.kind)) ??
    inForce[0]
  );
}

/** Whatever follows from a missed heartbeat also has the fault that silenced the node as a condition. */
export function conditionsOf(event: TraceEvent, events: Events): TraceEvent[] {
  const silence = silenceBehind(event, events);
  return [...candidates(event, events), ...(silence ? silenceConditions(silence, events) : [])].filter(
    (one) => one !== undefined,
  );
}

/** A replacement runs this many steps after the missed heartbeat, at most. */
const SILENCE_WITHIN = 24;

function causeIn(events: Events, effect: TraceEvent): TraceEvent | undefined {
  const recorded = eventWithId(events, effect.cause);
  return recorded && ownCause(effect, recorded, events);
}

function silenceBehind(event: TraceEvent, events: Events): EventOf<'node.silent'> | undefined {
  let step: TraceEvent | undefined = event;
  for (let left = SILENCE_WITHIN; step && left > 0; left--, step = causeIn(events, step)) {
    if (step.kind === 'node.silent') return step;
  }
  return undefined;
}

/** A connection takes a while to recover, so a fault that was repaired during the silence still explains it. */
function silenceConditions(event: EventOf<'node.silent'>, events: Events): (TraceEvent | undefined)[] {
  const {
    id,
    at,
    machine: leader = '',
    data: { hostname, waited },
  } = event;
  const membership = events.findLast(
    (one) =>
      one.id < id &&
      one.machine === hostname &&
      (one.kind === 'swarm.leave' || (one.kind === 'swarm.join' && one.at < at - waited)),
  );
  if (membership?.kind === 'swarm.leave') return [membership];
  const silences = partsAgentFrom(leader);
  const isTotal: FaultTest = (fault) =>
    fault.kind === 'partition' || (TOTAL.includes(fault.kind) && hostsOf(fault).includes(hostname));
  const managers = events.flatMap((one) => (one.kind === 'raft.member.add' && one.id < id && one.machine) || []);
  const cutFrom = (hosts: readonly string[]): TraceEvent | undefined =>
    faultBehind(
      events,
      [hostname],
      event,
      (fault) => fault.kind === 'link-cut' && hostsOf(fault).some((host) => host !== hostname && hosts.includes(host)),
    );
  const total = faultBehind(events, [hostname, leader], event, isTotal);
  return [
    // An agent that cannot reach the leader reports through another manager, so it takes a cut to each.
    !total && cutFrom([leader]) ? cutFrom(managers) : undefined,
    total ??
      faultBehind(events, [hostname], event, silences) ??
      faultBehind(events, [hostname], event, silences, at - waited) ??
      faultBehind(events, [leader], event, (fault) => hindersRaft(fault) && !('from' in fault), at - waited) ??
      // A manager's agent reports to its own manager, which needs its port.
      faultBehind(events, [hostname], event, (fault) => fault.kind === 'port-close' && hindersRaft(fault)),
  ];
}

function candidates(event: TraceEvent, events: Events): (TraceEvent | undefined)[] {
  const { id, machine = '' } = event;
  switch (event.kind) {
    case 'net.dropped':
      return [faultBehind(events, [machine, event.data.to], event, dropsFor(event.data.reasonCode))];
    case 'gossip.member.suspect':
    case 'gossip.member.failed':
      return [faultBehind(events, [event.data.machine, machine], event, hindersGossip)];
    case 'raft.vote':
      return refusalConditions(event, events);
    case 'raft.election.started': {
      const { lastLeader } = event.data;
      return lastLeader ? [faultBehind(events, [lastLeader, machine], event)] : [];
    }
    case 'node.state':
      // The wait for an Unknown node begins with the new leader's election.
      return event.data.from === 'unknown' && event.data.state === 'down'
        ? [events.findLast((one) => one.id < id && one.kind === 'manager.leader.started')]
        : [];
    case 'task.state':
      if (event.data.state === 'running') return [correctionBefore(event, events)];
      return event.data.state === 'rejected' ? [rejectionCondition(event, events)] : [];
    case 'packet.failed':
      return [packetCondition(event, events)];
    case 'swarm.locked':
      return [
        events.findLast(
          (one) => one.id < id && one.kind === 'manager.unlock-key' && one.machine === machine && one.data.locks,
        ),
      ];
    case 'swarm.expired': {
      const clock = events.findLast(
        (one) =>
          one.id < id &&
          one.kind === 'input.fault' &&
          one.data.kind.startsWith('clock-') &&
          affects(one.data, [machine]),
      );
      return [clock?.kind === 'input.fault' && clock.data.kind !== 'clock-mend' ? clock : undefined];
    }
    case 'manager.failed':
      return [faultBehind(events, [objectId(event.objects, 'machine')], event, ({ kind }) => kind.startsWith('disk-'))];
    default:
      return [];
  }
}

/** Finds the vote that went to another candidate, or the entry that the candidate lacks and the fault that made it miss it. */
function refusalConditions({ id, at, data }: EventOf<'raft.vote'>, events: Events): (TraceEvent | undefined)[] {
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
    faultBehind(events, [candidate], { id, at }) ??
      before(
        (one) =>
          one.kind === 'input.fault' &&
          endedBy[one.data.kind] !== undefined &&
          hindersRaft(one.data) &&
          affects(one.data, [candidate]),
      ),
  ];
}

/** A task may have been created because a node was lost, but it is rejected for its spec, or for the disk of its own node. */
function rejectionCondition(event: EventOf<'task.state'>, events: Events): TraceEvent | undefined {
  const { err, hostname } = event.data;
  if (err.includes('no space left'))
    return faultBehind(events, [hostname ?? ''], event, ({ kind }) => kind === 'disk-full');
  const task = `task:${objectId(event.objects, 'task')}` as const;
  const created = events.findLast(({ kind, objects }) => kind === 'task.created' && objects.includes(task));
  return created && events.findLast((one) => one.id < created.id && isTemplateOf(event, one));
}

/** A task that replaces another gets the newest spec, even if no update has created it. */
function correctionBefore(event: TraceEvent, events: Events): TraceEvent | undefined {
  const creationOf = (task: string): TraceEvent | undefined =>
    events.findLast(({ kind, objects }) => kind === 'task.created' && objects.includes(`task:${task}`));
  const created = creationOf(objectId(event.objects, 'task'));
  if (created?.kind !== 'task.created' || created.data.reasonCode?.code !== 'replaces') return undefined;
  const before = creationOf(created.data.reasonCode.task);
  return before && events.findLast((one) => one.id > before.id && one.id < created.id && isTemplateOf(event, one));
}

const nodesIn = (detail: DropDetail | undefined): string[] =>
  !detail ? [] : 'node' in detail ? [detail.node] : 'from' in detail ? [detail.from, detail.to] : [];

function packetCondition(
  { id, at, data: { why, where = '', detailCode } }: EventOf<'packet.failed'>,
  events: Events,
): TraceEvent | undefined {
  if (detailCode?.code === 'mtu-exceeded')
    return events.findLast(
      (one) =>
        one.id < id && one.kind === 'input.fault' && one.data.kind === 'mtu' && one.data.machine === detailCode.node,
    );
  // No fault of a host explains these.
  if (['idle too long', 'subnets overlap', 'no backend', 'port not published'].includes(why ?? '')) return undefined;
  const on = (nodes: readonly string[]) => faultBehind(events, nodes, { id, at }, dropsFor(detailCode));
  return on(nodesIn(detailCode)) ?? on(where.split(' ', 1));
}
