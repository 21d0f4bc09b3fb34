/** A manager's disk is slow to make a write durable. Only managers write a Raft log. */
import { machineSubject, type Rule } from '../rule.ts';

/** From this time for each write, a user notices that changes wait. */
const HARMFUL_MS = 1000;

export const diskSlow: Rule<'disk-slow'> = {
  needs: 'simulator',
  find: ({ faultyMachines, history }) =>
    faultyMachines.flatMap((machine) => {
      const syncMs = machine.troubles?.diskSync;
      if (!syncMs || machine.role !== 'manager') return [];
      const since = history.nodes.machines.get(machine.name)?.faults.get('disk-slow');
      return {
        severity: syncMs >= HARMFUL_MS ? 'problem' : 'note',
        subject: machineSubject(machine),
        since,
        causes: [since],
        figures: { syncMs },
      };
    }),
};
