/** Builds the step, shared by several stories, in which new tasks stay Starting until a health check passes. */

import type { TaskView } from '../../protocol/snapshot.ts';
import type { StoryStep } from '../../protocol/story.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { type InProgress, schedulingPacing } from './detected-story.ts';
import { reachedAt, sortTasks, taskNameFields } from './slot-progress.ts';

const READ_MS = 3500;
const EXPECTED_SECONDS = 3.5;

/** Returns null unless the health check is all that these tasks wait for. */
export function healthCheckStep(
  starting: TaskView[],
  step: StoryStep,
  key: number,
  situation: Situation,
): InProgress | null {
  const [first] = starting;
  if (!first || !starting.every((task) => situation.awaitsHealthCheck(task) || situation.hasPassedCheck(task)))
    return null;
  const waiting = starting.filter(situation.awaitsHealthCheck);
  const hasPassed = waiting.length === 0;
  const tasks = taskNameFields(sortTasks(hasPassed ? starting : waiting));
  return {
    step,
    cause: first.lastEvent,
    since: reachedAt('assigned', starting, situation),
    phase: { is: 'checking', ...tasks, ...(hasPassed && { hasPassed }) },
    pacing: schedulingPacing(`checking ${key}`, READ_MS, EXPECTED_SECONDS, true),
  };
}
