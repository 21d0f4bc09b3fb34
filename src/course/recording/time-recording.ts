/** Gives every line of a recording its time, and decides whether the engine has to be steered. */
import { type EarlierRules, ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import type { Decisions } from '../../protocol/replay.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { Recording } from '../format/recording.ts';
import { isTimed } from './line-times.ts';
import { migrateLecture } from './migrate-lecture.ts';
import { openRecording } from './open-recording.ts';
import { RecordingPlayer } from './recording-player.ts';
import { endingDifferences, type TimedRecording, type TrialRun } from './trial-run.ts';

/** A lecture as this engine kept it needs nothing. Any other is played once on a cluster of its own. */
export async function timeRecording(
  recording: Recording,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
  earlier: EarlierRules = [],
): Promise<TimedRecording> {
  const play = async (steering: Decisions | null): Promise<TrialRun> => {
    const { sandbox } = await openRecording(recording, steering, platform, undefined, { earlier });
    const player = new RecordingPlayer(sandbox, recording.lines, yieldIfDue);
    await player.playUpTo(recording.lines.length);
    return { lines: player.lines, decisions: sandbox.world.decisions() };
  };
  const { recorded, lines } = recording;
  if (!recorded) return migrateLecture(recording, play);
  if (recorded.engine === ENGINE_VERSION)
    return { lines: isTimed(lines) ? lines : (await play(null)).lines, steering: null, differences: [] };
  const steering = recorded.decisions;
  const run = await play(steering);
  return { lines: run.lines, steering, differences: endingDifferences(steering, run.decisions) };
}
