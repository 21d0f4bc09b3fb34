/** A host does not know that its node was removed. This rule detects that, and words.ts has the text for the user. */
import { taskContainersOn } from '../../assessment/containers.ts';
import { latest } from '../../facts/history/event-ref.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const nodeRemoved: Rule<'node-removed'> = ({ snapshot, history, reach, unlistedMachines }) =>
  unlistedMachines.flatMap((machine) => {
    const { nodeId, power, daemon } = machine;
    const removed = nodeId && history.node(nodeId)?.removed;
    if (!removed || !power || daemon !== 'running' || !snapshot.quorum) return [];
    // A host that was off at its removal finds out when it returns.
    const since = latest([removed, history.machine(machine.name)?.repaired]);
    const isOnlyManager = reach.total === 1 && reach.leader === machine.name;
    return {
      severity: isOnlyManager ? 'problem' : 'note',
      subject: machineSubject(machine),
      since,
      causes: [removed],
      figures: {
        isManager: machine.role === 'manager',
        ...(isOnlyManager && { isOnlyManager }),
        stillRunning: machine.sessionWith ? 0 : taskContainersOn(machine),
        ...(machine.troubles?.paused && { isFrozen: true as const }),
        ...(history.machine(machine.name)?.conditions.cable && { isDisconnected: true as const }),
      },
    };
  });
