/** Opens a session whose event hash this engine does not reach, and reports how the result differs from what was saved. */
import type { Micros } from '../../protocol/events.ts';
import type { ReplayDifference, ReplayReport } from '../../protocol/replay.ts';
import { TimeTravel } from '../history/time-travel.ts';
import { differencesFrom } from '../saved/outcome.ts';
import { branchesOf } from '../saved/saved-branches.ts';
import type { SavedSession } from '../saved/saved-session.ts';
import type { SandboxPlatform } from '../simulation/platform.ts';
import { AdaptiveReplay } from './adaptive-replay.ts';
import type { OpenedSession } from './replay-session.ts';
import { type OnProgress, slicesFor } from './slices.ts';

/** If the cluster is formed up to this much after the first input, the inputs catch up. Beyond it, all of them are delayed. */
const CATCH_UP: Micros = 1_000_000;

export async function replayByTime(
  session: SavedSession,
  platform: SandboxPlatform,
  onProgress: OnProgress,
): Promise<OpenedSession> {
  const saved = branchesOf(session);
  const first = saved[0]!;
  const start = first.outcome ? { ...session.start, decisions: first.outcome.decisions } : session.start;
  const slices = slicesFor(saved, platform, onProgress);
  const world = await slices.form({ ...start, earlier: session.earlier ?? [] }, platform);
  const travel = new TimeTravel(start, world);
  const lateness = world.now - (first.inputs[0]?.at ?? first.at);
  const delay = lateness > CATCH_UP ? lateness : 0;
  const shownId = session.branch ?? 1;
  const replays = new Map<number, AdaptiveReplay>();
  const differences: ReplayDifference[] = [];

  for (const run of saved) {
    const { id, from, outcome } = run;
    let { branch } = travel;
    if (from) {
      // A branch may fork from the part that its parent has inherited, which an ancestor has played.
      let owner = saved[from.branch - 1]!;
      while (owner.from && owner.from.inputs >= from.inputs) owner = saved[owner.from.branch - 1]!;
      const inputs = replays.get(owner.id)!.recorded.get(from.inputs)!;
      branch = travel.restoreBranch(from.branch, { at: from.at + delay, inputs });
      if (outcome) branch.recording.apply(branch.world, { kind: 'steer', decisions: outcome.decisions });
    }
    const replay = new AdaptiveReplay(branch, run, delay);
    replays.set(id, replay);
    await slices.play(branch, run.at + delay, (until) => {
      replay.playTo(until);
      return branch.recording.inputs.length;
    });
    replay.playTo(Math.max(run.at + delay, branch.world.now));
    branch.world.finishMove();
    if (branch.world.isSteered) branch.recording.apply(branch.world, { kind: 'steer', decisions: null });
    const found = [
      ...(outcome?.summary ? differencesFrom(outcome.summary, branch.world.snapshot()) : []),
      ...replay.differences,
    ];
    if (!outcome && replay.hasShiftedIds) found.push({ code: 'details' });
    differences.push(...found.map((one) => (id === shownId ? one : { ...one, branch: id })));
  }

  const shown = travel.switchTo(shownId)!;
  if (delay > 0) differences.unshift({ code: 'time', saved: session.at, now: session.at + delay });
  const agreement = first.outcome && saved.every(({ outcome }) => outcome?.summary) ? 'same' : 'unverified';
  const report: ReplayReport = { match: differences.length > 0 ? 'different' : agreement, differences };
  return { world: shown.world, travel, start, report, delay };
}
