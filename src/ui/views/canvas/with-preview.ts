/** Adds a command's preview to a snapshot: it marks the tasks that would stop (`goes`) or start (`comes`). */
import type { Preview } from '../../../protocol/preview.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { PreviewedTask } from './task-states.ts';

let last: { tasks: Snapshot['tasks']; preview: Preview; made: Snapshot['tasks'] } | null = null;

/** Returns the same task rows while neither the tasks nor the preview change. */
export function withPreview(snapshot: Snapshot, preview: Preview | null): Snapshot {
  if (!preview || (preview.goes.length === 0 && preview.comes.length === 0)) return snapshot;
  if (last?.tasks !== snapshot.tasks || last.preview !== preview)
    last = { tasks: snapshot.tasks, preview, made: tasksWith(snapshot, preview) };
  return { ...snapshot, tasks: last.made };
}

function tasksWith({ tasks, services }: Snapshot, { goes, comes }: Preview): Snapshot['tasks'] {
  const going = new Set(goes);
  const there = new Set(tasks.map(({ id }) => id));
  const known = new Set(services.map(({ id }) => id));
  const marked = tasks.map((task) =>
    going.has(task.id) ? ({ ...task, preview: 'goes' } satisfies PreviewedTask) : task,
  );
  const ghosts = comes
    .filter(({ id, serviceId }) => !there.has(id) && (serviceId === null || known.has(serviceId)))
    .map((task): PreviewedTask => ({ ...task, state: 'new', successor: null, preview: 'comes' }));
  return [...marked, ...ghosts];
}
