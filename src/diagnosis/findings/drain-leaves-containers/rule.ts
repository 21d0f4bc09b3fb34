/** Containers that belong to no service keep running on a drained node. A drain stops only tasks. */
import { SECOND } from '../../facts/history/event-ref.ts';
import type { Rule } from '../rule.ts';

/** A container that is started after the drain may only run one command, and end. */
const STAYS_AFTER = 5 * SECOND;

export const drainLeavesContainers: Rule<'drain-leaves-containers'> = ({ now, machineNamed }, found) =>
  found.withCode('node-drained').flatMap(({ subject, since: drained }) => {
    const machine = machineNamed(subject.name);
    if (!machine?.power || machine.nodeId !== subject.id) return [];
    const left = machine.containers.flatMap(({ name, state, taskId, startedAt }) => {
      if (taskId !== null || state !== 'running' || startedAt === null) return [];
      return startedAt <= drained.at || now - startedAt >= STAYS_AFTER ? { name, startedAt } : [];
    });
    if (left.length === 0) return [];
    const firstStart = Math.min(...left.map(({ startedAt }) => startedAt));
    return {
      // Once the oldest container has ended, the others are dated by their own start.
      key: String(Math.max(firstStart, drained.at)),
      severity: 'note',
      subject,
      since: firstStart <= drained.at ? drained : firstStart,
      causes: [drained],
      figures: { containers: left.map(({ name }) => name).sort() },
    };
  });
