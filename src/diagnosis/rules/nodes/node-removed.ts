/** A running host believes that it is in the swarm, which has removed its node. */
import { machineSubject, type Rule } from '../rule.ts';

export const nodeRemoved: Rule<'node-removed'> = {
  needs: 'simulator',
  find: ({ snapshot, history, nodeWithId }) =>
    snapshot.machines.flatMap((machine) => {
      const { nodeId, power, daemon } = machine;
      const since = nodeId && history.nodes.nodes.get(nodeId)?.removed;
      if (!since || !power || daemon !== 'running' || !snapshot.quorum || nodeWithId(nodeId)) return [];
      return { severity: 'note', subject: machineSubject(machine), since, causes: [since], figures: {} };
    }),
};
