/**
 * Validates a service spec against other objects: networks, ports, secrets and configs.
 * Source: `swarmkit: manager/controlapi/service.go` `validateNetworks`, `checkPortConflicts`, `checkSecretExistence`.
 */
import type { PortConfig, Service, ServiceSpec } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { type ControlFailure, invalid, refuse } from './control-errors.ts';

/** A service cannot attach to the ingress network explicitly. */
export function checkNetworks(reader: StoreReader, spec: ServiceSpec): ControlFailure | null {
  for (const { target } of spec.task.networks) {
    const network = reader.get('network', target);
    if (network?.spec.ingress)
      return invalid(
        `Service cannot be explicitly attached to the ingress network ${JSON.stringify(network.spec.annotations.name)}`,
      );
  }
  return null;
}

/**
 * Ingress ports are swarm-wide, so they conflict with each other and with host-mode ports. Two services may share a
 * host-mode port, because the scheduler keeps them apart. `own` is the service being updated.
 */
export function checkPorts(reader: StoreReader, spec: ServiceSpec, own?: string): ControlFailure | null {
  const wanted = new Map<string, Set<PortConfig['publishMode']>>();
  for (const port of spec.endpoint?.ports ?? []) {
    if (port.publishedPort === 0) continue;
    const modes = wanted.get(portKey(port)) ?? new Set();
    wanted.set(portKey(port), modes.add(port.publishMode));
  }
  if (wanted.size === 0) return null;
  for (const service of reader.all('service')) {
    if (service.id === own) continue;
    for (const port of [...(service.spec.endpoint?.ports ?? []), ...(service.endpoint?.ports ?? [])]) {
      const conflict = checkPort(port, service, wanted.get(portKey(port)));
      if (conflict) return conflict;
    }
  }
  return null;
}

function checkPort(
  port: PortConfig,
  owner: Service,
  wanted: Set<PortConfig['publishMode']> | undefined,
): ControlFailure | null {
  if (port.publishedPort === 0 || !wanted) return null;
  const inUse = `port '${port.publishedPort}' is already in use by service '${owner.spec.annotations.name}' (${owner.id})`;
  if (port.publishMode === 'ingress') return invalid(`${inUse} as an ingress port`);
  return wanted.has('ingress') ? invalid(`${inUse} as a host-published port`) : null;
}

function portKey(port: PortConfig): string {
  return `${port.publishedPort}/${port.protocol}`;
}

/** Checks that the spec's secrets and configs exist under the names it gives. */
export function checkFiles(reader: StoreReader, spec: ServiceSpec): ControlFailure | null {
  const { secrets, configs } = spec.task.container;
  return missing(reader, 'secret', secrets) ?? missing(reader, 'config', configs);
}

function missing(
  reader: StoreReader,
  kind: 'secret' | 'config',
  references: readonly { id: string; name: string }[],
): ControlFailure | null {
  const names = references
    .filter(({ id, name }) => reader.get(kind, id)?.spec.annotations.name !== name)
    .map(({ name }) => name);
  if (names.length === 0) return null;
  return invalid(`${names.length === 1 ? kind : `${kind}s`} not found: ${names.join(', ')}`);
}

/** A service that publishes through the routing mesh needs the ingress network to exist. */
export function checkIngress(reader: StoreReader, spec: ServiceSpec): ControlFailure | null {
  if (!needsIngress(spec)) return null;
  for (const network of reader.all('network')) if (network.spec.ingress) return null;
  return refuse('FailedPrecondition', 'service needs ingress network, but no ingress network is present');
}

/** Returns true if the service publishes a port through the routing mesh. */
export function needsIngress({ endpoint }: ServiceSpec): boolean {
  return endpoint !== null && endpoint.mode !== 'dnsrr' && endpoint.ports.some((p) => p.publishMode === 'ingress');
}
