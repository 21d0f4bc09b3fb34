/**
 * A manager advertises an address that others cannot reach. The address is not the host's own, or is a second one to
 * which no other host has a route.
 */
import { subnetsOverlap, withoutPrefix } from '../../../lib/subnets.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { latest } from '../../facts/history/event-ref.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const addressUnreachable: Rule<'address-unreachable'> = ({
  snapshot: { machines },
  managers,
  history,
  nodeWithId,
}) =>
  managers.flatMap((machine) => {
    if (machine.role !== 'manager' || machines.length < 2) return [];
    const address = nodeWithId(machine.nodeId)?.manager?.address.replace(/:\d+$/, '') ?? '';
    if (address === '' || address === machine.address) return [];
    const isOwn = machine.extraAddresses?.some((extra) => withoutPrefix(extra.address) === address);
    if (isOwn && machines.some((other) => other !== machine && hasRoute(other, address))) return [];
    const forced = history.raft.leaderships.findLast((one) => one.leader === machine.name && one.forced)?.forced;
    const since = latest([history.node(machine.nodeId)?.ready ?? history.raft.founded, forced]);
    return {
      severity: 'problem',
      subject: machineSubject(machine),
      since,
      figures: { address },
    };
  });

function hasRoute({ address, extraAddresses = [] }: MachineView, to: string): boolean {
  return [`${address}/24`, ...extraAddresses.map((extra) => extra.address)].some((subnet) =>
    subnetsOverlap(subnet, to),
  );
}
