/**
 * Machines (power, disk, clock, cable, closed ports) and the links between them (delay, jitter, loss, duplication,
 * reordering, cuts and clogs). A message either arrives or is dropped with a reason. The hardware knows nothing of
 * Swarm: listeners (`onMessage`, `onRefused`) decide what a machine does with a message and what starts when it is
 * powered on.
 *
 * Simplified: a TCP message keeps its order between two machines, and its loss shows as a later arrival
 * (retransmission). There are no segments or windows, and the only connection state is the stall of a persistent
 * connection (`tcp-stalls.ts`). A broken link gives the sender no error, as in reality before a timeout.
 *
 * Datagrams may be duplicated or reordered. TCP data may not, so dispatcher sessions, control calls and log streams
 * keep their order. Messages marked `unordered` are separate calls on one connection (each Raft message is a gRPC
 * stream) that the receiver handles concurrently: they can be reordered but not duplicated.
 */

import type { EventId, Micros } from '../../protocol/events.ts';
import type { EngineSettings, ExtraAddress } from '../../protocol/faults.ts';
import type { ClosedPort, Firewall } from '../../protocol/firewall.ts';
import type { RaftArrival, RaftHold, UnsafeCommit } from '../../protocol/raft-messages.ts';
import type { LinkFailure } from '../../protocol/reasons.ts';
import type { MessageView } from '../../protocol/snapshot.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { Renewal } from '../kernel/renewal.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import type { Channel } from './channel.ts';
import { type ClockState, monotonicTime, trueClock, wallTime } from './clock.ts';
import { type DiskState, diskFlush, diskLosePower, diskSynced, diskWipe, emptyDisk } from './disk.ts';
import { type FaultOrigins, faultOfDrop, noteOrigin } from './fault-origins.ts';
import { holdBack } from './held-messages.ts';
import { ownerOfExtraAddress } from './host-interfaces.ts';
import { inputFailure } from './input-filter.ts';
import { endConnections, isStalled, restoreLink, type Stalls, stall } from './tcp-stalls.ts';

export const DEFAULT_CPUS = 2;
export const DEFAULT_MEMORY_BYTES = 25_275_801_600;

/** A machine's hardware and its current state. */
export interface MachineHardware {
  name: string;
  address: string;
  power: boolean;
  downSince: Micros | null;
  cable: boolean;
  /** Closed by the fault `port-close`, whether or not Docker publishes them. */
  closedPorts: ClosedPort[];
  /** Absent until a rule is typed. */
  firewall?: Firewall;
  /** Absent if it has only its main address. */
  extraAddresses?: readonly ExtraAddress[];
  /** The MTU of `eth0`. Absent if it is the default. */
  mtu?: number;
  /** The event that made the machine unreachable (power or daemon off, cable unplugged); 0 while it is reachable. */
  silencedBy: EventId;
  /** Absent until it has had a fault. */
  origins?: FaultOrigins;
  /** True while the daemon runs and listens on the machine's ports. */
  listening: boolean;
  cpus: number;
  memoryBytes: number;
  /** As `uname -m` prints it. Absent: `x86_64`. */
  architecture?: string;
  disk: DiskState;
  clock: ClockState;
  /** The daemon's settings, if any were configured. */
  engine?: EngineSettings;
  /** True if the machine was removed. Its name may be reused. */
  removed?: boolean;
}

/** Quality of one direction of a pair of machines. Microseconds; loss, duplication and reordering are 0..1. */
export interface LinkQuality {
  cut: boolean;
  delay: Micros;
  jitter: Micros;
  loss: number;
  duplication: number;
  reordering: number;
  /** True if messages queue up until the link is unclogged. */
  clogged: boolean;
  /** The input that cut it, and the latest that changed it otherwise. Only for the trace. */
  cutBy?: EventId;
  degradedBy?: EventId;
}

/** A message between two machines. `payload` is immutable data. */
export interface Envelope {
  id: number;
  from: string;
  to: string;
  port: number;
  protocol: 'tcp' | 'udp';
  kind: string;
  payload: unknown;
  departs: Micros;
  arrives: Micros;
  cause: EventId;
  /** Set once the message is known to be lost. */
  dropped: { at: Micros; reasonCode: LinkFailure } | null;
  /** The details that the page shows besides the kind. */
  label: MessageLabel;
  /** True for routine traffic: its loss emits no trace event, and the page does not draw it. */
  quiet: boolean;
  /** True if it travels inside IPsec. */
  ipsec?: true;
  routed?: Routed;
  /** True while it is queued in a clogged link; `arrives` is not known yet. */
  waiting: boolean;
  /** A Raft message that waits for the user, or that the user has let through. */
  hold?: 'waits' | 'passed';
}

/** The details of a message that its sender supplies for the snapshot. */
export type MessageLabel = Pick<MessageView, 'term' | 'note' | 'ok'>;
export const NO_LABEL: MessageLabel = {};

/** A message as its sender supplies it. */
export interface Outgoing {
  from: string;
  to: string;
  port: number;
  kind: string;
  payload: unknown;
  label?: MessageLabel;
  /** True if it travels inside IPsec. */
  ipsec?: true;
  routed?: Routed;
}

/** Marks a packet to which routing applies the firewall's rules, and says whom it is for. */
export type Routed = 'host' | 'container';

export interface HardwareState {
  machines: Record<string, MachineHardware>;
  /** By sender, then receiver; absent means `DEFAULT_LINK`. */
  links: Map<string, Map<string, LinkQuality>>;
  /**
   * Messages to be drawn, and all that are queued in a clogged link. Other quiet ones exist only in the kernel's queue.
   */
  inFlight: Map<number, Envelope>;
  nextMessage: number;
  /** The last TCP arrival time by sender, then receiver. It keeps messages in order. */
  lastArrival: Map<string, Map<string, Micros>>;
  /** Persistent connections that are waiting for their next retransmission. */
  stalls: Stalls;
  /** Present while the user delivers the Raft messages. */
  raftHold?: RaftHold;
  /** Set by `election-spread`. */
  electionSpread?: number;
  /** The value of the latest `raft-write`. */
  lastWritten?: number;
  /** Present once the experiment without the commit rule has had an effect. */
  unsafeCommits?: readonly UnsafeCommit[];
}

/** A switched local network: 0.2-0.4 ms one way. */
const DEFAULT_LINK: LinkQuality = {
  cut: false,
  delay: 200,
  jitter: 200,
  loss: 0,
  duplication: 0,
  reordering: 0,
  clogged: false,
};

function isDefaultLink(link: LinkQuality): boolean {
  for (const key of Object.keys(DEFAULT_LINK) as (keyof LinkQuality)[])
    if (link[key] !== DEFAULT_LINK[key]) return false;
  return true;
}

/** First retransmission of lost TCP data; doubles each time (RFC 6298 floor as in Linux). */
const RETRANSMIT: Micros = milliseconds(200);
/** A TCP message lost this often in a row is given up. */
const MAX_RETRANSMITS = 5;
/** The limit on reordering: this many times the link's delay, plus a fixed extra. */
const REORDERING = { delays: 4, extra: milliseconds(20) };
/** The most messages that a clogged link buffers in one direction. */
const CLOG_CAPACITY = 4096;
/** The gap between messages when a clogged link drains. */
const CLOG_SPACING: Micros = 5;
/** Event kinds that do not belong to the daemon: programs in containers have their own timers. */
export const PROGRAM_EVENTS: readonly string[] = ['runtime.timer'];
/** How long a dropped message stays in the list, so that its end can be drawn. */
const DROPPED_DISPLAY_TIME: Micros = seconds(1);

export function initialHardware(): HardwareState {
  return { machines: {}, links: new Map(), inFlight: new Map(), nextMessage: 1, lastArrival: new Map(), stalls: {} };
}

export class Hardware {
  private readonly renewal = new Renewal();
  readonly kernel: Kernel;
  readonly state: HardwareState;
  /** Notifies observers that a message was sent. Its outcome is not known yet. */
  onSent: (envelope: Envelope) => void = () => {};
  /** Called when a message reaches a listening machine. */
  onMessage: (envelope: Envelope) => void = () => {};
  /** Called for the sender, one link delay after a message found nobody listening. */
  onRefused: (envelope: Envelope) => void = () => {};
  /** Called as soon as a message is known to be lost. Real software would not learn this. */
  onDropped: (envelope: Envelope) => void = () => {};
  /** For the page's drawing: a message that is not quiet has left for another host and is expected to arrive. */
  onDeparted: (envelope: Envelope) => void = () => {};
  /** For the page's drawing: such a message has arrived, or is known to be lost. */
  onEnded: (envelope: Envelope) => void = () => {};
  /** For the page's drawing: the receiver of a Raft message has decided on it. */
  onDecided: (arrival: RaftArrival) => void = () => {};
  /** Caches machine names by `ip:port`. Main addresses never change. */
  private readonly hosts = new Map<string, string>();
  private readonly byName = new Map<string, MachineHardware>();
  private readonly byAddress = new Map<string, MachineHardware>();
  private readonly syncHandlers = new Map<string, (machine: string, token: unknown) => void>();

  constructor(kernel: Kernel, state: HardwareState) {
    this.kernel = kernel;
    this.state = state;
    for (const name in state.machines) this.index(state.machines[name]!);
    kernel.on<Envelope>('net.arrive', (envelope) => this.arrive(envelope));
    kernel.on<Envelope>('net.deliver', (envelope) => this.deliver(envelope));
    kernel.on<Envelope>('net.refused', (envelope) => this.refused(envelope));
    kernel.on<number>('net.forget', (id) => state.inFlight.delete(id));
    kernel.on<SyncEvent>('disk.synced', (data) => {
      diskSynced(this.machine(data.machine).disk, data.count);
      // A frozen process is notified when it resumes.
      if (kernel.isFrozen(data.machine)) kernel.schedule(0, 'disk.told', data.machine, data);
      else this.notifySynced(data);
    });
    kernel.on<SyncEvent>('disk.told', (data) => this.notifySynced(data));
  }

  private notifySynced({ machine, handler, token }: SyncEvent): void {
    this.syncHandlers.get(handler)?.(machine, token);
  }

  /** Adds a machine, without power. Throws if the name is taken. */
  addMachine(name: string, address: string, cpus = DEFAULT_CPUS, memoryBytes = DEFAULT_MEMORY_BYTES): MachineHardware {
    if (this.state.machines[name]) throw new Error(`hardware: two machines named ${name}`);
    const machine: MachineHardware = {
      name,
      address,
      power: false,
      downSince: null,
      cable: true,
      silencedBy: 0,
      closedPorts: [],
      listening: false,
      cpus,
      memoryBytes,
      disk: emptyDisk(),
      clock: trueClock(),
    };
    this.state.machines[name] = machine;
    this.index(machine);
    return machine;
  }

  private index(machine: MachineHardware): void {
    this.byName.set(machine.name, machine);
    if (!this.byAddress.has(machine.address)) this.byAddress.set(machine.address, machine);
  }

  machine(name: string): MachineHardware {
    const machine = this.byName.get(name);
    if (!machine) throw new Error(`hardware: no machine ${name}`);
    return machine;
  }

  /** The machine with this main address, or the one that the machine `from` reaches at an extra address. */
  machineAt(address: string, from?: string): MachineHardware | undefined {
    const machine = this.byAddress.get(address);
    return machine || !from ? machine : ownerOfExtraAddress(address, this.machine(from), this.byName.values());
  }

  /** The name of the machine behind `ip:port`, or null. */
  hostAt(endpoint: string, from?: string): string | null {
    let name = this.hosts.get(endpoint);
    if (name === undefined) {
      const address = endpoint.slice(0, endpoint.lastIndexOf(':'));
      name = this.machineAt(address, from)?.name;
      if (name !== undefined && this.byAddress.has(address)) this.hosts.set(endpoint, name);
    }
    return name ?? null;
  }

  /** Stops everything on the machine at once. At most a prefix of the unsynced writes survives. */
  powerOff(name: string): void {
    const machine = this.machine(name);
    machine.power = false;
    machine.listening = false;
    machine.downSince = this.kernel.now;
    const { pending } = machine.disk;
    if (pending.length > 0) {
      const rng = this.kernel.random('power-loss');
      diskLosePower(machine.disk, rng.int(pending.length + 1), rng.float());
    }
    this.endProcesses(name);
  }

  /** Cancels all pending events of the machine, including its disk syncs. */
  endProcesses(name: string): void {
    this.kernel.endIncarnation(name);
    this.kernel.endIncarnation(diskOwner(name));
    this.kernel.thaw(name);
    endConnections(this.state.stalls, name);
  }

  /** Makes all writes durable after a clean process exit. No sync is awaited any more. */
  flush(name: string): void {
    this.kernel.endIncarnation(diskOwner(name));
    diskFlush(this.machine(name).disk);
  }

  /** Erases the disk, or only the keys for which `isLost` returns true. */
  wipeDisk(name: string, isLost: (key: string) => boolean = () => true): void {
    diskWipe(this.machine(name).disk, isLost);
  }

  /** Returns the machine's wall time, which is the true time unless its clock drifts or was set. */
  wallClock(name: string): Micros {
    return wallTime(this.machine(name).clock, this.kernel.now);
  }

  /** Returns the time that the machine uses for its timers. It never jumps. */
  monotonicClock(name: string): Micros {
    return monotonicTime(this.machine(name).clock, this.kernel.now);
  }

  powerOn(name: string): void {
    const machine = this.machine(name);
    machine.power = true;
    machine.downSince = null;
  }

  /**
   * Records the event that made a machine unreachable, or 0 when it is reachable again. Only the trace uses this, to
   * give timeouts on other machines their true cause.
   */
  silence(name: string, event: EventId): void {
    this.machine(name).silencedBy = event;
  }

  /** Returns the event that made two machines unreachable to each other, or 0. */
  silenceBetween(a: string, b: string): EventId {
    return this.state.machines[a]?.silencedBy || this.state.machines[b]?.silencedBy || 0;
  }

  /** Registers the handler that runs when a `sync` with this handler name completes. */
  onSynced(handler: string, run: (machine: string, token: unknown) => void): void {
    this.syncHandlers.set(handler, run);
  }

  /** Makes all writes so far durable; when done (after the disk's time) calls the handler with `token`. Syncs end in order. */
  sync(name: string, handler: string, token: unknown): void {
    const { disk } = this.machine(name);
    const count = disk.pending.length - disk.covered;
    disk.covered += count;
    const data: SyncEvent = { machine: name, count, handler, token };
    const now = this.kernel.now;
    disk.busyUntil = Math.max(disk.busyUntil, now + disk.syncTime);
    this.kernel.schedule(disk.busyUntil - now, 'disk.synced', diskOwner(name), data);
  }

  /** The link from one machine to another as it is now. */
  link(from: string, to: string): LinkQuality {
    const { links } = this.state;
    return links.size === 0 ? DEFAULT_LINK : (links.get(from)?.get(to) ?? DEFAULT_LINK);
  }

  /** Changes one direction of a link. */
  setLink(from: string, to: string, change: Partial<LinkQuality>): void {
    const before = this.link(from, to);
    const changed = { ...before, ...change };
    // Remembers which input has cut or degraded the link, so that the trace can name it, even after a repair.
    changed.cutBy = changed.cut ? (before.cutBy ?? this.kernel.cause) : undefined;
    if (change.cut === undefined && change.clogged !== false) changed.degradedBy = this.kernel.cause;
    const repaired = !changed.cut && (before.cutBy ?? (isDefaultLink(changed) && before.degradedBy));
    if (repaired) for (const name of [from, to]) noteOrigin(this, name, 'links', repaired);
    const { links } = this.state;
    const row = rowOf(links, from).set(to, changed);
    if (isDefaultLink(changed)) row.delete(to);
    if (row.size === 0) links.delete(from);
    const receiver = this.machine(to);
    const { firewall } = receiver;
    // A link that is no longer cut is not cut by the receiver's firewall either.
    if (!changed.cut && firewall?.inputCuts.includes(from))
      receiver.firewall = { ...firewall, inputCuts: firewall.inputCuts.filter((name) => name !== from) };
    if (!changed.clogged) this.release(from, to);
    this.linkChanged(from, to);
  }

  /** Unplugs a machine's cable or plugs it in. */
  plug(name: string, isIn: boolean): void {
    this.machine(name).cable = isIn;
    for (const other in this.state.machines) this.linkChanged(other, name);
  }

  /** Lets persistent connections over a repaired link resume at their next retransmission. */
  private linkChanged(from: string, to: string): void {
    if (!this.isCut(from, to)) restoreLink(this.state.stalls, from, to, this.kernel.now);
  }

  private isCut(from: string, to: string): boolean {
    return !this.machine(to).cable || this.link(from, to).cut;
  }

  /** Resets the links of these machines to the default quality. */
  resetLinks(machines: ReadonlySet<string>): void {
    for (const [from, links] of this.state.links)
      for (const to of links.keys()) if (machines.has(from) || machines.has(to)) this.setLink(from, to, DEFAULT_LINK);
  }

  /** Yields the links that differ from the default, by sender, then receiver. */
  *changedLinks(): Generator<{ from: string; to: string; link: LinkQuality }> {
    for (const [from, links] of this.state.links) for (const [to, link] of links) yield { from, to, link };
  }

  /** Delivers the messages that were queued in a clogged link, in order. */
  private release(from: string, to: string): void {
    let ahead = 0;
    for (const envelope of this.state.inFlight.values()) {
      if (!envelope.waiting || envelope.from !== from || envelope.to !== to) continue;
      envelope.waiting = false;
      if (envelope.quiet) this.state.inFlight.delete(envelope.id);
      const travel = this.link(from, to).delay + ahead++ * CLOG_SPACING;
      envelope.arrives = this.kernel.now + travel;
      if (envelope.protocol === 'tcp') this.noteArrival(envelope);
      this.kernel.schedule(travel, 'net.arrive', 'world', envelope, envelope.cause);
    }
  }

  private noteArrival({ from, to, arrives }: Envelope): void {
    const last = rowOf(this.state.lastArrival, from);
    if ((last.get(to) ?? 0) < arrives) last.set(to, arrives);
  }

  /** Returns true if `to` would answer an ARP request from `from`. */
  answersArp(from: string, to: string): boolean {
    return this.machine(to).power && !this.isCut(from, to) && !this.isCut(to, from);
  }

  /** Why a message would not get through right now, or null. */
  blocked(
    from: string,
    to: string,
    port: number,
    protocol: 'tcp' | 'udp',
    routed?: Routed,
    ipsec?: true,
  ): LinkFailure | null {
    const marks = routed || ipsec ? { routed, ipsec } : NO_MARKS;
    return obstacle(this.machine(from), this.link(from, to), this.machine(to), port, protocol, marks);
  }

  /** True if no fault affects a message to a port of a running daemon, or a reply to the same port of the sender. */
  isHealthyPath(sender: MachineHardware, receiver: MachineHardware, port: number, protocol: 'tcp' | 'udp'): boolean {
    const from = sender.name;
    const to = receiver.name;
    return (
      receiver.listening &&
      sender.clock.rate === 1 &&
      !this.kernel.isFrozen(to) &&
      this.link(from, to) === DEFAULT_LINK &&
      this.link(to, from) === DEFAULT_LINK &&
      !obstacle(sender, DEFAULT_LINK, receiver, port, protocol) &&
      !obstacle(receiver, DEFAULT_LINK, sender, port, protocol)
    );
  }

  /** Sends a message and returns its id. It arrives later, or is dropped if the link is broken. */
  send(channel: Channel, outgoing: Outgoing): number {
    const { kernel } = this;
    const envelope = this.envelope(channel, outgoing);
    const { from, to, port, protocol, departs } = envelope;
    const link = this.link(from, to);
    const rng = kernel.random(channel.randomStream);
    let travel = from === to ? 20 : link.delay + (link.jitter > 0 ? rng.int(link.jitter + 1) : 0);
    // Finds what stops the message: a fault on its way, on the way back if it dials, or a stalled connection.
    let reason =
      obstacle(this.machine(from), link, this.machine(to), port, protocol, envelope) ??
      (channel.dials ? this.blocked(to, from, 0, protocol) : null) ??
      (channel.persistent ? this.stalled(from, to) : null);
    if (reason && channel.persistent) this.noteStall(from, to);
    // On a lossy link, each lost attempt adds a retransmission delay, until the channel gives up.
    if (!reason && from !== to && link.loss > 0) {
      let lost = 0;
      while (lost <= MAX_RETRANSMITS && rng.chance(link.loss)) lost++;
      if (lost > (channel.resends ? MAX_RETRANSMITS : 0)) reason = { code: 'packet-loss' };
      else for (let i = 0; i < lost; i++) travel += RETRANSMIT << i;
    }
    // A reordered message gets an extra delay. Other TCP messages never arrive before an earlier one.
    const canOvertake = protocol === 'udp' || channel.unordered;
    const isOvertaken = canOvertake && from !== to && link.reordering > 0 && rng.chance(link.reordering);
    if (isOvertaken) travel += rng.int(REORDERING.delays * (link.delay + link.jitter) + REORDERING.extra);
    envelope.arrives += travel;
    if (protocol === 'tcp' && !isOvertaken) {
      const last = rowOf(this.state.lastArrival, from);
      envelope.arrives = Math.max(envelope.arrives, (last.get(to) ?? 0) + 1);
      if (!reason && !link.clogged) last.set(to, envelope.arrives);
    }
    // Drops, queues or schedules the message. A datagram may then be duplicated.
    if (reason) this.drop(envelope, reason, departs + Math.round(travel / 2));
    else if (link.clogged && from !== to) this.wait(envelope);
    else kernel.schedule(envelope.arrives - departs, 'net.arrive', 'world', envelope);
    if (!envelope.quiet && from !== to && !reason && !link.clogged) this.onDeparted(envelope);
    if (protocol === 'udp' && from !== to && !reason && link.duplication > 0 && rng.chance(link.duplication)) {
      const duplicate = this.envelope(channel, outgoing);
      duplicate.arrives = envelope.arrives + 1 + rng.int(link.jitter + milliseconds(1));
      if (link.clogged) this.wait(duplicate);
      else kernel.schedule(duplicate.arrives - departs, 'net.arrive', 'world', duplicate);
    }
    return envelope.id;
  }

  /** Returns why a persistent connection is still stalled although its link works, or null. */
  private stalled(from: string, to: string): LinkFailure | null {
    if (!isStalled(this.state.stalls, from, to, this.kernel.now)) return null;
    return { code: 'backoff', from, to };
  }

  /**
   * Data sent into a link that is broken further along is never acknowledged. A sender whose own cable is out notices
   * and retries every half second; a peer without power comes back without the connection and resets it.
   */
  private noteStall(from: string, to: string): void {
    const { stalls, lastArrival } = this.state;
    if (this.machine(from).cable && this.isCut(from, to))
      stall(stalls, from, to, this.kernel.now, lastArrival.get(from)?.get(to) ?? 0);
  }

  /** Creates a message that departs now. The caller adds the transit time. */
  private envelope(channel: Channel, outgoing: Outgoing): Envelope {
    const { state } = this;
    const envelope: Envelope = {
      id: state.nextMessage++,
      from: outgoing.from,
      to: outgoing.to,
      port: outgoing.port,
      protocol: channel.protocol,
      kind: outgoing.kind,
      payload: outgoing.payload,
      departs: this.kernel.now,
      arrives: this.kernel.now,
      cause: this.kernel.cause,
      dropped: null,
      label: outgoing.label ?? NO_LABEL,
      quiet: channel.quiet,
      waiting: false,
    };
    if (outgoing.ipsec) envelope.ipsec = true;
    if (outgoing.routed) envelope.routed = outgoing.routed;
    if (!envelope.quiet) state.inFlight.set(envelope.id, envelope);
    this.onSent(envelope);
    return envelope;
  }

  /** Queues a message in a clogged link, or drops it if the buffers are full. */
  private wait(envelope: Envelope): void {
    const { from, to } = envelope;
    const { inFlight } = this.state;
    let waiting = 0;
    if (inFlight.size >= CLOG_CAPACITY)
      for (const other of inFlight.values()) if (other.waiting && other.from === from && other.to === to) waiting++;
    if (waiting >= CLOG_CAPACITY) return this.drop(envelope, { code: 'link-congested', from, to }, envelope.arrives);
    envelope.waiting = true;
    inFlight.set(envelope.id, envelope);
  }

  /** Makes a message arrive after `delay`, whatever holds it up. */
  pass(envelope: Envelope, delay: Micros = 0): void {
    Object.assign(envelope, { hold: 'passed', waiting: false, arrives: this.kernel.now + delay });
    this.kernel.schedule(delay, 'net.arrive', 'world', envelope, envelope.cause);
  }

  /** Loses a message that is on its way. */
  discard(envelope: Envelope): void {
    envelope.waiting = false;
    this.drop(envelope, { code: 'dropped-by-hand' }, this.kernel.now);
  }

  private arrive(envelope: Envelope): void {
    // The user may have dropped or delivered it since it was scheduled.
    if (!envelope.quiet && (envelope.dropped || !this.state.inFlight.has(envelope.id))) return;
    if (holdBack(this.state, envelope)) return;
    const { from, to, port, protocol } = envelope;
    const receiver = this.machine(to);
    const reason = obstacle(this.machine(from), this.link(from, to), receiver, port, protocol, envelope);
    if (reason) return this.drop(envelope, reason, this.kernel.now);
    if (!envelope.quiet) this.state.inFlight.delete(envelope.id);
    // Copies the map now and then, which saves memory (see `Renewal`).
    if (this.renewal.isDue(this.state.inFlight)) this.state.inFlight = new Map(this.state.inFlight);
    if (from !== to && !envelope.quiet) this.onEnded(envelope);
    // The operating system buffers messages for a frozen process. Packets between containers bypass it.
    if (this.kernel.isFrozen(to) && !envelope.kind.startsWith('packet.'))
      this.kernel.schedule(0, 'net.deliver', to, envelope);
    else this.deliver(envelope, receiver);
  }

  private deliver(envelope: Envelope, receiver = this.machine(envelope.to)): void {
    const { from, to } = envelope;
    if (receiver.listening) this.onMessage(envelope);
    else this.kernel.schedule(this.link(to, from).delay, 'net.refused', from, envelope);
  }

  private refused(envelope: Envelope): void {
    if (this.blocked(envelope.to, envelope.from, 0, 'tcp') === null) this.onRefused(envelope);
  }

  private drop(envelope: Envelope, reasonCode: LinkFailure, at: Micros): void {
    envelope.dropped = { at, reasonCode };
    if (!envelope.quiet) {
      this.kernel.emit('net.dropped', envelope.from, [`machine:${envelope.from}`, `machine:${envelope.to}`], {
        message: envelope.kind,
        to: envelope.to,
        reasonCode,
        fault: faultOfDrop(this, reasonCode, [envelope]),
      });
      this.kernel.schedule(at - this.kernel.now + DROPPED_DISPLAY_TIME, 'net.forget', 'world', envelope.id);
      this.onEnded(envelope);
    }
    this.onDropped(envelope);
  }
}

interface SyncEvent {
  machine: string;
  count: number;
  handler: string;
  token: unknown;
}

/** The disk is not a process of the machine, so neither clock drift nor a paused daemon changes its speed. */
function diskOwner(machine: string): string {
  return `disk:${machine}`;
}

/** Returns one sender's row of a table of pairs, and creates it if it is missing. */
function rowOf<T>(table: Map<string, Map<string, T>>, from: string): Map<string, T> {
  let row = table.get(from);
  if (!row) table.set(from, (row = new Map()));
  return row;
}

const NO_MARKS = {};

/** Why a message would not get over a link right now, or null. */
function obstacle(
  sender: MachineHardware,
  link: LinkQuality,
  receiver: MachineHardware,
  port: number,
  protocol: 'tcp' | 'udp',
  { ipsec, routed }: Pick<Envelope, 'ipsec' | 'routed'> = NO_MARKS,
): LinkFailure | null {
  if (sender === receiver) return null;
  if (!sender.cable) return { code: 'disconnected', node: sender.name };
  if (!receiver.cable) return { code: 'disconnected', node: receiver.name };
  // A cut that comes from the receiver's `INPUT` rule does not stop packets for its containers.
  if (link.cut && !(routed === 'container' && receiver.firewall?.inputCuts.includes(sender.name)))
    return { code: 'link-cut', from: sender.name, to: receiver.name };
  if (!receiver.power) return { code: 'powered-off', node: receiver.name };
  for (const closed of receiver.closedPorts)
    if (closed.port === port && closed.protocol === protocol && !(ipsec && closed.exceptIpsec))
      return { code: 'port-closed', node: receiver.name, port, protocol };
  return routed ? null : inputFailure(sender, receiver, port, protocol, ipsec === true);
}
