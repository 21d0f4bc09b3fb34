/** A task's container is paused. Swarm does not notice, so it keeps counting the task and sending it requests. */
import { nameOf } from '../../../protocol/task-slot.ts';
import { serviceRule } from '../rule.ts';

export const taskPaused = serviceRule<'task-paused'>((service, situation) => {
  const [paused, ...others] = situation.pausedTasks.filter(({ task }) => task.serviceId === service.id);
  if (!paused) return null;
  const { task, container } = paused;
  const since = situation.history.machine(task.machine)?.faults.get('container-pause');
  return {
    severity: 'problem',
    since,
    causes: [since],
    figures: { task: nameOf(task), node: task.machine ?? '', container: container.name, others: others.length },
  };
});
