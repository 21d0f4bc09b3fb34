/** A host's disk has no space left. */
import { isAfter } from '../../facts/history/event-ref.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const diskFull: Rule<'disk-full'> = {
  needs: 'simulator',
  find: ({ faultyMachines, history }) =>
    faultyMachines
      .filter(({ troubles }) => troubles?.diskFull)
      .map((machine) => {
        const record = history.nodes.machines.get(machine.name);
        const since = record?.faults.get('disk-full');
        const isManager = machine.role === 'manager';
        const hasStoppedManager = isManager && isAfter(record?.managerFailed, since);
        return {
          severity: 'problem',
          subject: machineSubject(machine),
          since,
          causes: [since],
          figures: { isManager, hasStoppedManager },
        };
      }),
};
