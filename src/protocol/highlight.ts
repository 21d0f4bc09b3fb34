/**
 * A highlight is a message or a scheduling decision that the page shows with a label, and for which auto speed slows
 * time. The engine chooses them, so that they are the same however a moment is reached.
 */
import type { Micros } from './events.ts';
import type { MessageView } from './snapshot.ts';

/** Only the Raft view shows these. `repair` is a refused AppendEntries or an InstallSnapshot. */
const LOG_TOPICS = ['append', 'append-reply', 'repair'] as const;
/** These travel between the leader and a node's agent. */
const SESSION_TOPICS = ['session', 'certificate', 'assignment'] as const;

/** `log-copy` brings a new manager the whole log. */
export type Topic = 'vote' | 'log-copy' | 'decision' | (typeof LOG_TOPICS)[number] | (typeof SESSION_TOPICS)[number];

export const isOfLog = (topic: Topic): boolean => LOG_TOPICS.some((one) => one === topic);
export const isOfSession = (topic: Topic): boolean => SESSION_TOPICS.some((one) => one === topic);

/** The messages that a view draws besides votes. With `decisions` it draws none, and shows each decision stage by stage. */
export type ShownMessages = 'sessions' | 'raft' | 'decisions' | 'none';

/** These share a decision's turn equally. */
export const TURN_STAGES = ['filter', 'rank', 'assign'] as const;

export interface Highlight {
  readonly topic: Topic;
  /** The id of the message, or of the decision's event. */
  readonly id: number;
  /** Highlights of one topic that overlap in time share this number. */
  readonly stretch: number;
  readonly from: Micros;
  readonly until: Micros;
  /** The part of its whole way that it covers in this time: half for each leg of a relayed message. */
  readonly share: number;
}

/** A message as a part of the way between the leader and an agent. `start` and `end` are shares of that way. */
export interface Leg {
  from: string;
  to: string;
  start: number;
  end: number;
}

/** A follower may relay a session's messages. Shown leg by leg, a task would seem to come from that follower. */
export function legOf({ kind, from, to, agent }: MessageView, leader: string): Leg {
  const isFromLeader = kind === 'dispatcher.assignments' || kind === 'ca.reply';
  const way = isFromLeader ? { from: leader, to: agent ?? to } : { from: agent ?? from, to: leader };
  return { ...way, start: from === way.from ? 0 : 0.5, end: to === way.to ? 1 : 0.5 };
}

/** Routine traffic takes equally long on screen at any speed up to 10, so its virtual durations are multiplied by this. */
export const trafficScale = (speed: number): number => Math.min(speed, 10);

/** At a scale of 1, no message or request that ended longer ago affects the picture. */
export const TRAFFIC_HORIZON: Micros = 6_000_000;
