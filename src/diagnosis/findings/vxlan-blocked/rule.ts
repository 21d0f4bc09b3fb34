/** A firewall blocks the port that carries overlay traffic. This rule reports that as a finding. */

import { VXLAN_PORT } from '../../../protocol/swarm-ports.ts';
import { droppedPorts } from '../dropped-ports.ts';
import { faultRule } from '../rule.ts';

export const vxlanBlocked = faultRule<'vxlan-blocked'>((machine, { snapshot }) => {
  const { dataPathPort: port = VXLAN_PORT } = machine;
  const closed = droppedPorts(machine, snapshot.machines).find((one) => one.port === port && one.protocol === 'udp');
  if (!closed || !machine.nodeId) return [];
  const { by, from } = closed;
  return [{ fault: `port-close ${port}/udp`, figures: { port, ...(by && { by }), ...(from && { from }) } }];
});
