/** Adds a command's preview to a snapshot: it marks the tasks that would stop (`goes`) or start (`comes`). */
import type { Preview } from '../../../protocol/preview.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { PreviewedTask } from './task-states.ts';

let cache: { tasks: Snapshot['tasks']; preview: Preview; made: Snapshot['tasks'] } | null = null;

/** Returns the same task rows while neither the tasks nor the preview change. */
export function withPreview(snapshot: Snapshot, preview: Preview | null): Snapshot {
  if (!preview || (preview.goes.length === 0 && preview.comes.length === 0)) return snapshot;
  if (cache?.tasks !== snapshot.tasks || cache.preview !== preview)
    cache = { tasks: snapshot.tasks, preview, made: tasksWith(snapshot, preview) };
  return { ...snapshot, tasks: cache.made };
}

function tasksWith({ tasks, services }: Snapshot, { goes, comes }: Preview): Snapshot['tasks'] {
  const stopping = new Set(goes);
  const taskIds = new Set(tasks.map(({ id }) => id));
  const serviceIds = new Set(services.map(({ id }) => id));
  const marked = tasks.map((task) =>
    stopping.has(task.id) ? ({ ...task, preview: 'goes' } satisfies PreviewedTask) : task,
  );
  const added = comes
    .filter(({ id, serviceId }) => !taskIds.has(id) && (serviceId === null || serviceIds.has(serviceId)))
    .map((task): PreviewedTask => ({ ...task, state: 'new', successor: null, preview: 'comes' }));
  return [...marked, ...added];
}
