/**
 * A task fails its health check. Once Swarm has stopped it for that, the finding lasts until a later one has proved
 * healthy.
 */

import { isBehind } from '../../../protocol/finding.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { unreachedHostOf } from '../exit-causes.ts';
import { loadBehind } from '../failure-causes.ts';
import { serviceRule } from '../rule.ts';

const TIMEOUT = /timeout|timed out/i;

export const unhealthy = serviceRule<'unhealthy'>((service, situation, found) => {
  const load = loadBehind(service, situation, found);
  // Blames load if the check waited in the task's own queue, or timed out while a service that it calls is behind.
  const overloadField = (taskId: string, node: string | null, output: string): { isOverloaded: true } | undefined =>
    hadLongQueue(taskId, node, situation) ||
    (load && isBehind(load) && load.subject.id !== service.id && TIMEOUT.test(output))
      ? { isOverloaded: true }
      : undefined;
  // Prefer a task that Swarm has stopped as unhealthy. Otherwise report one that still runs and fails its check.
  const [stopped, ...others] = situation.failuresOf(service).filter(({ failure }) => failure.kind === 'unhealthy');
  if (stopped) {
    const { record, failure, current, isRepeating } = stopped;
    return {
      // A task that was healthy once may be again after a restart.
      severity: isRepeating || !record.running ? 'problem' : 'progress',
      since: failure.streakSince,
      event: failure.id,
      figures: {
        task: nameOf(current),
        taskId: record.id,
        node: record.node,
        stopped: failure.streak,
        ...(others.length > 0 && { others: others.length }),
        output: failure.checkOutput,
        ...overloadField(record.id, record.node, failure.checkOutput),
        ...unreachedHostOf(service, failure.at, situation),
      },
    };
  }
  const [failing, ...more] = situation.failingChecks.filter(({ task }) => task.serviceId === service.id);
  if (!failing) return null;
  const { task, since, output } = failing;
  return {
    severity: 'progress',
    since: since,
    event: task.lastEvent,
    figures: {
      task: nameOf(task),
      taskId: task.id,
      node: task.machine,
      stopped: 0,
      ...(more.length > 0 && { others: more.length }),
      output,
      ...overloadField(task.id, task.machine, output),
      ...unreachedHostOf(service, situation.now, situation, since),
    },
  };
});

/** Returns true if a task's check waited behind requests: it timed out in a queue, or failed during a backlog. */
function hadLongQueue(id: string, node: string | null, situation: Situation): boolean {
  const container = situation.containerOf(id, node);
  const load = situation.snapshot.taskLoads?.find(({ task }) => task === id);
  if (!load) return container?.wasOverloaded === true;
  const { since = Infinity, output = '' } = container?.failedCheck ?? {};
  return (
    (load.waiting > 0 && TIMEOUT.test(output)) || (load.behind !== undefined && (load.behind.until ?? since) >= since)
  );
}
