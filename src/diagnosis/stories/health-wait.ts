/** Builds the step, shared by several stories, in which new tasks stay Starting until a health check passes. */

import type { TaskView } from '../../protocol/snapshot.ts';
import type { StoryStep } from '../../protocol/story.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { namesOf, reachedAt, sorted } from './slot-progress.ts';
import { type Moving, scheduling } from './telling.ts';

/** Returns null unless the health check is all that these tasks wait for. */
export function healthWait(starting: TaskView[], step: StoryStep, key: number, situation: Situation): Moving | null {
  const [first] = starting;
  if (!first || !starting.every((task) => situation.awaitsCheck(task) || situation.hasPassedCheck(task))) return null;
  const waiting = starting.filter(situation.awaitsCheck);
  const hasPassed = waiting.length === 0;
  const tasks = namesOf(sorted(hasPassed ? starting : waiting));
  return {
    step,
    cause: first.lastEvent,
    since: reachedAt('assigned', starting, situation),
    phase: { is: 'checking', ...tasks, ...(hasPassed && { hasPassed }) },
    pacing: scheduling(`checking ${key}`, 3500, 3.5, true),
  };
}
