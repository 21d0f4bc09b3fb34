/**
 * Remembers the Raft messages of the snapshots that the page has received. The trace has no event for a heartbeat or an
 * AppendEntries, so the sequence chart takes those from here.
 * Simplified: a snapshot carries only the newest hundred messages, so at high speed the log is a sample.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { RaftArrival, RaftMessageType } from '../../../protocol/raft-messages.ts';
import type { MessageView, Snapshot } from '../../../protocol/snapshot.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';

export const isReply = (type: RaftMessageType): boolean => type.endsWith('-reply');

const CAPACITY = 4_000;

const messages = new Map<number, MessageView>();
const arrivals = new Map<number, RaftArrival>();
const pending: number[] = [];
let isRecording = false;

export const loggedMessages = (): Iterable<MessageView> => messages.values();

export const loggedArrival = (id: number): RaftArrival | undefined => arrivals.get(id);

/** Starts recording. Further calls do nothing. */
export function startMessageLog(): void {
  if (isRecording) return;
  isRecording = true;
  record(useCluster.getState().snapshot, false);
  useCluster.subscribe((state, before) => {
    if (state.sessionNumber !== before.sessionNumber) forgetAfter(-1);
    else if (state.branch !== before.branch) {
      const fork = state.branches.find(({ id }) => id === state.branch)?.from;
      forgetAfter(fork?.branch === before.branch ? fork.at : -1);
    }
    if (state.snapshot?.messages !== before.snapshot?.messages) record(state.snapshot, isPast(state));
  });
}

function forgetAfter(time: Micros): void {
  for (const [id, { departs }] of messages) if (departs > time) messages.delete(id);
  for (const [id, { at }] of arrivals) if (at > time) arrivals.delete(id);
}

function record(snapshot: Snapshot | null, isReplay: boolean): void {
  // A held heartbeat vanishes when a newer one takes its place.
  if (!isReplay) for (const id of pending.splice(0)) messages.delete(id);
  for (const message of snapshot?.messages ?? []) {
    if (!message.raft || (isReplay && (message.isPending || messages.has(message.id)))) continue;
    messages.set(message.id, message);
    if (message.isPending) pending.push(message.id);
  }
  for (const { raft } of snapshot?.machines ?? []) for (const one of raft?.arrivals ?? []) arrivals.set(one.id, one);
  for (const log of [messages, arrivals])
    for (const id of log.keys()) {
      if (log.size <= CAPACITY) break;
      log.delete(id);
    }
}
