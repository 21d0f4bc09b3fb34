/**
 * What a real swarm leaves to chance - which of two equal nodes gets a task, whose election timer runs out first - the seed decides here. A
 * recording is one of the courses that were possible: it counts as replayed if a whole course with one seed is as recorded.
 */
import type { Start } from '../../../protocol/start.ts';
import type { Transcript } from '../../../protocol/transcript.ts';
import type { World } from '../../../worker/simulation/world.ts';
import { type Comparison, compareTranscripts } from './compare.ts';
import { replayTranscript } from './replayer.ts';

/** Seeds that are tried, from 1 on: few, so that a rare accident does not pass for the rule. */
const SEEDS = 8;

export interface Course {
  seed: number;
  replayed: Transcript;
  comparison: Comparison;
}

/** The first course that is as recorded (`suffices`: no step differs), or else the one with the fewest differences. */
export async function replayAsRecorded(
  recorded: Transcript,
  createWorld: (start: Start) => World,
  suffices = ({ failures }: Comparison): boolean => failures.length === 0,
): Promise<Course> {
  let best: Course | null = null;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const replayed = await replayTranscript(recorded, (start) => createWorld({ ...start, seed }));
    const comparison = compareTranscripts(recorded, replayed);
    if (!best || comparison.failures.length < best.comparison.failures.length) best = { seed, replayed, comparison };
    if (suffices(comparison)) return { seed, replayed, comparison };
  }
  return best!;
}
