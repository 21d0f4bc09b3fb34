/**
 * The defaults for fields that a service spec leaves unset. Source: `swarmkit: api/defaults/service.go`,
 * `manager/manager.go`.
 */

import { seconds } from '../../kernel/time.ts';
import type { ClusterSpec, ContainerSpec, Placement, Resources, RestartPolicy } from '../../store/objects.ts';
import { CLUSTER_NAME } from '../../store/objects.ts';
import { unsetFields } from '../../store/stored-fields.ts';

export const DEFAULT_RESTART: RestartPolicy = { condition: 'any', delay: seconds(5), maxAttempts: 0, window: 0 };

export const NO_RESOURCES: Resources = { nanoCpus: 0, memoryBytes: 0, generic: [] };

export const NO_PLACEMENT: Placement = { ...unsetFields('placement'), preferences: [], platforms: [] };

/** Returns a container spec with only the image set. */
export function emptyContainerSpec(image: string): ContainerSpec {
  return {
    image,
    labels: {},
    command: [],
    args: [],
    ...unsetFields('container'),
    env: [],
    openStdin: false,
    init: null,
    health: null,
    hosts: [],
    mounts: [],
    secrets: [],
    configs: [],
    isolation: 'default',
    carried: {},
  };
}

/** The spec of a fresh cluster. */
export const DEFAULT_CLUSTER_SPEC: ClusterSpec = {
  annotations: { name: CLUSTER_NAME, labels: {} },
  taskHistoryLimit: 5,
  raft: {
    snapshotInterval: 10_000,
    keepOldSnapshots: 0,
    logEntriesForSlowFollowers: 500,
    heartbeatTick: 1,
    electionTick: 10,
  },
  dispatcherHeartbeat: seconds(5),
  certExpiry: seconds(90 * 24 * 3600),
  forceRotate: 0,
  signingCaCert: '',
  signingCaKey: '',
  externalCas: [],
  autoLock: false,
};
