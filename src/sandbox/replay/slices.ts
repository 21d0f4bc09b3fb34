/** Divides a replay into slices of wall time, between which it reports its progress and the worker handles messages. */

import type { Formation } from '../../protocol/earlier-rules.ts';
import type { Micros } from '../../protocol/events.ts';
import type { ReplayProgress } from '../../protocol/replay.ts';
import { sampleOutages } from '../history/sample-outages.ts';
import type { Branch } from '../history/time-travel.ts';
import { InvalidSessionError, type SavedBranch } from '../saved/saved-session.ts';
import type { SandboxPlatform } from '../simulation/platform.ts';
import type { RecordedInput } from '../simulation/recording.ts';
import type { World } from '../simulation/world.ts';

/** Throws `ReplayCancelled` to end the replay. */
export type OnProgress = (progress: ReplayProgress) => void;

export class ReplayCancelled extends InvalidSessionError {}

const SLICE_MS = 40;
/** The bounds of the virtual time between two checks of the wall clock. */
const STRIDE = { shortest: 1000, longest: 250_000 } as const;
/** Above this many requests a second, the stride shrinks. */
const BUSY_RATE = 1000;

/** One pass over some runs. It has no time limit. */
export class Slices {
  readonly #platform: Pick<SandboxPlatform, 'wallNow' | 'turn'>;
  readonly #onProgress: OnProgress;
  readonly #total: Micros;
  readonly #stride: Micros;
  #played: Micros = 0;
  #pauseAt: number;

  /** `total` is the virtual time that the pass will play, and `inputs` are the ones that it will apply. */
  constructor(
    platform: Pick<SandboxPlatform, 'wallNow' | 'turn'>,
    onProgress: OnProgress,
    total: Micros,
    inputs: readonly RecordedInput[],
  ) {
    this.#platform = platform;
    this.#onProgress = onProgress;
    this.#total = total;
    this.#stride = strideFor(inputs);
    this.#pauseAt = platform.wallNow() + SLICE_MS;
  }

  /** Forms a cluster, before anything is played. */
  async form(start: Formation, platform: SandboxPlatform): Promise<World> {
    const steps = platform.formWorld?.(start);
    let step = steps?.next();
    for (; step && !step.done; step = steps?.next()) if (this.#isDue) await this.#pause({ share: step.value });
    const world = step?.value ?? platform.createWorld(start);
    this.#played = world.now;
    return world;
  }

  /** Plays up to the last stride before `end`. Returns false if `playTo` does, which gives up. */
  async advance(world: World, end: Micros, playTo: (until: Micros) => boolean): Promise<boolean> {
    const offset = this.#played - world.now;
    for (;;) {
      if (this.#isDue) {
        const total = this.#total;
        const played = Math.min(total, offset + world.now);
        await this.#pause({ share: total > 0 ? played / total : 1, time: { played, total } });
      }
      if (world.now + this.#stride >= end) break;
      if (!playTo(world.now + this.#stride)) return false;
    }
    this.#played = offset + end;
    return true;
  }

  /** As `advance`, and leaves checkpoints and outages. `playTo` returns the number of inputs so far, or null to give up. */
  play(
    branch: Branch,
    end: Micros,
    playTo: (until: Micros) => number | null,
    leaves = { checkpoints: true, outages: true },
  ): Promise<boolean> {
    const { world, checkpoints } = branch;
    return this.advance(world, end, (until) => {
      const inputs = playTo(until);
      if (inputs === null) return false;
      if (leaves.checkpoints) checkpoints.saveCheckpoint(world, inputs, () => this.#platform.wallNow());
      if (leaves.outages) sampleOutages(branch);
      return true;
    });
  }

  get #isDue(): boolean {
    return this.#platform.wallNow() >= this.#pauseAt;
  }

  async #pause(progress: ReplayProgress): Promise<void> {
    await this.#platform.turn();
    this.#onProgress(progress);
    this.#pauseAt = this.#platform.wallNow() + SLICE_MS;
  }
}

/** Returns the slices for one pass over all branches of a session. */
export function slicesFor(branches: readonly SavedBranch[], platform: SandboxPlatform, onProgress: OnProgress): Slices {
  const total = branches.reduce((sum, { at, from }) => sum + at - (from?.at ?? 0), 0);
  const inputs = branches.flatMap(({ inputs: all, from }) => all.slice(from?.inputs));
  return new Slices(platform, onProgress, total, inputs);
}

/** Any number of load generators may run at once, and a replay must stay cancellable. An ambient load replaces the one before it. */
function strideFor(inputs: readonly RecordedInput[]): Micros {
  let rate = 0;
  for (const input of inputs) if (input.kind === 'load-start' && !input.order.ambient) rate += input.order.perSecond;
  return Math.max(STRIDE.shortest, Math.round((STRIDE.longest * BUSY_RATE) / Math.max(rate, BUSY_RATE)));
}
