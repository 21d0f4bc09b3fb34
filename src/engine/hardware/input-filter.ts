/**
 * Applies a host's `INPUT` chain to the swarm's own messages and to VXLAN.
 *
 * Simplified: every request counts as a new connection, so a rule also ends the sessions that a real host would keep as
 * ESTABLISHED. `REJECT` acts like `DROP`. Raft's messages need no replies to pass.
 */
import { blockOf, type FilteredPacket } from '../../docker/firewall.ts';
import type { LinkFailure } from '../../protocol/reasons.ts';
import type { MachineHardware } from './hardware.ts';

/** Stands for a client's ephemeral port, which messages do not record. */
export const CLIENT_PORT = 49_152;

/** Describes a message as the receiver's firewall sees it. Port 0 marks a reply. */
export const incomingPacket = (src: string, dst: string, port: number, protocol: 'tcp' | 'udp'): FilteredPacket => ({
  protocol,
  src,
  srcPort: CLIENT_PORT,
  dst,
  dstPort: port || CLIENT_PORT,
  in: 'eth0',
  isReply: port === 0,
});

/** Returns why the receiver's firewall stops a message, or null if it passes. */
export function inputFailure(
  sender: MachineHardware,
  { name: node, address: dst, firewall }: MachineHardware,
  port: number,
  protocol: 'tcp' | 'udp',
  ipsec: boolean,
): LinkFailure | null {
  if (!firewall) return null;
  const packet = incomingPacket(sender.address, dst, port, protocol);
  // An encrypted packet passes the chain twice: as ESP, then decrypted.
  if (ipsec && blockOf(firewall, 'INPUT', { ...packet, protocol: 'esp' }))
    return { code: 'firewall', node, traffic: 'esp' };
  if (!blockOf(firewall, 'INPUT', { ...packet, ipsec })) return null;
  return port === 0 ? { code: 'firewall', node, traffic: 'replies' } : { code: 'port-closed', node, port, protocol };
}
