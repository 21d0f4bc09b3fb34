/**
 * Replays a saved session in a new simulation. It first tries to repeat the session event for event. If this engine
 * diverges, the session is replayed by time instead. Both work in slices, so that pages receive progress and the worker
 * stays responsive.
 */

import { t } from '@lingui/core/macro';
import { requiredCode } from '../../lib/required-code.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Micros } from '../../protocol/events.ts';
import type { ReplayReport } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import { TimeTravel } from '../history/time-travel.ts';
import { branchesOf } from '../saved/saved-branches.ts';
import { InvalidSessionError, positionOf, type SavedSession } from '../saved/saved-session.ts';
import type { SandboxPlatform } from '../simulation/platform.ts';
import { Replayer } from '../simulation/recording.ts';
import type { World } from '../simulation/world.ts';
import { type OnProgress, slicesFor } from './slices.ts';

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

/**
 * Every branch goes on under today's rules, or else those of `continuesWith`. Throws `InvalidSessionError` if the engine
 * fails or the replay is cancelled. A different outcome is only reported.
 */
export async function replaySavedSession(
  session: SavedSession,
  platform: SandboxPlatform,
  onProgress: OnProgress,
  continuesWith: EarlierRules = [],
): Promise<OpenedSession> {
  const opened = await replayPast(session, platform, onProgress);
  for (const { world, recording } of opened.travel.branches) {
    // A cluster may have been saved in the middle of a run that was steered.
    if (world.isSteered) recording.apply(world, { kind: 'steer', decisions: null });
    if (world.earlier.some((rule) => !continuesWith.includes(rule)))
      recording.apply(world, { kind: 'rules', earlier: continuesWith });
  }
  return opened;
}

async function replayPast(
  session: SavedSession,
  platform: SandboxPlatform,
  onProgress: OnProgress,
): Promise<OpenedSession> {
  try {
    const exact = await replayExactly(session, platform, onProgress);
    if (exact) return exact;
  } catch (error) {
    // An input at the wrong event may fail where it would not at the right time. If it fails there too, that is reported below.
    if (error instanceof InvalidSessionError) throw error;
  }
  const { replayByTime } = await requiredCode(() => import('./replay-by-time.ts'));
  try {
    return await replayByTime(session, platform, onProgress);
  } catch (error) {
    if (error instanceof InvalidSessionError) throw error;
    // The engine threw on an input, which a valid session never causes.
    throw new InvalidSessionError(
      t`This saved cluster cannot be played: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

/** Returns only where a session ends, which is several times as quick as opening it. Null if this engine diverges. */
export async function endOfReplay(session: SavedSession, platform: SandboxPlatform): Promise<World | null> {
  return (await replayExactly(session, platform, () => {}, false))?.world ?? null;
}

/** Returns null if this engine diverges from the saved run. Only a history that `isShown` gets beats and outages. */
async function replayExactly(
  session: SavedSession,
  platform: SandboxPlatform,
  onProgress: OnProgress,
  isShown = true,
): Promise<OpenedSession | null> {
  const { start } = session;
  const saved = branchesOf(session);
  const slices = slicesFor(saved, platform, onProgress);
  const formed = await slices.form({ ...start, earlier: session.earlier ?? [] }, platform);
  const travel = new TimeTravel(start, formed, saved[0]!.inputs);
  if (!isShown) travel.branch.beatLog.stop();
  for (const run of saved) {
    const { from, inputs } = run;
    const branch = from ? travel.restoreBranch(from.branch, from, inputs.slice(from.inputs)) : travel.branch;
    const { world } = branch;
    const replayer = new Replayer(world, inputs, from?.inputs);
    const playTo = (until: Micros): number | null => {
      replayer.playTo(until);
      const played = replayer.position.inputs;
      const next = inputs[played];
      // The replay has diverged if it has run more events than preceded the next input, or has passed its time.
      const hasStrayed = world.executed > (next?.after ?? run.executed) || (next !== undefined && next.at < until);
      return hasStrayed ? null : played;
    };
    // A later branch begins at a checkpoint.
    const leaves = { checkpoints: isShown || run !== saved.at(-1), outages: isShown };
    const isOnTrack = await slices.play(branch, run.at, playTo, leaves);
    if (!isOnTrack) return null;
    replayer.playToPosition(positionOf(run));
    if (world.now !== run.at || world.eventHash !== run.hash || replayer.position.inputs < inputs.length) return null;
  }
  const { world } = travel.switchTo(session.branch ?? 1)!;
  return { world, travel, start, report: { match: 'exact', differences: [] }, delay: 0 };
}
