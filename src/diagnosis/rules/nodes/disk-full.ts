/** A host's disk has no space left. */
import { machineSubject, type Rule } from '../rule.ts';

export const diskFull: Rule<'disk-full'> = {
  needs: 'simulator',
  find: ({ snapshot, history }) =>
    snapshot.machines
      .filter(({ troubles }) => troubles?.diskFull)
      .map((machine) => {
        const since = history.nodes.machines.get(machine.name)?.faults.get('disk-full');
        return { severity: 'problem', subject: machineSubject(machine), since, causes: [since], figures: {} };
      }),
};
