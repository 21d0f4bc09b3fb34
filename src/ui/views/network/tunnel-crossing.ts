/**
 * Reads from a packet's hops how far it got through the VXLAN tunnel between two nodes: it is wrapped in an outer
 * packet on the sender (`wrap`), crosses the nodes' network (`wire`), and is unpacked on the receiver (`unwrap`).
 */
import type { Encapsulation, Hop, PacketHeader } from '../../../protocol/network-view.ts';

export const TUNNEL_PARTS = ['wrap', 'wire', 'unwrap'] as const;

export interface TunnelCrossing {
  outer: Encapsulation;
  inner: PacketHeader;
  reached: (typeof TUNNEL_PARTS)[number];
  /**
   * The packet is `lost` on the wire, or `blocked` at its far end. After it has crossed, the wire can still drop the
   * `reply` or a `later` packet.
   */
  loss: 'lost' | 'blocked' | 'reply' | 'later' | null;
}

/** Returns null without a tunnel. `hasArrived` says that the packet arrived, even if its last hops are missing. */
export function tunnelCrossingOf(
  hops: readonly Hop[],
  drop: Hop | undefined,
  hasArrived: boolean,
): TunnelCrossing | null {
  const tunnel = hops.find(({ encapsulation }) => encapsulation);
  if (!tunnel?.encapsulation) return null;
  const hopsFromTunnel = hops.slice(hops.indexOf(tunnel));
  const hasCrossed =
    hasArrived || hopsFromTunnel.some(({ room, machine }) => room !== 'wire' && machine !== tunnel.machine);
  return {
    outer: tunnel.encapsulation,
    inner: tunnel.after,
    reached: hasCrossed ? 'unwrap' : hopsFromTunnel.some(({ room }) => room === 'wire') ? 'wire' : 'wrap',
    loss: drop?.room === 'wire' && drop.encapsulation ? lossAt(drop, hasCrossed) : null,
  };
}

function lossAt({ way, reason }: Hop, hasCrossed: boolean): TunnelCrossing['loss'] {
  if (hasCrossed) return way === 'back' ? 'reply' : 'later';
  return reason === 'port closed' || reason === 'not decrypted' || reason === 'network not here' ? 'blocked' : 'lost';
}
