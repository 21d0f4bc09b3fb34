/**
 * Records the background activity that produces no events: heartbeats, and the request counts of load generators. It
 * samples snapshots for the timeline's bottom lanes, so it has nothing from before it started.
 */
import type { Micros } from '../../protocol/events.ts';
import type { MessageView, Snapshot } from '../../protocol/snapshot.ts';
import { useCluster } from './cluster-store.ts';

/** A heartbeat that was sent. */
export interface Heartbeat {
  at: Micros;
  from: string;
  to: string;
  /** True from the Raft leader to a follower; false from an agent to its manager. */
  isRaft: boolean;
  /** Why it was dropped; null if it arrives. */
  lost: string | null;
}

/** Requests counted so far. */
export interface RequestCount {
  at: Micros;
  answered: number;
  failed: number;
}

const MOST_BEATS = 12_000;
const MOST_COUNTS = 6_000;
const DROP = 2_000;

export class Activity {
  readonly heartbeats: Heartbeat[] = [];
  readonly counts: RequestCount[] = [];
  /** The heartbeats in flight, which may still be dropped. */
  readonly #open = new Map<number, Heartbeat>();
  #lastMessage = -1;

  clear(): void {
    this.heartbeats.length = 0;
    this.counts.length = 0;
    this.#open.clear();
    this.#lastMessage = -1;
  }

  take({ messages, network, now }: Pick<Snapshot, 'messages' | 'network' | 'now'>): void {
    let last = this.#lastMessage;
    for (const message of messages) {
      const known = this.#open.get(message.id);
      if (known && message.dropped) known.lost = message.dropped.reason;
      if (message.id <= this.#lastMessage || !isHeartbeat(message)) continue;
      last = Math.max(last, message.id);
      this.#note(message);
    }
    this.#lastMessage = last;
    const loads = network?.loads ?? [];
    if (loads.length > 0) this.#count(now, loads);
    if (this.heartbeats.length > MOST_BEATS) this.heartbeats.splice(0, DROP);
    if (this.counts.length > MOST_COUNTS) this.counts.splice(0, DROP);
  }

  #note({ id, departs, from, to, kind, dropped }: MessageView): void {
    if (departs < (this.heartbeats.at(-1)?.at ?? 0)) return;
    const beat = { at: departs, from, to, isRaft: kind.startsWith('raft.'), lost: dropped?.reason ?? null };
    this.heartbeats.push(beat);
    this.#open.set(id, beat);
    const [oldest] = this.#open.keys();
    if (this.#open.size > 400 && oldest !== undefined) this.#open.delete(oldest);
  }

  #count(at: Micros, loads: readonly { answered: number; failed: number }[]): void {
    const answered = loads.reduce((sum, load) => sum + load.answered, 0);
    const failed = loads.reduce((sum, load) => sum + load.failed, 0);
    const last = this.counts.at(-1);
    if (last && (at <= last.at || (last.answered === answered && last.failed === failed && at - last.at < 500_000)))
      return;
    this.counts.push({ at, answered, failed });
  }
}

function isHeartbeat({ kind }: MessageView): boolean {
  return kind === 'raft.heartbeat' || kind === 'dispatcher.heartbeat';
}

/** The page's recorder. */
export const activity = new Activity();

let isListening = false;

/** Starts recording. Further calls do nothing. */
export function startActivity(): void {
  if (isListening) return;
  isListening = true;
  useCluster.subscribe((state, before) => {
    if (state.sessionNumber !== before.sessionNumber || state.branch !== before.branch) activity.clear();
    if (state.snapshot && state.snapshot !== before.snapshot && state.time.newest === null)
      activity.take(state.snapshot);
  });
}
