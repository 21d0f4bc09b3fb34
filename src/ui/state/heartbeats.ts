/** Logs the agents' heartbeats. They produce no events, so they are read from the messages in each new snapshot. */
import type { Micros } from '../../protocol/events.ts';
import type { MessageView, Snapshot } from '../../protocol/snapshot.ts';
import { historyKey, useCluster } from './cluster-store.ts';

export interface Heartbeat {
  at: Micros;
  from: string;
  isLost: boolean;
}

const MAX_HEARTBEATS = 12_000;
const DROP_COUNT = 2_000;
const MAX_IN_FLIGHT = 400;

export class HeartbeatLog {
  readonly heartbeats: Heartbeat[] = [];
  /** The heartbeats in flight, which may still be dropped. */
  readonly #inFlight = new Map<number, Heartbeat>();
  #lastMessage = -1;

  clear(): void {
    this.heartbeats.length = 0;
    this.#inFlight.clear();
    this.#lastMessage = -1;
  }

  record({ messages }: Pick<Snapshot, 'messages'>): void {
    let last = this.#lastMessage;
    for (const message of messages) {
      const known = this.#inFlight.get(message.id);
      if (known && message.dropped) known.isLost = true;
      if (message.id <= this.#lastMessage || message.kind !== 'dispatcher.heartbeat') continue;
      last = Math.max(last, message.id);
      this.#add(message);
    }
    this.#lastMessage = last;
    if (this.heartbeats.length > MAX_HEARTBEATS) this.heartbeats.splice(0, DROP_COUNT);
  }

  #add({ id, departs, from, dropped }: MessageView): void {
    if (departs < (this.heartbeats.at(-1)?.at ?? 0)) return;
    const beat = { at: departs, from, isLost: dropped !== undefined };
    this.heartbeats.push(beat);
    this.#inFlight.set(id, beat);
    const [oldest] = this.#inFlight.keys();
    if (this.#inFlight.size > MAX_IN_FLIGHT && oldest !== undefined) this.#inFlight.delete(oldest);
  }
}

export const heartbeatLog = new HeartbeatLog();

let isListening = false;

/** Starts recording. Further calls do nothing. */
export function startHeartbeatLog(): void {
  if (isListening) return;
  isListening = true;
  useCluster.subscribe((state, before) => {
    if (historyKey(state) !== historyKey(before)) heartbeatLog.clear();
    if (state.snapshot && state.snapshot !== before.snapshot && state.time.newest === null)
      heartbeatLog.record(state.snapshot);
  });
}
