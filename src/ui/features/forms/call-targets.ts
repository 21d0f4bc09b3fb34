/** The services that a container can try to call, and the command that gives two services a network in common. */

import { freeName } from '../../../lib/free-name.ts';
import type { DebugInfo } from '../../../protocol/debug-info.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { isOnNetwork, overlaysOf, unusedOverlay } from './attachments.ts';

export interface CallTarget {
  service: ServiceView;
  port: number | undefined;
  /** The name of an overlay network that it shares with the container. */
  network: string | undefined;
}

/** Lists the services that are likely to answer first, and the container's own service last. */
export function callTargets(
  snapshot: Snapshot,
  container: string,
  callerService: ServiceView | undefined,
  ports: DebugInfo['ports'],
): CallTarget[] {
  // Prefers the container's own interfaces, because during an update an old task lacks its service's new networks.
  const endpoint = snapshot.network?.endpoints.find((one) => one.container === container);
  const containerNetworks = overlaysOf(snapshot).filter((overlay) =>
    endpoint
      ? endpoint.interfaces.some(({ networkName }) => networkName === overlay.name)
      : callerService && isOnNetwork(callerService, overlay),
  );
  // Lower comes first. A shared network counts for more than a known port.
  const rank = ({ service, network, port }: CallTarget): number =>
    service === callerService ? 4 : (network ? 0 : 2) + (port ? 0 : 1);
  return snapshot.services
    .map((service) => ({
      service,
      port: ports[service.id],
      network: containerNetworks.find((overlay) => isOnNetwork(service, overlay))?.name,
    }))
    .sort((a, b) => rank(a) - rank(b) || a.service.name.localeCompare(b.service.name));
}

/** Returns the command that connects two services, preferably by a network that one has. Null if they share one. */
export function connectCommand(
  snapshot: Snapshot,
  caller: ServiceView,
  target: ServiceView,
): { network: string; command: string } | null {
  const overlays = overlaysOf(snapshot);
  if (overlays.some((overlay) => isOnNetwork(caller, overlay) && isOnNetwork(target, overlay))) return null;
  const existing =
    overlays.find((one) => isOnNetwork(target, one)) ??
    overlays.find((one) => isOnNetwork(caller, one)) ??
    unusedOverlay(snapshot);
  const network = existing?.name ?? freeName('backend', snapshot.networks?.map(({ name }) => name) ?? []);
  const updates = [...new Set([caller, target])]
    .filter((service) => !existing || !isOnNetwork(service, existing))
    .map(({ name }) => `docker service update -d --network-add ${network} ${name}`);
  const creation = existing ? [] : [`docker network create --driver overlay ${network}`];
  return { network, command: [...creation, ...updates].join(' && ') };
}
