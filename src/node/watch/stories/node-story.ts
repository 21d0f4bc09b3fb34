/**
 * Nodes are marked Down and their tasks are replaced, or a node is Ready again. The API does not show when or why a
 * node failed, so the story begins with the leader's verdict.
 */
import type { TaskView } from '../../../protocol/snapshot.ts';
import type { StoryStep } from '../../../protocol/story.ts';
import { type EventRef, SECOND } from '../../../worker/stories/story.ts';
import { byName, hasEnded, isWanted, nameOf, placementOf, slotOf } from '../../../worker/stories/task-progress.ts';
import type { Reading, Story, SwarmReader } from './story.ts';

/** The orchestrator and the scheduler have reacted, and their tasks have been read, within this time. */
const SETTLED_AFTER = 8 * SECOND;

export class NodeDownStory implements Story {
  readonly trigger: EventRef;
  readonly #nodeIds = new Set<string>();
  /** The tasks that the nodes had when they were marked Down, by slot. */
  readonly #lost = new Map<string, TaskView>();
  #latest: EventRef;

  constructor(trigger: EventRef) {
    this.trigger = trigger;
    this.#latest = trigger;
  }

  add(nodeId: string, event: EventRef, swarm: SwarmReader): void {
    this.#nodeIds.add(nodeId);
    this.#latest = event;
    for (const { id } of swarm.services())
      for (const task of swarm.tasksOf(id))
        if (task.nodeId === nodeId && !hasEnded(task) && task.desiredState !== 'remove')
          this.#lost.set(slotOf(task), task);
  }

  read(swarm: SwarmReader): Reading {
    const down = swarm.nodes().filter(({ id, state }) => this.#nodeIds.has(id) && state === 'down');
    if (down.length === 0) return null;
    const nodes = down.map(({ machine }) => machine);
    const lost = [...this.#lost.values()].sort(byName);
    const slots = this.#slots(lost, new Set(down.map(({ id }) => id)), swarm);
    // A replacement that keeps failing would never end this story. The story of its failure takes over.
    if (slots.some(({ hasFailed }) => hasFailed)) return null;
    const steps: StoryStep[] = slots.length > 0 ? ['down', 'rescheduled', 'started'] : ['down'];
    const base = { steps, nodes, cause: this.#latest.id };
    const replacements = slots.flatMap(({ replacement }) => replacement ?? []);
    const placed = replacements.filter(({ machine }) => machine !== null);
    const started = placed.filter(({ state }) => state === 'running' || state === 'complete');
    const waiting = slots.filter(({ replacement }) => !replacement?.machine);

    if (placed.length > started.length)
      return { ...base, step: 'started', phase: { is: 'tasks-moving', nodes, placements: placed.map(placementOf) } };
    const tasks = waiting.map(({ task }) => nameOf(task));
    if (tasks.length > 0 && swarm.now() - this.#latest.at < SETTLED_AFTER)
      return { ...base, step: 'rescheduled', phase: { is: 'node-down', nodes, tasks } };
    return {
      ...base,
      step: tasks.length > 0 ? 'rescheduled' : undefined,
      outcome: {
        is: 'node-down',
        nodes,
        moved: started.map(placementOf),
        missing: tasks,
        error: waiting.find(({ replacement }) => replacement?.err)?.replacement?.err ?? '',
        globalTasks: lost.filter(({ slot }) => slot === 0).length,
      },
    };
  }

  /** The lost slots that are still wanted, each with its task on another node. */
  #slots(lost: readonly TaskView[], downIds: ReadonlySet<string>, swarm: SwarmReader) {
    const bySlot = new Map<string, TaskView[]>();
    for (const serviceId of new Set(lost.map((task) => task.serviceId ?? '')))
      for (const task of swarm.tasksOf(serviceId))
        if (task.slot > 0 && task.desiredState !== 'remove')
          bySlot.set(slotOf(task), [...(bySlot.get(slotOf(task)) ?? []), task]);
    return lost.flatMap((task) => {
      const tasks = bySlot.get(slotOf(task));
      if (!tasks) return [];
      const elsewhere = tasks.filter(({ nodeId }) => !downIds.has(nodeId ?? ''));
      const hasFailed = elsewhere.some(
        ({ state, createdAt }) => (state === 'failed' || state === 'rejected') && createdAt > task.createdAt,
      );
      return { task, replacement: elsewhere.find(isWanted), hasFailed };
    });
  }
}

export function nodeReturnStory(trigger: EventRef, nodeId: string): Story {
  return {
    trigger,
    read(swarm) {
      const node = swarm.nodes().find(({ id, state }) => id === nodeId && state === 'ready');
      if (!node) return null;
      const { machine, availability } = node;
      return { steps: ['returns'], cause: trigger.id, outcome: { is: 'node-ready', node: machine, availability } };
    },
  };
}
