/** A copy of a cluster that records its inputs, so that the same run can be repeated in the cluster itself. */
import type { ApiMethod, ApiResponse } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { LoadOrder } from '../../protocol/network-call.ts';
import type { SandboxPlatform } from '../simulation/platform.ts';
import { applyInput, type RecordedInput, type SessionInput } from '../simulation/recording.ts';
import type { World, WorldCheckpoint } from '../simulation/world.ts';

export const SECOND: Micros = 1_000_000;

/** A test computes for this long before it lets other messages in, such as Cancel. */
const TURN_MS = 30;

export type TrialPlatform = Omit<SandboxPlatform, 'createWorld'>;

export class Cancelled extends Error {}

/** Shared by all copies of one test. */
export class Laboratory {
  readonly #platform: TrialPlatform;
  readonly #isCancelled: () => boolean;
  #turnedAt: number;

  constructor(platform: TrialPlatform, isCancelled: () => boolean) {
    this.#platform = platform;
    this.#isCancelled = isCancelled;
    this.#turnedAt = platform.wallNow();
  }

  /** The copy begins as a new branch does: without the clients of pending requests, and without a saved run's decisions. */
  copyOf(original: World): Trial {
    const trial = this.restore(original.checkpoint(), []);
    trial.apply({ kind: 'abandon' });
    if (trial.world.isSteered) trial.apply({ kind: 'steer', decisions: null });
    return trial;
  }

  restore(checkpoint: WorldCheckpoint, inputs: readonly RecordedInput[]): Trial {
    return new Trial(this, this.#platform.restoreWorld(checkpoint), inputs);
  }

  /** Throws `Cancelled`. */
  async yieldIfDue(): Promise<void> {
    if (this.#platform.wallNow() - this.#turnedAt >= TURN_MS) {
      await this.#platform.turn();
      this.#turnedAt = this.#platform.wallNow();
    }
    if (this.#isCancelled()) throw new Cancelled();
  }
}

export class Trial {
  readonly world: World;
  /** Since the original was copied. */
  readonly inputs: RecordedInput[];
  readonly #laboratory: Laboratory;

  constructor(laboratory: Laboratory, world: World, inputs: readonly RecordedInput[]) {
    this.#laboratory = laboratory;
    this.world = world;
    this.inputs = [...inputs];
  }

  /** Returns a function that makes copies of this moment. */
  freeze(): () => Trial {
    const [checkpoint, inputs] = [this.world.checkpoint(), [...this.inputs]];
    return () => this.#laboratory.restore(checkpoint, inputs);
  }

  async advance(span: Micros): Promise<void> {
    this.world.advance(this.world.now + span);
    this.world.takeEvents();
    await this.#laboratory.yieldIfDue();
  }

  apply(input: SessionInput): void {
    applyInput(this.world, input);
    this.#note(input);
  }

  fault(fault: Fault): void {
    this.apply({ kind: 'fault', fault });
  }

  /** Returns the request's id. */
  write(host: string, method: ApiMethod, path: string, query: Record<string, string> = {}, body?: unknown): number {
    const request = { method, path, query, ...(body !== undefined && { body }) };
    const id = this.world.request(host, request);
    this.#note({ kind: 'request', id, host, request });
    return id;
  }

  /** Changes nothing. Returns null if the daemon cannot answer at once. */
  read(host: string, method: 'GET' | 'HEAD', path: string, query: Record<string, string> = {}): ApiResponse | null {
    return this.world.peek?.(host, { method, path, query })?.response ?? null;
  }

  /** Returns the body of a successful read, or null. */
  get<Body>(host: string, path: string): Body | null {
    const response = this.read(host, 'GET', path);
    return response?.status === 200 ? (response.body as Body) : null;
  }

  startLoad(order: LoadOrder): number {
    const id = this.world.startLoad(order);
    this.#note({ kind: 'load-start', order });
    return id;
  }

  #note(input: SessionInput): void {
    this.inputs.push({ at: this.world.now, after: this.world.executed, ...input });
  }
}
