/** Answers the page's calls that keep the current branch as a lesson. Both work on clusters of their own. */
import { t } from '@lingui/core/macro';
import { readLecture } from '../../course/keep/read-lecture.ts';
import { replayChapters } from '../../course/keep/replay-chapters.ts';
import { CallError } from '../../protocol/call-error.ts';
import { createYield } from '../../sandbox/copy/trial.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import { maskSession } from '../sharing/exits.ts';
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
  const lecture = await unlessCancelled(run, async (isCancelled) => {
    await platform.loadPrograms?.();
    const { session, ...lists } = await maskSession(loaded, whole, privacy, platform);
    const played = lists.contents?.some(({ is, isNeeded }) => isNeeded && is === 'replaced') ? whole : session;
    return { ...(await readLecture(session, played, platform, createYield(platform, isCancelled))), ...lists };
  });
  return { lecture };
};

export const replay: Handler<'replay-lecture'> = async ({ platform }, { run, plan }) => ({
  replay: await unlessCancelled(run, (isCancelled) =>
    replayChapters(plan, platform, createYield(platform, isCancelled)),
  ),
});
