import type { Micros } from '../../protocol/events.ts';
import { type RecordedInput, Replayer } from './recording.ts';
import { restoreWorld, type WorldCheckpoint } from './world.ts';

/** The recorded inputs of a simulation, which can be replayed from a checkpoint up to `end` on a separate copy. */
export interface RecordedRun {
  readonly end: Micros;
  readonly inputs: readonly RecordedInput[];
  /** Returns a new replay that stands at this time, or at the run's start if that is later. */
  replayTo(at: Micros): Replayer;
}

/** `startBefore` returns the checkpoint to replay from for a time, and how many inputs it already includes. */
export function recordedRun(
  inputs: readonly RecordedInput[],
  end: Micros,
  startBefore: (at: Micros) => { checkpoint: WorldCheckpoint; inputs: number },
): RecordedRun {
  return {
    end,
    inputs,
    replayTo(at) {
      const start = startBefore(at);
      const replayer = new Replayer(restoreWorld(start.checkpoint), inputs, start.inputs);
      if (at >= replayer.world.now) replayer.playTo(at);
      return replayer;
    },
  };
}
