/** Samples the messages of a large cluster. As between cards, each is drawn more slowly than it travelled, but never ahead of where it is. */
import type { Micros } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { trueShare } from '../flights.ts';
import { isOnSession, type MessageLook, messageLook } from '../message-looks.ts';

export interface MapFlight extends MessageLook {
  /** Share of its time on screen that has passed. */
  progress: number;
}

const TRAVEL_MS = { raft: 800, session: 1600 } as const;
/** Flights of one kind at once. Hundreds of nodes beat all the time, and a few hearts say so. */
const MOST = { heartbeats: 4, others: 12 } as const;

export class FlightSample {
  list: MapFlight[] = [];
  #seen = new Set<number>();

  /** Starts flights for the new messages of a snapshot. `rate` is the number of virtual seconds per second on screen. */
  take(snapshot: Snapshot, rate: number): void {
    const { messages, now } = snapshot;
    for (const message of messages) {
      const { id, dropped, arrives } = message;
      // A message may turn out to be lost only when it meets the cut.
      const lost = dropped && this.list.find(({ source }) => source.id === id);
      if (lost) lost.source = { ...lost.source, dropped };
      const look = this.#seen.has(id) ? null : messageLook(message, snapshot);
      if (!look || !this.#hasRoomFor(look)) continue;
      const flight = { ...look, progress: 0 };
      if (move(flight, Math.max(0, now - arrives) / 1000 / rate, now)) this.list.push(flight);
    }
    this.#seen = new Set(messages.map(({ id }) => id));
  }

  advance(elapsedMs: number, now: Micros): void {
    this.list = this.list.filter((flight) =>
      move(flight, this.isWaiting(flight) && elapsedMs < TRAVEL_MS.raft ? 0 : elapsedMs, now),
    );
  }

  /** A reply waits for the drawing of its question. */
  isWaiting({ kind, source: reply, progress }: MapFlight): boolean {
    const asks = ({ source }: MapFlight): boolean =>
      source.id < reply.id && source.from === reply.to && source.to === reply.from;
    return progress < 0.1 && reply.kind.endsWith('reply') && this.list.some((one) => one.kind === kind && asks(one));
  }

  #hasRoomFor({ kind, label, source: { from, to } }: MessageLook): boolean {
    const peers = this.list.filter((flight) => flight.kind === kind);
    if (from === to || peers.length >= (kind === 'node-heartbeat' ? MOST.heartbeats : MOST.others)) return false;
    if (kind === 'node-heartbeat') return peers.every(({ progress }) => progress >= 1 / MOST.heartbeats);
    return !peers.some((one) => one.source.from === from && one.source.to === to && one.label === label);
  }
}

/** Returns false when the flight is over. */
function move(flight: MapFlight, elapsedMs: number, now: Micros): boolean {
  const step = elapsedMs / TRAVEL_MS[isOnSession(flight.kind) ? 'session' : 'raft'];
  flight.progress = Math.max(flight.progress, Math.min(trueShare(flight.source, now), flight.progress + step));
  return flight.progress < 1;
}
