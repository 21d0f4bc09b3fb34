/** Services are created or scaled: the desired state is stored, then tasks are created, scheduled and started, or stopped. */
import type { TraceEvent } from '../../protocol/events.ts';
import type { ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { ServiceChange, StoryStep } from '../../protocol/story.ts';
import { eventRefOf, objectId, type Reading, SECOND, type StoryBase } from './story.ts';
import { byName, hasEnded, nameOf, placementOf, progressOf } from './task-progress.ts';

export interface ServiceStory extends StoryBase {
  kind: 'service';
  /** By service id. A stack deploys several services in one story. */
  changes: ReadonlyMap<string, ServiceChange>;
}

/** How long the orchestrator is given to react to a change that may leave it nothing to do. */
const RECONCILED_WITHIN = SECOND;

/** Returns null unless the event creates a service or changes its number of replicas. */
export function serviceChangeOf(event: TraceEvent): ServiceChange | null {
  if (event.kind === 'service.created') return { name: event.data.name, from: null, to: event.data.replicas ?? null };
  return event.kind === 'service.updated' && event.data.replicas
    ? { name: event.data.name, ...event.data.replicas }
    : null;
}

export const isShrinking = ({ from, to }: ServiceChange): boolean => from !== null && to !== null && to < from;

export function noteServiceEvent(story: ServiceStory, event: TraceEvent): ServiceStory {
  const isOwn = event.kind === 'task.state' || event.kind === 'scheduler.unfit';
  return isOwn && story.changes.has(objectId(event, 'service') ?? '')
    ? { ...story, progress: eventRefOf(event) }
    : story;
}

/** Returns true while the orchestrator has yet to add or remove slots. Over slow links, that takes several commits' time. */
function hasSlotsToChange({ id, mode }: ServiceView, replicas: number | null, tasks: readonly TaskView[]): boolean {
  if (mode !== 'replicated' || replicas === null) return false;
  const kept = tasks.filter(({ serviceId, desiredState }) => serviceId === id && desiredState !== 'remove');
  return new Set(kept.map(({ slot }) => slot)).size !== replicas;
}

export function readServiceStory(story: ServiceStory, snapshot: Snapshot): Reading {
  const { trigger, progress, changes } = story;
  const services = [...changes.values()];
  const shrinks = services.every(isShrinking);
  const steps: StoryStep[] = shrinks ? ['stored', 'stopped'] : ['stored', 'created', 'scheduled', 'started'];
  const isOwn = ({ serviceId }: TaskView): boolean => changes.has(serviceId ?? '');
  const created = story.tasks.created(snapshot).filter(isOwn);
  const stopping = story.tasks
    .toRemove(snapshot)
    .filter((task) => isOwn(task) && !hasEnded(task))
    .sort(byName);
  const { pending, starting, started, problem } = progressOf(created, snapshot);

  if (pending[0])
    return {
      steps,
      step: 'created',
      cause: pending[0].lastEvent,
      phase: { is: 'created', tasks: [...pending, ...starting, ...started].sort(byName).map(nameOf) },
      pacing: { key: 'created', readMs: 2400, span: 0.05 * SECOND, change: 'scheduling' },
    };
  if (starting[0])
    return {
      steps,
      step: 'scheduled',
      cause: starting[0].lastEvent,
      phase: { is: 'scheduled', placements: [...starting, ...started].sort(byName).map(placementOf) },
      pacing: { key: 'scheduled', readMs: 2800, span: 0.45 * SECOND, isWait: true, change: 'scheduling' },
    };
  if (stopping[0])
    return {
      steps,
      step: shrinks ? 'stopped' : 'started',
      cause: trigger.id,
      phase: { is: 'stopping', tasks: stopping.map(nameOf) },
      pacing: { key: 'stopping', readMs: 3000, span: 3 * SECOND, isWait: true, change: 'scheduling' },
    };

  const stored = snapshot.services.filter(({ id }) => changes.has(id));
  const isAwaited = (): boolean =>
    stored.some((service) => hasSlotsToChange(service, changes.get(service.id)?.to ?? null, snapshot.tasks));
  if (created.length === 0 && (snapshot.now - trigger.at < RECONCILED_WITHIN || isAwaited())) {
    // Slow motion begins only after the commit, so that the command's answer is not held up.
    const isStored = stored.some(({ id, desired }) => changes.get(id)?.from !== desired);
    return {
      steps,
      step: 'stored',
      cause: trigger.id,
      phase: { is: isStored ? 'stored' : 'storing', services },
      ...(isStored && { pacing: { key: 'stored', readMs: 2400, span: 0.002 * SECOND, change: 'scheduling' } }),
    };
  }
  if (stored.length === 0) return null;
  const nodes = new Set(started.map(({ machine }) => machine)).size;
  return {
    steps,
    cause: progress.id,
    endedAt: progress.at,
    stuckAt: problem ? (problem.reason === 'failing' ? 'started' : 'scheduled') : undefined,
    outcome: { is: 'service', services, started: started.length, nodes, problem },
  };
}
