/**
 * `/networks`: the host's local networks, the swarm networks present on it and, on managers, all other swarm networks.
 * `moby: daemon/server/router/network/network_routes.go`, `daemon/network.go`, `daemon/cluster/networks.go`
 */

import type * as api from '../../../docker/engine-api.ts';
import type { Given } from '../../../docker/go-types/decode.ts';
import {
  networkConnectRequest,
  networkCreateRequest,
  networkDisconnectRequest,
} from '../../../docker/go-types/requests.ts';
import { formatAddress, isPrefixedAddress, overlaps, parseSubnet, type Subnet } from '../../../lib/subnets.ts';
import { hexId } from '../../kernel/ids.ts';
import type { Filters } from '../../manager/controlapi/control-request.ts';
import { hasLabels } from '../../manager/controlapi/list-filters.ts';
import { GATEWAY_BRIDGE } from '../../network/local-bridges.ts';
import type { Container, ContainerConfig, SwarmEndpoint } from '../../runtime/container.ts';
import { isUp, networksOf, sharedNetworkOf } from '../../runtime/container.ts';
import { CONNECT_TO_HOST, DISCONNECT_FROM_HOST } from '../../runtime/container-errors.ts';
import type { Network } from '../../store/objects.ts';
import { attachmentsOf, endpointFrom } from '../convert/endpoint.ts';
import { localNetworkJson, presentNetworkJson } from '../convert/local-network.ts';
import { networkJson, networkSpecFrom } from '../convert/network.ts';
import type { Daemon } from '../daemon.ts';
import { conflict, forbidden, invalidParameter, notFound, notImplemented, requireManager } from '../errors.ts';
import { pruneEvent } from '../event-log.ts';
import { exactly, isTrue, matches, parseFilters } from '../filters.ts';
import { pluginStages, seekPlugin } from '../plugin-search.ts';
import { pruneFilter } from '../prune-filters.ts';
import { checkBool } from '../request.ts';
import type { Route } from '../route.ts';
import type { Call, LocalNetwork } from '../state.ts';
import { validateIpam } from '../validate-ipam.ts';

const FILTERS = ['dangling', 'driver', 'id', 'label', 'name', 'scope', 'type'];
const PREDEFINED = ['bridge', 'host', 'none', 'default'];
const LOCAL_DRIVERS = ['', 'default', 'bridge', 'host', 'null', 'ipvlan', 'macvlan'];

export const listNetworks: Route = {
  start(daemon, call) {
    listFilters(call);
    if (daemon.host.swarm.controlAvailable) daemon.control(call, 'swarm', { op: 'network.list', filters: {} });
    else list(daemon, call, []);
  },
  stages: { swarm: (daemon, call, networks: readonly Network[]) => list(daemon, call, networks) },
  failed: { swarm: (daemon, call) => list(daemon, call, []) },
};

/** Parses the filters, and throws for an invalid one. `moby: daemon/network/filter.go`. */
function listFilters(call: Call): Filters {
  const filters = parseFilters(call.request.query?.filters, FILTERS);
  const { dangling = [], type = [] } = filters;
  const invalidType = type.find((value) => value !== 'custom' && value !== 'builtin');
  if (invalidType !== undefined) throw invalidParameter(`invalid filter: 'type'='${invalidType}'`);
  if (dangling.length > 1 || dangling.some((value) => !/^(true|1|false|0)$/.test(value)))
    throw invalidParameter(`invalid value for filter 'dangling', must be "true" (or "1"), or "false" (or "0")`);
  return filters;
}

function list(daemon: Daemon, call: Call, fromManager: readonly Network[]): void {
  const filters = listFilters(call);
  const presentIds = new Set(daemon.host.swarm.networks.map(({ id }) => id));
  const networks = [
    ...fromManager
      .filter(
        ({ id, predefined, spec }) =>
          !predefined && !presentIds.has(id) && matchesSwarmLookup(filters, id, spec.annotations.name),
      )
      .map((n) => networkJson(n, daemon.host.epochMs)),
    ...hostNetworks(daemon),
  ];
  daemon.reply(
    call,
    networks.filter((network) => passes(network, filters)),
  );
}

/**
 * Managers match full names case-insensitively, or else ID prefixes. A partial name therefore finds a swarm network
 * only on hosts where it is present. `moby: daemon/cluster/networks.go GetNetworks`, `swarmkit: controlapi/network.go`
 */
function matchesSwarmLookup(filters: Filters, id: string, name: string): boolean {
  if (filters.name?.length) return filters.name.some((wanted) => wanted.toLowerCase() === name.toLowerCase());
  return !filters.id?.length || filters.id.some((prefix) => id.startsWith(prefix));
}

/** Lists this host's networks, including the swarm networks present on it. */
function hostNetworks(daemon: Daemon, verbose = false): api.Network[] {
  return [
    ...daemon.host.swarm.networks.map((network) => presentNetworkJson(network, daemon, verbose)),
    ...daemon.state.disk.networks.map((network) => localNetworkJson(network, daemon)),
  ];
}

function passes(network: api.Network, filters: Filters): boolean {
  const isBuiltin = PREDEFINED.includes(network.Name);
  const dangling = filters.dangling?.[0];
  return (
    exactly(filters, 'driver', network.Driver) &&
    matches(filters, 'name', network.Name) &&
    matches(filters, 'id', network.Id) &&
    exactly(filters, 'scope', network.Scope) &&
    exactly(filters, 'type', isBuiltin ? 'builtin' : 'custom') &&
    hasLabels(filters, 'label', network.Labels ?? {}) &&
    // Listing does not check for attached containers, so only predefined networks count as in use.
    (dangling === undefined || isTrue(dangling) === !isBuiltin)
  );
}

export const inspectNetwork: Route = {
  start(daemon, call) {
    const ref = call.params.id!;
    checkBool(call, 'verbose');
    const verbose = isTrue(call.request.query?.verbose);
    const scope = call.request.query?.scope ?? '';
    const networks = hostNetworks(daemon, verbose).filter(({ Scope }) => scope === '' || Scope === scope);
    const exact = networks.find(({ Id, Name }) => Id === ref || Name === ref);
    if (exact) return daemon.reply(call, exact);
    if (daemon.host.swarm.controlAvailable) return daemon.control(call, 'network', { op: 'network.get', ref });
    byPrefix(daemon, call, `network ${ref} not found`);
  },
  stages: {
    network(daemon, call, network: Network) {
      const ref = call.params.id!;
      // The scope does not apply to a swarm network that is asked for by its ID.
      if ((call.request.query?.scope || 'swarm') === 'swarm' || network.id.startsWith(ref))
        daemon.reply(call, networkJson(network, daemon.host.epochMs));
      else byPrefix(daemon, call, `network ${ref} not found`);
    },
  },
  failed: { network: (daemon, call, { message }) => byPrefix(daemon, call, message) },
};

/** Replies with the one network on this host whose ID starts with the requested text, or throws. */
function byPrefix(daemon: Daemon, call: Call, notFoundMessage: string): void {
  const ref = call.params.id!;
  const scope = call.request.query?.scope ?? '';
  const found = hostNetworks(daemon).filter(({ Id, Scope }) => Id.startsWith(ref) && (scope === '' || Scope === scope));
  if (found.length === 0) throw notFound(notFoundMessage);
  if (found.length > 1)
    throw invalidParameter(`network ${ref} is ambiguous (${found.length} matches found on ID prefix)`);
  daemon.reply(call, found[0]);
}

// ---- create and remove

/** Names that are already taken in every swarm's store. */
const IN_EVERY_SWARM: readonly string[] = ['bridge', 'host'];

export const createNetwork: Route = {
  body: networkCreateRequest,
  start(daemon, call) {
    const body = daemon.body<api.NetworkCreateRequest>(call);
    const name = body.Name ?? '';
    if (name.trim() === '') throw invalidParameter('invalid name: name is empty');
    if (daemon.host.swarm.controlAvailable && IN_EVERY_SWARM.includes(name)) throw taken(name);
    if (PREDEFINED.includes(name)) throw forbidden(`operation is not permitted on predefined ${name} network`);
    const replaced = replacedNetwork(daemon, body);
    if (hostNetworks(daemon).some(({ Id, Name }) => Name === name && Id !== replaced?.id)) throw taken(name);
    if (daemon.host.swarm.controlAvailable) daemon.control(call, 'existing', { op: 'network.get', ref: name });
    else create(daemon, call);
  },
  stages: {
    existing(daemon, call, network: Network) {
      const name = daemon.body<api.NetworkCreateRequest>(call).Name ?? '';
      if (network.spec.annotations.name === name) throw taken(name);
      create(daemon, call);
    },
    created: (daemon, call, { id }: { id: string }) =>
      daemon.reply(call, { Id: id, Warning: ipv6Warning(daemon, call) }, 201),
    ...pluginStages,
  },
  failed: { existing: (daemon, call) => create(daemon, call) },
};

/**
 * Simplified: a new docker_gwbridge replaces an unused one whose device the user has deleted, as Docker's manual
 * describes. A real daemon keeps the old network and refuses the name.
 */
function replacedNetwork(daemon: Daemon, body: Partial<api.NetworkCreateRequest>): LocalNetwork | undefined {
  if (body.Name !== GATEWAY_BRIDGE || (body.Driver || 'bridge') !== 'bridge' || body.Scope === 'swarm')
    return undefined;
  const old = daemon.state.disk.networks.find(({ name, device }) => name === GATEWAY_BRIDGE && device === 'recreated');
  return old && Object.keys(localNetworkJson(old, daemon).Containers).length === 0 ? old : undefined;
}

const REPLACED = `the old ${GATEWAY_BRIDGE} was replaced. On a real host, run "docker network rm ${GATEWAY_BRIDGE}" first.`;

/** Simplified: a network that asks for IPv6 gets only IPv4 addresses. */
function ipv6Warning(daemon: Daemon, call: Call): string {
  const isAsked = daemon.body<api.NetworkCreateRequest>(call).EnableIPv6;
  return isAsked ? 'swarmscope: IPv6 is not modelled, so this network has only IPv4 addresses.' : '';
}

const taken = (name: string): Error => conflict(`network with name ${name} already exists`);

const FROM_WORKER =
  'Cannot create a multi-host network from a worker node. Please create the network from a manager node.';
const NO_MANAGER =
  'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.';

/** Overlays, and any network with swarm scope, are created in the swarm. */
function create(daemon: Daemon, call: Call): void {
  const body = daemon.body<api.NetworkCreateRequest>(call);
  const driver = body.Driver ?? '';
  const { controlAvailable, isManager, localState } = daemon.host.swarm;
  if (driver === 'overlay' && !controlAvailable) throw forbidden(NO_MANAGER);
  const invalid = validateIpam(body.IPAM?.Config ?? []);
  if (invalid) throw invalidParameter(invalid);
  if (driver === 'overlay' || body.Scope === 'swarm') {
    if (!controlAvailable && !isManager && localState === 'active') throw forbidden(FROM_WORKER);
    requireManager(daemon.host.swarm);
    if (body.Scope === 'local') throw forbidden('cannot downgrade network scope for overlay networks');
    const ipam = body.IPAM?.Driver || 'default';
    if (ipam !== 'default')
      return seekPlugin(daemon, call, {
        status: 400,
        message: `rpc error: code = InvalidArgument desc = error during lookup of plugin ${ipam}`,
      });
    return daemon.control(call, 'created', { op: 'network.create', spec: networkSpecFrom(body) });
  }
  if (!LOCAL_DRIVERS.includes(driver))
    return seekPlugin(daemon, call, { status: 404, message: `plugin "${driver}" not found` });
  if (driver === 'host' || driver === 'null') throw forbidden(`only one instance of "${driver}" network is allowed`);
  const network = localNetwork(daemon, body);
  const replaced = replacedNetwork(daemon, body);
  if (usedSubnets(daemon, replaced).some((subnet) => overlaps(subnet, parseSubnet(network.subnet))))
    throw forbidden('invalid pool request: Pool overlaps with other one on this address space');
  if (replaced) destroyLocal(daemon, replaced);
  daemon.state.disk.networks.push(network);
  emitNetworkEvent(daemon, 'create', network);
  daemon.reply(call, { Id: network.id, Warning: replaced ? REPLACED : ipv6Warning(daemon, call) }, 201);
}

function localNetwork(daemon: Daemon, body: Partial<api.NetworkCreateRequest>): LocalNetwork {
  const given = body.IPAM?.Config?.[0];
  const subnet = given?.Subnet ?? freeSubnet(daemon);
  return {
    id: hexId(daemon.host.random('ids')),
    name: body.Name ?? '',
    driver: body.Driver === 'default' || !body.Driver ? 'bridge' : body.Driver,
    createdAt: daemon.host.now,
    subnet,
    gateway: given?.Gateway ?? firstAddress(subnet),
    configured: given?.Subnet !== undefined,
    range: given?.IPRange ?? '',
    ...(given?.AuxiliaryAddresses && { auxiliary: { ...given.AuxiliaryAddresses } }),
    internal: body.Internal ?? false,
    attachable: body.Attachable ?? false,
    options: { ...body.Options },
    labels: { ...body.Labels },
    predefined: false,
  };
}

/** Returns the subnets of the local networks and of the swarm networks present on this host. */
function usedSubnets(daemon: Daemon, except?: LocalNetwork): Subnet[] {
  const local = daemon.state.disk.networks.filter(({ id }) => id !== except?.id).map(({ subnet }) => subnet);
  const swarm = daemon.host.swarm.networks.flatMap(
    ({ allocated }) => allocated?.configs.map((one) => one.subnet) ?? [],
  );
  return [...local, ...swarm].filter((subnet) => subnet !== '').map(parseSubnet);
}

/**
 * Allocates from Docker's local pools (172.17.0.0/16 and up, then 192.168.0.0/20 and up), skipping the machines' own
 * subnet.
 */
function freeSubnet(daemon: Daemon): string {
  const used = [...usedSubnets(daemon), parseSubnet(`${daemon.host.address}/24`)];
  const isFree = (subnet: string): boolean => !used.some((other) => overlaps(other, parseSubnet(subnet)));
  for (let i = 17; i < 32; i++) if (isFree(`172.${i}.0.0/16`)) return `172.${i}.0.0/16`;
  for (let i = 0; i < 256; i += 16) if (isFree(`192.168.${i}.0/20`)) return `192.168.${i}.0/20`;
  return '';
}

function firstAddress(subnet: string): string {
  return isPrefixedAddress(subnet) ? formatAddress(parseSubnet(subnet).base + 1) : '';
}

export const removeNetwork: Route = {
  start(daemon, call) {
    const ref = call.params.id!;
    const local = findLocal(daemon, ref);
    if (local) return removeLocal(daemon, call, local);
    if (daemon.host.swarm.controlAvailable) return daemon.control(call, 'removed', { op: 'network.remove', ref });
    if (isHere(daemon, ref)) requireManager(daemon.host.swarm);
    throw notFound(`network ${ref} not found`);
  },
  stages: { removed: (daemon, call) => daemon.reply(call, null, 204) },
};

function findLocal(daemon: Daemon, ref: string): LocalNetwork | undefined {
  const { networks } = daemon.state.disk;
  const exact = networks.find(({ id, name }) => name === ref || id === ref);
  const byId = networks.filter(({ id }) => id.startsWith(ref));
  return exact ?? (byId.length === 1 ? byId[0] : undefined);
}

function removeLocal(daemon: Daemon, call: Call, network: LocalNetwork): void {
  if (network.predefined) throw forbidden(`${network.name} is a pre-defined network and cannot be removed`);
  const users = Object.values(localNetworkJson(network, daemon).Containers);
  if (users.length > 0) {
    const endpoints = users.map(({ Name, EndpointID }) => `name:"${Name}" id:"${EndpointID.slice(0, 12)}"`).join(', ');
    throw forbidden(`error while removing network: network ${network.name} has active endpoints (${endpoints})`);
  }
  destroyLocal(daemon, network);
  daemon.reply(call, null, 204);
}

function destroyLocal(daemon: Daemon, network: LocalNetwork): void {
  daemon.state.disk.networks = daemon.state.disk.networks.filter(({ id }) => id !== network.id);
  emitNetworkEvent(daemon, 'destroy', network);
}

function emitNetworkEvent(daemon: Daemon, action: 'create' | 'destroy', { id, name, driver }: LocalNetwork): void {
  daemon.event({ type: 'network', action, id, attributes: { name, type: driver } });
}

/** Removes unused local networks and then, on a manager, unused swarm networks. `moby: daemon/prune.go` */
export const pruneNetworks: Route = {
  start(daemon, call) {
    const filter = pruneFilter(call, daemon, ['until']);
    const unused = daemon.state.disk.networks.filter(
      (network) =>
        !network.predefined &&
        filter.passes(network.labels, network.createdAt) &&
        Object.keys(localNetworkJson(network, daemon).Containers).length === 0,
    );
    daemon.state.disk.networks = daemon.state.disk.networks.filter((network) => !unused.includes(network));
    call.partial = unused.map(({ name }) => name);
    if (daemon.host.swarm.controlAvailable) daemon.control(call, 'swarm', { op: 'network.list', filters: {} });
    else pruned(daemon, call, call.partial as string[]);
  },
  stages: {
    swarm(daemon, call, networks: readonly Network[]) {
      const filter = pruneFilter(call, daemon, ['until']);
      const left = networks.filter(
        ({ spec, predefined, meta }) =>
          !predefined && !spec.ingress && filter.passes(spec.annotations.labels, meta.createdAt),
      );
      call.partial = {
        local: call.partial,
        deleted: [],
        left: left.map(({ id, spec }) => ({ id, name: spec.annotations.name })),
      };
      pruneNext(daemon, call);
    },
    removed: (daemon, call) => pruneNext(daemon, call, true),
  },
  failed: {
    swarm: (daemon, call) => pruned(daemon, call, call.partial as string[]),
    // The network is in use, so it stays.
    removed: (daemon, call) => pruneNext(daemon, call, false),
  },
};

function pruned(daemon: Daemon, call: Call, names: readonly string[]): void {
  daemon.event(pruneEvent('network'));
  daemon.reply(call, { NetworksDeleted: names.length > 0 ? names : null });
}

interface Pruning {
  /** Local networks, which are reported last. */
  local: string[];
  deleted: string[];
  left: { id: string; name: string }[];
  current?: string;
}

function pruneNext(daemon: Daemon, call: Call, wasRemoved = false): void {
  const pruning = call.partial as Pruning;
  if (wasRemoved && pruning.current) pruning.deleted.push(pruning.current);
  const next = pruning.left.shift();
  const all = [...pruning.deleted, ...pruning.local];
  if (!next) return pruned(daemon, call, all);
  pruning.current = next.name;
  daemon.control(call, 'removed', { op: 'network.remove', ref: next.id });
}

// ---- containers and networks

/** A running container is attached to a swarm network now, any other when it starts. */
export const connectNetwork: Route = {
  body: networkConnectRequest,
  start(daemon, call) {
    const container = containerOf(daemon, call);
    const ref = call.params.id!;
    const local = findLocal(daemon, ref);
    const isKnown = local !== undefined || isHere(daemon, ref) || isUp(container);
    if (isKnown) checkMode(container, local?.name ?? ref);
    if (!isUp(container)) return connect(daemon, call, container, local?.name ?? ref);
    const name = local?.name ?? swarmName(daemon, ref);
    if (local && isConnected(container, local.id, name))
      throw forbidden(`endpoint with name ${container.config.name} already exists in network ${name}`);
    if (local) return connect(daemon, call, container, name);
    if (isConnected(container, ref, name))
      throw forbidden(`${container.config.name} is already attached to network ${name}`);
    if (daemon.host.swarm.localState !== 'active') throw notFound(`network ${ref} not found`);
    const { address } = endpointOf(daemon, call);
    const token = daemon.token(call, 'placed');
    daemon.host.attachments.attach(token, container.id, ref, address === '' ? [] : [address]);
  },
  stages: {
    placed(daemon, call, endpoint: SwarmEndpoint) {
      const container = containerOf(daemon, call);
      container.swarmEndpoints = { ...container.swarmEndpoints, [endpoint.networkName]: endpoint };
      connect(daemon, call, container, endpoint.networkName);
    },
  },
};

export const disconnectNetwork: Route = {
  body: networkDisconnectRequest,
  start(daemon, call) {
    const container = containerOf(daemon, call);
    const ref = call.params.id!;
    const local = findLocal(daemon, ref);
    const name = local?.name ?? swarmName(daemon, ref);
    if (!isUp(container)) {
      if (isConnected(container, local?.id ?? ref, name)) return disconnect(daemon, call, container, name);
      throw forbidden(`container ${container.id} is not connected to the network ${ref}`);
    }
    if (!local && !isHere(daemon, ref)) throw notFound(`network ${ref} not found`);
    if (local?.driver === 'host') throw forbidden(DISCONNECT_FROM_HOST);
    if (isConnected(container, local?.id ?? ref, name)) return disconnect(daemon, call, container, name);
    throw forbidden(`container ${container.id} is not connected to network ${name}`);
  },
};

function containerOf(daemon: Daemon, call: Call): Container {
  const ref = daemon.body<Given<typeof networkConnectRequest>>(call).Container ?? '';
  const container = daemon.host.runtime.find(ref);
  if (!container) throw notFound(`No such container: ${ref}`);
  return container;
}

/**
 * `host` and `none` cannot be combined with other networks. `moby: daemon/container_operations.go
 * updateNetworkSettings`
 */
function checkMode(container: Container, name: string): void {
  if (sharedNetworkOf(container.config) !== null)
    throw invalidParameter(
      'container sharing network namespace with another container or host cannot be connected to any other network',
    );
  const others = attachmentsOf(container).map((one) => one.name);
  if (name === 'host' || others.includes('host')) throw invalidParameter(CONNECT_TO_HOST);
  if (others.includes('none') || (name === 'none' && others.length > 0))
    throw forbidden(
      'container cannot be connected to multiple networks with one of the networks in private (none) mode',
    );
}

function isConnected(container: Container, id: string, name: string): boolean {
  return attachmentsOf(container).some((one) => one.id === id || one.name === name);
}

/** Returns the swarm network's name if it is present on this host. */
function swarmName(daemon: Daemon, ref: string): string {
  const network = daemon.host.swarm.networks.find(({ id }) => id === ref);
  return network?.spec.annotations.name ?? ref;
}

/** Returns true if a swarm network with this ID or name is present on this host. */
function isHere(daemon: Daemon, ref: string): boolean {
  return daemon.host.swarm.networks.some(({ id, spec }) => id === ref || spec.annotations.name === ref);
}

function endpointOf(daemon: Daemon, call: Call): ReturnType<typeof endpointFrom> {
  return endpointFrom(daemon.body<Given<typeof networkConnectRequest>>(call).EndpointConfig);
}

function connect(daemon: Daemon, call: Call, container: Container, name: string): void {
  const id = findLocal(daemon, name)?.id ?? name;
  const networks = [...networksOf(container.config), { id, name, ...endpointOf(daemon, call) }];
  change(daemon, call, container, networks, { action: 'connect', name });
}

/** Simplified: a task's container cannot be disconnected from the networks of its task. */
function disconnect(daemon: Daemon, call: Call, container: Container, name: string): void {
  if (container.taskId && !findLocal(daemon, name) && !container.swarmEndpoints?.[name]) {
    const message =
      "swarmscope: disconnecting a task's container is not modelled. Use docker service update --network-rm.";
    throw notImplemented(message);
  }
  const left = networksOf(container.config).filter((one) => (one.name || one.id) !== name && one.id !== call.params.id);
  change(daemon, call, container, left, { action: 'disconnect', name });
}

/** Sets a container's networks, and replies. A disconnect or a failure also releases its swarm attachment. */
function change(
  daemon: Daemon,
  call: Call,
  container: Container,
  networks: ContainerConfig['networks'],
  { action, name }: { action: 'connect' | 'disconnect'; name: string },
): void {
  const local = findLocal(daemon, name);
  const id = local?.id ?? container.swarmEndpoints?.[name]?.network ?? name;
  const problem = daemon.host.runtime.setNetworks(container, networks);
  if (problem !== null || action === 'disconnect') {
    daemon.host.attachments.leave(container.id, [name, id]);
    const { [name]: _gone, ...left } = container.swarmEndpoints ?? {};
    container.swarmEndpoints = left;
  }
  if (problem !== null) throw forbidden(problem);
  const type = local?.driver ?? 'overlay';
  if (isUp(container))
    daemon.event({ type: 'network', action, id, attributes: { container: container.id, name, type } });
  daemon.reply(call, null);
}
