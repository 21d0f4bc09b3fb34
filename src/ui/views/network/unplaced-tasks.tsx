/** The story's new tasks wait above the nodes until the scheduler has assigned them. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { storyTasks } from '../canvas/story-tasks.ts';
import { useShortNames } from '../canvas/task-names.ts';

const MOST_NAMED = 4;

export function UnplacedTasks({ snapshot }: { snapshot: Snapshot }): JSX.Element | null {
  const shorten = useShortNames();
  const all = storyTasks(snapshot);
  const shown = all.some(({ stage }) => stage === 'unplaced') ? 'unplaced' : 'unplaceable';
  const tasks = all.flatMap(({ task, stage }) => (stage === shown ? task : []));
  if (tasks.length === 0) return null;
  const count = tasks.length - MOST_NAMED;
  return (
    <p className="flex flex-wrap items-center gap-1 text-small">
      {shown === 'unplaced' ? t`New, without a node yet:` : <b className="text-danger">{t`No suitable node for:`}</b>}
      {tasks.slice(0, MOST_NAMED).map((task) => (
        <b key={task.id} className="rounded-control border border-dashed border-accent bg-accent-soft px-1.5">
          {shorten(nameOf(task))}
        </b>
      ))}
      {count > 0 && t`+${count} more`}
    </p>
  );
}
