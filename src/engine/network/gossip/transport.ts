/** Sends gossip on port 7946. Packets carry the tag of their encryption key, and a node without that key drops them. */
import { GOSSIP_PORT } from '../../../protocol/swarm-ports.ts';
import { channel } from '../../hardware/channel.ts';
import type { Envelope } from '../../hardware/hardware.ts';
import type { GossipKind, GossipMessages } from './messages.ts';
import type { NetworkDb } from './network-db.ts';

const PACKETS = channel({ protocol: 'udp', quiet: true, randomStream: 'gossip-wires' });
const STREAMS = channel({ quiet: true, randomStream: 'gossip-wires' });

/**
 * Takes ownership of `payload` and writes the key tag into it, because a copy would cost more than the rest of the
 * send. A `tcp-reply` returns on the caller's connection, which a rule for port 7946 does not match.
 */
export function send<K extends GossipKind>(
  db: NetworkDb,
  to: string,
  kind: K,
  payload: GossipMessages[K] & { key?: number },
  transport: 'tcp' | 'tcp-reply' | 'udp',
): void {
  if (db.state.primaryKey !== 0) payload.key = db.state.primaryKey;
  db.hardware.send(transport === 'udp' ? PACKETS : STREAMS, {
    from: db.machine,
    to,
    port: transport === 'tcp-reply' ? 0 : GOSSIP_PORT,
    kind,
    payload,
  });
}

/** `memberlist: security.go decryptPayload`: "No installed keys could decrypt the message". */
export function canRead(db: NetworkDb, { from, payload }: Envelope): boolean {
  const { key } = payload as { key?: number };
  const { keyring, unreadable } = db.state;
  if (key === undefined || canDecrypt(db, key)) return true;
  if (!unreadable.has(`${from} ${key}`)) {
    unreadable.add(`${from} ${key}`);
    const objects: `machine:${string}`[] = [`machine:${db.machine}`, `machine:${from}`];
    db.kernel.emit('gossip.unreadable', db.machine, objects, { from, key, keyring });
  }
  return false;
}

export function canDecrypt(db: NetworkDb, key: number): boolean {
  const { keyring } = db.state;
  return key === 0 || keyring.length === 0 || keyring.includes(key);
}
