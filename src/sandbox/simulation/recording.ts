/**
 * Records a session as its scenario and its timed inputs, and replays it. The same inputs at the same positions give
 * the same events, so a bug report or a link needs nothing more. A position includes the number of events executed,
 * because several events may share one virtual time.
 */

import type { AdvanceOptions } from '../../engine/cluster.ts';
import type { Luck } from '../../engine/vary.ts';
import type { EarlierRules, Formation } from '../../protocol/earlier-rules.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import type { LectureNote } from '../../protocol/lecture-note.ts';
import type { LoadOrder } from '../../protocol/network-call.ts';
import type { Decisions } from '../../protocol/replay.ts';
import type { World } from './world.ts';
import type { DriverInput } from './world-driver.ts';

/** An input to the simulation, from a program, the browser window or the page itself. */
export type SessionInput =
  | DriverInput
  | { kind: 'load-start'; order: LoadOrder }
  | { kind: 'load-stop'; id: number }
  /** An input in the past starts a branch, in which the clients of pending requests no longer exist. */
  | { kind: 'abandon' }
  /** A replay on a changed engine begins to repeat these decisions, or ends that. */
  | { kind: 'steer'; decisions: Decisions | null }
  /** A recording of an earlier engine has ended. From here on, only these of its rules apply. */
  | { kind: 'rules'; earlier: EarlierRules }
  /** A student takes over a graded challenge, with a seed of their own. */
  | { kind: 'reseed'; seed: number }
  /** A copy for What if gets other luck. No saved work has this input. */
  | { kind: 'vary'; luck: Luck }
  /** A command line is run during a graded challenge. Its effects are inputs of their own. */
  | { kind: 'typed'; host: string; command: string }
  | { kind: 'note'; note: LectureNote };

export type RecordedInput = { at: Micros; after: number } & SessionInput;

/** A recording in its saved form. */
export interface SessionText {
  version: 1;
  start: Formation;
  /** False if the recording overflowed. */
  complete: boolean;
  inputs: RecordedInput[];
}

/** About an hour of `watch` in a few terminals, at ten inputs a second. */
export const MAX_INPUTS = 50_000;
/** The rest is reserved for inputs that cannot be refused, such as the end of a request. See `history-limit.ts`. */
export const FULL_INPUTS = 49_500;

/** Records inputs as they are applied. */
export class SessionRecording {
  readonly #start: Formation;
  readonly #inputs: RecordedInput[];
  #complete: boolean;

  constructor(start: Formation, inputs: readonly RecordedInput[] = [], complete = true) {
    this.#start = start;
    this.#inputs = [...inputs];
    this.#complete = complete;
  }

  /** Must be called right after the input, before the simulation advances. */
  note(world: Pick<World, 'now' | 'executed'>, input: SessionInput): void {
    // These change no event, so a replay can do without them.
    if (this.#inputs.length >= FULL_INPUTS && (input.kind === 'note' || input.kind === 'report')) return;
    if (this.#inputs.length >= MAX_INPUTS) {
      this.#complete = false;
      return;
    }
    this.#inputs.push({ at: world.now, after: world.executed, ...input });
  }

  apply(world: World, input: SessionInput): void {
    applyInput(world, input);
    this.note(world, input);
  }

  /** Oldest first. */
  get inputs(): readonly RecordedInput[] {
    return this.#inputs;
  }

  /** False if the recording overflowed. Anything after that point cannot be replayed. */
  get complete(): boolean {
    return this.#complete;
  }

  /** True once a student has taken over a graded challenge. */
  get isGraded(): boolean {
    return this.#inputs.some(({ kind }) => kind === 'reseed');
  }

  /** Returns a new recording with the first `inputs` inputs, followed by `more`. */
  fork(inputs: number, more: readonly RecordedInput[] = []): SessionRecording {
    return new SessionRecording(this.#start, [...this.#inputs.slice(0, inputs), ...more], this.#complete);
  }

  get session(): SessionText {
    return { version: 1, start: this.#start, complete: this.#complete, inputs: [...this.#inputs] };
  }

  get text(): string {
    return JSON.stringify(this.session);
  }
}

export function applyInput(world: World, input: SessionInput): void {
  switch (input.kind) {
    case 'request':
      world.request(input.host, input.request);
      return;
    case 'cancel':
      return world.cancelRequest(input.id);
    case 'input':
      return world.requestInput(input.id, input.text);
    case 'connect':
      world.openConnection(input.origin, input.call);
      return;
    case 'disconnect':
      return world.closeConnection(input.id);
    case 'load-start':
      world.startLoad(input.order);
      return;
    case 'load-stop':
      return world.stopLoad(input.id);
    case 'fault':
      world.fault(input.fault);
      return;
    case 'files':
      return world.changeHostFiles(input.host, input.change);
    case 'report':
      world.report(input.host, input.report);
      return;
    case 'abandon':
      return world.abandonClients();
    case 'steer':
      return world.steer(input.decisions);
    case 'rules':
      return world.switchRules(input.earlier);
    case 'reseed':
      return world.reseed(input.seed);
    case 'vary':
      return world.vary(input.luck);
    case 'typed':
    case 'note':
      return;
  }
}

/**
 * Returns the inputs with which a new future begins at a recorded moment: the clients of pending requests no longer
 * exist, and neither the decisions of a saved run nor the rules of an earlier engine apply.
 */
export function newFuture({ isSteered, earlier }: World): SessionInput[] {
  const inputs: SessionInput[] = [{ kind: 'abandon' }];
  if (isSteered) inputs.push({ kind: 'steer', decisions: null });
  if (earlier.length > 0) inputs.push({ kind: 'rules', earlier: [] });
  return inputs;
}

/** An exact point in a recorded run: its time, and the numbers of queue events executed and inputs applied. */
export interface Position {
  readonly at: Micros;
  readonly executed: number;
  readonly inputs: number;
}

/** Applies recorded inputs to a simulation that is in the state that preceded them. */
export class Replayer {
  readonly world: World;
  readonly #inputs: readonly RecordedInput[];
  #next: number;

  /** `next` is the index of the first input that has not been applied. `inputs` may grow during the replay. */
  constructor(world: World, inputs: readonly RecordedInput[], next = 0) {
    this.world = world;
    this.#inputs = inputs;
    this.#next = next;
  }

  get position(): Position {
    return { at: this.world.now, executed: this.world.executed, inputs: this.#next };
  }

  /** Plays up to and including `until`, unless a stop condition is met first. */
  playTo(until: Micros, { stopWhen, stopOn }: Pick<AdvanceOptions, 'stopWhen' | 'stopOn'> = {}): void {
    const { world } = this;
    let isThere = false;
    const options: AdvanceOptions = {
      stopWhen,
      ...(stopOn && {
        stopOn: (event: TraceEvent) => {
          isThere ||= stopOn(event);
          return isThere;
        },
      }),
    };
    const hasStopped = (): boolean => isThere || (stopWhen?.() ?? false);
    while (!hasStopped() && this.#stepInput(until, options));
    if (!hasStopped()) world.advance(until, options);
    world.takeReplies();
  }

  /** Plays until just after this trace event, but no further than `until`. */
  playToEvent(event: EventId, until: Micros): void {
    while (this.world.lastEventId < event && this.#stepInput(until, { untilEvent: event }));
    if (this.world.lastEventId < event) this.world.advance(until, { untilEvent: event });
    this.world.takeReplies();
  }

  /**
   * Takes one step: runs a queue event, advances to an input's time, or applies that input. If nothing is left before
   * `until`, advances to it and returns false.
   */
  step(until: Micros): boolean {
    const input = this.#inputs[this.#next];
    const { world } = this;
    const before = world.executed;
    if (!input || input.at > until) world.advance(until, { limit: 1 });
    else if (before < input.after) world.advance(input.at, { limit: 1 });
    else if (world.now < input.at) {
      world.advance(input.at);
      return true;
    } else {
      this.#put(input);
      return true;
    }
    world.takeReplies();
    return world.executed > before;
  }

  /** Plays to exactly this position, which must have occurred in the recorded run. */
  playToPosition({ at, executed, inputs }: Position): void {
    while (this.#next < inputs && this.#stepInput(at));
    if (this.world.executed < executed) this.world.advance(at, { limit: executed - this.world.executed });
    if (this.world.now < at) this.world.advance(at);
    this.world.takeReplies();
  }

  /**
   * Plays up to the next input and applies it. Returns false if it comes after `until` or a stop condition is met
   * first.
   */
  #stepInput(until: Micros, options: AdvanceOptions = {}): boolean {
    const input = this.#inputs[this.#next];
    if (!input || input.at > until) return false;
    const { world } = this;
    if (world.executed < input.after) world.advance(input.at, { ...options, limit: input.after - world.executed });
    world.takeReplies();
    if (world.executed < input.after || world.lastEventId >= (options.untilEvent ?? Number.POSITIVE_INFINITY))
      return false;
    this.#put(input);
    return true;
  }

  #put(input: RecordedInput): void {
    const { world } = this;
    // Inputs were applied between two events, or after all events of their time had run.
    if (world.now < input.at) world.advance(input.at);
    applyInput(world, input);
    this.#next++;
    world.takeReplies();
  }
}
