/** A rolling update replaces a service's tasks slot by slot, and then completes, pauses or rolls back. */
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StoryOutcome, StoryStep } from '../../protocol/story.ts';
import { type EventRef, eventRefOf, objectId, type Reading, SECOND, type StoryBase } from './story.ts';
import { byName, hasFailed, isWanted, nameOf } from './task-progress.ts';

export interface UpdateStory extends StoryBase {
  kind: 'update';
  serviceId: string;
  /** The state of the service's `UpdateStatus`. */
  status: string;
  /** The event that set `status`. */
  statusSet: EventRef;
}

/** A new task may have to wait for the old one's port or resources, so it blocks the update only after the old one's grace period. */
const BLOCKED_AFTER = 30 * SECOND;

export function noteUpdateEvent(story: UpdateStory, event: TraceEvent): UpdateStory {
  if (objectId(event, 'service') !== story.serviceId) return story;
  const progress = eventRefOf(event);
  if (event.kind === 'service.update-status')
    return { ...story, progress, status: event.data.state, statusSet: progress };
  return event.kind === 'task.state' || event.kind === 'scheduler.unfit' ? { ...story, progress } : story;
}

export function readUpdateStory(story: UpdateStory, snapshot: Snapshot): Reading {
  const { trigger, progress, status, statusSet } = story;
  const row = snapshot.services.find(({ id }) => id === story.serviceId);
  if (!row) return null;
  const { name: service, image, desired: total } = row;
  const created = story.tasks
    .created(snapshot)
    .filter(({ serviceId }) => serviceId === row.id)
    .sort(byName);
  const wanted = created.filter(isWanted);
  const underWay = wanted.filter(({ state }) => state !== 'running');
  const done = wanted.length - underWay.length;
  const failure = created.find(hasFailed);
  const isPaused = status.endsWith('paused');
  const isRollback = status.startsWith('rollback');
  const last: StoryStep = isPaused ? 'paused' : isRollback ? 'rolled-back' : 'completed';
  const steps: StoryStep[] = ['update-starts', 'slots', last];
  const finish = (result: Extract<StoryOutcome, { is: 'update' }>['result'], error: string): Reading => ({
    steps,
    cause: result === 'blocked' ? progress.id : statusSet.id,
    endedAt: progress.at,
    stuckAt: result === 'blocked' ? 'slots' : result === 'paused' ? 'paused' : undefined,
    outcome: { is: 'update', service, image, keepsImage: ranOnly(image, story, snapshot), result, done, total, error },
  });

  if (isPaused) return finish('paused', failure?.err ?? row.updateStatus?.message ?? '');
  if (status.endsWith('completed')) return finish(isRollback ? 'rolled-back' : 'completed', failure?.err ?? '');
  const blocked = underWay.find(
    ({ state, err, since }) => state === 'pending' && err && snapshot.now - since >= BLOCKED_AFTER,
  );
  if (blocked) return finish('blocked', blocked.err);
  if (isRollback)
    return {
      steps,
      step: 'rolled-back',
      cause: statusSet.id,
      phase: { is: 'rolling-back', service, error: failure?.err ?? '' },
      pacing: { key: 'rolling-back', readMs: 5000, span: 5 * SECOND, isWait: true, change: 'scheduling' },
    };
  if (done >= total)
    return {
      steps,
      step: 'slots',
      cause: progress.id,
      phase: { is: 'monitoring', service },
      pacing: { key: 'monitoring', readMs: 3000, span: 5 * SECOND, isWait: true, change: 'scheduling' },
    };
  if (created.every(({ state }) => state === 'new' || state === 'pending') && snapshot.now - trigger.at < SECOND)
    return {
      steps,
      step: 'update-starts',
      cause: trigger.id,
      phase: { is: 'update-started', service, image },
      pacing: { key: 'update-started', readMs: 3000, span: 0.055 * SECOND, change: 'scheduling' },
    };
  // A small update shows every slot. A large one shows the first few and then runs on like any other wait.
  const key = `slot ${Math.min(done, 6)}`;
  const isFirst = done === 0;
  return {
    steps,
    step: 'slots',
    cause: underWay[0]?.lastEvent ?? progress.id,
    phase: { is: 'updating', service, tasks: underWay.map(nameOf), done, total },
    pacing: {
      key,
      readMs: isFirst ? 3000 : 2000,
      span: (isFirst ? 0.9 : 3.5) * SECOND,
      isWait: true,
      change: 'scheduling',
    },
  };
}

/** Returns true if the latest task of every slot ran `image` when the update began. */
function ranOnly(image: string, { serviceId, tasks }: UpdateStory, snapshot: Snapshot): boolean {
  const created = new Set(tasks.created(snapshot).map(({ id }) => id));
  const old = snapshot.tasks.filter((task) => task.serviceId === serviceId && !created.has(task.id));
  const replaced = old.filter(({ successor }) => successor !== null && created.has(successor));
  const latest = new Map(
    replaced.sort((a, b) => a.createdAt - b.createdAt).map((task) => [task.slot || task.nodeId, task.image]),
  );
  return [...latest.values()].every((before) => before === image);
}
