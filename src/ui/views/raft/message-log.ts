/**
 * Remembers the Raft messages of the snapshots that the page has received. The trace has no event for a heartbeat or an
 * AppendEntries, so the sequence chart takes those from here.
 * Simplified: a snapshot carries only the newest hundred messages, so at high speed the log is a sample.
 */
import type { MessageView } from '../../../protocol/snapshot.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';

const messageTypes = [
  'vote-request',
  'vote-reply',
  'pre-vote-request',
  'pre-vote-reply',
  'append',
  'append-reply',
  'heartbeat',
  'heartbeat-reply',
  'snapshot',
  'timeout-now',
] as const;

export type MessageType = (typeof messageTypes)[number];

const typesByKind = new Map(messageTypes.map((type) => [`raft.${type}`, type]));

/** Returns undefined for a message that is not part of the Raft protocol. */
export const messageType = (kind: string): MessageType | undefined => typesByKind.get(kind);

export const isReply = (type: MessageType): boolean => type.endsWith('-reply');

const CAPACITY = 4_000;

const messages = new Map<number, MessageView>();
let isRecording = false;

export const loggedMessages = (): Iterable<MessageView> => messages.values();

/** Starts recording. Further calls do nothing. */
export function startMessageLog(): void {
  if (isRecording) return;
  isRecording = true;
  record(useCluster.getState().snapshot?.messages ?? []);
  useCluster.subscribe((state, before) => {
    if (state.sessionNumber !== before.sessionNumber || state.branch !== before.branch) messages.clear();
    if (state.snapshot && state.snapshot.messages !== before.snapshot?.messages && !isPast(state))
      record(state.snapshot.messages);
  });
}

function record(seen: readonly MessageView[]): void {
  for (const message of seen) if (messageType(message.kind)) messages.set(message.id, message);
  for (const id of messages.keys()) {
    if (messages.size <= CAPACITY) break;
    messages.delete(id);
  }
}
