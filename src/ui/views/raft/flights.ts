/**
 * Decides where each message is drawn on its link. A message crosses the network in about 0.3 ms, so it is slowed down to a
 * minimum duration on a clock that runs only while the simulation plays. A reply waits until its request is seen to arrive.
 */
import type { Micros } from '../../../protocol/events.ts';
import { type RaftMessageType, raftMessageType } from '../../../protocol/raft-messages.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import { isReply } from './message-log.ts';

export interface Flight {
  message: MessageView;
  type: RaftMessageType;
  /** Time on the playback clock, in milliseconds, at which it leaves. */
  startsAt: number;
}

export interface FlightPosition {
  /** Share of the link that it has covered. */
  share: number;
  isLost: boolean;
}

/** A lost message gets this far, and is then marked as lost. */
const LOST_AT = 0.7;

export const isHeartbeat = (type: RaftMessageType): boolean => type.startsWith('heartbeat');

const durationOf = (type: RaftMessageType): number => (isHeartbeat(type) ? 420 : type.includes('vote') ? 1000 : 700);

export class Flights {
  /** One flight per link, direction and type: a burst of messages is drawn as a sample. */
  readonly active = new Map<string, Flight>();
  #seen = new Set<number>();

  /** Takes the messages of a snapshot. While time is paused, they appear at their true positions. */
  update(messages: readonly MessageView[], clock: number, isPlaying: boolean): void {
    const seen = new Set<number>();
    for (const message of messages.toSorted((a, b) => a.id - b.id)) {
      const type = raftMessageType(message.kind);
      if (!type) continue;
      seen.add(message.id);
      const key = `${message.from} ${message.to} ${type}`;
      const current = this.active.get(key);
      // The slowed refusal would otherwise travel beside logs that already match.
      const isRepaired = type === 'append-reply' && message.ok && current?.message.ok === false;
      if (current?.message.id === message.id) current.message = message;
      else if (!this.#seen.has(message.id) && (!current || !isPlaying || isRepaired)) {
        const startsAt = isPlaying ? this.#startOf(message, type, clock) : Number.NEGATIVE_INFINITY;
        this.active.set(key, { message, type, startsAt });
      }
    }
    this.#seen = seen;
  }

  #startOf({ from, to }: MessageView, type: RaftMessageType, clock: number): number {
    if (!isReply(type)) {
      // A new leader's first messages must not overtake the votes that elected it.
      const votes = type.includes('vote')
        ? []
        : [...this.active.values()].filter((other) => other.type.includes('vote'));
      return Math.max(clock, ...votes.map((vote) => vote.startsAt + durationOf(vote.type)));
    }
    const base = type.slice(0, -'-reply'.length);
    const request = this.active.get(`${to} ${from} ${base}`) ?? this.active.get(`${to} ${from} ${base}-request`);
    return request ? Math.max(clock, request.startsAt + durationOf(request.type)) : clock;
  }

  /** Returns the flights to draw, and forgets those that have ended. A host that `isDeaf` runs no Raft. */
  positions(now: Micros, clock: number, isDeaf: (host: string) => boolean = () => false): Map<Flight, FlightPosition> {
    const positions = new Map<Flight, FlightPosition>();
    for (const [key, flight] of this.active) {
      const { departs, arrives, dropped, id, to } = flight.message;
      const slowed = (clock - flight.startsAt) / durationOf(flight.type);
      const actual = arrives > departs ? (now - departs) / (arrives - departs) : 1;
      const isDropped = dropped !== undefined && now >= dropped.at;
      const share = isDropped ? slowed : Math.min(slowed, actual);
      if (share >= 1 && !(isDropped && this.#seen.has(id))) this.active.delete(key);
      else if (share >= 0)
        positions.set(flight, {
          share: dropped || isDeaf(to) ? Math.min(share, LOST_AT) : share,
          isLost: (isDropped || isDeaf(to)) && share >= LOST_AT,
        });
    }
    return positions;
  }

  clear(): void {
    this.active.clear();
    this.#seen.clear();
  }
}
