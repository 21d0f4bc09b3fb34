/**
 * Replays a saved session in a new simulation. It first tries to repeat the session event for event. If this engine
 * diverges, the session is replayed by time instead. Both work in slices, so that pages receive progress and the worker
 * stays responsive.
 */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import { INFERENCE_VERSION, type ReplayReport } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import { Replayer } from '../history/recording.ts';
import { type Branch, TimeTravel } from '../history/time-travel.ts';
import { branchesOf } from '../persistence/saved-branches.ts';
import { InvalidSessionError, positionOf, type SavedSession } from '../persistence/saved-session.ts';
import type { SessionPlatform } from '../platform.ts';
import type { World, WorldCheckpoint } from '../simulation/world.ts';

/** A simulation at the live end of the branch that was shown. */
export interface OpenedSession {
  world: World;
  travel: TimeTravel;
  /** The scenario of `travel`. After a replay by time, it and the recordings differ from the saved ones. */
  start: Start;
  report: ReplayReport;
  /** How much later than saved everything happens. It is 0 unless the report has a `time` difference. */
  delay: Micros;
}

/** The wall-time limit for each of the two attempts. */
const MAX_MS = 60_000;
const SLICE_MS = 40;
/** Virtual time between two checks of the wall clock. */
const SLICE = 250_000;

type Platform = Pick<SessionPlatform, 'wallNow' | 'turn' | 'createWorld' | 'restoreWorld'>;

/**
 * Throws `InvalidSessionError` if the replay takes too long or the engine fails. A different outcome is only reported.
 */
export async function replaySavedSession(
  saved: SavedSession,
  platform: Platform,
  onProgress: (share: number) => void,
  maxMs = MAX_MS,
): Promise<OpenedSession> {
  const infers = (saved.outcome?.engine ?? 1) >= INFERENCE_VERSION;
  const session = infers ? saved : { ...saved, start: { ...saved.start, noInference: true } };
  const slices = (): Slices => new Slices(platform, onProgress, maxMs);
  try {
    const exact = await replayExactly(session, slices());
    if (exact) return exact;
  } catch (error) {
    // An input at the wrong event may fail where it would not at the right time. If it fails there too, that is reported below.
    if (error instanceof InvalidSessionError) throw error;
  }
  const { replayByTime } = await import('./replay-by-time.ts');
  try {
    return await replayByTime(session, slices());
  } catch (error) {
    if (error instanceof InvalidSessionError) throw error;
    // The engine threw on an input, which a valid session never causes.
    throw new InvalidSessionError(
      t`This session cannot be played: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

/** Returns null if this engine diverges from the saved run. */
async function replayExactly(session: SavedSession, slices: Slices): Promise<OpenedSession | null> {
  const { start } = session;
  const saved = branchesOf(session);
  const travel = new TimeTravel(start, slices.createWorld(start), slices.restoreWorld, saved[0]!.inputs);
  for (const run of saved) {
    const { from, inputs } = run;
    const branch = from ? travel.restoreBranch(from.branch, from, inputs.slice(from.inputs)) : travel.branch;
    const { world } = branch;
    const replayer = new Replayer(world, inputs, from?.inputs);
    const isOnTrack = await slices.play(branch, run.at, (until) => {
      replayer.playTo(until);
      const played = replayer.position.inputs;
      const next = inputs[played];
      const hasStrayed = world.executed > (next?.after ?? run.executed) || (next !== undefined && next.at < until);
      return hasStrayed ? null : played;
    });
    if (!isOnTrack) return null;
    replayer.playToPosition(positionOf(run));
    if (world.now !== run.at || world.eventHash !== run.hash || replayer.position.inputs < inputs.length) return null;
  }
  const { world } = travel.switchTo(session.branch ?? 1)!;
  return { world, travel, start, report: { match: 'exact', differences: [] }, delay: 0 };
}

/** One attempt's use of the platform and of wall time. */
export class Slices {
  readonly #platform: Platform;
  readonly #onProgress: (share: number) => void;
  readonly #maxMs: number;
  readonly #startedAt: number;

  constructor(platform: Platform, onProgress: (share: number) => void, maxMs: number) {
    this.#platform = platform;
    this.#onProgress = onProgress;
    this.#maxMs = maxMs;
    this.#startedAt = platform.wallNow();
  }

  readonly createWorld = (start: Start): World => this.#platform.createWorld(start);
  readonly restoreWorld = (checkpoint: WorldCheckpoint): World => this.#platform.restoreWorld(checkpoint);

  /** Plays a branch up to the last slice before `end`. `playTo` returns the number of inputs so far, or null to give up. */
  async play(
    { world, checkpoints: history }: Branch,
    end: Micros,
    playTo: (until: Micros) => number | null,
  ): Promise<boolean> {
    const platform = this.#platform;
    const maxMs = this.#maxMs;
    let pauseAt = platform.wallNow() + SLICE_MS;
    while (world.now + SLICE < end) {
      const inputs = playTo(world.now + SLICE);
      if (inputs === null) return false;
      history.saveCheckpoint(world, inputs, () => platform.wallNow());
      if (platform.wallNow() < pauseAt) continue;
      if (platform.wallNow() - this.#startedAt > maxMs)
        throw new InvalidSessionError(
          t`This session is too long: after ${maxMs / 1000} s of replay it had not reached the saved time.`,
        );
      this.#onProgress(world.now / end);
      await platform.turn();
      pauseAt = platform.wallNow() + SLICE_MS;
    }
    return true;
  }
}
