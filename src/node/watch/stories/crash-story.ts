/** A task ends by itself and is replaced. If that happens again and again in one slot, it is a crash loop. */
import type { Micros } from '../../../protocol/events.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import type { CrashFigures, StoryStep } from '../../../protocol/story.ts';
import { type EventRef, SECOND, toSeconds } from '../../../worker/stories/story.ts';
import { isWanted, nameOf, slotOf } from '../../../worker/stories/task-progress.ts';
import type { Reading, Story, SwarmReader } from './story.ts';

/** A replacement must run for this long before the failure counts as over. */
const STABLE_AFTER = 10 * SECOND;
/** A replacement has been created and read within this time, if there is to be one. */
const REPLACED_WITHIN = 5 * SECOND;
/** Failures of a slot that are further apart than this are not counted together. */
const FORGOTTEN_AFTER = 300 * SECOND;

const steps: StoryStep[] = ['task-fails', 'restart-delay', 'new-task'];

/** Counts the recent failures of each slot. */
export class FailureCounts {
  readonly #slots = new Map<string, { serviceId: string | null; count: number; first: Micros; seenAt: Micros }>();

  /** Counts a task that has just ended, and returns its slot's figures. */
  add(task: TaskView, now: Micros): Pick<CrashFigures, 'count' | 'seconds'> {
    for (const [slot, { seenAt }] of this.#slots) if (now - seenAt > FORGOTTEN_AFTER) this.#slots.delete(slot);
    const { count = 0, first = task.since } = this.#slots.get(slotOf(task)) ?? {};
    this.#slots.set(slotOf(task), { serviceId: task.serviceId, count: count + 1, first, seenAt: now });
    return { count: count + 1, seconds: toSeconds(task.since - first) };
  }

  /** Forgets the failures of one service, or of all. */
  forget(serviceId?: string): void {
    for (const [slot, counted] of this.#slots)
      if (serviceId === undefined || counted.serviceId === serviceId) this.#slots.delete(slot);
  }
}

export interface Failure {
  event: EventRef;
  task: TaskView;
  count: number;
  seconds: number;
}

export class CrashStory implements Story {
  readonly trigger: EventRef;
  #failure: Failure;
  /** When the replacement was first seen running. */
  #runsSince: Micros | null = null;

  constructor(failure: Failure) {
    this.trigger = failure.event;
    this.#failure = failure;
  }

  /** The story follows the service's latest failure. */
  add(failure: Failure): void {
    this.#failure = failure;
    this.#runsSince = null;
  }

  read(swarm: SwarmReader): Reading {
    const { event, task, count, seconds } = this.#failure;
    const service = swarm.service(task.serviceId ?? '');
    const slot = swarm
      .tasksOf(task.serviceId ?? '')
      .filter((one) => slotOf(one) === slotOf(task) && one.desiredState !== 'remove');
    if (!service || slot.length === 0) return null;
    const now = swarm.now();
    const { machine: node, exitCode, err: error } = task;
    const isRejected = task.state === 'rejected';
    const crash: CrashFigures = { task: nameOf(task), node, exitCode, error, isRejected, count, seconds };
    const base = { steps, cause: event.id };
    const next = slot.find((one) => one.id !== task.id && isWanted(one));
    if (!next) {
      if (now - event.at < REPLACED_WITHIN)
        return { ...base, step: 'task-fails', phase: { is: 'crashed', ...crash, next: null } };
      return { ...base, step: 'restart-delay', outcome: { is: 'crashed', ...crash, runsOn: null } };
    }
    this.#runsSince = next.state === 'running' ? (this.#runsSince ?? now) : null;
    if (this.#runsSince !== null && now - this.#runsSince >= STABLE_AFTER)
      return { ...base, outcome: { is: 'crashed', ...crash, runsOn: next.machine } };
    return {
      ...base,
      step: next.desiredState === 'ready' ? 'restart-delay' : 'new-task',
      phase: {
        is: 'crashed',
        ...crash,
        next: { node: next.machine, isDelayed: next.desiredState === 'ready', isRunning: next.state === 'running' },
      },
    };
  }
}
