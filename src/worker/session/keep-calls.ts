/** Answers the page's calls that keep the current branch as a lesson. Both work on clusters of their own. */
import { t } from '@lingui/core/macro';
import { readLecture } from '../../course/keep/read-lecture.ts';
import { replayChapters } from '../../course/keep/replay-chapters.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Lecture } from '../../protocol/kept-lecture.ts';
import { createYield } from '../../sandbox/copy/trial.ts';
import { restoreWorld, type World } from '../../sandbox/simulation/world.ts';
import { AFTERMATH } from '../sharing/recipients-cluster.ts';
import { isChosenForLesson, lectureWork } from '../sharing/share.ts';
import { unlessCancelled } from './playtest-calls.ts';
import type { Handler } from './session-context.ts';

export const read: Handler<'read-lecture'> = async (context, { run, privateValues = false, published }) => {
  const { platform } = context;
  const { loaded } = context.current();
  const { recording, world: end } = loaded.travel.branch;
  if (recording.isGraded) throw new CallError(t`A graded exercise cannot be kept as a lesson.`);
  const { whole, texts, masked } = lectureWork(loaded, published);
  const withheld = texts.items(privateValues).filter(({ is }) => is === 'replaced');
  const [isWhole, lacksText] = [withheld.length === 0, withheld.some(isChosenForLesson)];
  const copy = privateValues === true ? whole : masked(privateValues);
  const atEnd = end.checkpoint();
  const lecture = await unlessCancelled(run, async (isCancelled): Promise<Lecture> => {
    await platform.loadPrograms?.();
    const yieldIfDue = createYield(platform, isCancelled);
    const { lecture, world } = await readLecture(copy, copy, platform, yieldIfDue);
    if (isWhole) return lecture;
    const isAlike = goesOnAlike(world, restoreWorld(atEnd));
    return { ...(isAlike ? lecture : (await readLecture(copy, whole, platform, yieldIfDue)).lecture), lacksText };
  });
  return { lecture };
};

/** `replayed` may be ahead. Both are changed. */
function goesOnAlike(replayed: World, original: World): boolean {
  const until = replayed.now + (replayed.isLarge ? 0 : AFTERMATH);
  for (const world of [replayed, original]) world.advance(until);
  return replayed.eventHash === original.eventHash;
}

export const replay: Handler<'replay-lecture'> = async ({ platform }, { run, plan }) => ({
  replay: await unlessCancelled(run, (isCancelled) =>
    replayChapters(plan, platform, createYield(platform, isCancelled)),
  ),
});
