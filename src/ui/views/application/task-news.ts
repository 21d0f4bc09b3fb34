/** Says in a service's box what the story does to its tasks: one line for those that go, and one for those that come. */

import { plural, t } from '@lingui/core/macro';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { machineNamed } from '../../state/rows.ts';
import { type NodeCondition, nodeConditions } from '../canvas/node-condition.ts';
import { INCOMING, OUTGOING, storyTasks, type TaskStage } from '../canvas/story-tasks.ts';

export interface TaskNews {
  stage: TaskStage;
  count: number;
  /** Longest first. */
  wordings: string[];
  /** That of the first task's node. */
  condition: NodeCondition | undefined;
}

export function taskNews(snapshot: Snapshot, serviceId: string): TaskNews[] {
  const own = storyTasks(snapshot).filter(({ task }) => task.serviceId === serviceId);
  return [OUTGOING, INCOMING].flatMap((stages: readonly TaskStage[]): TaskNews | [] => {
    const stage = stages.find((wanted) => own.some((one) => one.stage === wanted));
    if (!stage) return [];
    const tasks = own.filter((one) => one.stage === stage);
    const hosts = [...new Set(tasks.flatMap(({ task }) => task.machine ?? []))].sort();
    const machine = machineNamed(snapshot, hosts[0] ?? null);
    const condition = machine && nodeConditions(snapshot, machine)[0];
    return {
      stage,
      count: tasks.length,
      wordings: wordingsOf(stage, tasks.length, hosts.join(', '), condition),
      condition,
    };
  });
}

/** For a box with one line. A task that is cut off stays in it, because it still runs. */
export function inOneLine(news: readonly TaskNews[]): readonly TaskNews[] {
  const [first, second] = news;
  if (!second || second.stage === 'unplaceable' || first?.stage !== 'surviving') return news.slice(-1);
  const [old, count] = [first.count, second.count];
  const wordings = [t`${old} cut off, ${count} new`, t`${old} old, ${count} new`];
  return [{ ...first, wordings: wordings.slice(first.condition === 'cut-off' ? 0 : 1) }];
}

function wordingsOf(stage: TaskStage, count: number, nodes: string, condition: NodeCondition | undefined): string[] {
  switch (stage) {
    case 'lost':
      return [t`${count} lost on ${nodes}`, t`${count} lost`];
    case 'surviving':
      return condition === 'cut-off'
        ? [t`${count} cut off on ${nodes}`, t`${count} cut off`]
        : [t`${count} still on ${nodes}`, nodes];
    case 'dismissed':
      return [t`${count} to stop on ${nodes}`, t`${count} to stop`];
    case 'stopped':
      return [t`${count} stopped on ${nodes}`, t`${count} stopped`];
    case 'unplaceable':
      return [t`${count} new, no suitable node`, t`No suitable node`, t`No node fits`];
    case 'unplaced':
      return [t`${count} new, no node yet`, plural(count, { one: '# new task', other: '# new tasks' })];
    case 'assigned':
      return [t`${count} assigned to ${nodes}`, t`${count} new for ${nodes}`, t`${count} assigned`];
    case 'starting':
      return [t`${count} starting on ${nodes}`, t`${count} starting`];
    case 'started':
      return [t`${count} started on ${nodes}`, t`${count} started`];
  }
}
