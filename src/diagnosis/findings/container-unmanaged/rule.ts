/** A task's container was started again by hand, and runs outside its service. The task ended with the first run. */
import { machineSubject, type Rule } from '../rule.ts';

export const containerUnmanaged: Rule<'container-unmanaged'> = ({ withAbnormalContainers }) =>
  withAbnormalContainers.flatMap((machine) =>
    machine.containers.flatMap(({ id, name, state, isRerun, startedAt }) => {
      if (!machine.power || !isRerun || state !== 'running' || startedAt === null) return [];
      return {
        severity: 'note',
        subject: machineSubject(machine),
        key: id,
        since: startedAt,
        figures: { container: id, name },
      };
    }),
  );
