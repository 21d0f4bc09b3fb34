/** Reads the recent Raft messages from a snapshot, because the event log has no heartbeats or AppendEntries. */
import type { Micros } from '../../../protocol/events.ts';
import { KEPT_RAFT_MESSAGES } from '../../../protocol/raft-messages.ts';
import type { MessageView, Snapshot } from '../../../protocol/snapshot.ts';
import { endOf } from '../canvas/marks/message-marks.ts';

export const isHeartbeat = ({ kind }: MessageView): boolean => kind.startsWith('raft.heartbeat');

/** In the order in which they were sent. A message that was just lost is in both of the snapshot's lists. */
export function raftMessages(snapshot: Snapshot | null): MessageView[] {
  const all = [...(snapshot?.messages ?? []), ...(snapshot?.recentMessages ?? [])].filter(({ raft }) => raft);
  return [...new Map(all.map((message) => [message.id, message])).values()].sort((a, b) => a.id - b.id);
}

export interface ChartedMessages {
  messages: MessageView[];
  /** The times up to which messages are left out. Null if none is. */
  cutOff: Record<'heartbeats' | 'others', Micros | null>;
}

/** Returns the sequence chart's messages, from when all are kept. Half a broadcast would seem to skip a manager. */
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
