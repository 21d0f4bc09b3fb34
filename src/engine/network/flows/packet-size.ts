/**
 * Finds packets that are too large for a host's network card. Small exchanges still work, which makes an MTU mismatch
 * hard to recognise.
 *
 * Simplified: a tunnel's packet is never fragmented and no ICMP error reaches its sender, as on the networks where the
 * mismatch shows. Outside tunnels TCP always finds a size that fits, and so do the swarm's own messages.
 */
import type { DropDetail } from '../../../protocol/hop-rules.ts';
import { PING_SIZE_HEADER } from '../../../protocol/network-call.ts';
import type { MachineHardware } from '../../hardware/hardware.ts';
import { ETHERNET_MTU } from '../../hardware/host-interfaces.ts';
import type { Transport } from '../../runtime/sockets.ts';
import { tunnelBytes } from '../mtu.ts';
import type { PacketContent, Wire } from './flow-state.ts';

/** The IP header plus that of the protocol. TCP's includes timestamps. */
const HEADER_BYTES: Readonly<Record<Transport, number>> = { tcp: 52, udp: 28, icmp: 28 };
const USUAL_PING_BYTES = 56;

/** Returns why the packet does not fit through the link, or null if it does. */
export function oversize(
  protocol: Transport,
  content: PacketContent,
  { encapsulation }: Wire,
  sender: MachineHardware,
  receiver: MachineHardware,
): DropDetail | null {
  if (!encapsulation && protocol === 'tcp') return null;
  const narrowest = mtuOf(receiver) < mtuOf(sender) ? receiver : sender;
  const mtu = mtuOf(narrowest);
  const extra = encapsulation ? tunnelBytes(encapsulation.encrypted !== null) : 0;
  // The sender splits its data into packets that fit its own interface.
  const largest = encapsulation?.mtu ?? mtuOf(sender);
  if (largest + extra <= mtu) return null;
  const bytes = Math.min(HEADER_BYTES[protocol] + dataBytes(protocol, content), largest) + extra;
  if (bytes <= mtu) return null;
  return { code: 'mtu-exceeded', node: narrowest.name, mtu, bytes, network: encapsulation?.network ?? null };
}

function mtuOf({ mtu }: MachineHardware): number {
  return mtu ?? ETHERNET_MTU;
}

function dataBytes(protocol: Transport, content: PacketContent): number {
  if (content.kind === 'push') return content.body.length;
  if (content.kind !== 'question' && content.kind !== 'answer') return 0;
  const { headers, body, bytes } = content.kind === 'question' ? content.payload : content.response;
  if (bytes !== undefined) return bytes.length;
  if (protocol === 'icmp') return Number(headers[PING_SIZE_HEADER] ?? USUAL_PING_BYTES);
  const path = content.kind === 'question' ? content.payload.path : '';
  return Object.entries(headers).reduce(
    (sum, line) => sum + `${line.join(': ')}\r\n`.length,
    path.length + body.length,
  );
}
