/** Chooses the request of a step with `follow`, alike for a lesson, a scene and a page to read. */
import type { Micros } from '../../protocol/events.ts';
import type { RequestRef, TypedRequest } from '../../protocol/request-story.ts';
import { movesOf, type Step } from '../format/lesson.ts';

/** Returns the latest request if it was sent from `since` on. Of a loop, a request that failed says more than the last. */
export function requestToFollow(step: Step, latest: TypedRequest | null, since: Micros): RequestRef | null {
  if (!step.follow || !latest) return null;
  return [latest.run.lastFailed, latest.ref].find((ref) => ref && (looksBack(step) || ref.sentAt >= since)) ?? null;
}

/** A step in which nothing is done explains the request of an earlier one. */
export const looksBack = (step: Step): boolean => !step.goals && movesOf(step).length === 0;
