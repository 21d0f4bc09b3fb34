/**
 * Tracks messages in flight and how long each stays visible. A message moves evenly from `departs` to `arrives` in virtual time. One
 * that is too fast to follow leaves a streak on its lane for a moment of wall time, and a dropped one leaves a cross for one virtual
 * second. Streaks that would flicker are merged into one per lane and kind, which stays lit at half
 * the opacity.
 */
import type { Micros } from '../../../../protocol/events.ts';
import type { MessageView } from '../../../../protocol/snapshot.ts';
import { type MessageShape, shapeOf } from '../../../narration/message-shapes.ts';

/** How long a lost message stays visible, in virtual time. */
export const LOST_MICROS: Micros = 1_000_000;
/** A flight shorter than this on the wall clock is drawn as a streak ... */
const SHORT_MS = 120;
/** ... that fades within this time. */
export const STREAK_MS = 220;
/** Streaks that follow each other within this time on one lane are merged. */
const STEADY_MS = 450;
/** Enough streaks to show heavy traffic; more would only be noise. */
const MAX_STREAKS = 80;
/** The limit for messages that are slow enough to follow. */
const MAX_FLIGHTS = 1000;

export interface Flight {
  message: MessageView;
  shape: MessageShape;
  /** The wall time (ms) at which the page first saw it; for a merged streak, that of its latest message. */
  seenAt: number;
  /** It is a merged streak: another of its kind arrived before it had faded. */
  steady: boolean;
}

/** How a flight is drawn at one moment. */
export type FlightState =
  | { phase: 'waiting' }
  | { phase: 'flying'; share: number; pale: number }
  /** Too short to follow: the lane is lit, so strongly (0 to 1). */
  | { phase: 'streak'; strength: number }
  /** Lost at `share` of the way. */
  | { phase: 'lost'; share: number; strength: number }
  | { phase: 'over' };

/** State of a flight at virtual time `now` and wall time `wall`, at `rate` virtual seconds per second. */
export function flightState(flight: Flight, now: Micros, wall: number, rate: number): FlightState {
  const { message } = flight;
  const { departs, arrives, dropped } = message;
  const fleeting = isFleeting(message, rate);
  if (dropped && (now >= dropped.at || fleeting)) {
    const share = shareAt(message, dropped.at);
    const age = (now - dropped.at) / LOST_MICROS;
    // It is opaque at first, and fades during the last third.
    const strength = fleeting ? streakOpacity(flight, wall) : Math.min(1, (1 - age) * 3);
    return strength > 0 ? { phase: 'lost', share, strength } : { phase: 'over' };
  }
  if (fleeting) {
    const strength = streakOpacity(flight, wall);
    return strength > 0 ? { phase: 'streak', strength } : { phase: 'over' };
  }
  if (now < departs) return { phase: 'waiting' };
  if (now >= arrives) return { phase: 'over' };
  return { phase: 'flying', share: shareAt(message, now), pale: flight.shape.quiet ? 0.6 : 1 };
}

/** Returns true if the flight is too short to follow. None is while time is paused. */
function isFleeting({ departs, arrives, dropped }: MessageView, rate: number): boolean {
  const span = dropped ? LOST_MICROS : arrives - departs;
  return span / 1000 < SHORT_MS * rate;
}

function streakOpacity({ seenAt, steady }: Flight, wall: number): number {
  const age = wall - seenAt;
  return steady ? Math.min(0.5, 1 - age / STEADY_MS) : Math.min(1, 1 - age / STREAK_MS);
}

function shareAt({ departs, arrives }: MessageView, at: Micros): number {
  return arrives > departs ? Math.max(0, Math.min(1, (at - departs) / (arrives - departs))) : 1;
}

/** Holds the flights from one snapshot to the next. */
export class Flights {
  readonly live = new Map<number, Flight>();
  #finished = new Set<number>();
  /** The streaks, by lane and kind. */
  #streaks = new Map<string, Flight>();

  /** Adds the new messages of a snapshot. Known ones stay until they have ended. */
  take(messages: readonly MessageView[], wall: number, rate: number): void {
    const present = new Set<number>();
    for (const message of messages) {
      present.add(message.id);
      const known = this.live.get(message.id);
      if (known) known.message = message;
      else if (!this.#finished.has(message.id) && message.from !== message.to) this.#begin(message, wall, rate);
    }
    for (const id of this.#finished) if (!present.has(id)) this.#finished.delete(id);
  }

  #begin(message: MessageView, wall: number, rate: number): void {
    const flight: Flight = { message, shape: shapeOf(message), seenAt: wall, steady: false };
    if (!isFleeting(message, rate)) {
      if (this.live.size < MAX_FLIGHTS) this.live.set(message.id, flight);
      else this.#finished.add(message.id);
      return;
    }
    const key = `${message.from}>${message.to} ${message.kind} ${message.dropped !== undefined}`;
    const before = this.#streaks.get(key);
    if (before) {
      this.live.delete(before.message.id);
      this.#finished.add(before.message.id);
      flight.steady = before.steady || wall > before.seenAt;
    } else if (this.#streaks.size >= MAX_STREAKS) {
      this.#finished.add(message.id);
      return;
    }
    this.#streaks.set(key, flight);
    this.live.set(message.id, flight);
  }

  /** Removes finished flights. Returns true if any are left to draw. */
  sweep(now: Micros, wall: number, rate: number): boolean {
    for (const [id, flight] of this.live) {
      if (flightState(flight, now, wall, rate).phase !== 'over') continue;
      this.live.delete(id);
      this.#finished.add(id);
    }
    for (const [key, flight] of this.#streaks) {
      if (this.live.get(flight.message.id) !== flight) this.#streaks.delete(key);
    }
    return this.live.size > 0;
  }

  clear(): void {
    this.live.clear();
    this.#finished.clear();
    this.#streaks.clear();
  }
}
