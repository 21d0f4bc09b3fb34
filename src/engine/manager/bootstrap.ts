/**
 * The first transaction of a new swarm. It creates the cluster object, the first node's object and the predefined
 * networks.
 * `swarmkit: manager/manager.go becomeLeader`
 */
import { swarmId } from '../kernel/ids.ts';
import type { Kernel } from '../kernel/kernel.ts';
import {
  type Availability,
  type Cluster,
  type ClusterSpec,
  type Network,
  NO_META,
  type Node,
  type RootCertificate,
} from '../store/objects.ts';
import type { Transaction } from '../store/store.ts';
import { newJoinToken } from './ca/root-certificate.ts';
import { newUnlockKey } from './ca/unlock-key.ts';
import { DEFAULT_CLUSTER_SPEC } from './controlapi/defaults.ts';

/** The options of `docker swarm init`. */
export interface BootstrapOptions {
  readonly nodeId: string;
  readonly address: string;
  readonly availability: Availability;
  readonly spec: ClusterSpec;
  readonly defaultAddressPool: readonly string[];
  readonly subnetSize: number;
  readonly dataPathPort: number;
  /** Created before the manager starts, because the first node signs its own certificate. */
  readonly rootCa: RootCertificate;
}

export function bootstrapCluster(transaction: Transaction, options: BootstrapOptions, kernel: Kernel): void {
  const newId = (subject: string): string => swarmId(kernel.random('ids', subject));
  const rng = kernel.random('certificates', 'tokens');
  const { rootCa } = options;
  const cluster: Cluster = {
    kind: 'cluster',
    id: newId('swarm'),
    meta: NO_META,
    spec: options.spec,
    joinTokens: { worker: newJoinToken(rootCa.digest, rng), manager: newJoinToken(rootCa.digest, rng) },
    rootCa,
    rootRotation: null,
    lastForcedRotation: 0,
    unlockKey: options.spec.autoLock ? newUnlockKey(rng) : '',
    defaultAddressPool: options.defaultAddressPool,
    subnetSize: options.subnetSize,
    dataPathPort: options.dataPathPort,
  };
  transaction.create(cluster);
  const { now } = transaction;
  const node: Node = {
    kind: 'node',
    id: options.nodeId,
    meta: NO_META,
    spec: { annotations: { name: '', labels: {} }, desiredRole: 'manager', availability: options.availability },
    description: null,
    status: { state: 'unknown', message: '', address: options.address },
    role: 'manager',
    certificate: { role: 'manager', issuedAt: now, expiresAt: now + DEFAULT_CLUSTER_SPEC.certExpiry, state: 'issued' },
    attachments: {},
  };
  transaction.create(node);
  transaction.create(network(newId('swarm'), 'ingress', 'overlay', true));
  transaction.create(network(newId('swarm'), 'bridge', 'bridge', false));
  transaction.create(network(newId('swarm'), 'host', 'host', false));
}

function network(id: string, name: string, driver: string, ingress: boolean): Network {
  return {
    kind: 'network',
    id,
    meta: NO_META,
    predefined: !ingress,
    spec: {
      annotations: { name, labels: {} },
      driver,
      driverOptions: {},
      ipv6: false,
      internal: false,
      attachable: false,
      ingress,
      ipam: null,
    },
    allocated: null,
  };
}
