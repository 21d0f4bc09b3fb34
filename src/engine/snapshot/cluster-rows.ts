/** The rows of the swarm's settings and of its networks. */
import type { ClusterView, SwarmNetworkView } from '../../protocol/snapshot.ts';
import { DEFAULT_POOLS } from '../manager/allocator/allocator.ts';
import { unconvergedNodes } from '../manager/ca/root-rotation.ts';
import { settingsOf } from '../manager/controlapi/cluster.ts';
import { type Store, theCluster } from '../store/store.ts';

export function clusterView(store: Store): ClusterView | null {
  const cluster = theCluster(store);
  if (!cluster) return null;
  const { id, spec, rootCa, rootRotation, defaultAddressPool, subnetSize } = cluster;
  const unconverged = rootRotation ? unconvergedNodes(store, cluster) : [];
  const down = unconverged.filter(({ status }) => status.state === 'down').map((node) => node.id);
  const secrets = Array.from(store.all('secret'), (secret) => secret.spec.annotations.name);
  return {
    id,
    settings: settingsOf(spec),
    joinTokens: cluster.joinTokens,
    rootDigest: rootCa.digest,
    rootRotation: rootRotation && {
      left: unconverged.length,
      nodes: store.count('node'),
      waiting: unconverged.map((node) => node.id),
      down,
    },
    ...(secrets.length > 0 && { secrets }),
    addressPools: defaultAddressPool.length > 0 ? defaultAddressPool : DEFAULT_POOLS,
    subnetSize,
  };
}

export function networkViews(store: Store): SwarmNetworkView[] {
  return [...store.all('network')]
    .filter(({ predefined }) => !predefined)
    .map(({ id, spec, allocated }) => ({
      id,
      name: spec.annotations.name,
      driver: spec.driver,
      subnet: allocated?.configs[0]?.subnet ?? '',
      ingress: spec.ingress,
      internal: spec.internal,
      ...((spec.driverOptions.encrypted ?? 'false') !== 'false' && { encrypted: true as const }),
      stack: spec.annotations.labels['com.docker.stack.namespace'] ?? null,
    }));
}
