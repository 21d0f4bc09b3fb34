/**
 * `/services`. `moby: daemon/cluster/services.go`. As in Docker, network names are resolved to IDs before the spec is
 * converted.
 */

import type * as api from '../../../docker/engine-api.ts';
import { serviceSpec } from '../../../docker/go-types/swarm.ts';
import type { ServiceWithCounts } from '../../manager/controlapi/control-request.ts';
import type { Network } from '../../store/objects.ts';
import { withRegistryAuth } from '../../store/registry-auth.ts';
import { serviceJson } from '../convert/service.ts';
import { type GivenServiceSpec, serviceSpecFrom } from '../convert/service-from.ts';
import type { Daemon } from '../daemon.ts';
import type { Failure } from '../errors.ts';
import { ApiError, forbidden, notFound, serverError } from '../errors.ts';
import { isTrue, parseFilters } from '../filters.ts';
import { freeName, randomName } from '../random-name.ts';
import { checkBool, versionOf } from '../request.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';

const FILTERS = ['id', 'label', 'mode', 'name', 'runtime'];

const registryAuthOf = ({ request }: Call): string | undefined => request.headers?.['X-Registry-Auth'];

export const listServices: Route = {
  needsManager: true,
  start(daemon, call) {
    const filters = parseFilters(call.request.query?.filters, FILTERS);
    checkBool(call, 'status');
    daemon.control(call, 'services', { op: 'service.list', filters });
  },
  stages: {
    services(daemon, call, services: readonly ServiceWithCounts[]) {
      const options = { epochMs: daemon.host.epochMs, status: isTrue(call.request.query?.status) };
      daemon.reply(
        call,
        services.map((service) => serviceJson(service, options)),
      );
    },
  },
};

export const inspectService: Route = {
  needsManager: true,
  start(daemon, call) {
    checkBool(call, 'insertDefaults');
    daemon.control(call, 'service', { op: 'service.get', ref: call.params.id! });
  },
  stages: {
    service(daemon, call, service: ServiceWithCounts) {
      const insertDefaults = isTrue(call.request.query?.insertDefaults);
      daemon.reply(call, serviceJson(service, { epochMs: daemon.host.epochMs, insertDefaults }));
    },
  },
};

export const createService: Route = {
  body: serviceSpec,
  needsManager: true,
  start: (daemon, call) => resolveNetworks(daemon, call, create),
  stages: {
    network: (daemon, call, network: Network) => takeNetwork(daemon, call, network, create),
    created: (daemon, call, { id }: { id: string }) => daemon.reply(call, { ID: id }, 201),
  },
  failed: { network: networkMissing },
};

function create(daemon: Daemon, call: Call, given: GivenServiceSpec): void {
  const { host } = daemon;
  // Simplified: Docker draws only once for a service, but from far more names.
  const name = freeName(host, randomName(host.random('names')), (one) => host.swarm.hasService?.(one) ?? false);
  const spec = serviceSpecFrom(given, name);
  daemon.control(call, 'created', { op: 'service.create', spec: withRegistryAuth(spec, registryAuthOf(call)) });
}

export const updateService: Route = {
  body: serviceSpec,
  needsManager: true,
  start(daemon, call) {
    const { rollback, registryAuthFrom } = call.request.query ?? {};
    // An invalid version is reported before the networks are looked up.
    versionOf(call, 'service');
    if (rollback && rollback !== 'none' && rollback !== 'previous')
      throw serverError(`unrecognized rollback option ${rollback}`);
    if (registryAuthFrom && registryAuthFrom !== 'spec' && registryAuthFrom !== 'previous-spec')
      throw serverError('unsupported registryAuthFrom value');
    resolveNetworks(daemon, call, update);
  },
  stages: {
    network: (daemon, call, network: Network) => takeNetwork(daemon, call, network, update),
    updated: (daemon, call) => daemon.reply(call, { Warnings: null }),
  },
  failed: { network: networkMissing },
};

function update(daemon: Daemon, call: Call, given: GivenServiceSpec): void {
  const spec = serviceSpecFrom(given, randomName(daemon.host.random('names')));
  const { rollback, registryAuthFrom } = call.request.query ?? {};
  daemon.control(call, 'updated', {
    op: 'service.update',
    ref: call.params.id!,
    version: versionOf(call, 'service'),
    spec: withRegistryAuth(spec, registryAuthOf(call)),
    rollback: rollback === 'previous',
    ...(registryAuthFrom === 'previous-spec' && { keepsPreviousAuth: true }),
  });
}

export const removeService: Route = {
  needsManager: true,
  start(daemon, call) {
    daemon.control(call, 'removed', { op: 'service.remove', ref: call.params.id! });
  },
  stages: { removed: (daemon, call) => daemon.reply(call, null) },
};

// ---- networks by name

type Next = (daemon: Daemon, call: Call, given: GivenServiceSpec) => void;

/** Resolves the networks one at a time, collecting their IDs in the call's `partial`. */
function resolveNetworks(daemon: Daemon, call: Call, next: Next): void {
  const resolvedIds = (call.partial ?? []) as readonly string[];
  const networks = wantedNetworks(call);
  const wanted = networks[resolvedIds.length];
  if (wanted) return daemon.control(call, 'network', { op: 'network.get', ref: wanted.Target ?? '' });
  const given = daemon.body<api.ServiceSpec>(call);
  if (networks.length === 0) return next(daemon, call, given);
  const Networks = networks.map((network, i) => ({ ...network, Target: resolvedIds[i]! }));
  next(daemon, call, { ...given, TaskTemplate: { ForceUpdate: 0, ...given.TaskTemplate, Networks } });
}

/** Returns the task template's networks, or else the service-level ones that old clients send. */
function wantedNetworks({ request }: Call): readonly api.NetworkAttachmentConfig[] {
  const spec = (request.body ?? {}) as GivenServiceSpec & { Networks?: api.NetworkAttachmentConfig[] };
  const ofTasks = spec.TaskTemplate?.Networks ?? [];
  return ofTasks.length > 0 ? ofTasks : (spec.Networks ?? []);
}

function takeNetwork(daemon: Daemon, call: Call, network: Network, next: Next): void {
  call.partial = [...((call.partial ?? []) as readonly string[]), network.id];
  resolveNetworks(daemon, call, next);
}

/** Handles a network that the swarm lacks. If it exists locally, the error explains why it cannot be used. */
function networkMissing(daemon: Daemon, call: Call, failure: Failure): void {
  const resolvedIds = (call.partial ?? []) as readonly string[];
  const target = wantedNetworks(call)[resolvedIds.length]?.Target ?? '';
  const local = daemon.state.disk.networks.find(({ id, name }) => name === target || id === target);
  if (!local || failure.status !== 404) throw new ApiError(failure);
  // It was requested by its local ID, but the swarm has its own network of that name.
  if (local.predefined && target !== local.name && failure.message !== `network ${local.name} not found`)
    return daemon.control(call, 'network', { op: 'network.get', ref: local.name });
  if (local.predefined)
    throw notFound(`could not find the corresponding predefined swarm network: network ${local.name} not found`);
  throw forbidden(
    `The network ${local.name} cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver.`,
  );
}
