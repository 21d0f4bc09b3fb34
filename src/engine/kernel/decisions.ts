/**
 * Logs a run's random decisions, so that a saved run can be repeated on an engine that has changed. Repeating them is
 * called steering. A decision is named by topic and subject (`ids`, `task web.2`), so it does not depend on what else
 * was drawn before it. For a random stream, the logged number is the position of the draw in that stream.
 *
 * Logging draws nothing and emits nothing. A run that is not steered is the same with and without it.
 * Steering stays within the rules: a task goes to its saved node only if that node passes the filters, and an election
 * is steered by losing votes for other candidates. It ends at the saved moment.
 */

import { cached } from '../../lib/cached.ts';
import type { Micros } from '../../protocol/events.ts';
import { type Decisions, LEADER, MAX_DECISIONS, MAX_DRAW_POSITION, PLACEMENT } from '../../protocol/replay.ts';

type Value = number | string;

const ID_TOPICS = ['ids', 'container-ids'];

/** A recorded winner is waited for this long, which covers another election round. */
const ELECTION_WINDOW: Micros = 25_000_000;

/** Flat and made of primitives, so that a checkpoint copies it cheaply. */
export interface DecisionState {
  /** Topic, subject and value of each decision. */
  log: Value[];
  /** Number of decisions by topic, and by topic and subject. */
  counts: Map<string, number>;
  /** Stream positions that ids were made from. */
  used: Set<string>;
  /** The decisions to repeat. */
  steering: Decisions | null;
}

export function initialDecisions(): DecisionState {
  return { log: [], counts: new Map(), used: new Set(), steering: null };
}

export class DecisionLog {
  private readonly state: DecisionState;
  /** The last result of `all`, which autosave asks for twice a second. */
  private grouped: Decisions | null = null;

  constructor(state: DecisionState) {
    this.state = state;
  }

  get isSteered(): boolean {
    return this.state.steering !== null;
  }

  /** Returns the outcome of the next decision on this subject in the run being repeated. */
  expected(topic: string, subject: string): Value | undefined {
    const { steering, used } = this.state;
    if (!steering || this.count(topic) >= MAX_DECISIONS) return undefined;
    const value = steering[topic]?.[subject]?.[this.count(`${topic}\n${subject}`)];
    // The same position would give the same id twice.
    return typeof value === 'number' && used.has(`${topic}\n${value}`) ? undefined : value;
  }

  note(topic: string, subject: string, value: Value): void {
    const { log, counts, used } = this.state;
    const isPosition = typeof value === 'number' && topic !== LEADER;
    if (this.count(topic) >= MAX_DECISIONS || (isPosition && value > MAX_DRAW_POSITION)) return;
    log.push(topic, subject, value);
    this.grouped = null;
    for (const key of [topic, `${topic}\n${subject}`]) counts.set(key, this.count(key) + 1);
    if (ID_TOPICS.includes(topic)) used.add(`${topic}\n${value}`);
  }

  /**
   * Returns true if the saved run has another host win an election about now, and not this one. A win counts from
   * `lead` before its saved time (`ELECTION_WINDOW` for this host) until `ELECTION_WINDOW` after it.
   */
  expectsOtherLeader(host: string, now: Micros, lead: Micros = ELECTION_WINDOW): boolean {
    const wins = this.state.steering?.[LEADER];
    if (!wins) return false;
    const isDue = (winner: string, ahead: Micros): boolean => {
      const at = Number(this.expected(LEADER, winner)) * 1000;
      return now >= at - ahead && now <= at + ELECTION_WINDOW;
    };
    return !isDue(host, ELECTION_WINDOW) && Object.keys(wins).some((winner) => isDue(winner, lead));
  }

  /** The result is shared between calls and must not be changed. */
  all(): Decisions {
    this.grouped ??= this.group();
    return this.grouped;
  }

  private group(): Decisions {
    const { log } = this.state;
    const topics = new Map<string, Map<string, Value[]>>();
    for (let i = 0; i < log.length; i += 3) {
      const [topic, subject, value] = log.slice(i, i + 3) as [string, string, Value];
      const subjects = cached(topics, topic, () => new Map<string, Value[]>());
      cached(subjects, subject, (): Value[] => []).push(value);
    }
    return Object.fromEntries([...topics].map(([topic, subjects]) => [topic, Object.fromEntries(subjects)]));
  }

  private count(key: string): number {
    return this.state.counts.get(key) ?? 0;
  }
}

/** The highest position that the decisions use in each random stream. */
export function lastPositions(decisions: Decisions): [stream: string, position: number][] {
  return Object.entries(decisions)
    .filter(([topic]) => ![LEADER, PLACEMENT].includes(topic))
    .map(([topic, subjects]) => {
      const positions = Object.values(subjects).flatMap((values) => values.filter((one) => typeof one === 'number'));
      return [topic, Math.max(0, ...positions)];
    });
}
