/** A copy of a cluster that records its inputs, so that the same run can be repeated in the cluster itself. */

import type { ApiMethod, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { Fault, FaultResult } from '../../protocol/faults.ts';
import type { LoadOrder } from '../../protocol/network-call.ts';
import type { SandboxPlatform } from '../simulation/platform.ts';
import { type RecordedRun, recordedRun } from '../simulation/recorded-run.ts';
import { applyInput, newFuture, type RecordedInput, type SessionInput } from '../simulation/recording.ts';
import { restoreWorld, type World, type WorldCheckpoint } from '../simulation/world.ts';

export const SECOND: Micros = 1_000_000;

/** A copy computes for this long before it lets other messages in, such as Cancel. */
const TURN_MS = 30;

export type TrialPlatform = Omit<SandboxPlatform, 'createWorld'>;

export class Cancelled extends Error {}

/** Returns a function that lets other messages in when they have waited long enough. It throws `Cancelled`. */
export function createYield(platform: TrialPlatform, isCancelled = (): boolean => false): () => Promise<void> {
  let turnedAt = platform.wallNow();
  return async () => {
    if (platform.wallNow() - turnedAt >= TURN_MS) {
      await platform.turn();
      turnedAt = platform.wallNow();
    }
    if (isCancelled()) throw new Cancelled();
  };
}

export class Trial {
  readonly world: World;
  /** Since the original was copied. */
  readonly inputs: RecordedInput[] = [];
  /** Gets the events of each step, whoever takes it. */
  onEvents: ((events: readonly TraceEvent[]) => void) | null = null;
  readonly #start: WorldCheckpoint;
  readonly #yieldIfDue: () => Promise<void>;

  private constructor(checkpoint: WorldCheckpoint, yieldIfDue: () => Promise<void>) {
    this.#start = checkpoint;
    this.world = restoreWorld(checkpoint);
    this.#yieldIfDue = yieldIfDue;
  }

  /** The copy begins as a new branch does. */
  static of(original: World, platform: TrialPlatform, isCancelled?: () => boolean): Trial {
    const trial = new Trial(original.checkpoint(), createYield(platform, isCancelled));
    for (const input of newFuture(trial.world)) trial.apply(input);
    return trial;
  }

  /** Returns a function that makes copies of this moment. */
  freeze(): () => Trial {
    const [checkpoint, inputs] = [this.world.checkpoint(), [...this.inputs]];
    return () => {
      const copy = new Trial(checkpoint, this.#yieldIfDue);
      copy.inputs.push(...inputs);
      return copy;
    };
  }

  async advance(span: Micros): Promise<void> {
    for (let left = span; left > 0; left -= SECOND) await this.step(Math.min(left, SECOND));
  }

  /** Advances in one go, and returns the trace events since the last step. */
  async step(span: Micros): Promise<TraceEvent[]> {
    this.world.advance(this.world.now + span);
    const events = this.world.takeEvents();
    this.onEvents?.(events);
    await this.#yieldIfDue();
    return events;
  }

  fault(fault: Fault): FaultResult {
    const result = this.world.fault(fault);
    if (result.ok) this.note({ kind: 'fault', fault });
    return result;
  }

  apply(input: SessionInput): void {
    applyInput(this.world, input);
    this.note(input);
  }

  /** Returns the request's id. */
  write(host: string, method: ApiMethod, path: string, query: Record<string, string> = {}, body?: unknown): number {
    return this.send(host, { method, path, query, ...(body !== undefined && { body }) });
  }

  /** Returns the request's id. */
  send(host: string, request: ApiRequest): number {
    const id = this.world.request(host, request);
    this.note({ kind: 'request', id, host, request });
    return id;
  }

  /** Changes nothing. Returns null if the daemon cannot answer at once. */
  read(host: string, method: 'GET' | 'HEAD', path: string, query: Record<string, string> = {}): ApiResponse | null {
    return this.world.peek(host, { method, path, query })?.response ?? null;
  }

  /** Returns the body of a successful read, or null. */
  get<Body>(host: string, path: string): Body | null {
    const response = this.read(host, 'GET', path);
    return response?.status === 200 ? (response.body as Body) : null;
  }

  startLoad(order: LoadOrder): number {
    const id = this.world.startLoad(order);
    this.note({ kind: 'load-start', order });
    return id;
  }

  /** The run of a copy that `of` has made. */
  get run(): RecordedRun {
    return recordedRun(this.inputs, this.world.now, () => ({ checkpoint: this.#start, inputs: 0 }));
  }

  /** Records an input that has just been applied. */
  note(input: SessionInput): void {
    this.inputs.push({ at: this.world.now, after: this.world.executed, ...input });
  }
}
