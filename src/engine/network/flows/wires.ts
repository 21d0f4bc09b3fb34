/**
 * Carries packets between machines, and between a machine and the outside. Links between machines belong to `Hardware`, so
 * partitions, closed ports and packet loss apply. Lost TCP packets are retransmitted with exponential backoff.
 */

import type { Micros } from '../../../protocol/events.ts';
import type { DropDetail } from '../../../protocol/hop-rules.ts';
import type { DropReason } from '../../../protocol/network-view.ts';
import { type Channel, channel } from '../../hardware/channel.ts';
import type { Envelope, Hardware, Outgoing, Routed } from '../../hardware/hardware.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { FlowFailureReason, PacketDrop } from '../../runtime/sockets.ts';
import type { NodeNetwork } from '../node-network.ts';
import { espSpi } from './esp.ts';
import type { FabricState, Flow, Leg, Transit, Wire } from './flow-state.ts';
import { type HopRecorder, noteDrop } from './hop-recorder.ts';
import { oversize } from './packet-size.ts';
import { EMPTY_HEADER, headerOf, replyPacket } from './packets.ts';
import { scheduleRetransmission } from './retransmission.ts';
import type { StepResult } from './routing.ts';

/** One-way delay between an external client and a machine. */
const OUTSIDE_DELAY: Micros = 300;
/** One-way delay between a machine and a server on the internet. */
const INTERNET_DELAY: Micros = 6_000;
const INTERNET_JITTER: Micros = 900;

const channelsOf = (quiet: boolean): Record<Wire['protocol'] | 'icmp', Channel> => ({
  tcp: channel({ protocol: 'tcp', quiet, randomStream: 'packet-wires' }),
  udp: channel({ protocol: 'udp', quiet, randomStream: 'packet-wires' }),
  icmp: channel({ protocol: 'tcp', quiet, randomStream: 'packet-wires', resends: false }),
});
const DRAWN = channelsOf(false);
const QUIET = channelsOf(true);

export interface WiresHost {
  node(machine: string): NodeNetwork;
  /** Continues a packet that has crossed its wire. */
  advance(transit: number): void;
  failed(flow: Flow, reason: FlowFailureReason): void;
}

export class Wires {
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  private readonly state: FabricState;
  private readonly hops: HopRecorder;
  private readonly host: WiresHost;

  constructor(kernel: Kernel, hardware: Hardware, state: FabricState, hops: HopRecorder, host: WiresHost) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.state = state;
    this.hops = hops;
    this.host = host;
  }

  transmit(flow: Flow, transit: Transit, wire: Wire): StepResult {
    if (wire.from === '' || wire.to === '') {
      const delay =
        flow.origin.kind === 'outside'
          ? OUTSIDE_DELAY
          : INTERNET_DELAY + this.kernel.random('packets').int(INTERNET_JITTER);
      this.kernel.schedule(delay, 'flow.outside', 'world', transit.id, transit.cause);
      return 'wait';
    }
    const sender = this.hardware.machine(wire.from);
    const receiver = this.hardware.machine(wire.to);
    const tooLarge = oversize(flow.target.protocol, transit.content, wire, sender, receiver);
    if (tooLarge) {
      this.lost(flow, transit, wire, 'too large', tooLarge);
      return 'wait';
    }
    // The ID must be stored first, because a broken link drops the message synchronously.
    transit.message = this.hardware.state.nextMessage;
    const { from, to, port, protocol, encapsulation } = wire;
    const outgoing: Outgoing = {
      from,
      to,
      port,
      kind: encapsulation ? 'packet.vxlan' : protocol === 'tcp' ? 'packet.tcp' : 'packet.udp',
      payload: transit.id,
      ipsec: encapsulation?.encrypted ? true : undefined,
      routed: encapsulation ? undefined : this.recipient(flow, transit.way, wire),
      label: flow.traced ? { note: noteOf(flow, transit) } : undefined,
    };
    const channels = flow.traced ? DRAWN : QUIET;
    const transport = flow.target.protocol === 'icmp' && !encapsulation ? 'icmp' : protocol;
    this.kernel.because(transit.cause, () => this.hardware.send(channels[transport], outgoing));
    return 'wait';
  }

  private recipient({ origin }: Flow, way: Transit['way'], { to, port, protocol }: Wire): Routed {
    const node = this.host.node(to);
    const isForwarded =
      way === 'out'
        ? node.hostPorts.isForwarded(port, protocol)
        : origin.kind === 'container' && !node.sandboxOf(origin.container)?.host;
    return isForwarded ? 'container' : 'host';
  }

  /** Handles a packet that has crossed a link between machines. */
  receive(envelope: Envelope): void {
    const transit = this.transitOf(envelope);
    if (transit) this.crossed(transit);
  }

  /**
   * Returns the packet that a message carries. Ignores duplicates made by a link, because the packet may have moved on.
   * Simplified: a duplicate ends at the far end of its link and never replaces a lost packet.
   */
  private transitOf({ id, payload }: Envelope): Transit | undefined {
    const transit = this.state.transits.get(payload as number);
    return transit?.message === id ? transit : undefined;
  }

  private crossed(transit: Transit): void {
    if (!this.isDecrypted(transit)) return;
    if (!transit.path) {
      transit.attempts = 0;
      transit.at += transit.way === 'out' ? 1 : -1;
    }
    this.host.advance(transit.id);
  }

  /** Returns false and drops an encrypted packet if the receiver lacks its key, because it missed key rotations. */
  private isDecrypted(transit: Transit): boolean {
    const flow = this.state.flows.get(transit.flow);
    if (!flow || !legOf(flow, transit)?.wire?.encapsulation?.encrypted) return true;
    const wire = this.wireOf(flow, transit);
    const key = wire.encapsulation?.encrypted?.key;
    if (key === undefined || this.host.node(wire.to).canDecrypt(key)) return true;
    const keys = this.host.node(wire.to).state.keys.filter(({ subsystem }) => subsystem === 'networking:ipsec');
    const known = keys.map(({ lamportTime }) => lamportTime);
    this.lost(flow, transit, wire, 'not decrypted', { code: 'key-mismatch', from: wire.from, to: wire.to, key, known });
    return false;
  }

  /** No link to the outside is simulated, so only the machine's own state decides whether the packet gets through. */
  crossedOutside(id: number): void {
    const transit = this.state.transits.get(id);
    const flow = transit && this.state.flows.get(transit.flow);
    if (!transit || !flow) return;
    const wire = this.wireOf(flow, transit);
    const machine = this.hardware.machine(wire.from || wire.to);
    const closed =
      wire.from === '' &&
      machine.closedPorts.some(({ port, protocol }) => port === wire.port && protocol === wire.protocol);
    if (!machine.power) this.lost(flow, transit, wire, 'node unreachable', { code: 'powered-off', node: machine.name });
    else if (!machine.cable)
      this.lost(flow, transit, wire, 'node unreachable', { code: 'disconnected', node: machine.name });
    else if (closed)
      this.lost(flow, transit, wire, 'port closed', {
        code: 'port-closed',
        node: machine.name,
        port: wire.port,
        protocol: wire.protocol,
      });
    else if (wire.from === '' && transit.way === 'out' && !machine.listening)
      this.refuseWithoutDaemon(flow, transit, machine.name);
    else this.crossed(transit);
  }

  /** Handles a packet for a machine whose daemon is down and which therefore has no NAT or VXLAN rules. */
  refused(envelope: Envelope): void {
    const transit = this.transitOf(envelope);
    const flow = transit && this.state.flows.get(transit.flow);
    if (!transit || !flow) return;
    const wire = this.wireOf(flow, transit);
    if (wire.encapsulation)
      this.lost(flow, transit, wire, 'network not here', { code: 'daemon-down', node: envelope.to });
    else this.refuseWithoutDaemon(flow, transit, envelope.to);
  }

  private refuseWithoutDaemon(flow: Flow, transit: Transit, machine: string): void {
    const detail: DropDetail = { code: 'daemon-down', node: machine };
    noteDrop(flow, machine, 'eth0', 'connection refused', detail);
    const arrived = transit.path ? headerOf(transit.path.packet) : EMPTY_HEADER;
    if (flow.recorded && transit.way === 'out')
      this.hops.record(flow, transit, machine, arrived, arrived, {
        room: 'eth0',
        rule: { code: 'node-not-listening' },
        result: 'dropped',
        reason: 'connection refused',
        detail,
      });
    this.host.failed(flow, 'connection refused');
  }

  dropped(envelope: Envelope): void {
    if (!envelope.kind.startsWith('packet.')) return;
    const transit = this.transitOf(envelope);
    const flow = transit && this.state.flows.get(transit.flow);
    if (!transit || !flow) return;
    const detail = envelope.dropped!.reasonCode;
    this.lost(flow, transit, this.wireOf(flow, transit), reasonOf(detail), detail);
  }

  /** Returns where a packet over this wire, or its reply, would certainly be lost now. */
  obstacleOn(flow: Flow, wire: Wire): PacketDrop | null {
    if (wire.from === '' || wire.to === '') return null;
    for (const way of ['out', 'back'] as const) {
      const there = way === 'out' ? wire : reversed(wire);
      const { from, to, port, protocol, encapsulation } = there;
      const routed = encapsulation ? undefined : this.recipient(flow, way, there);
      const { clogged, loss } = this.hardware.link(from, to);
      let detailCode: DropDetail | null = this.hardware.blocked(
        from,
        to,
        port,
        protocol,
        routed,
        encapsulation?.encrypted ? true : undefined,
      );
      if (clogged) detailCode ??= { code: 'link-congested', from, to };
      if (loss >= 1) detailCode ??= { code: 'packet-loss' };
      if (detailCode) return { machine: from, room: 'wire', reason: reasonOf(detailCode), detailCode };
    }
    return null;
  }

  /** Returns true if the machine that would repeat this packet has lost its power. */
  isSenderOff(flow: Flow, transit: Transit): boolean {
    const { from } = this.wireOf(flow, transit);
    return from !== '' && !this.hardware.machine(from).power;
  }

  /** Records a lost packet and, for TCP, schedules its retransmission. */
  private lost(flow: Flow, transit: Transit, wire: Wire, reason: DropReason, detail: DropDetail): void {
    noteDrop(flow, wire.from || wire.to, 'wire', reason, detail);
    const legAt = legOf(flow, transit);
    const outside = flow.origin.kind === 'outside' ? 'client' : 'internet';
    if (flow.recorded) {
      const packet = legAt ? headerOf(transit.way === 'out' ? legAt.after : replyPacket(legAt.after)) : EMPTY_HEADER;
      this.hops.record(flow, transit, wire.from || wire.to, packet, packet, {
        room: 'wire',
        rule: { code: 'lost', from: wire.from, to: wire.to, outside, detail },
        result: 'dropped',
        reason,
        detail,
        ...(wire.encapsulation && { encapsulation: wire.encapsulation }),
      });
    }
    if (!scheduleRetransmission(this.kernel, flow, transit)) this.state.transits.delete(transit.id);
  }

  sendAgain(flow: Flow, transit: Transit): void {
    const wire = this.wireOf(flow, transit);
    const leg = legOf(flow, transit);
    if (flow.recorded && leg) {
      const packet = headerOf(transit.way === 'out' ? leg.after : replyPacket(leg.after));
      this.hops.record(flow, transit, wire.from || wire.to, packet, packet, {
        room: 'wire',
        rule: { code: 'retransmit', attempt: transit.attempts + 1 },
      });
    }
    this.transmit(flow, transit, wire);
  }

  private wireOf(flow: Flow, transit: Transit): Wire {
    const { wire } = legOf(flow, transit) ?? {};
    if (!wire) throw new Error(`network: packet ${transit.id} of flow ${flow.id} is on no wire`);
    return this.directed(wire, transit.way);
  }

  /** Returns the wire in the packet's direction. Encrypted traffic uses the sender's current key. */
  directed(wire: Wire, way: Transit['way']): Wire {
    const there = way === 'out' ? wire : reversed(wire);
    const { encapsulation, from } = there;
    if (!encapsulation?.encrypted) return there;
    const key = this.host.node(from).espKey;
    const spi = espSpi(encapsulation.outerSrc, key, encapsulation.outerDst);
    return { ...there, encapsulation: { ...encapsulation, encrypted: { spi, key } } };
  }
}

function reasonOf({ code }: DropDetail): DropReason {
  if (code === 'port-closed' || code === 'firewall') return 'port closed';
  return code === 'packet-loss' ? 'lost on the way' : 'node unreachable';
}

/** Returns the leg that a packet is on. The first packet is always on the newest. */
function legOf({ legs }: Flow, { path, at }: Transit): Leg | undefined {
  return legs[path ? legs.length - 1 : at];
}

/** Returns the wire for replies. Replies pass closed ports, but a tunnel uses its own port in both directions. */
function reversed({ from, to, encapsulation, protocol }: Wire): Wire {
  const back = encapsulation && {
    vni: encapsulation.vni,
    network: encapsulation.network,
    outerSrc: encapsulation.outerDst,
    outerDst: encapsulation.outerSrc,
    port: encapsulation.port,
    mtu: encapsulation.mtu,
    encrypted: encapsulation.encrypted,
  };
  return { from: to, to: from, port: encapsulation?.port ?? 0, protocol, encapsulation: back };
}

function noteOf(flow: Flow, transit: Transit): string {
  const { content, way } = transit;
  if (content.kind === 'question') return `${content.payload.method} ${content.payload.path}`.trim() || 'request';
  return way === 'back' && content.kind === 'answer' ? `answer to ${flow.target.host}` : content.kind;
}
