/** Finds the task, container, service or node that has an IP address, and the one that had it before. */
import { isIpv4 } from '../../lib/subnets.ts';
import { type AddressOwner, type AddressOwners, addressKey, type FormerAddress } from '../../protocol/network-view.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { withoutIds } from '../../protocol/task-slot.ts';

/** Returns null for a name or an unknown address. `from` is the caller's node, whose bridges have own addresses. */
export function ownersOf(snapshot: Snapshot, address: string, from: string | null): AddressOwners | null {
  if (!isIpv4(address)) return null;
  const keys = [addressKey(address, from), addressKey(address, null)];
  const rows = snapshot.network?.formerAddresses ?? [];
  const [former] = keys.flatMap((key) => rows.find((one) => one.key === key) ?? []);
  const idleVipOwner = (): AddressOwner | null => (former && isIdleVip(former, snapshot) ? former.owner : null);
  const now = currentOwner(snapshot, address, keys) ?? idleVipOwner();
  return now || former ? { now, before: former?.owner ?? null } : null;
}

function currentOwner({ machines, network }: Snapshot, address: string, keys: readonly string[]): AddressOwner | null {
  const endpoint = network?.endpoints.find(({ machine, interfaces }) =>
    interfaces.some(
      (one) => one.address === address && keys.includes(addressKey(address, one.kind === 'overlay' ? null : machine)),
    ),
  );
  if (endpoint)
    return endpoint.service
      ? { is: 'task', name: withoutIds(endpoint.name), node: endpoint.machine }
      : { is: 'container', name: endpoint.name };
  const balancer = network?.balancers.find(({ virtualIp }) => virtualIp === address);
  if (balancer) return { is: 'vip', name: balancer.name };
  const overlay = network?.overlays.find((one) => one.balancer === address);
  if (overlay) return { is: 'balancer', name: overlay.machine };
  const node = machines.find((one) => one.address === address);
  return node ? { is: 'node', name: node.name } : null;
}

/**
 * Returns true for the VIP of a service without tasks, which no load balancer lists. While no manager runs, every
 * service is assumed to exist.
 */
function isIdleVip({ owner, service }: FormerAddress, { services, nodes, network }: Snapshot): boolean {
  const exists = nodes.length === 0 || services.some(({ id }) => id === service);
  const isServing = network?.endpoints.some((one) => one.service === service && one.binding === 'enabled');
  return owner.is === 'vip' && exists && !isServing;
}
