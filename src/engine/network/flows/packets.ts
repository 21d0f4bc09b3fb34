/** Creates packets and reads their headers. */
import type { EventId } from '../../../protocol/events.ts';
import type { FlowView, PacketHeader } from '../../../protocol/network-view.ts';
import {
  endText,
  type FabricState,
  type Flow,
  type Packet,
  type PacketContent,
  type Path,
  type Transit,
} from './flow-state.ts';

/** Puts a new packet in flight. With a `path` it is routed; without one it follows the legs of its flow. */
export function startTransit(
  state: FabricState,
  cause: EventId,
  flow: Flow,
  way: Transit['way'],
  content: PacketContent,
  path: Path | null,
): Transit {
  const at = way === 'out' ? 0 : flow.legs.length - 1;
  const id = state.nextTransit++;
  const transit: Transit = {
    id,
    flow: flow.id,
    way,
    path,
    at,
    content,
    cause: path ? flow.event : cause,
    attempts: 0,
    message: null,
  };
  state.transits.set(id, transit);
  return transit;
}

/** Returns the initial path to `address`, which is empty until the name is resolved. */
export function pathFrom(flow: Flow, stage: 'resolve' | 'leave', address: string): Path {
  const { protocol, port } = flow.target;
  const packet = { protocol, src: '', srcPort: 0, dst: address, dstPort: port };
  return {
    stage,
    machine: originMachine(flow) ?? '',
    packet,
    network: null,
    service: null,
    mesh: false,
    container: null,
  };
}

/** Rewrites the source of the packet on a path, and returns the packet as it was. */
export function setSource(path: Path, src: string, srcPort = path.packet.srcPort): Packet {
  const { packet } = path;
  path.packet = { protocol: packet.protocol, src, srcPort, dst: packet.dst, dstPort: packet.dstPort };
  return packet;
}

/** Rewrites the destination of the packet on a path, and returns the packet as it was. */
export function setDestination(path: Path, dst: string, dstPort = path.packet.dstPort): Packet {
  const { packet } = path;
  path.packet = { protocol: packet.protocol, src: packet.src, srcPort: packet.srcPort, dst, dstPort };
  return packet;
}

export function originMachine(flow: Flow): string | undefined {
  return flow.origin.kind === 'outside' ? undefined : flow.origin.machine;
}

export function headerOf({ protocol, src, srcPort, dst, dstPort }: Packet): PacketHeader {
  return { protocol, src: endText(protocol, src, srcPort), dst: endText(protocol, dst, dstPort) };
}

/** Swaps source and destination, giving the header of the reply at the same hop. */
export function replyPacket({ protocol, src, srcPort, dst, dstPort }: Packet): Packet {
  return { protocol, src: dst, srcPort: dstPort, dst: src, dstPort: srcPort };
}

export const EMPTY_HEADER: PacketHeader = { protocol: 'tcp', src: '', dst: '' };

export function viewOf(
  { id, origin, target, within, openedAt, state, hops, serverError, isBadAnswer, lines }: Flow,
  outcome: string,
): FlowView {
  return {
    id,
    origin,
    target,
    within,
    openedAt,
    state,
    hops,
    outcome,
    ...(serverError && { serverError }),
    ...(isBadAnswer && { isBadAnswer }),
    ...(lines && { lines }),
  };
}
