/**
 * Rotates the root certificate of a running swarm. `swarmkit: ca/reconciler.go rootRotationReconciler`
 *
 * During a rotation, nodes still trust the old root, and new certificates are signed by the cross-signed new root.
 * Nodes are asked in batches to renew. Once every node has reported a new certificate, the new root replaces the old
 * one and the join tokens change. A node that is down blocks this until it returns or is removed.
 */
import { seconds } from '../../kernel/time.ts';
import type { Cluster, Issuer, Node } from '../../store/objects.ts';
import type { StoreReader, Transaction } from '../../store/store.ts';
import type { LeaderContext } from '../subsystem.ts';
import { newJoinToken } from './root-certificate.ts';

/** `IssuanceStateRotateMaxBatchSize` */
const BATCH = 30;
/** `ca/server.go defaultRootReconciliationInterval` */
export const ROTATION_INTERVAL = seconds(3);

/** Returns the current issuer of certificates, which is the new root as soon as there is one. */
export function issuerOf({ rootCa, rootRotation }: Pick<Cluster, 'rootCa' | 'rootRotation'>): Issuer {
  const { subject, publicKey } = rootRotation?.to ?? rootCa;
  return { subject, publicKey };
}

/** Returns true if the node has reported a certificate from this issuer. */
function hasIssuer(node: Node, issuer: Issuer): boolean {
  const issuerInfo = node.description?.tls?.issuer;
  return issuerInfo?.publicKey === issuer.publicKey && issuerInfo.subject === issuer.subject;
}

/** Returns the nodes whose certificate is still from another issuer. */
export function unconvergedNodes(reader: StoreReader, cluster: Cluster): Node[] {
  const issuer = issuerOf(cluster);
  return [...reader.all('node')].filter((node) => !hasIssuer(node, issuer));
}

/**
 * Asks the next batch of nodes to renew, or finishes the rotation if none is left. Returns true while the rotation
 * continues.
 */
export function reconcileRotation(transaction: Transaction, cluster: Cluster, leader: LeaderContext): boolean {
  const { rootRotation } = cluster;
  if (!rootRotation) return false;
  const left = unconvergedNodes(transaction, cluster);
  if (left.length === 0) {
    finish(transaction, cluster, leader);
    return false;
  }
  const asked = left.filter(({ certificate }) => certificate.state === 'issued').slice(0, BATCH);
  if (asked.length === 0) return true;
  leader.begin(
    'ca.rotation.asked',
    asked.map(({ id }) => `node:${id}` as const),
    { nodes: asked.length, left: left.length },
  );
  for (const node of asked) transaction.update({ ...node, certificate: { ...node.certificate, state: 'rotate' } });
  return true;
}

function finish(transaction: Transaction, cluster: Cluster, leader: LeaderContext): void {
  const rootCa = cluster.rootRotation!.to;
  const rng = leader.random('tokens', 'rotation');
  leader.begin('ca.rotation.completed', [`cluster:${cluster.id}`], { digest: rootCa.digest });
  transaction.update({
    ...cluster,
    rootCa,
    rootRotation: null,
    joinTokens: { worker: newJoinToken(rootCa.digest, rng), manager: newJoinToken(rootCa.digest, rng) },
  });
}
