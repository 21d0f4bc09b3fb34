/**
 * A service's spec changes. Docker reports a rolling update in the service's `UpdateStatus`, which it clears with every
 * new spec. Any other change is over when the tasks match the spec.
 */
import type { SpecChanges } from '../../../protocol/event-payloads.ts';
import type { EventId } from '../../../protocol/events.ts';
import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import type { StoryStep, UpdateFigures } from '../../../protocol/story.ts';
import { type EventRef, SECOND, toSeconds } from '../../../worker/stories/story.ts';
import { byName, hasFailed, isWanted, nameOf } from '../../../worker/stories/task-progress.ts';
import type { Reading, Story, SwarmReader } from './story.ts';

/** By this time an update has started if it ever will, and the scheduler has tried to place new tasks. */
const SETTLED_AFTER = 5 * SECOND;

export class ChangeStory implements Story {
  readonly trigger: EventRef;
  readonly #serviceId: string;
  /** Empty if the update was already running when it was first seen. */
  changes: SpecChanges;
  /** The latest change of the spec or of the update's status. */
  cause: EventId;
  /** The error of the first new task that failed. It is kept because Docker prunes old tasks. */
  #failure = '';

  constructor(trigger: EventRef, serviceId: string, changes: SpecChanges) {
    this.trigger = trigger;
    this.cause = trigger.id;
    this.#serviceId = serviceId;
    this.changes = changes;
  }

  read(swarm: SwarmReader): Reading {
    const service = swarm.service(this.#serviceId);
    if (!service) return null;
    const tasks = swarm.tasksOf(service.id);
    return service.updateStatus
      ? this.#readUpdate(service, service.updateStatus.state, tasks, swarm)
      : this.#readChange(service, tasks, swarm.now() - this.trigger.at >= SETTLED_AFTER);
  }

  #readUpdate(service: ServiceView, status: string, tasks: readonly TaskView[], swarm: SwarmReader): Reading {
    const { startedAt, completedAt } = swarm.updateTimes(service.id);
    const created = tasks.filter(({ createdAt }) => createdAt >= (startedAt ?? this.trigger.at)).sort(byName);
    const wanted = created.filter(isWanted);
    const underWay = wanted.filter(({ state }) => state !== 'running');
    this.#failure ||= created.find(hasFailed)?.err ?? '';
    const isRollback = status.startsWith('rollback');
    const isPaused = status.endsWith('paused');
    const last: StoryStep = isPaused ? 'paused' : isRollback ? 'rolled-back' : 'completed';
    const base = { steps: ['update-starts', 'slots', last] satisfies StoryStep[], cause: this.cause };
    const update: UpdateFigures = {
      service: service.name,
      changes: this.changes,
      isRollback,
      done: wanted.length - underWay.length,
      total: service.desired,
      failure: this.#failure,
    };
    if (isPaused) return { ...base, step: 'paused', outcome: { is: 'update-paused', ...update } };
    if (status.endsWith('completed')) {
      const seconds = startedAt === null || completedAt === null ? null : toSeconds(completedAt - startedAt);
      return { ...base, outcome: { is: 'update-completed', ...update, seconds } };
    }
    return {
      ...base,
      step: isRollback ? 'rolled-back' : 'slots',
      phase: { is: 'update-running', ...update, tasks: underWay.map(nameOf), unfit: unfitError(underWay) },
    };
  }

  #readChange({ name, desired, live = 0 }: ServiceView, tasks: readonly TaskView[], isSettled: boolean): Reading {
    const { changes, cause } = this;
    const figures = { service: name, changes, live, desired };
    const phase = { is: 'spec-changed', ...figures } as const;
    if (changes.newTemplate && !isSettled)
      return { steps: ['update-starts', 'slots', 'completed'], step: 'update-starts', cause, phase };
    const { replicas } = changes;
    if (!replicas) return { steps: ['stored'], cause, outcome: { ...phase, unfit: '' } };
    const step = replicas.to < replicas.from ? 'stopped' : 'started';
    const steps: StoryStep[] = ['stored', step];
    if (live === desired) return { steps, cause, outcome: { ...phase, unfit: '' } };
    const unfit = isSettled ? unfitError(tasks.filter(isWanted)) : '';
    return unfit ? { steps, step, cause, outcome: { ...phase, unfit } } : { steps, step, cause, phase };
  }
}

const unfitError = (tasks: readonly TaskView[]): string =>
  tasks.find(({ state, err }) => state === 'pending' && err !== '')?.err ?? '';
