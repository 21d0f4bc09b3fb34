/** Answers the page's calls that keep the current branch as a lesson. Both work on clusters of their own. */
import { t } from '@lingui/core/macro';
import { readLecture } from '../../course/keep/read-lecture.ts';
import { replayChapters } from '../../course/keep/replay-chapters.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Lecture } from '../../protocol/kept-lecture.ts';
import { createYield } from '../../sandbox/copy/trial.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import { restoreWorld, type World } from '../../sandbox/simulation/world.ts';
import { maskSession } from '../sharing/exits.ts';
import { aftermathOf } from '../sharing/needed-replays.ts';
import { unlessCancelled } from './playtest-calls.ts';
import type { Handler } from './session-context.ts';

export const read: Handler<'read-lecture'> = async (context, { run, ...privacy }) => {
  const { platform } = context;
  const { loaded } = context.current();
  const { travel, start, files } = loaded;
  const { id, recording } = travel.branch;
  if (!recording.complete) throw new CallError(t`this cluster's history is too long to share`);
  if (recording.isGraded) throw new CallError(t`A graded exercise cannot be kept as a lesson.`);
  // The whole branch is kept, wherever the playhead is.
  const { branches: _branches, branch: _branch, ...saved } = saveSession(start, travel.forComparison(id)!);
  const whole = { ...saved, files };
  const atEnd = travel.branch.world.checkpoint();
  const lecture = await unlessCancelled(run, async (isCancelled): Promise<Lecture> => {
    await platform.loadPrograms?.();
    const yieldIfDue = createYield(platform, isCancelled);
    // Reading replays the masked copy anyway. Only if that strays from the class are the values that it needs looked for.
    const { session: copy, ...quick } = await maskSession(loaded, whole, { ...privacy, findsNeeded: false }, platform);
    if (!quick.needed) {
      const { lecture, world } = await readLecture(copy, copy, platform, yieldIfDue);
      if (!quick.contents || goesOnAlike(world, restoreWorld(atEnd))) return { ...lecture, ...quick };
    }
    const { session, ...lists } = await maskSession(loaded, whole, privacy, platform);
    const played = lists.contents?.some(({ is, isNeeded }) => isNeeded && is === 'replaced') ? whole : session;
    return { ...(await readLecture(session, played, platform, yieldIfDue)).lecture, ...lists };
  });
  return { lecture };
};

/** `replayed` may be ahead. Both are changed. */
function goesOnAlike(replayed: World, original: World): boolean {
  original.advance(replayed.now);
  return aftermathOf(replayed) === aftermathOf(original);
}

export const replay: Handler<'replay-lecture'> = async ({ platform }, { run, plan }) => ({
  replay: await unlessCancelled(run, (isCancelled) =>
    replayChapters(plan, platform, createYield(platform, isCancelled)),
  ),
});
