/** A manager has stopped with an error, although its daemon runs. This rule reports that as a finding. */
import { machineSubject, type Rule } from '../rule.ts';

export const managerStopped: Rule<'manager-stopped'> = ({ history, machineNamed, nodeWithId }, found) =>
  [...history.nodes.machines].flatMap(([name, { managerFailed: since }]) => {
    const machine = machineNamed(name);
    if (!since || !machine?.power || machine.daemon !== 'running' || machine.role !== 'manager' || machine.raft)
      return [];
    if (nodeWithId(machine.nodeId)?.role === 'worker') return [];
    const subject = machineSubject(machine);
    return {
      severity: 'problem',
      subject,
      since,
      causes: [found.get(subject.id, 'disk-full')],
      figures: { error: since.error },
    };
  });
