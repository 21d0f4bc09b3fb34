/** Builds the cluster that a graded challenge starts from. The same challenge always gives the same cluster. */

import type { Start } from '../../protocol/start.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { createYield } from '../../sandbox/copy/trial.ts';
import type { OnProgress } from '../../sandbox/replay/slices.ts';
import type { SavedFiles } from '../../sandbox/saved/saved-files.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { WorldCheckpoint } from '../../sandbox/simulation/world.ts';
import { type Step, solutionOf } from '../format/lesson.ts';
import { isVisitorsMove, type Move, parseMove } from '../format/move.ts';
import type { Recording } from '../format/recording.ts';
import type { Challenge } from '../grading/challenge.ts';
import { type OpenedRecording, openRecording } from '../recording/open-recording.ts';
import { RecordingPlayer } from '../recording/recording-player.ts';
import { timeRecording } from '../recording/time-recording.ts';
import { type AsRecorded, openCluster } from '../trials/open-cluster.ts';
import { TrialPlayer } from '../trials/trials.ts';

export interface PreparedChallenge {
  start: Start;
  /** The inputs that led from the scenario to the checkpoint. */
  inputs: readonly RecordedInput[];
  checkpoint: WorldCheckpoint;
  files: SavedFiles;
}

/** Virtual seconds that an earlier step's goals may take after its solution. The lesson then goes on without them. */
const TIMEOUT_SECONDS = 90;

/** Plays the setup and the earlier steps. */
export async function prepareChallenge(
  challenge: Challenge,
  platform: SandboxPlatform,
  onProgress: OnProgress,
  recorded: AsRecorded = {},
): Promise<PreparedChallenge> {
  const { lecture, earlier } = challenge;
  const { start, travel, sandbox } = await (lecture
    ? playLecture(lecture, earlier.length, platform, onProgress, recorded)
    : playSolutions(challenge, platform, onProgress, recorded));
  const { world, recording } = travel.branch;
  recording.apply(world, { kind: 'abandon' });
  return { start, inputs: recording.inputs, checkpoint: world.checkpoint(), files: sandbox.runner.changedFiles() };
}

async function playSolutions(
  challenge: Challenge,
  platform: SandboxPlatform,
  onProgress: OnProgress,
  recorded: AsRecorded,
): Promise<OpenedRecording> {
  const { start, travel, files } = await openCluster(challenge, platform, onProgress, recorded);
  const { world, recording } = travel.branch;
  const sandbox = sandboxOf(world, start, files, platform, (input) => recording.note(world, input));
  const player = new EarlierStepPlayer(sandbox);
  for (const text of challenge.setup ?? []) await player.playIfPossible(parseMove(text));
  for (const step of challenge.earlier) await player.solve(step);
  player.watch({ title: '', text: [] });
  for (const text of challenge.step.run ?? []) await player.playIfPossible(parseMove(text));
  return { start, travel, sandbox };
}

/** The lecture's steering ends where the student takes over. That of a student's own run replaces it, and goes on. */
async function playLecture(
  lecture: Recording,
  step: number,
  platform: SandboxPlatform,
  onProgress: OnProgress,
  recorded: AsRecorded,
): Promise<OpenedRecording> {
  const yieldIfDue = createYield(platform);
  const { lines, steering } = await timeRecording(lecture, platform, yieldIfDue, recorded.earlier);
  const opened = await openRecording(lecture, recorded.decisions ?? steering, platform, onProgress, recorded);
  await new RecordingPlayer(opened.sandbox, lines, yieldIfDue).openStep(step);
  const { world, recording } = opened.travel.branch;
  if (world.isSteered && !recorded.decisions) recording.apply(world, { kind: 'steer', decisions: null });
  return opened;
}

/**
 * Drops the moves that start visitors (simulated users), and the wait after each. They only illustrate an earlier step,
 * and adding them to a lesson must change no result. A challenge gets visitors from the setup or its own `run`.
 */
function withoutVisitors(moves: readonly Move[]): Move[] {
  return moves.filter((move, index) => !isVisitorsMove(move.kind === 'wait' ? (moves[index - 1] ?? move) : move));
}

/** Plays the solutions of the steps before a challenge. */
class EarlierStepPlayer extends TrialPlayer {
  async solve(step: Step): Promise<void> {
    this.watch({ ...step, hints: [] });
    for (const move of [(step.run ?? []).map(parseMove), solutionOf(step)].flatMap(withoutVisitors))
      await this.playIfPossible(move);
    for (let left = TIMEOUT_SECONDS; left > 0 && !(await this.evaluateGoals()).done; left--) await this.pass(1);
  }
}
