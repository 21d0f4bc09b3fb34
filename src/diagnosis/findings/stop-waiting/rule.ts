/**
 * A container runs on after its stop signal, so Docker waits. There is one note for each service or host, during the
 * grace period. It describes the container that has waited longest, and counts the others.
 */

import { groupBy } from '../../../lib/group-by.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { SECOND, toSeconds } from '../../facts/history/event-ref.ts';
import { machineSubject, type Rule, serviceSubject } from '../rule.ts';

/** A program that handles the signal has usually exited by then. */
const NOTICEABLE = 2 * SECOND;

export const stopWaiting: Rule<'stop-waiting'> = (situation) => {
  const { withAbnormalContainers, now } = situation;
  const waiting = withAbnormalContainers.flatMap((machine) =>
    machine.containers.flatMap((container) => {
      const { stopping } = container;
      if (!stopping || !machine.power || now - stopping.since < NOTICEABLE || now > stopping.killAt) return [];
      return { ...container, stopping, machine };
    }),
  );
  // The tasks of a removed service share a note too. A task's container is named SERVICE.SLOT.TASK.
  const groups = groupBy(waiting, ({ taskId, name, machine }) => (taskId ? name.split('.')[0] : machine));
  return [...groups.values()].map((group) => {
    const [oldest, ...others] = group.sort((a, b) => a.stopping.since - b.stopping.since);
    const { name, taskId, stopping, isFinishing, machine } = oldest!;
    const task = situation.tasks.get(taskId);
    const service = situation.serviceWithId(task?.serviceId);
    // The snapshot lacks the services of a second swarm.
    const isElsewhere = situation.unlistedMachines.includes(machine);
    return {
      severity: 'note',
      subject: service ? serviceSubject(service) : machineSubject(machine),
      ...(taskId && !service && { key: name }),
      since: stopping.since,
      figures: {
        container: task && service ? nameOf(task) : name,
        node: machine.name,
        isTask: taskId !== null,
        ...(taskId && !service && situation.hasLeader && !isElsewhere && { isRemoved: true }),
        ...(isFinishing && { isFinishing }),
        signal: stopping.signal,
        graceSeconds: toSeconds(stopping.killAt - stopping.since),
        ...(others.length > 0 && { others: others.length }),
      },
    };
  });
};
