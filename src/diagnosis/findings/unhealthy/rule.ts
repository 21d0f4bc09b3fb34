/**
 * A task fails its health check. Once Swarm has stopped it for that, the finding lasts until a later one has proved
 * healthy.
 */
import { nameOf } from '../../../protocol/task-slot.ts';
import { unreachedBy } from '../exit-causes.ts';
import { serviceRule } from '../rule.ts';

export const unhealthy = serviceRule<'unhealthy'>('api', (service, situation) => {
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
        ...unreachedBy(service, failure.at, situation),
      },
    };
  }
  const [failing, ...more] = situation.failingChecks.filter(({ task }) => task.serviceId === service.id);
  if (!failing) return null;
  const { task, since, output } = failing;
  return {
    severity: 'progress',
    since: { id: 0, at: since },
    event: task.lastEvent,
    figures: {
      task: nameOf(task),
      taskId: task.id,
      node: task.machine,
      stopped: 0,
      ...(more.length > 0 && { others: more.length }),
      output,
      ...unreachedBy(service, situation.now, situation, since),
    },
  };
});
