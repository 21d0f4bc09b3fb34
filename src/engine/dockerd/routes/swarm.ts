/** `/swarm`. `moby: daemon/cluster/swarm.go` */

import type * as api from '../../../docker/engine-api.ts';
import { initRequest, joinRequest, unlockRequest } from '../../../docker/go-types/requests.ts';
import { swarmSpec } from '../../../docker/go-types/swarm.ts';
import { LIVE_RESTORE_CONFLICT } from '../../../protocol/faults.ts';
import { isUnlockKey } from '../../manager/ca/unlock-key.ts';
import type { NodeWithStatus } from '../../manager/controlapi/control-request.ts';
import { DEFAULT_CLUSTER_SPEC } from '../../manager/controlapi/defaults.ts';
import type { Cluster } from '../../store/objects.ts';
import { availabilityFrom } from '../convert/node.ts';
import { BUILT_IN_POOL, mergeSwarmSpec, swarmJson } from '../convert/swarm.ts';
import type { Daemon } from '../daemon.ts';
import {
  attempt,
  conflict,
  invalidParameter,
  LEAVE_LOCKED,
  NO_SWARM,
  NOT_LOCKED,
  requireManager,
  SWARM_EXISTS,
  serverError,
  unavailable,
} from '../errors.ts';
import { isTrue } from '../filters.ts';
import type { SwarmInit, SwarmJoin } from '../host.ts';
import { validateBool, versionOf } from '../request.ts';
import type { Route } from '../route.ts';
import {
  checkDataPathAddress,
  checkOwnAddress,
  resolveAdvertiseAddress,
  resolveDataPathPort,
  resolveListenAddress,
  resolveManagerAddress,
  resolveSubnetSize,
} from './swarm-addresses.ts';

const JOIN_TOKEN = /^SWMTKN-(1|2-1)-[0-9a-z]{50}-[0-9a-z]{25}$/;

export const inspectSwarm: Route = {
  needsManager: true,
  start: (daemon, call) => daemon.control(call, 'cluster', { op: 'cluster.get' }),
  stages: {
    cluster: (daemon, call, cluster: Cluster) => daemon.reply(call, swarmJson(cluster, daemon.host.epochMs)),
  },
};

export const initSwarm: Route = {
  body: initRequest,
  start(daemon, call) {
    const body = daemon.body<api.SwarmInitRequest>(call);
    if (daemon.host.swarm.localState !== 'inactive' && !body.ForceNewCluster) throw unavailable(SWARM_EXISTS);
    const request = readInit(body, daemon);
    if (daemon.host.settings()?.liveRestore) throw serverError(LIVE_RESTORE_CONFLICT);
    daemon.host.swarmInit(daemon.token(call, 'ready'), request);
  },
  stages: {
    ready(daemon, call, nodeId: string) {
      // A forced new cluster already has its cluster object, so the request is merged into it. `swarm.go
      // initClusterSpec`
      if (daemon.body<api.SwarmInitRequest>(call).ForceNewCluster)
        daemon.control(call, 'cluster', { op: 'cluster.get' });
      else daemon.reply(call, nodeId);
    },
    cluster: (daemon, call, { meta, spec }: Cluster) =>
      daemon.control(call, 'updated', {
        op: 'cluster.update',
        version: meta.version,
        spec: mergeSwarmSpec(daemon.body<api.SwarmInitRequest>(call).Spec ?? {}, spec),
        rotateWorkerToken: false,
        rotateManagerToken: false,
        rotateUnlockKey: false,
      }),
    updated: (daemon, call) => daemon.reply(call, daemon.host.swarm.nodeId),
  },
};

/** Resolves the request's addresses. The checks come in Docker's order. */
function readInit(body: Partial<api.SwarmInitRequest>, daemon: Daemon): SwarmInit {
  checkName(body.Spec?.Name);
  const listenAddress = resolveListenAddress(body.ListenAddr, daemon);
  const advertiseAddress = resolveAdvertiseAddress(body.AdvertiseAddr, listenAddress, daemon);
  checkDataPathAddress(body.DataPathAddr, daemon);
  const subnetSize = resolveSubnetSize(body.DefaultAddrPool, body.SubnetSize);
  const dataPathPort = resolveDataPathPort(body.DataPathPort);
  const availability = availabilityFrom(body.Availability || 'active');
  checkOwnAddress(listenAddress, advertiseAddress, daemon);
  const spec = mergeSwarmSpec(body.Spec ?? {});
  return {
    listenAddress,
    advertiseAddress,
    dataPathPort,
    forceNewCluster: body.ForceNewCluster ?? false,
    spec: { ...spec, autoLock: spec.autoLock || (body.AutoLockManagers ?? false) },
    availability,
    defaultAddressPool: [...(body.DefaultAddrPool ?? [BUILT_IN_POOL])],
    subnetSize,
  };
}

function checkName(name: string | undefined): void {
  if (name && name !== 'default') throw invalidParameter('swarm spec must be named "default"');
}

export const joinSwarm: Route = {
  body: joinRequest,
  start(daemon, call) {
    if (daemon.host.swarm.localState !== 'inactive') throw unavailable(SWARM_EXISTS);
    const request = readJoin(daemon.body<api.SwarmJoinRequest>(call), daemon);
    if (daemon.host.settings()?.liveRestore) throw serverError(LIVE_RESTORE_CONFLICT);
    daemon.host.swarmJoin(daemon.token(call, 'joined'), request);
  },
  stages: { joined: (daemon, call) => daemon.reply(call, null) },
};

function readJoin(body: Partial<api.SwarmJoinRequest>, daemon: Daemon): SwarmJoin {
  const remotes = body.RemoteAddrs ?? [];
  if (remotes.length === 0) throw invalidParameter('at least 1 RemoteAddr is required to join');
  const listenAddress = resolveListenAddress(body.ListenAddr, daemon);
  checkDataPathAddress(body.DataPathAddr, daemon);
  const token = body.JoinToken ?? '';
  // A missing token is left for the managers to reject.
  if (token !== '' && !JOIN_TOKEN.test(token)) throw invalidParameter('invalid join token');
  const availability = availabilityFrom(body.Availability || 'active');
  // An unusable address is not an error, because the managers see the node's source address.
  const advertise = attempt(() => resolveAdvertiseAddress(body.AdvertiseAddr, listenAddress, daemon));
  const fallback = attempt(() => resolveAdvertiseAddress(daemon.host.address, listenAddress, daemon));
  const advertiseAddress = advertise.ok ? advertise.value : fallback.ok ? fallback.value : '';
  // As in Docker, only the first address is tried.
  const remoteAddresses = [resolveManagerAddress(remotes[0]!, daemon)];
  return { listenAddress, advertiseAddress, remoteAddresses, token, availability };
}

export const leaveSwarm: Route = {
  start(daemon, call) {
    const { localState, isManager, controlAvailable } = daemon.host.swarm;
    const force = isTrue(call.request.query?.force);
    if (localState === 'inactive') throw unavailable(NO_SWARM);
    if (localState === 'locked' && !force) throw unavailable(LEAVE_LOCKED);
    if (!isManager || force) return daemon.host.swarmLeave(daemon.token(call, 'left'), force);
    if (controlAvailable) return daemon.control(call, 'managers', { op: 'node.list', filters: {} });
    throw unavailable(`${AS_MANAGER}Doing so may lose the consensus of your cluster. ${ONLY_WAY}`);
  },
  stages: {
    managers(daemon, _call, nodes: readonly NodeWithStatus[]) {
      throw unavailable(leavingManager(nodes, daemon.host.swarm.nodeId));
    },
    left: (daemon, call) => daemon.reply(call, null),
  },
  failed: {
    managers() {
      throw unavailable(AS_MANAGER + ONLY_WAY);
    },
  },
};

const AS_MANAGER = 'You are attempting to leave the swarm on a node that is participating as a manager. ';
const ONLY_WAY =
  'The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.';

/** Returns the error for a manager that leaves without `--force`. It depends on how many managers would remain. */
export function leavingManager(nodes: readonly NodeWithStatus[], ownNodeId: string): string {
  const managers = nodes.filter(({ manager }) => manager !== null);
  const reachable = managers.filter(({ manager }) => manager!.reachability === 'reachable');
  const unreachable = managers.filter(({ manager }) => manager!.reachability === 'unreachable');
  const isActive = reachable.some(({ node }) => node.id === ownNodeId);
  // Without this node, the reachable managers would be at most one more than the unreachable ones.
  const losesQuorum = reachable.length - 2 <= unreachable.length;
  if (!isActive || !losesQuorum) return AS_MANAGER + ONLY_WAY;
  if (reachable.length === 1 && unreachable.length === 0)
    return `${AS_MANAGER}Removing the last manager erases all current state of the swarm. Use \`--force\` to ignore this message. `;
  return `${AS_MANAGER}Removing this node leaves ${reachable.length - 1} managers out of ${reachable.length + unreachable.length}. Without a Raft quorum your swarm will be inaccessible. ${ONLY_WAY}`;
}

export const updateSwarm: Route = {
  body: swarmSpec,
  needsManager: true,
  start(daemon, call) {
    const query = call.request.query ?? {};
    const version = versionOf(call, 'swarm');
    for (const name of ['rotateWorkerToken', 'rotateManagerToken', 'rotateManagerUnlockKey'])
      if (validateBool(query[name]) !== null) throw invalidParameter(`invalid value for ${name}: ${query[name]}`);
    const spec = daemon.body<api.SwarmSpec>(call);
    checkName(spec.Name);
    daemon.control(call, 'updated', {
      op: 'cluster.update',
      version,
      // An update replaces the whole spec. 0 is stored, and means the default heartbeat period and expiry, and no
      // snapshots.
      spec: mergeSwarmSpec(spec, {
        ...DEFAULT_CLUSTER_SPEC,
        dispatcherHeartbeat: 0,
        certExpiry: 0,
        raft: { ...DEFAULT_CLUSTER_SPEC.raft, snapshotInterval: 0 },
      }),
      rotateWorkerToken: isTrue(query.rotateWorkerToken),
      rotateManagerToken: isTrue(query.rotateManagerToken),
      rotateUnlockKey: isTrue(query.rotateManagerUnlockKey),
    });
  },
  stages: { updated: (daemon, call) => daemon.reply(call, null) },
};

export const unlockKey: Route = {
  needsManager: true,
  start: (daemon, call) => daemon.control(call, 'cluster', { op: 'cluster.get' }),
  stages: {
    cluster: (daemon, call, cluster: Cluster) => daemon.reply(call, { UnlockKey: cluster.unlockKey }),
  },
};

export const unlockSwarm: Route = {
  body: unlockRequest,
  start(daemon, call) {
    const { swarm } = daemon.host;
    if (swarm.localState !== 'locked') {
      requireManager(swarm);
      throw conflict(NOT_LOCKED);
    }
    const key = daemon.body<api.SwarmUnlockRequest>(call).UnlockKey ?? '';
    if (!isUnlockKey(key)) throw invalidParameter('invalid key string');
    daemon.host.swarmUnlock(daemon.token(call, 'unlocked'), key);
  },
  stages: { unlocked: (daemon, call) => daemon.reply(call, null) },
};
