/** Builds the cluster that a graded challenge starts from. The same challenge always gives the same cluster. */

import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Decisions } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { startAmbientClients } from '../../sandbox/history/ambient-clients.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { replaySavedSession } from '../../sandbox/replay/replay-session.ts';
import type { OnProgress } from '../../sandbox/replay/slices.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { withEarlierRules } from '../../sandbox/saved/migrate-session.ts';
import { readSavedFiles } from '../../sandbox/saved/read-saved-files.ts';
import type { SavedFiles } from '../../sandbox/saved/saved-files.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { RecordedInput, SessionInput } from '../../sandbox/simulation/recording.ts';
import type { WorldCheckpoint } from '../../sandbox/simulation/world.ts';
import { type Step, solutionOf } from '../format/lesson.ts';
import { isVisitorsMove, type Move, parseMove } from '../format/move.ts';
import type { Challenge } from '../grading/challenge.ts';
import { TrialPlayer } from '../trials/trials.ts';

export interface PreparedChallenge {
  start: Start;
  /** The inputs that led from the scenario to the checkpoint. */
  inputs: readonly RecordedInput[];
  checkpoint: WorldCheckpoint;
  files: SavedFiles;
}

/** How a recorded run came about. */
interface AsRecorded {
  earlier?: EarlierRules;
  /** Its ids, elections and placements. */
  decisions?: Decisions | undefined;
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
  const { start, travel, files } = await openCluster(challenge, platform, onProgress, recorded);
  const { world, recording } = travel.branch;
  const recordInput = (input: SessionInput): void => recording.note(world, input);
  const sandbox = sandboxOf(world, start, files, platform, recordInput);
  const player = new EarlierStepPlayer(sandbox);
  for (const text of challenge.setup ?? []) await player.playIfPossible(parseMove(text));
  for (const step of challenge.earlier) await player.solve(step);
  player.watch({ title: '', text: [] });
  for (const text of challenge.step.run ?? []) await player.playIfPossible(parseMove(text));
  recording.apply(world, { kind: 'abandon' });
  return { start, inputs: recording.inputs, checkpoint: world.checkpoint(), files: sandbox.runner.changedFiles() };
}

/** Builds the cluster that a lesson's setup starts from. */
export async function openCluster(
  { start: scenario, moment }: Pick<Challenge, 'start' | 'moment'>,
  platform: SandboxPlatform,
  onProgress: OnProgress,
  { earlier = [], decisions }: AsRecorded = {},
): Promise<{ start: Start; travel: TimeTravel; files: SavedFiles }> {
  if (moment === undefined) {
    const start = { ...scenario, ...(decisions && { decisions }) };
    const travel = new TimeTravel(start, platform.createWorld({ ...start, earlier }));
    startAmbientClients(travel);
    return { start, travel, files: {} };
  }
  // Only the history that led to the saved moment is needed.
  const { branches: _branches, branch: _branch, ...session } = await decodeLink(moment);
  const { start, travel, world } = await replaySavedSession(
    withEarlierRules(session, earlier),
    platform,
    onProgress,
    earlier,
  );
  travel.branch.recording.apply(world, { kind: 'abandon' });
  return { start, travel, files: readSavedFiles(session.files) };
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
