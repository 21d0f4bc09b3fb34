/** Names the ends of a request, and the proxies between them, for its captions. */
import { plural, t } from '@lingui/core/macro';
import { ownersOf } from '../../../../diagnosis/facts/address-owners.ts';
import type { RouteTask } from '../../../../diagnosis/requests/route.ts';
import { addressName, containerTitle, onNode, taskName } from '../../../../diagnosis/words/names.ts';
import { shortList } from '../../../../diagnosis/words/wording.ts';
import type { HopEnd } from '../../../../protocol/connection-view.ts';
import type { FlowView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { withoutIds } from '../../../../protocol/task-slot.ts';
import { shortener } from '../task-names.ts';

/** Names the task or container at one end of a request. */
export const endName = ({ ref, name, machine }: RouteTask): string =>
  ref.startsWith('task:') && machine ? taskName(name, machine) : name;

/** Formats an address with its owner or, if it has none now, its former one. `from` is the caller's node. */
export function addressWithOwner(snapshot: Snapshot, address: string, from: string | null): string {
  const owners = ownersOf(snapshot, address, from);
  return addressName(address, owners?.now ? { ...owners, before: null } : owners);
}

/** Returns the dialled name as it is, and an address with its owner. */
export const hostName = (snapshot: Snapshot, { origin, target }: Pick<FlowView, 'origin' | 'target'>): string =>
  addressWithOwner(snapshot, target.host, origin.kind === 'outside' ? null : origin.machine);

/** Names a container together with its node, even if it has a number. */
export const nameWithNode = ({ container, machine }: HopEnd, { services }: Snapshot): string =>
  onNode(shortener(services, 0)(withoutIds(container)), machine);

/** Lists proxies by name, and several tasks of one service by their number. */
export function proxyList(proxies: readonly HopEnd[], { services }: Snapshot): string {
  const shorten = shortener(services, 0);
  return shortList(
    [...Map.groupBy(proxies, ({ workload }) => workload.id).values()].map((ofWorkload) => {
      const [count, service] = [ofWorkload.length, shorten(ofWorkload[0]!.workload.name)];
      return count > 1 ? t`${count} tasks of ${service}` : containerTitle(ofWorkload[0]!, shorten);
    }),
  );
}

/** Says which proxies a request went through. `relay` ends with the container that answered. */
export function relayText(relay: readonly HopEnd[], snapshot: Snapshot): string {
  const proxies = shortList(relay.slice(0, -1).map((one) => nameWithNode(one, snapshot)));
  return plural(relay.length - 1, {
    one: `The request went through the proxy ${proxies}.`,
    other: `The request went through the proxies ${proxies}.`,
  });
}
