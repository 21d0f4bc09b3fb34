/**
 * Remembers when each host failed and was repaired (`MachineRecord`), and when the leader changed the state of its
 * swarm node (`NodeRecord`). An "input" is a command or an injected fault.
 */
import { cached } from '../../../lib/cached.ts';
import type { EventKind, EventOf, Micros, TraceEvent } from '../../../protocol/events.ts';
import type { AllocationFailure } from '../../../protocol/reasons.ts';
import { MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import { appendBounded, type EventRef, earliest, isAfter, objectId, refOf, SECOND } from './event-ref.ts';

export type HostFault = 'power' | 'daemon' | 'paused' | 'cable';

/** A host's exit from its swarm, by `docker swarm leave` or by the loss of its state. */
export interface Departure extends EventRef {
  how: 'left' | 'state-lost';
  isRefused?: true;
  /** The host has entered a swarm since, so no power cut can have undone it. */
  isFinal?: true;
  /** The fault that had stopped its daemon before its state was lost. */
  stopped?: EventRef | null;
}

export class MachineRecord {
  /** The faults that are in force, each with the input that began it. */
  conditions: Partial<Record<HostFault, EventRef>> = {};
  /** When it last failed, even if it has returned since. */
  failed: EventRef | null = null;
  /** The latest input that ended a fault. */
  repaired: EventRef | null = null;
  /** The latest input that plugged its cable in. */
  reconnected: EventRef | null = null;
  /** Since when, and with which error, the managers refuse its agent's certificate. */
  refused: (EventRef & { error: string }) | null = null;
  /** When its containers were last ended from outside. */
  halted: EventRef | null = null;
  /** When its daemon last started. */
  started: EventRef | null = null;
  departures: Departure[] = [];
  /** Its latest `docker swarm init` or `docker swarm join`. */
  entered: EventRef | null = null;
  /** It has left, and has not joined a swarm since. */
  hasDeparted: boolean = false;
  /** The first session that its agent opened after `repaired`. */
  firstSession: EventRef | null = null;
  /** Its manager's failure. `isRetrying`: it has started again on the full disk, and has not failed since. */
  managerFailed: (EventRef & { error: string; isRetrying: boolean }) | null = null;
  /** When its Raft log was lost, if it has not run a manager since. */
  logLost: EventRef | null = null;
  /** The part of its swarm folder that was deleted under the running daemon, which misses it only after a restart. */
  deleted: 'identity' | 'raft' | null = null;
  /** When its manager last started with an empty log in place of the lost one. */
  logRenewed: EventRef | null = null;
  /** The latest input that may have opened a port. */
  portOpened: EventRef | null = null;
  /** The latest fault of each other kind, by kind, and for a port by `port-close PORT/PROTOCOL`. */
  faults: Map<string, EventRef> = new Map();
  /** The keys of the ports that a fault has closed and no input has reopened. Closing one again changes nothing. */
  closedPorts: Set<string> = new Set();
}

export class NodeRecord {
  /** Empty until its state has changed once. */
  name: string = '';
  down: EventRef | null = null;
  /** When the leader last decided to mark it Down. If only the next leader commits that, no other event records it. */
  givenUp: EventRef | null = null;
  /** When the first heartbeat that the leader then missed was overdue. Null after an election. */
  overdueAt: Micros | null = null;
  joined: EventRef | null = null;
  /** When it joined, or became Ready after being Down. */
  ready: EventRef | null = null;
  /** Its latest change of state. */
  changed: EventRef | null = null;
  /** When a drain was last requested. Like `givenUp`, it precedes the commit. */
  drainAsked: EventRef | null = null;
  drained: EventRef | null = null;
  /** When its desired role last changed. */
  roleAsked: EventRef | null = null;
  paused: EventRef | null = null;
  activated: EventRef | null = null;
  removed: EventRef | null = null;
  /** Why the allocator has no address for it on a network, until its addresses next change. */
  unallocated: (EventRef & { reason: AllocationFailure }) | null = null;
}

const MAX_DEPARTURES = 8;
/** The API path of `docker pause`, with or without a version prefix. */
const PAUSE_REQUEST_PATH = /^(\/v[\d.]+)?\/containers\/[^/]+\/pause/;
const ENDS_SESSION: ReadonlySet<EventKind> = new Set(['agent.session.closed', 'machine.power-off', 'daemon.stopped']);
const ENDS_JOIN: ReadonlySet<EventKind> = new Set([
  'swarm.leave',
  'swarm.init',
  'swarm.force-new-cluster',
  'swarm.locked',
  'daemon.started',
]);

export class NodeHistory {
  /** By host name. Only machines to which something has happened are listed. */
  readonly machines = new Map<string, MachineRecord>();
  /** By node id. */
  readonly nodes = new Map<string, NodeRecord>();
  /** Since when an agent has been without a session, by host name. */
  readonly sessionless = new Map<string, EventRef>();
  /** By host name: its latest join, until it leaves, restarts or creates a swarm. */
  readonly joining = new Map<string, EventRef & { remotes: readonly string[] }>();
  /** When a new leader last marked the nodes Unknown. */
  markedUnknown: EventRef | null = null;

  /** `origin` is the command or fault that directly caused the event, or else the event itself. */
  note(event: TraceEvent, origin: EventRef): void {
    const machine = (): MachineRecord => cached(this.machines, event.machine ?? '', () => new MachineRecord());
    // Some events matter only for a machine to which something has happened before.
    const known = this.machines.get(event.machine ?? '');
    this.#noteSession(event);
    if (event.kind === 'swarm.join') this.joining.set(event.machine ?? '', { ...refOf(event), ...event.data });
    else if (ENDS_JOIN.has(event.kind)) this.joining.delete(event.machine ?? '');
    switch (event.kind) {
      case 'input.fault':
        return noteFault(machine(), event.data, origin);
      case 'input.firewall':
        machine().portOpened = origin;
        machine().closedPorts.clear();
        for (const port of [...event.data.closed, ...(event.data.filtered ?? [])])
          machine().faults.set(`port-close ${port}`, origin);
        return;
      case 'input.request':
        if (PAUSE_REQUEST_PATH.test(event.data.path)) machine().faults.set('container-pause', origin);
        return;
      case 'machine.power-off':
      case 'daemon.stopped':
        machine().halted = refOf(event);
        applyDeletedState(machine(), origin);
        return beginFault(machine(), event.kind === 'daemon.stopped' ? 'daemon' : 'power', origin);
      case 'daemon.paused':
        return beginFault(machine(), 'paused', origin);
      case 'daemon.started':
        if (!known) return;
        clearFaults(known, 'power', 'daemon', 'paused');
        known.started = refOf(event);
        return;
      case 'swarm.leave':
        machine().halted = refOf(event);
        machine().deleted = null;
        return recordDeparture(machine(), { ...origin, ...event.data, how: 'left' });
      case 'disk.lost':
        return loseSwarmState(machine(), event.data.what, origin);
      case 'disk.swarm-deleted': {
        const record = machine();
        if (record.deleted !== 'identity') record.deleted = event.data.part;
        if (record.conditions.daemon || record.conditions.power) applyDeletedState(record, origin);
        return;
      }
      case 'swarm.init':
      case 'swarm.join':
        return known && recordEntry(known, refOf(event));
      case 'disk.swarm-restored':
        return known && regainSwarmState(known);
      case 'swarm.locked':
        // A lock that no command causes follows a restart, and continues that outage.
        if (origin.id !== event.id) machine().failed = origin;
        return;
      case 'swarm.unlock':
        return recordRepair(machine(), origin);
      case 'agent.session':
        if (!known) return;
        known.hasDeparted = false;
        known.firstSession ??= refOf(event);
        known.refused = null;
        return;
      case 'agent.session.closed':
        if (/\bcertificate\b/.test(event.data.reason))
          machine().refused ??= { ...refOf(event), error: event.data.reason };
        return;
      case 'manager.failed': {
        const record = machine();
        // The retries on one full disk are one failure.
        const first = hasFailedOnDisk(record) ? record.managerFailed : null;
        record.managerFailed = { ...refOf(event), error: event.data.error, ...first, isRetrying: false };
        return;
      }
      case 'manager.started':
        return known && recordManagerStart(known, refOf(event));
      default:
        return this.#noteNode(event);
    }
  }

  #noteSession(event: TraceEvent): void {
    const { kind, machine = '' } = event;
    if (kind === 'agent.session') this.sessionless.delete(machine);
    else if (ENDS_SESSION.has(kind) && !this.sessionless.has(machine)) this.sessionless.set(machine, refOf(event));
  }

  #noteNode(event: TraceEvent): void {
    const ref = refOf(event);
    switch (event.kind) {
      case 'node.state':
        return this.#noteState(this.#node(event), event);
      case 'node.silent': {
        const { waited, periods, afterElection } = event.data;
        this.#node(event).givenUp = ref;
        // The last heartbeat came `waited` ago. The next counts as overdue one period and a second after it.
        this.#node(event).overdueAt = afterElection ? null : event.at - waited + waited / periods + SECOND;
        return;
      }
      case 'node.joined':
        this.#node(event).joined = ref;
        this.#node(event).ready = ref;
        return;
      case 'allocator.waiting':
        if (objectId(event, 'node') && !objectId(event, 'task'))
          this.#node(event).unallocated = { ...ref, reason: event.data.reasonCode };
        return;
      case 'node.attached': {
        const record = this.nodes.get(objectId(event, 'node') ?? '');
        if (record) record.unallocated = null;
        return;
      }
      case 'node.removed':
        this.#node(event).removed = ref;
        return;
      case 'node.updated':
        if (event.data.role) this.#node(event).roleAsked = ref;
        if (event.data.availability?.to === 'drain') this.#node(event).drainAsked = ref;
        if (event.data.availability?.to === 'pause') this.#node(event).paused = ref;
        return;
      case 'node.availability':
        if (event.data.availability === 'pause') this.#node(event).paused = ref;
        if (event.data.availability === 'drain') this.#node(event).drained = ref;
        if (event.data.availability === 'active') this.#node(event).activated = ref;
    }
  }

  #noteState(node: NodeRecord, event: EventOf<'node.state'>): void {
    const { state, from } = event.data;
    const ref = refOf(event);
    node.changed = ref;
    node.name = event.data.hostname || node.name;
    if (state === 'unknown') this.markedUnknown = ref;
    if (state === 'down') node.down = ref;
    // Infer a missed Down, because no event reports a change that one leader wrote and only its successor committed.
    if (from === 'down' && !isAfter(node.down, node.ready) && isAfter(this.markedUnknown, node.ready))
      node.down = this.markedUnknown;
    if (state === 'ready' && (from === 'down' || isAfter(node.down, node.ready))) node.ready = ref;
  }

  #node(event: TraceEvent): NodeRecord {
    return cached(this.nodes, objectId(event, 'node') ?? '', () => new NodeRecord());
  }
}

function noteFault(
  machine: MachineRecord,
  fault: Extract<TraceEvent, { kind: 'input.fault' }>['data'],
  ref: EventRef,
): void {
  switch (fault.kind) {
    case 'cable-cut':
      return beginFault(machine, 'cable', ref);
    case 'cable-mend':
      machine.reconnected = ref;
      return recordRepair(machine, ref, 'cable');
    case 'daemon-resume':
      return recordRepair(machine, ref, 'paused');
    // The machine stays out until its daemon has started.
    case 'power-on':
    case 'daemon-start':
    case 'daemon-restart':
      return recordRepair(machine, ref);
    case 'disk-mend':
      if (machine.managerFailed?.isRetrying) machine.managerFailed = null;
      return void machine.faults.delete('disk-full');
    case 'port-open':
      machine.portOpened = ref;
      machine.closedPorts.delete(`port-close ${fault.port}/${fault.protocol}`);
      return;
    case 'port-close': {
      const key = `port-close ${fault.port}/${fault.protocol}`;
      if (!machine.closedPorts.has(key)) machine.faults.set(key, ref);
      return void machine.closedPorts.add(key);
    }
    case 'disk-full':
      return void machine.faults.set(fault.kind, machine.faults.get(fault.kind) ?? ref);
    default:
      machine.faults.set(fault.kind, ref);
  }
}

function beginFault(machine: MachineRecord, condition: HostFault, ref: EventRef): void {
  // A failure during a boot is a new one, although the earlier conditions have not been cleared yet.
  if (machine.repaired && machine.repaired.id > (machine.conditions[condition]?.id ?? 0))
    delete machine.conditions[condition];
  machine.conditions[condition] ??= ref;
  machine.failed = ref;
}

/** Clears these faults. Those that remain inherit the start of the outage. */
function clearFaults({ conditions }: MachineRecord, ...ended: HostFault[]): void {
  const began = earliest(Object.values(conditions));
  for (const condition of ended) delete conditions[condition];
  for (const left of Object.keys(conditions) as HostFault[]) if (began) conditions[left] = began;
}

function recordRepair(machine: MachineRecord, ref: EventRef, condition?: HostFault): void {
  if (condition) clearFaults(machine, condition);
  machine.repaired = ref;
  machine.firstSession = null;
  machine.refused = null;
}

/** Records a `docker swarm init` or `docker swarm join`. */
function recordEntry(machine: MachineRecord, ref: EventRef): void {
  machine.entered = ref;
  const departure = machine.departures.at(-1);
  if (departure && machine.hasDeparted) departure.isFinal = true;
  regainSwarmState(machine);
}

function regainSwarmState(machine: MachineRecord): void {
  machine.hasDeparted = false;
  machine.logLost = null;
  machine.deleted = null;
}

function recordManagerStart(machine: MachineRecord, ref: EventRef): void {
  // A power cut can undo a departure that had not reached the disk.
  machine.hasDeparted = false;
  if (machine.logLost) machine.logRenewed = ref;
  machine.logLost = null;
  if (!machine.faults.has('disk-full')) machine.managerFailed = null;
  if (machine.managerFailed) machine.managerFailed.isRetrying = true;
}

function loseSwarmState(machine: MachineRecord, part: 'everything' | 'identity' | 'raft', ref: EventRef): void {
  const { power, daemon } = machine.conditions;
  if (part === 'raft') machine.logLost = ref;
  else recordDeparture(machine, { ...ref, how: 'state-lost', stopped: earliest([power, daemon]) });
}

function applyDeletedState(machine: MachineRecord, ref: EventRef): void {
  if (machine.deleted) loseSwarmState(machine, machine.deleted, ref);
  machine.deleted = null;
}

/** Returns true if its manager has failed since its disk became full. */
export const hasFailedOnDisk = (machine: MachineRecord | undefined): boolean =>
  isAfter(machine?.managerFailed, machine?.faults.get('disk-full'));

/** When a host's firewall last began to drop the managers' port. */
export const raftPortClosedAt = (machine: MachineRecord | undefined): EventRef | undefined =>
  machine?.faults.get(`port-close ${MANAGER_PORT}/tcp`);

function recordDeparture(machine: MachineRecord, departure: Departure): void {
  if (!machine.hasDeparted) appendBounded(machine.departures, departure, MAX_DEPARTURES);
  machine.hasDeparted = true;
}
