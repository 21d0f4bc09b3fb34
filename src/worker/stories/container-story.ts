/** A task's container exits: the task fails, the restart delay passes, and a new task runs. */
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { StoryStep, TaskProblem } from '../../protocol/story.ts';
import { eventRefOf, objectId, type Reading, SECOND, type StoryBase } from './story.ts';
import { isAbandoned, nameOf, placementOf, progressOf, slotOf } from './task-progress.ts';

export interface ContainerStory extends StoryBase {
  kind: 'container';
  task: TaskView;
  exitCode: number;
}

const steps: StoryStep[] = ['task-fails', 'restart-delay', 'new-task'];

export function noteContainerEvent(story: ContainerStory, event: TraceEvent): ContainerStory {
  const isOwn = event.kind === 'task.state' && objectId(event, 'service') === story.task.serviceId;
  return isOwn ? { ...story, progress: eventRefOf(event) } : story;
}

export function readContainerStory(story: ContainerStory, snapshot: Snapshot): Reading {
  const { trigger, progress, exitCode } = story;
  if (!snapshot.services.some(({ id }) => id === story.task.serviceId)) return null;
  const task = nameOf(story.task);
  const slot = slotOf(story.task);
  const replacements = story.tasks.created(snapshot).filter((one) => slotOf(one) === slot);
  const { starting, started, problem } = progressOf(replacements, snapshot);
  const finish = (node: string | null, found: TaskProblem | null): Reading => ({
    steps,
    cause: progress.id,
    endedAt: progress.at,
    stuckAt: found ? 'new-task' : undefined,
    outcome: { is: 'container', task, exitCode, node, problem: found },
  });
  if (started[0] || problem) return finish(started[0]?.machine ?? null, problem);
  if (starting[0])
    return {
      steps,
      step: 'restart-delay',
      cause: starting[0].lastEvent,
      phase: { is: 'restart-delay', placement: placementOf(starting[0]) },
      pacing: { key: 'restart-delay', readMs: 3600, span: 5.4 * SECOND, isWait: true, change: 'scheduling' },
    };
  const old = snapshot.tasks.find(({ id }) => id === story.task.id);
  if (old && replacements.length === 0 && isAbandoned(old, snapshot))
    return finish(null, { reason: 'not-restarted', task, count: 1, error: '' });
  return {
    steps,
    step: 'task-fails',
    cause: trigger.id,
    phase: { is: 'task-failed', task, node: story.task.machine ?? '', exitCode },
    pacing: { key: 'task-failed', readMs: 3500, span: 0.08 * SECOND, change: 'scheduling' },
  };
}
