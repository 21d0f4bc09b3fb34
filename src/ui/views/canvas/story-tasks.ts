/** The tasks that the current story takes away or brings, and how far each has come. */
import { liveContainer } from '../../../diagnosis/facts/actual-state.ts';
import { cached } from '../../../lib/cached.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import type { StoryView } from '../../../protocol/story.ts';
import { machineNamed, taskWithId } from '../../state/rows.ts';
import { hostCondition, nodeConditions } from './node-condition.ts';
import { hasStopped, taskCondition } from './task-condition.ts';
import { hasEnded, isUnplaceable, isWantedDown } from './task-states.ts';

/**
 * A stage is a task's condition, seen from the story. `surviving`: it runs on a node that is out of service, whether or not the managers
 * have given it up. `dismissed`: it runs, and the leader wants it stopped.
 */
export type TaskStage =
  'lost' | 'surviving' | 'dismissed' | 'stopped' | 'unplaceable' | 'unplaced' | 'assigned' | 'starting' | 'started';

export interface StoryTask {
  task: TaskView;
  stage: TaskStage;
}

/** A recap stays until it is dismissed, but the views return to rest after this time. */
const RECAP_SHOWN: Micros = 10_000_000;
/** More would be too slow to search for every snapshot. */
const MOST_TASKS = 900;
const NONE: readonly StoryTask[] = [];
const bySnapshot = new WeakMap<Snapshot, readonly StoryTask[]>();

export function drawnStory({ story, now }: Snapshot): StoryView | null {
  return story && (story.phase.is !== 'recap' || now < story.phase.endedAt + RECAP_SHOWN) ? story : null;
}

export function storyTasks(snapshot: Snapshot): readonly StoryTask[] {
  const story = drawnStory(snapshot);
  // A watched swarm does not show its containers.
  if (!story || snapshot.tasks.length > MOST_TASKS || snapshot.machines[0]?.known === 'node') return NONE;
  return cached(bySnapshot, snapshot, () =>
    snapshot.tasks
      .filter((task) => isInStory(task, story, snapshot))
      .map((task) => ({ task, stage: stageOf(task, snapshot) })),
  );
}

/** Returns the ids of the services that the story names, or else of those whose tasks it touches. */
export function subjectServices(snapshot: Snapshot): string[] {
  const phase = drawnStory(snapshot)?.phase;
  if (!phase) return [];
  const told = phase.is === 'recap' ? phase.outcome : phase;
  const named = 'service' in told ? [told.service] : 'services' in told ? told.services.map(({ name }) => name) : null;
  const names = new Set(named ?? storyTasks(snapshot).map(({ task }) => task.serviceName));
  return snapshot.services.filter(({ name }) => names.has(name)).map(({ id }) => id);
}

function isInStory(task: TaskView, { startedAt, nodes }: StoryView, snapshot: Snapshot): boolean {
  if (task.serviceId === null) return false;
  const machine = machineNamed(snapshot, task.machine);
  if (!isWantedDown(task)) {
    if (task.createdAt >= startedAt) return !hasEnded(task.state);
    return machine !== undefined && nodes.includes(machine.name) && nodeConditions(snapshot, machine).length > 0;
  }
  if (!machine) return false;
  const successor = taskWithId(snapshot, task.successor);
  // Of a slot's earlier tasks, only the last counts.
  if (successor) return successor.createdAt >= startedAt && !isWantedDown(successor);
  return !hasEnded(task.state) && (nodes.includes(machine.name) || hostCondition(snapshot, machine) === null);
}

function stageOf(task: TaskView, snapshot: Snapshot): TaskStage {
  const machine = machineNamed(snapshot, task.machine);
  if (!machine) return isUnplaceable(task) ? 'unplaceable' : 'unplaced';
  const condition = taskCondition(task, snapshot);
  if (hasStopped(condition)) return machine.power ? 'stopped' : 'lost';
  if (!liveContainer(task, machine)) return isWantedDown(task) ? 'stopped' : 'assigned';
  const [outage] = nodeConditions(snapshot, machine);
  if (isWantedDown(task) && (!outage || outage === 'drained')) return 'dismissed';
  if (outage) return 'surviving';
  return condition.look === 'running' || task.state === 'running' ? 'started' : 'starting';
}
