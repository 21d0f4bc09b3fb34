/**
 * Keeps the latest messages that have arrived or been lost, so that any moment can be drawn from its state alone.
 * Reading takes nothing away, and a checkpoint restores them. It only observes.
 */
import type { Micros } from '../../protocol/events.ts';
import { KEPT_RAFT_MESSAGES, RAFT_MESSAGE_TYPES, type RaftArrival } from '../../protocol/raft-messages.ts';
import type { MessageView } from '../../protocol/snapshot.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { messageView } from './message-rows.ts';

/** Each group has its own limit, so that routine messages do not push out the rare ones. */
const CAPACITY = {
  raftHeartbeats: KEPT_RAFT_MESSAGES,
  raft: KEPT_RAFT_MESSAGES,
  nodeHeartbeats: 60,
  sessions: 40,
} as const;
type Group = keyof typeof CAPACITY;
const GROUPS = Object.keys(CAPACITY) as Group[];

const raftGroup = (type: string): Group => (type.startsWith('heartbeat') ? 'raftHeartbeats' : 'raft');

const GROUP_OF = new Map<string, Group>([
  ...RAFT_MESSAGE_TYPES.map((type): [string, Group] => [`raft.${type}`, raftGroup(type)]),
  ['dispatcher.heartbeat', 'nodeHeartbeats'],
  ...['ca.request', 'ca.reply', 'dispatcher.session', 'dispatcher.assignments']
    .flatMap((kind) => [kind, `relay.${kind}`])
    .map((kind): [string, Group] => [kind, 'sessions']),
]);

/** Of more hosts than this, only one heartbeat is kept in each interval, with the leg by which it is relayed. */
const SAMPLED = { fromHosts: 24, interval: 300_000, relayedWithin: 500 } as const;

export interface RecentMessagesState {
  /** In the order in which their fates became known. The rows are immutable. */
  rows: Record<Group, MessageView[]>;
  sampledAt: Micros;
}

const emptyGroups = <Item>(): Record<Group, Item[]> => ({
  raftHeartbeats: [],
  raft: [],
  nodeHeartbeats: [],
  sessions: [],
});

export const initialRecentMessages = (): RecentMessagesState => ({ rows: emptyGroups(), sampledAt: 0 });

interface Unread {
  envelope: Envelope;
  arrival: RaftArrival | null;
}

const rowOf = ({ envelope, arrival }: Unread): MessageView =>
  Object.assign(messageView(envelope), arrival && { arrival });

export class RecentMessages {
  private readonly state: RecentMessagesState;
  /** In a fast run most messages are never read, so they become rows only in `settle`. */
  private readonly unread = emptyGroups<Unread>();

  constructor(state: RecentMessagesState) {
    this.state = state;
  }

  note(envelope: Envelope, hosts: number): void {
    const group = GROUP_OF.get(envelope.kind);
    if (!group) return;
    if (group === 'nodeHeartbeats' && hosts > SAMPLED.fromHosts) {
      const age = envelope.departs - this.state.sampledAt;
      if (age >= SAMPLED.interval) this.state.sampledAt = envelope.departs;
      else if (age > SAMPLED.relayedWithin) return;
    }
    const list = this.unread[group];
    if (list.push({ envelope, arrival: null }) > 2 * CAPACITY[group]) list.splice(0, CAPACITY[group]);
  }

  /** The decision may come later than its message: after a health check, or when a frozen process resumes. */
  noteArrival(arrival: RaftArrival): void {
    const { rows } = this.state;
    const group = raftGroup(arrival.type);
    const unread = this.unread[group].findLast(({ envelope }) => envelope.id === arrival.id);
    if (unread) unread.arrival = arrival;
    else rows[group] = rows[group].map((row) => (row.id === arrival.id ? { ...row, arrival } : row));
  }

  /** Brings the state up to date, and returns its rows. */
  settle(): readonly (readonly MessageView[])[] {
    const { rows } = this.state;
    for (const group of GROUPS) {
      const fresh = this.unread[group].splice(0).slice(-CAPACITY[group]);
      if (fresh.length > 0) rows[group] = rows[group].concat(fresh.map(rowOf)).slice(-CAPACITY[group]);
    }
    return Object.values(rows);
  }
}
