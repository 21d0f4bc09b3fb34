/** Reads from a request's hops how far its first packet came through the VXLAN tunnel. */

import type { Route } from '../../../diagnosis/requests/route.ts';
import type { Encapsulation, Hop } from '../../../protocol/network-view.ts';

export interface Crossing {
  outer: Encapsulation;
  /** The hops on the sender, on the wire and on the receiver. The packet has not reached a place that has none. */
  wrap: Hop[];
  wire: Hop[];
  unwrap: Hop[];
  /**
   * The first packet is `lost` on the wire, or `blocked` at its far end. After it has crossed, the wire can still drop the `reply` or a
   * `later` packet.
   */
  loss: 'lost' | 'blocked' | 'reply' | 'later' | null;
}

export function crossingOf({ attempt, tunnel, drop }: Route): Crossing | null {
  if (!tunnel?.encapsulation) return null;
  const rest = attempt.slice(attempt.indexOf(tunnel));
  const devices = rest.filter(({ room }) => room === 'vxlan' || room === 'bridge');
  const unwrap = devices.filter(({ machine }) => machine !== tunnel.machine);
  return {
    outer: tunnel.encapsulation,
    wrap: devices.filter(({ machine }) => machine === tunnel.machine),
    wire: rest.filter(({ room }) => room === 'wire'),
    unwrap,
    loss: drop?.hop.room === 'wire' && drop.hop.encapsulation ? lossAt(drop.hop, unwrap.length > 0) : null,
  };
}

function lossAt({ way, reason }: Hop, hasCrossed: boolean): Crossing['loss'] {
  if (way === 'back') return 'reply';
  if (hasCrossed) return 'later';
  return reason === 'port closed' || reason === 'not decrypted' || reason === 'network not here' ? 'blocked' : 'lost';
}
