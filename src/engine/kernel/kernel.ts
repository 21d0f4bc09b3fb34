/**
 * The simulation kernel: a queue of pending events, a virtual clock, random streams and the trace. It knows nothing of
 * Swarm.
 * All its state is plain data, so a simulation can be cloned. Handlers are registered by event kind when the simulation
 * is assembled, and never stored in the queue.
 *
 * A *process* (owner) is something that can die. Every pending event belongs to one incarnation of one owner and is
 * discarded once that has ended (`endIncarnation`), like the timers of a machine that loses power. Owners `a`, `a/b`
 * and `a/c` form one *group*, `a`, which has its own clock (`setRate`) and can be paused (`freeze`).
 */

import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { EventPayloads } from '../../protocol/event-payloads.ts';
import type { EventId, EventKind, EventOf, Micros, ObjectRef, TraceEvent } from '../../protocol/events.ts';
import type { Decisions } from '../../protocol/replay.ts';
import { DecisionLog, type DecisionState, initialDecisions, lastPositions } from './decisions.ts';
import {
  type EventQueue,
  earliestHeap,
  enqueue,
  filterQueue,
  type Incarnation,
  type PendingEvent,
  popEvent,
} from './event-queue.ts';
import { type DecisionReport, initialJournal, type Journal, recordDecision } from './journal.ts';
import { drawn, Random, type RandomState, seedStream, streamAt } from './random.ts';
import { foldExecuted, initialTrace, record, type TraceState } from './trace.ts';

/** The kernel's complete state. Plain data. */
export interface KernelState {
  now: Micros;
  seq: number;
  executed: number;
  seed: number;
  queue: EventQueue;
  cancelled: Set<number>;
  /** The highest handle in `cancelled`. Most events are newer and need no lookup. */
  lastCancelled: number;
  /** The current incarnation of each owner that has scheduled an event in it. */
  incarnations: Map<string, Incarnation>;
  random: Record<string, RandomState>;
  decisions: DecisionState;
  trace: TraceState;
  journal: Journal;
  /** Groups whose clocks run fast or slow. */
  rates: Map<string, GroupRate>;
  /** Groups that are paused. */
  frozen: Map<string, FrozenGroup>;
  /** The ids that a scenario has chosen and that are not yet in use, by subject. */
  chosenIds?: Map<string, string>;
  /** The second seed, which decides how far a stream skips ahead when it is first used. */
  skipSeed?: number;
  /** The rules of earlier versions that apply while a recorded past is replayed. */
  earlier: EarlierRules;
}

interface GroupRate {
  /** Above 1 the group's timers fire early, below 1 late. */
  rate: number;
  /** Kinds of events that keep true time. */
  except: readonly string[];
}

interface FrozenGroup {
  /** Event kinds that keep running. */
  except: readonly string[];
  /** The events that came due while frozen, in order. */
  held: PendingEvent[];
}

/**
 * Handles events of one kind. `data` is what was scheduled; the compiler does not check that both sides agree on its
 * type.
 */
export type Handler<Data> = (data: Data) => void;

/** Draws that one id takes at most. */
const LONGEST_ID = 64;

/** A second seed skips fewer draws than this in each stream. */
const LONGEST_SKIP = 4096;

/** Cancelled events are swept out of the queue when there are this many, and half as many as it has timers. */
const MIN_SWEEP = 64;

type Listener = (event: TraceEvent) => void;

export function initialKernel(seed: number): KernelState {
  return {
    now: 0,
    seq: 0,
    executed: 0,
    seed,
    queue: { soon: [], later: [] },
    cancelled: new Set(),
    lastCancelled: 0,
    incarnations: new Map(),
    random: {},
    decisions: initialDecisions(),
    trace: initialTrace(),
    journal: initialJournal(),
    rates: new Map(),
    frozen: new Map(),
    earlier: [],
  };
}

/** The group of an owner: the part before the first slash. */
function groupOf(owner: string): string {
  const slash = owner.indexOf('/');
  return slash < 0 ? owner : owner.slice(0, slash);
}

export class Kernel {
  readonly state: KernelState;
  readonly decisions: DecisionLog;
  /** The trace event that causes whatever is being done now. */
  cause: EventId = 0;
  /** The kind of the last event run, for observers. */
  lastKind = '';
  private readonly handlers = new Map<string, Handler<never>>();
  private readonly streams = new Map<string, Random>();
  private readonly listeners: Listener[] = [];
  private readonly listenersOfKind = new Map<string, Listener[]>();

  constructor(state: KernelState) {
    this.state = state;
    this.decisions = new DecisionLog(state.decisions);
  }

  /** Virtual time. */
  get now(): Micros {
    return this.state.now;
  }

  get earlier(): EarlierRules {
    return this.state.earlier;
  }

  /** Registers the handler of an event kind. Each kind has exactly one. */
  on<Data>(kind: string, handler: Handler<Data>): void {
    if (this.handlers.has(kind)) throw new Error(`kernel: two handlers for ${kind}`);
    this.handlers.set(kind, handler);
  }

  /** Subscribes to every trace event as it is emitted. */
  onEvent(listener: Listener): void {
    this.listeners.push(listener);
  }

  /** Subscribes to trace events of one kind. These listeners run after those of `onEvent`. */
  onEventOf<Kind extends EventKind>(kind: Kind, listener: (event: EventOf<Kind>) => void): void {
    this.listenersOfKind.set(kind, [...(this.listenersOfKind.get(kind) ?? []), listener as Listener]);
  }

  /**
   * Schedules an event `delay` microseconds from now for the current incarnation of `owner`, with the current cause.
   * Returns a handle for `cancel`.
   */
  schedule(delay: Micros, kind: string, owner: string, data: unknown, cause: EventId = this.cause): number {
    const { state } = this;
    const seq = ++state.seq;
    const incarnation = this.incarnationOf(owner);
    const at =
      state.now + Math.max(0, Math.round(state.rates.size > 0 ? this.trueDelay(delay, kind, incarnation) : delay));
    enqueue(state.queue, { at, seq, kind, cause, incarnation, data }, state.now);
    return seq;
  }

  /** Cancels a scheduled event. Does nothing if it has already run. */
  cancel(handle: number): void {
    const { state } = this;
    if (handle > 0) state.cancelled.add(handle);
    if (handle > state.lastCancelled) state.lastCancelled = handle;
    if (state.cancelled.size >= MIN_SWEEP + state.queue.later.length / 2) this.sweep();
  }

  /** Drops all cancelled events. Every answered request cancels its timeout, which would weigh on the heap until it is due. */
  private sweep(): void {
    const { state } = this;
    const { cancelled } = state;
    const isKept = ({ seq }: PendingEvent): boolean => !cancelled.has(seq);
    filterQueue(state.queue, isKept);
    for (const group of state.frozen.values()) group.held = group.held.filter(isKept);
    state.cancelled = new Set();
    state.lastCancelled = 0;
  }

  /** Ends the owner's current incarnation, which discards all its pending events. */
  endIncarnation(owner: string): void {
    this.incarnationOf(owner).isOver = true;
    this.state.incarnations.delete(owner);
  }

  /** Sets the speed of a group's timers, including pending ones; 1 is true time. Kinds in `except` keep true time. */
  setRate(group: string, rate: number, except: readonly string[] = []): void {
    const { state } = this;
    const before = this.rateOf(group);
    const { queue } = state;
    for (const event of [...queue.soon.splice(0), ...queue.later.splice(0)]) {
      const mine = event.incarnation.group === group && !except.includes(event.kind);
      if (mine) event.at = state.now + Math.round(((event.at - state.now) * before) / rate);
      enqueue(queue, event, state.now);
    }
    if (rate === 1) state.rates.delete(group);
    else state.rates.set(group, { rate, except });
  }

  /** Moves each pending event for which `delayOf` returns a time from now. */
  moveEvents(delayOf: (kind: string, group: string) => Micros | null): void {
    const { queue, now } = this.state;
    for (const event of [...queue.soon.splice(0), ...queue.later.splice(0)].sort((a, b) => a.seq - b.seq)) {
      event.at = now + (delayOf(event.kind, event.incarnation.group) ?? event.at - now);
      enqueue(queue, event, now);
    }
  }

  /** How fast a group's clock runs. */
  rateOf(group: string): number {
    return this.state.rates.get(group)?.rate ?? 1;
  }

  /** Pauses a group. Its events wait for `thaw`, apart from the kinds in `except`. */
  freeze(group: string, except: readonly string[] = []): void {
    if (!this.isFrozen(group)) this.state.frozen.set(group, { except, held: [] });
  }

  isFrozen(group: string): boolean {
    const { frozen } = this.state;
    return frozen.size > 0 && frozen.has(group);
  }

  /** Resumes a group. The events that were held run now, in order. */
  thaw(group: string): void {
    const { frozen, queue, now } = this.state;
    for (const event of frozen.get(group)?.held ?? []) {
      event.at = Math.max(event.at, now);
      enqueue(queue, event, now);
    }
    frozen.delete(group);
  }

  private incarnationOf(owner: string): Incarnation {
    const { incarnations } = this.state;
    let incarnation = incarnations.get(owner);
    if (!incarnation) incarnations.set(owner, (incarnation = { group: groupOf(owner), isOver: false }));
    return incarnation;
  }

  private trueDelay(delay: Micros, kind: string, { group }: Incarnation): number {
    const clock = this.state.rates.get(group);
    // A delay that a fast clock rounded to nothing would be scheduled again at the same time, without end.
    return clock && !clock.except.includes(kind) ? Math.max(delay / clock.rate, Math.min(delay, 1)) : delay;
  }

  /** Holds an event back if its group is frozen. Returns true if it did. */
  private hold(event: PendingEvent): boolean {
    const frozen = this.state.frozen.get(event.incarnation.group);
    if (!frozen || frozen.except.includes(event.kind)) return false;
    frozen.held.push(event);
    return true;
  }

  /**
   * The random stream for one purpose. Name a `subject` if users can see the result: the draws that follow are then logged as one
   * decision, and a steered run repeats them.
   */
  random(purpose: string, subject?: string): Random {
    if (subject === undefined) return this.stream(purpose);
    const position = this.decisions.expected(purpose, subject);
    const stream = typeof position === 'number' ? streamAt(this.state.seed, purpose, position) : this.stream(purpose);
    this.decisions.note(purpose, subject, drawn(stream.state));
    return stream;
  }

  /** Returns the id that the scenario has chosen for a subject, once, and else `drawn`. */
  chosenId(subject: string, drawn: string): string {
    const id = this.state.chosenIds?.get(subject) ?? drawn;
    this.state.chosenIds?.delete(subject);
    return id;
  }

  /** Repeats these decisions from now on; null ends that. Other draws come from beyond them, so that no id is made twice. */
  steer(decisions: Decisions | null): void {
    this.state.decisions.steering = decisions;
    for (const [purpose, position] of lastPositions(decisions ?? {}))
      this.stream(purpose).skipTo(position + LONGEST_ID);
  }

  /**
   * Lets chance take another course from now on. Each stream skips ahead, and is not replaced, so that decisions and ids
   * remain positions in the streams of the scenario's seed.
   */
  reseed(seed: number): void {
    this.state.skipSeed = seed;
    for (const [purpose, state] of Object.entries(this.state.random)) this.skip(new Random(state), purpose);
  }

  private skip(stream: Random, purpose: string): void {
    const { skipSeed } = this.state;
    if (skipSeed !== undefined) stream.skipTo(drawn(stream.state) + streamAt(skipSeed, purpose, 0).int(LONGEST_SKIP));
  }

  private stream(purpose: string): Random {
    let stream = this.streams.get(purpose);
    if (!stream) {
      const isNew = !this.state.random[purpose];
      stream = new Random((this.state.random[purpose] ??= seedStream(this.state.seed, purpose)));
      if (isNew) this.skip(stream, purpose);
      this.streams.set(purpose, stream);
    }
    return stream;
  }

  /** Records a trace event with the current cause. Returns its id. */
  emit<Kind extends EventKind>(
    kind: Kind,
    machine: string | undefined,
    objects: ObjectRef[],
    data: EventPayloads[Kind],
    cause: EventId = this.cause,
  ): EventId {
    const event = record(this.state.trace, this.state.now, kind, cause, machine, objects, data);
    for (const listener of this.listeners) listener(event);
    const ofKind = this.listenersOfKind.get(kind);
    if (ofKind) for (const listener of ofKind) listener(event);
    return event.id;
  }

  /** Like `emit`, and makes the new event the cause of everything else that the current queue event does. */
  begin<Kind extends EventKind>(
    kind: Kind,
    machine: string | undefined,
    objects: ObjectRef[],
    data: EventPayloads[Kind],
    cause: EventId = this.cause,
  ): EventId {
    this.cause = this.emit(kind, machine, objects, data, cause);
    return this.cause;
  }

  /** Records what a setting has decided. This is no event, and leaves the run as it is. */
  decided(report: DecisionReport, event: EventId = this.cause): void {
    recordDecision(this.state.journal, { ...report, event }, this.state.now);
  }

  /** Runs `work` with a different current cause. */
  because<T>(cause: EventId, work: () => T): T {
    const outer = this.cause;
    this.cause = cause;
    try {
      return work();
    } finally {
      this.cause = outer;
    }
  }

  /** When the next event is due, or null if none is. */
  get nextEventAt(): Micros | null {
    return this.nextHeap()[0]?.at ?? null;
  }

  /** Runs the next event if it is due at or before `until`. Returns whether it did. */
  runNext(until: Micros): boolean {
    const { state } = this;
    const heap = this.nextHeap();
    const next = heap[0];
    if (!next || next.at > until) return false;
    popEvent(heap);
    state.now = next.at;
    state.executed++;
    foldExecuted(state.trace, next.at, next.seq, next.kind.length);
    const handler = this.handlers.get(next.kind);
    if (!handler) throw new Error(`kernel: no handler for ${next.kind}`);
    this.cause = next.cause;
    this.lastKind = next.kind;
    handler(next.data as never);
    this.cause = 0;
    return true;
  }

  /** Lets time pass without an event. */
  passTo(time: Micros): void {
    if (time > this.state.now) this.state.now = time;
  }

  /**
   * Returns the heap with the next event to run, or an empty heap. Cancelled and held events ahead of it are removed.
   */
  private nextHeap(): PendingEvent[] {
    const { queue, cancelled, lastCancelled, frozen } = this.state;
    for (;;) {
      const heap = earliestHeap(queue);
      const next = heap[0];
      if (!next) return heap;
      const isCancelled = next.seq <= lastCancelled && cancelled.delete(next.seq);
      if (isCancelled || next.incarnation.isOver || (frozen.size > 0 && this.hold(next))) popEvent(heap);
      else return heap;
    }
  }
}
