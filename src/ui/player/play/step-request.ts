/**
 * Starts following a request in a lesson's steps that have `follow`: once a command such as `curl` has ended, the page
 * shows the request's path hop by hop, as a "story". A story shows earlier snapshots, so the lesson calls
 * `afterLeavingStory` to end it before acting on the cluster.
 */

import { explainsEarlierRequest, requestToFollow } from '../../../course/steps/request-to-follow.ts';
import type { Micros } from '../../../protocol/events.ts';
import { AFTER_POST_SECONDS, followRequest, isOpeningStory, leaveStory } from '../../actions/follow-request.ts';
import { isReplaying, leaveReplay } from '../../actions/replay-story.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { duringActivity } from '../../state/activity/switching.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { isFollowing } from '../../state/followed.ts';
import { call, onCommandRun, onTerminalOutput } from '../../state/worker-client.ts';
import { awaitsAnswer, stepOf, useLesson, visitOf } from '../store/lesson-store.ts';

const get = useLesson.getState;

/**
 * The request that is to be followed: one sent at `since` or later, once the command on `host` has ended. `host` is
 * null for the request of an earlier step or of a client outside, which needs no waiting.
 */
let pending: { host: string | null; since: Micros } | null = null;
/** Set from the call to follow until the worker has answered it. */
let followCall: Promise<unknown> | null = null;
/** Set while `afterLeavingStory` waits. */
let isLeaving = false;

/**
 * Ends any followed request or replay, which shows earlier snapshots, and then runs the action. A second call during
 * that wait is dropped, because it was aimed at the same step.
 */
export async function afterLeavingStory(action: () => unknown): Promise<void> {
  pending = null;
  if (isLeaving) return;
  if (!followCall && !isFollowing(useCluster.getState()) && !isReplaying()) return void (await action());
  await duringActivity(async (signal) => {
    isLeaving = true;
    try {
      await unlessAborted(signal, Promise.resolve(followCall).then(leaveStory));
      if (isReplaying()) await unlessAborted(signal, leaveReplay());
    } finally {
      isLeaving = false;
    }
    await action();
  });
}

/** Returns true between the end of a request and the start of its story. */
export function isAboutToFollow(): boolean {
  return (
    followCall !== null || isOpeningStory() || (pending !== null && useCluster.getState().actions.runningSince === null)
  );
}

/** Follows the request of an earlier step, if the shown step explains it. Call it once the step's cluster is shown. */
export function followEarlierRequest(): void {
  const step = stepOf(get());
  if (!step?.follow || !explainsEarlierRequest(step)) return;
  pending = { host: null, since: 0 };
  followIfAllowed();
}

/** Runs `send`, which resolves when its request from outside has ended, and follows that as it would a command's. */
export async function sendStepRequest(send: () => Promise<void>): Promise<void> {
  noteCommand(null);
  await send();
  followIfAllowed();
}

/** Schedules following a command's request. Once the goals are met, the caption only offers to follow. */
function noteCommand(host: string | null): void {
  commandCount++;
  const state = get();
  const step = stepOf(state);
  const { snapshot, time } = useCluster.getState();
  const isSolved = step?.goals && visitOf(state).isDone && !state.review && !state.busy;
  const shownAt = snapshot?.followed ? time.newest : snapshot?.now;
  // While the lesson runs several commands (its solution or `run`), keeps the time of the first.
  const since = (state.busy ? pending?.since : null) ?? shownAt ?? 0;
  const shouldFollow = step?.follow && !explainsEarlierRequest(step) && !isSolved && state.busy !== 'beginning';
  pending = shouldFollow ? { host, since } : null;
}

/** Follows the pending request, unless that would answer an open question or hold up the lesson's own actions. */
function followIfAllowed(): void {
  if (pending && !get().busy && !awaitsAnswer(get())) void duringActivity(followIfEnded);
}

/** Follows the pending request if its command has ended. It gives up if another command starts in the meantime. */
async function followIfEnded(): Promise<void> {
  const scheduled = pending;
  const step = stepOf(get());
  if (!scheduled || !step) return;
  const { host, since } = scheduled;
  if (host !== null && (await call({ call: 'running-command', host })).command !== null) return;
  const { typed } = await call({ call: 'typed-request' });
  const request = requestToFollow(step, typed, since);
  if (pending !== scheduled) return;
  pending = null;
  if (!request) return;
  // A request that was just sent in the real cluster (not in a copy) first gets time for its after-effects.
  const advancing = host === null || request.copyOf ? null : call({ call: 'advance', seconds: AFTER_POST_SECONDS });
  const commandsBefore = commandCount;
  followCall = Promise.resolve(advancing).then(() => commandCount === commandsBefore && followRequest(request));
  await followCall.finally(() => {
    followCall = null;
  });
}

/** Counts the commands, because a story that began during one would keep it waiting. */
let commandCount = 0;

onCommandRun(noteCommand);
onTerminalOutput((host) => host === pending?.host && followIfAllowed());
useLesson.subscribe((state, before) => {
  if (stepOf(state) !== stepOf(before)) pending = null;
  if (state.busy !== before.busy || state.work !== before.work) followIfAllowed();
});
