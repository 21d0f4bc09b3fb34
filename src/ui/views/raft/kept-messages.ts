/** Reads the recent Raft messages from a snapshot, because the event log has no heartbeats or AppendEntries. */
import type { Micros } from '../../../protocol/events.ts';
import { KEPT_RAFT_MESSAGES } from '../../../protocol/raft-messages.ts';
import type { MessageView, Snapshot } from '../../../protocol/snapshot.ts';
import { endOf } from '../shared/marks/message-marks.ts';

export const isHeartbeat = ({ kind }: MessageView): boolean => kind.startsWith('raft.heartbeat');

/** Returns the Raft messages in the order of sending, each once: a message that was just lost is in both lists. */
export function raftMessages(snapshot: Snapshot | null): MessageView[] {
  const all = [...(snapshot?.messages ?? []), ...(snapshot?.recentMessages ?? [])].filter(({ raft }) => raft);
  return [...new Map(all.map((message) => [message.id, message])).values()].sort((a, b) => a.id - b.id);
}

export interface ChartedMessages {
  messages: MessageView[];
  /** The times up to which messages are left out. Null if none is. */
  cutOff: Record<'heartbeats' | 'others', Micros | null>;
}

/**
 * Returns the messages for the sequence chart. A snapshot keeps only the latest `KEPT_RAFT_MESSAGES` heartbeats, and as
 * many other messages. Once that limit is reached, those sent by the time the oldest one ended are left out too,
 * because a broadcast that is only partly kept would seem to skip a manager.
 */
export function chartedMessages(snapshot: Snapshot | null): ChartedMessages {
  const cutOffOf = (ofHeartbeats: boolean): Micros | null => {
    const kept = (snapshot?.recentMessages ?? []).filter((one) => one.raft && isHeartbeat(one) === ofHeartbeats);
    return kept.length < KEPT_RAFT_MESSAGES ? null : Math.min(...kept.map(endOf));
  };
  const cutOff = { heartbeats: cutOffOf(true), others: cutOffOf(false) };
  const messages = raftMessages(snapshot).filter(
    (one) => one.isPending || one.departs > (cutOff[isHeartbeat(one) ? 'heartbeats' : 'others'] ?? -1),
  );
  return { messages, cutOff };
}

export const isElectionMessage = ({ kind }: MessageView): boolean => kind.includes('vote');
