/** Chooses the request whose path a step with `follow` animates, in a lesson, a talk or a static lesson page. */
import type { Micros } from '../../protocol/events.ts';
import type { RequestRef, TypedRequest } from '../../protocol/request-story.ts';
import { movesOf, type Step } from '../format/lesson.ts';

/** Returns the latest request if it was sent from `since` on. In a loop, a failed request is preferred. */
export function requestToFollow(step: Step, latest: TypedRequest | null, since: Micros): RequestRef | null {
  if (!step.follow || !latest) return null;
  return (
    [latest.run.lastFailed, latest.ref].find((ref) => ref && (explainsEarlierRequest(step) || ref.sentAt >= since)) ??
    null
  );
}

/** Returns true for a step without actions or goals, which explains the request of an earlier one. */
export const explainsEarlierRequest = (step: Step): boolean => !step.goals && movesOf(step).length === 0;
