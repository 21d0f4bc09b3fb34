/**
 * A container runs on after its stop signal, so Docker waits. There is one note for each service or host, during the
 * grace period. It describes the container that has waited longest, and counts the others.
 */

import type { MachineView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { SECOND, toSeconds } from '../../facts/history/event-ref.ts';
import { machineSubject, type Rule, type RuleReport, serviceSubject } from '../rule.ts';

/** A program that handles the signal has usually exited by then. */
const NOTICEABLE = 2 * SECOND;

export const stopWaiting: Rule<'stop-waiting'> = (situation) => {
  const { withAbnormalContainers, now } = situation;
  // The snapshot lacks the services of a second swarm.
  const isElsewhere = (machine: MachineView): boolean => situation.unlistedMachines.includes(machine);
  const oldest = new Map<string, RuleReport<'stop-waiting'>>();
  const counts = new Map<string, number>();
  for (const machine of withAbnormalContainers)
    for (const { name, taskId, stopping, isFinishing } of machine.containers) {
      if (!stopping || !machine.power || now - stopping.since < NOTICEABLE || now > stopping.killAt) continue;
      const task = situation.tasks.get(taskId ?? '');
      const service = situation.serviceWithId(task?.serviceId ?? '');
      const subject = service ? serviceSubject(service) : machineSubject(machine);
      // The tasks of a removed service share a note too. A task's container is named SERVICE.SLOT.TASK.
      const group = taskId ? `service ${name.split('.')[0]}` : `machine ${machine.name}`;
      counts.set(group, (counts.get(group) ?? 0) + 1);
      if ((oldest.get(group)?.since?.at ?? Number.POSITIVE_INFINITY) <= stopping.since) continue;
      oldest.set(group, {
        severity: 'note',
        subject,
        ...(taskId && !service && { key: name }),
        since: { id: 0, at: stopping.since },
        figures: {
          container: task && service ? nameOf(task) : name,
          node: machine.name,
          isTask: taskId !== null,
          ...(taskId && !service && situation.hasLeader && !isElsewhere(machine) && { isRemoved: true }),
          ...(isFinishing && { isFinishing }),
          signal: stopping.signal,
          graceSeconds: toSeconds(stopping.killAt - stopping.since),
        },
      });
    }
  return [...oldest].map(([group, report]) => {
    const others = (counts.get(group) ?? 1) - 1;
    return others > 0 ? { ...report, figures: { ...report.figures, others } } : report;
  });
};
