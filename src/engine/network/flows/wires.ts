/**
 * Carries packets between machines, and between a machine and the outside. Links between machines belong to `Hardware`, so
 * partitions, closed ports and packet loss apply. Lost TCP packets are retransmitted with exponential backoff.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { DropDetail } from '../../../protocol/hop-rules.ts';
import type { DropReason } from '../../../protocol/network-view.ts';
import { channel } from '../../hardware/channel.ts';
import type { Envelope, Hardware } from '../../hardware/hardware.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { FlowFailureReason } from '../../runtime/programs/sockets.ts';
import type { NodeNetwork } from '../node-network.ts';
import { espSpi } from './esp.ts';
import type { FabricState, Flow, Walk, Wire } from './flow-state.ts';
import { type HopRecorder, noteDrop } from './hop-recorder.ts';
import { EMPTY, header, turned } from './packets.ts';
import type { Go } from './routing.ts';

/** One-way delay between an external client and a machine. */
const OUTSIDE_DELAY: Micros = 300;
/** One-way delay between a machine and a server on the internet. */
const INTERNET_DELAY: Micros = 6_000;
const INTERNET_JITTER: Micros = 900;
/** Retransmission timeout for a connection's first packet (RFC 6298). Later packets use `RETRANSMIT`. */
const SYN_RETRANSMIT: Micros = 1_000_000;
const RETRANSMIT: Micros = 200_000;
const MAX_ATTEMPTS = 7;

export interface WiresHost {
  node(machine: string): NodeNetwork;
  /** Continues a packet that has crossed its wire. */
  goOn(walk: number): void;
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

  transmit(flow: Flow, walk: Walk, wire: Wire): Go {
    if (wire.from === '' || wire.to === '') {
      const delay =
        flow.origin.kind === 'outside'
          ? OUTSIDE_DELAY
          : INTERNET_DELAY + this.kernel.random('packets').int(INTERNET_JITTER);
      this.kernel.schedule(delay, 'flow.outside', 'world', walk.id, walk.cause);
      return 'wait';
    }
    // The ID must be stored first, because a broken link drops the message synchronously.
    walk.message = this.hardware.state.nextMessage;
    this.kernel.because(walk.cause, () =>
      this.hardware.send(channel({ protocol: wire.protocol, quiet: !flow.traced, randomStream: 'packet-wires' }), {
        from: wire.from,
        to: wire.to,
        port: wire.port,
        kind: wire.encapsulation ? 'packet.vxlan' : `packet.${wire.protocol}`,
        payload: walk.id,
        label: { note: noteOf(flow, walk) },
      }),
    );
    return 'wait';
  }

  /** Handles a packet that has crossed a link between machines. */
  receive(envelope: Envelope): void {
    const walk = this.walkOf(envelope);
    if (walk) this.crossed(walk.id);
  }

  /**
   * Returns the packet that a message carries. Ignores duplicates made by a link, because the packet may have moved on.
   * Simplified: a duplicate ends at the far end of its link and never replaces a lost packet.
   */
  private walkOf({ id, payload }: Envelope): Walk | undefined {
    const walk = this.state.walks.get(payload as number);
    return walk?.message === id ? walk : undefined;
  }

  private crossed(id: number): void {
    const walk = this.state.walks.get(id);
    if (!walk || !this.isDecrypted(walk)) return;
    walk.attempts = 0;
    if (!walk.path) walk.at += walk.way === 'out' ? 1 : -1;
    this.host.goOn(id);
  }

  /** Returns false and drops an encrypted packet if the receiver lacks its key, because it missed key rotations. */
  private isDecrypted(walk: Walk): boolean {
    const flow = this.state.flows.get(walk.flow);
    const wire = flow && this.wireOf(flow, walk);
    const key = wire?.encapsulation?.encrypted?.key;
    if (!flow || !wire || key === undefined || this.host.node(wire.to).canDecrypt(key)) return true;
    const keys = this.host.node(wire.to).state.keys.filter(({ subsystem }) => subsystem === 'networking:ipsec');
    const known = keys.map(({ lamportTime }) => lamportTime);
    this.lost(flow, walk, wire, 'not decrypted', { code: 'key-mismatch', from: wire.from, to: wire.to, key, known });
    return false;
  }

  /** No link to the outside is simulated, so only the machine's own state decides whether the packet gets through. */
  crossedOutside(id: number): void {
    const walk = this.state.walks.get(id);
    const flow = walk && this.state.flows.get(walk.flow);
    if (!walk || !flow) return;
    const wire = this.wireOf(flow, walk);
    const machine = this.hardware.machine(wire.from || wire.to);
    const closed =
      wire.from === '' &&
      machine.closedPorts.some(({ port, protocol }) => port === wire.port && protocol === wire.protocol);
    if (!machine.power) this.lost(flow, walk, wire, 'node unreachable', { code: 'powered-off', node: machine.name });
    else if (!machine.cable)
      this.lost(flow, walk, wire, 'node unreachable', { code: 'disconnected', node: machine.name });
    else if (closed)
      this.lost(flow, walk, wire, 'port closed', {
        code: 'port-closed',
        node: machine.name,
        port: wire.port,
        protocol: wire.protocol,
      });
    else if (wire.from === '' && walk.way === 'out' && !machine.listening) this.unheard(flow, walk, machine.name);
    else this.crossed(id);
  }

  /** Handles a packet for a machine whose daemon is down and which therefore has no NAT or VXLAN rules. */
  refused(envelope: Envelope): void {
    const walk = this.walkOf(envelope);
    const flow = walk && this.state.flows.get(walk.flow);
    if (!walk || !flow) return;
    const wire = this.wireOf(flow, walk);
    if (wire.encapsulation) this.lost(flow, walk, wire, 'network not here', { code: 'daemon-down', node: envelope.to });
    else this.unheard(flow, walk, envelope.to);
  }

  private unheard(flow: Flow, walk: Walk, machine: string): void {
    const detail: DropDetail = { code: 'daemon-down', node: machine };
    noteDrop(flow, machine, 'eth0', 'connection refused', detail);
    const arrived = walk.path ? header(walk.path.packet) : EMPTY;
    if (flow.recorded && walk.way === 'out')
      this.hops.record(flow, walk, machine, arrived, arrived, {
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
    const walk = this.walkOf(envelope);
    const flow = walk && this.state.flows.get(walk.flow);
    if (!walk || !flow) return;
    const detail = envelope.dropped!.reasonCode;
    const reason: DropReason =
      detail.code === 'port-closed'
        ? 'port closed'
        : detail.code === 'packet-loss'
          ? 'lost on the way'
          : 'node unreachable';
    this.lost(flow, walk, this.wireOf(flow, walk), reason, detail);
  }

  /** Records a lost packet and, for TCP, schedules its retransmission. */
  private lost(flow: Flow, walk: Walk, wire: Wire, reason: DropReason, detail: DropDetail): void {
    noteDrop(flow, wire.from || wire.to, 'wire', reason, detail);
    const legAt = walk.path ? flow.legs.at(-1) : flow.legs[walk.at];
    const outside = flow.origin.kind === 'outside' ? 'client' : 'internet';
    if (flow.recorded) {
      const packet = legAt ? header(walk.way === 'out' ? legAt.after : turned(legAt.after)) : EMPTY;
      this.hops.record(flow, walk, wire.from || wire.to, packet, packet, {
        room: 'wire',
        rule: { code: 'lost', from: wire.from, to: wire.to, outside, detail },
        result: 'dropped',
        reason,
        detail,
        ...(wire.encapsulation && { encapsulation: wire.encapsulation }),
      });
    }
    if (flow.target.protocol !== 'tcp' || ++walk.attempts >= MAX_ATTEMPTS) {
      this.state.walks.delete(walk.id);
      return;
    }
    const base = walk.path ? SYN_RETRANSMIT : RETRANSMIT;
    this.kernel.schedule(base * 2 ** (walk.attempts - 1), 'flow.again', 'world', walk.id, walk.cause);
  }

  sendAgain(id: number): void {
    const walk = this.state.walks.get(id);
    const flow = walk && this.state.flows.get(walk.flow);
    if (!walk || !flow) {
      this.state.walks.delete(id);
      return;
    }
    const wire = this.wireOf(flow, walk);
    const leg = walk.path ? flow.legs.at(-1) : flow.legs[walk.at];
    if (flow.recorded && leg) {
      const packet = header(walk.way === 'out' ? leg.after : turned(leg.after));
      this.hops.record(flow, walk, wire.from || wire.to, packet, packet, {
        room: 'wire',
        rule: { code: 'retransmit', attempt: walk.attempts + 1 },
      });
    }
    this.transmit(flow, walk, wire);
  }

  private wireOf(flow: Flow, walk: Walk): Wire {
    const { wire } = (walk.path ? flow.legs.at(-1) : flow.legs[walk.at]) ?? {};
    if (!wire) throw new Error(`network: packet ${walk.id} of flow ${flow.id} is on no wire`);
    return this.onWay(wire, walk.way);
  }

  /** Returns the wire in the packet's direction. Encrypted traffic uses the sender's current key. */
  onWay(wire: Wire, way: Walk['way']): Wire {
    const there = way === 'out' ? wire : reversed(wire);
    const { encapsulation, from } = there;
    if (!encapsulation?.encrypted) return there;
    const key = this.host.node(from).espKey;
    const spi = espSpi(encapsulation.outerSrc, key, encapsulation.outerDst);
    return { ...there, encapsulation: { ...encapsulation, encrypted: { spi, key } } };
  }
}

/** Returns the wire for replies. Replies pass closed ports, but a tunnel uses its own port in both directions. */
function reversed({ from, to, encapsulation, protocol }: Wire): Wire {
  const back = encapsulation && {
    ...encapsulation,
    outerSrc: encapsulation.outerDst,
    outerDst: encapsulation.outerSrc,
  };
  return { from: to, to: from, port: encapsulation?.port ?? 0, protocol, encapsulation: back };
}

function noteOf(flow: Flow, walk: Walk): string {
  const { cargo, way } = walk;
  if (cargo.kind === 'question') return `${cargo.payload.method} ${cargo.payload.path}`.trim() || 'request';
  return way === 'back' && cargo.kind === 'answer' ? `answer to ${flow.target.host}` : cargo.kind;
}
