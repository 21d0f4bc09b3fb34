/** Remembers what last had an address, so that a caption can name it. It only observes: it emits no event and schedules nothing. */
import { type AddressOwner, addressKey, type FormerAddress } from '../../protocol/network-view.ts';
import { withoutIds } from '../../protocol/task-slot.ts';
import type { Interface, Sandbox } from './node-state.ts';

const MAX_FORMER_ADDRESSES = 512;

/** A container gives up these interfaces. Its service's VIPs are noted too, because no node knows them once the last task is gone. */
export function noteReleased(
  former: Map<string, FormerAddress>,
  machine: string,
  { name, service, virtualIps }: Sandbox,
  interfaces: readonly Interface[],
): void {
  const note = (key: string, owner: AddressOwner): void => {
    former.delete(key);
    former.set(key, { key, owner, service: service?.id ?? null });
    if (former.size > MAX_FORMER_ADDRESSES) former.delete(former.keys().next().value!);
  };
  const owner: AddressOwner = service
    ? { is: 'task', name: withoutIds(name), node: machine }
    : { is: 'container', name };
  for (const { kind, address, network } of interfaces) {
    if (kind === 'gateway') continue;
    note(addressKey(address, kind === 'overlay' ? null : machine), owner);
    const vip = virtualIps[network];
    if (service && vip) note(addressKey(vip, null), { is: 'vip', name: service.name });
  }
}
