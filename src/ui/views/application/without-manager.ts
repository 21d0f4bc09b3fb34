/**
 * Keeps the Application view filled while no manager runs. Only a manager lists services and networks, so this adds
 * those of the last snapshot that had a manager, and services that are known only by their containers.
 */
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import type { EndpointView } from '../../../protocol/network-view.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed } from '../../state/rows.ts';

let lastListed: Snapshot | null = null;

useCluster.subscribe(({ snapshot, sessionNumber }, before) => {
  if (sessionNumber !== before.sessionNumber) lastListed = null;
  else if (before.snapshot?.quorum && !snapshot?.quorum) lastListed = before.snapshot;
});

/** Fills in the services if no manager runs. `listed` is the last snapshot with one, and is ignored if it is later. */
export function withKnownServices(snapshot: Snapshot, listed: Snapshot | null = lastListed): Snapshot {
  if (!hasNoRunningManager(snapshot)) return snapshot;
  const { services = [], networks = [], inferredCalls = [] } = listed && listed.now <= snapshot.now ? listed : {};
  const unlisted = snapshot.network?.endpoints.filter(
    ({ service }) => service !== null && !services.some(({ id }) => id === service),
  );
  const reconstructed = [...Map.groupBy(unlisted ?? [], ({ service }) => service).values()].map((endpoints) =>
    serviceOf(endpoints, snapshot),
  );
  return { ...snapshot, services: [...services, ...reconstructed], networks, inferredCalls };
}

/** Describes a service by what its containers know. */
function serviceOf(endpoints: readonly EndpointView[], snapshot: Snapshot): ServiceView {
  const { service, name, machine, container, interfaces, ports } = endpoints[0]!;
  return {
    id: service!,
    name: name.replace(/\..*/, ''),
    mode: 'replicated',
    image: machineNamed(snapshot, machine)?.containers.find(({ id }) => id === container)?.image ?? '',
    desired: endpoints.length,
    running: endpoints.length,
    ports: [...ports],
    networks: interfaces.map(({ network }) => ({ id: network, aliases: [] })),
    updateStatus: null,
    hueIndex: NO_SERVICE,
  };
}
