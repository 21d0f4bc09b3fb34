/**
 * A real swarm leaves some choices to chance: which of two equal nodes gets a task, or whose election timer expires first. Here the seed
 * makes those choices. A recording is one of the possible outcomes, so it passes if one seed reproduces it from start to end.
 */
import type { Start } from '../../../protocol/start.ts';
import type { Transcript } from '../../../protocol/transcript.ts';
import type { World } from '../../../sandbox/simulation/world.ts';
import { type Comparison, compareTranscripts } from './compare.ts';
import { replayTranscript } from './replayer.ts';

/**
 * Any new random draw in the engine changes which seeds match. The least likely recordings match about one seed in eight, so with this
 * many seeds the chance that none matches is below one in a thousand.
 */
const MAX_SEEDS = 64;

export interface Replay {
  seed: number;
  replayed: Transcript;
  comparison: Comparison;
}

export interface SearchOptions {
  /** The indexes of the steps that are expected to differ. */
  knownSteps?: readonly number[];
  maxSeeds?: number;
}

/** Returns the first replay in which exactly the known steps differ, else the one that comes closest. */
export async function findMatchingReplay(
  recorded: Transcript,
  createWorld: (start: Start) => World,
  { knownSteps = [], maxSeeds = MAX_SEEDS }: SearchOptions = {},
): Promise<Replay> {
  let best: { replay: Replay; surprises: number } | null = null;
  for (let seed = 1; seed <= maxSeeds && best?.surprises !== 0; seed++) {
    const replayed = await replayTranscript(recorded, (start) => createWorld({ ...start, seed }));
    const comparison = compareTranscripts(recorded, replayed);
    const { unexpected, passing } = surprisesIn(comparison, knownSteps);
    const surprises = unexpected.length + passing.length;
    if (!best || surprises < best.surprises) best = { replay: { seed, replayed, comparison }, surprises };
  }
  return best!.replay;
}

/** Returns the failures that are not known, and the known steps that pass. */
export function surprisesIn({ failures }: Comparison, knownSteps: readonly number[]): Surprises {
  return {
    unexpected: failures.filter(({ step }) => !knownSteps.includes(step)),
    passing: knownSteps.filter((known) => !failures.some(({ step }) => step === known)),
  };
}

interface Surprises {
  unexpected: Comparison['failures'];
  passing: number[];
}
