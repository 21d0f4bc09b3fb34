/** A manager advertises one of its further addresses, to which no other host has a route. */
import { subnetsOverlap, withoutPrefix } from '../../../lib/subnets.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const addressUnreachable: Rule<'address-unreachable'> = {
  needs: 'simulator',
  find: ({ snapshot: { machines }, history, nodeWithId }) =>
    machines.flatMap((machine) => {
      if (!machine.extraAddresses || machines.length < 2) return [];
      const address = nodeWithId(machine.nodeId ?? '')?.manager?.address.replace(/:\d+$/, '') ?? '';
      if (!machine.extraAddresses.some((extra) => withoutPrefix(extra.address) === address)) return [];
      if (machines.some((other) => other !== machine && hasRoute(other, address))) return [];
      const since = history.nodes.nodes.get(machine.nodeId ?? '')?.ready;
      return { severity: 'problem', subject: machineSubject(machine), since, figures: { address } };
    }),
};

function hasRoute({ address, extraAddresses = [] }: MachineView, to: string): boolean {
  return [`${address}/24`, ...extraAddresses.map((extra) => extra.address)].some((subnet) =>
    subnetsOverlap(subnet, to),
  );
}
