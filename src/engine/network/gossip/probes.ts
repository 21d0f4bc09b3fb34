/** SWIM's failure detector. Once a second a node pings one member. Without an ack, it asks others to try. */
import { GOSSIP_PORT } from '../../../protocol/swarm-ports.ts';
import type { Envelope } from '../../hardware/hardware.ts';
import { handleUpdates } from './dissemination.ts';
import { GOSSIP, type GossipMessages, type Member } from './messages.ts';
import { healthyPeer } from './needless-messages.ts';
import type { NetworkDb } from './network-db.ts';
import { pickPeers, shuffle } from './random-peers.ts';
import { reconnect } from './sync.ts';
import { send } from './transport.ts';

export function probeNext(db: NetworkDb): void {
  if (db.state.probePause) {
    db.state.probePause.since = db.kernel.now;
    return;
  }
  db.schedule(GOSSIP.probeInterval, 'gossip.probe', {});
  const { probe } = db.state;
  if (probe) {
    db.state.probe = null;
    db.membership.probeFailed(probe.target);
  }
  reconnect(db);
  const member = db.membership.nextToProbe((names) => shuffle(db, names));
  if (!member || (db.hasNoBroadcasts && healthyPeer(db, member, 'udp')?.hasNoBroadcasts)) return;
  const seq = ++db.state.seq;
  const timer = db.schedule(GOSSIP.probeTimeout, 'gossip.probe-timeout', { seq });
  db.state.probe = { seq, target: member.name, timer };
  ping(db, member, seq, 'udp');
}

function ping(db: NetworkDb, member: Member, seq: number, protocol: 'tcp' | 'udp'): void {
  const updates = db.membership.takeBroadcasts(GOSSIP.updatesPerPacket);
  // A suspect is sent the suspicion, so that it can refute it.
  if (member.state === 'suspect')
    updates.push({
      what: { type: 'suspect', name: member.name, incarnation: member.incarnation, from: db.name },
      cause: db.kernel.cause,
    });
  send(db, member.machine, 'gossip.ping', { seq, target: member.name, updates }, protocol);
}

/** Falls back to indirect pings and TCP after a probe times out. */
export function probeTimedOut(db: NetworkDb, seq: number): void {
  const { probe } = db.state;
  if (probe?.seq !== seq) return;
  const target = db.member(probe.target);
  if (!target) return;
  for (const peer of pickPeers(db, GOSSIP.indirectProbes, undefined, target.name))
    send(db, peer.machine, 'gossip.ping-req', { seq, target: target.name }, 'udp');
  ping(db, target, seq, 'tcp');
}

export function handlePing(db: NetworkDb, envelope: Envelope): void {
  const { seq, target, updates } = envelope.payload as GossipMessages['gossip.ping'];
  // The ping was meant for an earlier incarnation of this daemon.
  if (target !== db.name) return;
  handleUpdates(db, updates);
  const { from, protocol } = envelope;
  // Simplified: memberlist adds broadcasts only to UDP packets. Here TCP pings and acks carry them too, but an ack must
  // not take them past a firewall: the node behind it would refute every suspicion.
  const isFiltered =
    protocol === 'tcp' && db.hardware.blocked(db.machine, from, GOSSIP_PORT, 'udp')?.code === 'port-closed';
  const reply = isFiltered ? [] : db.membership.takeBroadcasts(GOSSIP.updatesPerPacket);
  send(db, from, 'gossip.ack', { seq, updates: reply }, protocol === 'tcp' ? 'tcp-reply' : 'udp');
}

export function handleAck(db: NetworkDb, { seq, updates }: GossipMessages['gossip.ack']): void {
  handleUpdates(db, updates);
  const { probe, forwarded } = db.state;
  const asked = forwarded.get(seq);
  if (asked) {
    forwarded.delete(seq);
    send(db, asked.asker, 'gossip.ack', { seq: asked.seq, updates: [] }, 'udp');
  }
  if (probe?.seq !== seq) return;
  db.kernel.cancel(probe.timer);
  db.state.probe = null;
}

export function handlePingRequest(db: NetworkDb, envelope: Envelope): void {
  const { seq, target } = envelope.payload as GossipMessages['gossip.ping-req'];
  const member = db.member(target);
  if (!member) return;
  const own = ++db.state.seq;
  const { forwarded } = db.state;
  forwarded.set(own, { seq, asker: envelope.from });
  if (forwarded.size > 64) forwarded.delete(forwarded.keys().next().value!);
  ping(db, member, own, 'udp');
}
