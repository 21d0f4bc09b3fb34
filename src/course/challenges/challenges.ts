/**
 * Starts graded challenges for students, and replays their recordings for the grader. A challenge is a lesson step that
 * the student solves alone. Its starting cluster is built once (`prepare-challenge.ts`) and cached. A recording has
 * the student's inputs, which the grader applies to that cluster to check the goals itself.
 */

import { t } from '@lingui/core/macro';
import type { ChallengeRecording, ChallengeReplay } from '../../protocol/challenge.ts';
import { type EarlierRules, ENGINE_VERSION, rulesOfVersion } from '../../protocol/earlier-rules.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { AdaptiveReplay } from '../../sandbox/replay/adaptive-replay.ts';
import { type OnProgress, ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { outcomeOf } from '../../sandbox/saved/outcome.ts';
import { readSavedFiles } from '../../sandbox/saved/read-saved-files.ts';
import { branchesOf } from '../../sandbox/saved/saved-branches.ts';
import { InvalidSessionError, isSameEngine, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { type RecordedInput, Replayer, SessionRecording } from '../../sandbox/simulation/recording.ts';
import { formedWithOf, restoreWorld, type World } from '../../sandbox/simulation/world.ts';
import type { StepState } from '../goals/step-watch.ts';
import type { Challenge } from '../grading/challenge.ts';
import { needsFrequentChecks, playChallenge } from './challenge-player.ts';
import { type PreparedChallenge, prepareChallenge } from './prepare-challenge.ts';
import { sealOf, takeoverIndexIn } from './record-challenge.ts';

/** The size of the cache of prepared clusters. */
const MAX_CACHED_CLUSTERS = 40;
/** The hint count is recovered by trying each number below this against the recording's seal (`sealOf`). */
const MAX_HINTS = 100;
/** On a changed engine, the goals may be met this many microseconds later than recorded. */
const GRACE_MICROS = 30_000_000;

interface PlayedRun {
  state: StepState;
  world: World;
  prepared: PreparedChallenge;
  /** All inputs since the scenario. */
  inputs: readonly RecordedInput[];
  began: number;
}

interface ReplayOptions {
  /** Adds the run as a session file. */
  withSession?: boolean | undefined;
  onProgress?: OnProgress;
}

export class Challenges {
  readonly #platform: SandboxPlatform;
  readonly #prepared = new Map<string, Promise<PreparedChallenge>>();

  constructor(platform: SandboxPlatform) {
    this.#platform = platform;
  }

  /** Returns the session in which a student with this seed takes over. Throws `InvalidSessionError`. */
  async begin(challenge: Challenge, seed: number, onProgress: OnProgress): Promise<SavedSession> {
    const prepared = await this.#prepare(challenge, onProgress);
    const world = restoreWorld(prepared.checkpoint);
    const recording = new SessionRecording(prepared.start, prepared.inputs);
    recording.apply(world, { kind: 'reseed', seed });
    return { ...sessionOf(world, prepared, recording.inputs), files: prepared.files };
  }

  /** Resolves to the reason if the recording cannot be replayed, or if its replay is cancelled. */
  async replay(
    challenge: Challenge,
    recording: ChallengeRecording,
    options: ReplayOptions = {},
  ): Promise<ChallengeReplay | string> {
    try {
      return await this.#replay(challenge, recording, options);
    } catch (error) {
      if (error instanceof InvalidSessionError) return error.message;
      // An edited input can make the engine throw, which must not stop the other results.
      return t`This recording cannot be played: ${error instanceof Error ? error.message : String(error)}`;
    }
  }

  async #replay(
    challenge: Challenge,
    recording: ChallengeRecording,
    { withSession, onProgress = () => {} }: ReplayOptions,
  ): Promise<ChallengeReplay> {
    const { branches: _branches, branch: _branch, ...stated } = await decodeLink(recording.link);
    const saved = withRulesOf(stated, challenge.oldestEngine ?? 1);
    const takeover = saved.inputs[takeoverIndexIn(saved.inputs)];
    if (takeover?.kind !== 'reseed') throw new InvalidSessionError(t`This is not the recording of an exercise.`);
    const { earlier = [] } = saved;
    const prepared = await this.#prepare(challenge, onProgress, earlier);
    const { now, executed } = restoreWorld(prepared.checkpoint);
    // The student took over at `reseed`. If today's cluster is at the same position there, the inputs are replayed
    // event for event. If not, or if the hash then differs, they are applied by time, with the recorded decisions.
    const isSameStart = takeover.at === now && takeover.after === executed;
    const mustBeExact = isSameStart && (isSameEngine(saved) || challenge.oldestEngine === ENGINE_VERSION);
    const play = (from: PreparedChallenge, timing: 'exactly' | 'by time'): Promise<PlayedRun> =>
      this.#play(challenge, from, saved, recording, timing, onProgress);
    const exact = isSameStart ? await play(prepared, 'exactly') : null;
    const isExact = exact?.world.eventHash === saved.hash;
    const prepareWithDecisions = () =>
      prepareChallenge(challenge, this.#platform, onProgress, { earlier, decisions: saved.outcome?.decisions });
    let played = exact && isExact ? exact : await play(await prepareWithDecisions(), 'by time');
    if (!isExact && !mustBeExact && !played.state.done && recording.metAt !== undefined) {
      // Imposing the recorded decisions shifts the random streams, so a goal's trial may break a tie differently.
      const withoutDecisions = await play(prepared, 'by time');
      if (withoutDecisions.state.done) played = withoutDecisions;
    }
    const { goals, seen = [], done } = played.state;
    // The same engine and start must give the same hash, so a difference there means that the recording was edited.
    const mismatch = mustBeExact ? 'altered' : 'adapted';
    const possibleHintCounts = Array.from({ length: MAX_HINTS }, (_, count) => count);
    return {
      isSolved: done,
      goals: goals.map((isMet, index) => ({ isMet, saw: seen[index] ?? '' })),
      match: isExact ? 'exact' : mismatch,
      hints: possibleHintCounts.find((count) => sealOf(saved.hash, count) === recording.seal) ?? null,
      seed: takeover.seed,
      engine: saved.outcome?.engine ?? 1,
      hash: saved.hash,
      commands: saved.inputs
        .slice(takeoverIndexIn(saved.inputs))
        .flatMap((one) => (one.kind === 'typed' ? [one.command] : [])),
      began: played.began,
      recordedAt: saved.at,
      ...(withSession && {
        session: JSON.stringify({ ...sessionOf(played.world, played.prepared, played.inputs), files: saved.files }),
      }),
    };
  }

  /**
   * Replays a run with rare goal checks, which is fast, and again with frequent ones if that can change the verdict.
   */
  async #play(
    { step }: Challenge,
    prepared: PreparedChallenge,
    saved: SavedSession,
    { metAt }: ChallengeRecording,
    timing: 'exactly' | 'by time',
    onProgress: OnProgress,
  ): Promise<PlayedRun> {
    const platform = this.#platform;
    const takeoverIndex = takeoverIndexIn(saved.inputs);
    const playOnce = async (checksFrequently: boolean): Promise<PlayedRun> => {
      const world = restoreWorld(prepared.checkpoint);
      const began = world.now;
      // The preparation may end at another time than it did for the student, so all recorded times are shifted.
      const delay = began - saved.inputs[takeoverIndex]!.at;
      const inputs = saved.inputs.slice(takeoverIndex).map((input) => ({ ...input, at: input.at + delay }));
      const recording = new SessionRecording(prepared.start, prepared.inputs);
      const end = saved.at + delay;
      const run = { ...branchesOf(saved)[0]!, inputs: saved.inputs.slice(takeoverIndex) };
      const replayer = timing === 'exactly' ? new Replayer(world, inputs) : null;
      const adaptive = new AdaptiveReplay({ world, recording }, run, delay);
      const playTo = (until: number): void => {
        if (!replayer) adaptive.playTo(Math.max(until, world.now));
        else if (until < end) replayer.playTo(until);
        else replayer.playToPosition({ at: end, executed: saved.executed, inputs: inputs.length });
      };
      // The goals are checked when the student's page saw them met, at the end, and, if replayed by time, once more
      // later.
      const claimed = metAt === undefined ? [] : [Math.min(end, metAt + delay)];
      const checkTimes = [...claimed, end, ...(replayer || metAt === undefined ? [] : [end + GRACE_MICROS])];
      const sandbox = sandboxOf(world, prepared.start, readSavedFiles(saved.files), platform);
      const state = await playChallenge(step, { sandbox, inputs, checkTimes, playTo, onProgress }, checksFrequently);
      return {
        state,
        world,
        prepared,
        began,
        inputs: replayer ? [...prepared.inputs, ...inputs] : recording.inputs,
      };
    };
    if (needsFrequentChecks(step)) return playOnce(true);
    const played = await playOnce(false);
    return played.state.done || metAt === undefined ? played : playOnce(true);
  }

  async #prepare(challenge: Challenge, onProgress: OnProgress, earlier: EarlierRules = []): Promise<PreparedChallenge> {
    const key = JSON.stringify([challenge, earlier]);
    const prepared = this.#prepared.get(key) ?? prepareChallenge(challenge, this.#platform, onProgress, { earlier });
    this.#prepared.set(key, prepared);
    if (this.#prepared.size > MAX_CACHED_CLUSTERS) this.#prepared.delete(this.#prepared.keys().next().value!);
    try {
      return await prepared;
    } catch (error) {
      // A cancelled preparation must not fail the next student too.
      if (error instanceof ReplayCancelled) this.#prepared.delete(key);
      throw error;
    }
  }
}

/** Drops the earlier rules that this engine version no longer had. Only a forged recording names them. */
function withRulesOf(saved: SavedSession, engine: number): SavedSession {
  const possible = (rules: EarlierRules = []): EarlierRules =>
    rules.filter((rule) => rulesOfVersion(engine).includes(rule));
  const inputs = saved.inputs.map((input) =>
    input.kind === 'rules' ? { ...input, earlier: possible(input.earlier) } : input,
  );
  return { ...saved, inputs, earlier: possible(saved.earlier) };
}

function sessionOf(world: World, { start }: PreparedChallenge, inputs: readonly RecordedInput[]): SavedSession {
  const { now: at, executed, eventHash: hash } = world;
  const outcome = outcomeOf(world, inputs);
  return { swarmscope: 2, start, ...formedWithOf(world), inputs: [...inputs], at, executed, hash, outcome };
}
