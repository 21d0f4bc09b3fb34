/**
 * The cluster object: its settings, join tokens and unlock key. `swarmkit: manager/controlapi/cluster.go`,
 * `ca/config.go`, `manager/encryption/encryption.go`
 */
import type { SettingChanges } from '../../../protocol/event-payloads.ts';
import type { ClusterSettings } from '../../../protocol/snapshot.ts';
import type { Random } from '../../kernel/random.ts';
import { seconds } from '../../kernel/time.ts';
import { CLUSTER_NAME, type Cluster, type ClusterSpec } from '../../store/objects.ts';
import { type StoreReader, theCluster } from '../../store/store.ts';
import { newJoinToken } from '../ca/root-certificate.ts';
import { newUnlockKey } from '../ca/unlock-key.ts';
import type { LeaderContext } from '../subsystem.ts';
import { validateCaConfig } from './ca-rotation.ts';
import { type ControlFailure, invalid, outOfSequence, refuseBare } from './control-errors.ts';
import type { ControlInfo, ControlRequest, ControlResult } from './control-request.ts';
import { DEFAULT_CLUSTER_SPEC } from './defaults.ts';
import { countNodes } from './node.ts';
import type { WriteContext } from './write-context.ts';

type Update = Extract<ControlRequest, { op: 'cluster.update' }>;

const LEAST_CERT_EXPIRY = seconds(3600);

export function getCluster(reader: StoreReader): ControlResult<Cluster> {
  const cluster = theCluster(reader);
  return cluster ? { ok: true, value: cluster } : refuseBare('NotFound', 'This node is not part of a swarm');
}

export function clusterInfo(leader: LeaderContext): ControlResult<ControlInfo> {
  const cluster = getCluster(leader.store);
  if (!cluster.ok) return cluster;
  const members = leader.members().map(({ nodeId, address }) => ({ nodeId, address }));
  return { ok: true, value: { cluster: cluster.value, ...countNodes(leader.store, leader), members } };
}

export function updateCluster({ tx, leader }: WriteContext, request: Update): ControlResult {
  const found = getCluster(tx);
  if (!found.ok) return found;
  const cluster = found.value;
  const error = validateClusterSpec(request.spec);
  if (error) return error;
  if (request.version !== cluster.meta.version) return outOfSequence();
  const root = validateCaConfig(cluster, request.spec, leader);
  if (!root.ok) return root;
  leader.begin('cluster.updated', [`cluster:${cluster.id}`], {
    rotated: [
      ...(request.rotateWorkerToken ? ['worker token' as const] : []),
      ...(request.rotateManagerToken ? ['manager token' as const] : []),
      ...(request.rotateUnlockKey ? ['unlock key' as const] : []),
    ],
    ...changes(settingsOf(cluster.spec), settingsOf(request.spec)),
  });
  if (root.value.rootRotation && root.value.rootRotation !== cluster.rootRotation)
    leader.begin('ca.rotation.started', [`cluster:${cluster.id}`], { digest: root.value.rootRotation.to.digest });
  const rng = leader.random('tokens', 'update');
  const { worker, manager } = cluster.joinTokens;
  const { digest } = cluster.rootCa;
  tx.update({
    ...cluster,
    ...root.value,
    spec: request.spec,
    // Only their secrets change: nodes that have joined are not affected.
    joinTokens: {
      worker: request.rotateWorkerToken ? newJoinToken(digest, rng) : worker,
      manager: request.rotateManagerToken ? newJoinToken(digest, rng) : manager,
    },
    unlockKey: unlockKey(cluster, request, rng),
  });
  return { ok: true, value: null };
}

/** Returns the effective values of the `docker swarm update` settings, by name. A duration of 0 means the default. */
export function settingsOf({
  autoLock,
  certExpiry,
  dispatcherHeartbeat,
  taskHistoryLimit,
  raft,
}: ClusterSpec): ClusterSettings {
  const { snapshotInterval, keepOldSnapshots, heartbeatTick, electionTick } = raft;
  return {
    autoLock,
    certExpiry: certExpiry || DEFAULT_CLUSTER_SPEC.certExpiry,
    dispatcherHeartbeat: dispatcherHeartbeat || DEFAULT_CLUSTER_SPEC.dispatcherHeartbeat,
    taskHistoryLimit,
    snapshotInterval,
    keepOldSnapshots,
    heartbeatTick,
    electionTick,
  };
}

/** Returns the settings that changed, for the trace. */
function changes(old: ClusterSettings, now: ClusterSettings): SettingChanges {
  const keys = Object.keys(now) as (keyof ClusterSettings)[];
  return Object.fromEntries(
    keys.filter((key) => old[key] !== now[key]).map((key) => [key, { from: old[key], to: now[key] }]),
  );
}

function validateClusterSpec(spec: ClusterSpec): ControlFailure | null {
  if (settingsOf(spec).certExpiry < LEAST_CERT_EXPIRY) return invalid('minimum certificate expiry time is: 1h0m0s');
  if (spec.dispatcherHeartbeat < 0) return invalid('heartbeat time period cannot be a negative duration');
  if (spec.annotations.name !== CLUSTER_NAME) return invalid('modification of cluster name is not allowed');
  return null;
}

function unlockKey(cluster: Cluster, { spec, rotateUnlockKey }: Update, rng: Random): string {
  if (!spec.autoLock) return '';
  return cluster.unlockKey === '' || rotateUnlockKey ? newUnlockKey(rng) : cluster.unlockKey;
}
