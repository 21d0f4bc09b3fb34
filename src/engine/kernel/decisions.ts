/**
 * Logs a run's random decisions, so that a saved run can be repeated on an engine that has changed. Repeating them is
 * called steering. A decision is named by topic and subject (`ids`, `task web.2`), so it does not depend on what else
 * was drawn before it. For a random stream, the logged number is the position of the draw in that stream.
 *
 * Logging draws nothing and emits nothing. A run that is not steered is the same with and without it.
 * Steering stays within the rules: a task goes to its saved node only if that node passes the filters, and an election
 * is steered by losing votes for other candidates. It ends at the saved moment.
 *
 * A lesson that was kept from a lecture runs at the student's pace, so it names only the order of its leaders. The next
 * of them, the favourite, gets the shortest election timeout. The lesson also decides the two races around an election that
 * move tasks: which nodes a leader without a majority still marks Down, and which register first with the next. Its
 * slots keep to the class's course however often their tasks fail (`protocol/slot-course.ts`).
 */

import { cached } from '../../lib/cached.ts';
import type { Micros } from '../../protocol/events.ts';
import {
  type Decisions,
  DOWN_AT,
  LEADER,
  MAX_DECISIONS,
  MAX_DRAW_POSITION,
  PLACEMENT,
  SUCCESSION,
} from '../../protocol/replay.ts';
import {
  courseName,
  entryFor,
  hostOf,
  isRemovedNext,
  partsOfCourse,
  REMOVED,
  RESTARTED,
  type SlotWatcher,
  type TaskOrigin,
} from '../../protocol/slot-course.ts';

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
  /** How many leaders of the succession have had their turn, and when the favourite's election timer runs out. */
  succession?: { past: number; dueAt?: Micros };
  /** In a lesson, by course: how far it is ahead of the number of placements that are logged under its name. */
  leads?: Map<string, number>;
  /** By name, how often a service has been removed. Only a lesson and a watcher need that. */
  removals?: Map<string, number>;
  /** By id, the origins of the replacements that await a node. Only a lesson and a watcher need them. */
  origins?: Map<string, TaskOrigin>;
}

export function initialDecisions(): DecisionState {
  return { log: [], counts: new Map(), used: new Set(), steering: null };
}

export class DecisionLog {
  watcher: SlotWatcher | null = null;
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
    if (topic === LEADER) this.passFavourite(subject);
    const isPosition = typeof value === 'number' && topic !== LEADER;
    if (this.count(topic) >= MAX_DECISIONS || (isPosition && value > MAX_DRAW_POSITION)) return;
    log.push(topic, subject, value);
    this.grouped = null;
    for (const key of [topic, `${topic}\n${subject}`]) counts.set(key, this.count(key) + 1);
    if (ID_TOPICS.includes(topic)) used.add(`${topic}\n${value}`);
  }

  noteReplacement(taskId: string, origin: TaskOrigin): void {
    if (this.isLesson || this.watcher) (this.state.origins ??= new Map()).set(taskId, origin);
  }

  /** Returns the host of this task of the slot in the run being repeated. */
  expectedHost(slot: string, taskId: string): Value | undefined {
    if (!this.isLesson) return this.expected(PLACEMENT, slot);
    const [course, next] = this.courseOf(slot);
    return hostOf(course[entryFor(course, next, this.originOf(taskId))]);
  }

  notePlacement(slot: string, taskId: string, host: string): void {
    const origin = this.originOf(taskId);
    const taken = this.isLesson ? entryFor(...this.courseOf(slot), origin) : null;
    this.note(PLACEMENT, slot, host);
    this.state.origins?.delete(taskId);
    const course = this.courseNameOf(slot);
    if (taken !== null) (this.state.leads ??= new Map()).set(course, taken + 1 - this.placementsOf(course));
    this.watcher?.(course, origin === 'restart' ? RESTARTED + host : host);
  }

  /** Returns true if a lesson's class removed this slot next, by scaling down. */
  expectsRemoval(slot: string): boolean {
    return isRemovedNext(...this.courseOf(slot));
  }

  noteRemoval(slot: string): void {
    this.watcher?.(this.courseNameOf(slot), REMOVED);
  }

  noteServiceRemoval(name: string): void {
    if (!this.isLesson && !this.watcher) return;
    const removals = (this.state.removals ??= new Map());
    removals.set(name, (removals.get(name) ?? 0) + 1);
  }

  private courseNameOf(slot: string): string {
    if (!this.state.removals) return slot;
    const parts = partsOfCourse(slot);
    return courseName({ ...parts, earlier: this.state.removals.get(parts.service) ?? 0 });
  }

  private courseOf(slot: string): [course: readonly Value[], next: number] {
    const { steering, leads } = this.state;
    const name = this.courseNameOf(slot);
    return [steering?.[PLACEMENT]?.[name] ?? [], this.placementsOf(name) + (leads?.get(name) ?? 0)];
  }

  private placementsOf(slot: string): number {
    return this.count(`${PLACEMENT}\n${slot}`);
  }

  private originOf(taskId: string): TaskOrigin {
    return this.state.origins?.get(taskId) ?? 'new';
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

  /** True while a kept lesson's decisions are repeated. They hold for any timing, so a new branch keeps them. */
  get isLesson(): boolean {
    return this.state.steering?.[SUCCESSION] !== undefined;
  }

  /** The host that should win the next election, if a lesson names one. */
  get favourite(): Value | undefined {
    return this.state.steering?.[SUCCESSION]?.leaders?.[this.state.succession?.past ?? 0];
  }

  /** In a lesson, the hosts that the class's present leader found marked Down by an entry from before its election. */
  get downAtElection(): readonly Value[] {
    const { steering, succession } = this.state;
    const wins = this.count(LEADER);
    return (wins === succession?.past && steering?.[SUCCESSION]?.[DOWN_AT + wins]) || [];
  }

  get favouriteDueAt(): Micros | undefined {
    return this.state.succession?.dueAt;
  }

  set favouriteDueAt(dueAt: Micros) {
    this.state.succession = { past: this.state.succession?.past ?? 0, dueAt };
  }

  /** Moves on in the succession to the leader after this host, which has won or cannot win. */
  passFavourite(host: string): void {
    const index = this.state.steering?.[SUCCESSION]?.leaders?.indexOf(host, this.state.succession?.past) ?? -1;
    if (index >= 0) this.state.succession = { past: index + 1 };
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
    .filter(([topic]) => ![LEADER, PLACEMENT, SUCCESSION].includes(topic))
    .map(([topic, subjects]) => {
      const positions = Object.values(subjects).flatMap((values) => values.filter((one) => typeof one === 'number'));
      return [topic, Math.max(0, ...positions)];
    });
}
