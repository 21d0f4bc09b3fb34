/** A node's firewall drops the port that carries all overlay traffic. */

import { VXLAN_PORT } from '../../../protocol/swarm-ports.ts';
import { droppedPorts } from '../dropped-ports.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const vxlanBlocked: Rule<'vxlan-blocked'> = {
  needs: 'simulator',
  find: ({ snapshot, faultyMachines, history }) =>
    faultyMachines.flatMap((machine) => {
      const { dataPathPort: port = VXLAN_PORT } = machine;
      const closed = droppedPorts(machine, snapshot.machines).find(
        (one) => one.port === port && one.protocol === 'udp',
      );
      if (!closed || !machine.nodeId) return [];
      const since = history.nodes.machines.get(machine.name)?.faults.get(`port-close ${port}/udp`);
      return {
        severity: 'problem',
        subject: machineSubject(machine),
        since,
        causes: [since],
        figures: { port, ...(closed.by && { by: closed.by }), ...(closed.from && { from: closed.from }) },
      };
    }),
};
