/**
 * Finds the registry containers that a daemon reaches at `host[:port]`.
 * Simplified: no packet travels, so a connection succeeds or fails at once. The replicas of a registry act as one, and a
 * proxy leads to every registry. A domain name that the host does not know leads to any registry on that port, and
 * otherwise to one outside the cluster.
 */
import { REGISTRY_ON_HOST } from '../docker/image-reference.ts';
import { isIpv4 } from '../lib/subnets.ts';
import type { Hardware } from './hardware/hardware.ts';
import type { Machine } from './machine.ts';
import { byPublishedPort } from './network/balancer.ts';
import { isBound } from './network/host-ports.ts';
import { addressInHostsOf } from './network/resolver.ts';
import { type Container, isListeningOn, isUp } from './runtime/container.ts';
import { dialError, isClusterDomain, type RegistryRoute } from './runtime/registry-access.ts';
import type { RegistryContainer } from './runtime/registry-storage.ts';

interface Cluster {
  readonly machines: readonly Machine[];
  readonly hardware: Hardware;
}

export interface Located {
  readonly machine: Machine;
  readonly container: Container;
}

const REFUSED = 'connect: connection refused';
const TIMED_OUT = 'i/o timeout';

export function registryAt(cluster: Cluster, from: Machine, domain: string): RegistryRoute {
  const { machines, hardware } = cluster;
  if (!isClusterDomain(domain)) return { registries: [] };
  const [host = '', given] = domain.toLowerCase().split(':');
  const ports = given ? [Number(given)] : [443, 80];
  const address = addressOf(cluster, from, host);
  if (from.runtime.earlier.includes('standInCode') || (address === null && !REGISTRY_ON_HOST.test(`${domain}/`)))
    return { registries: ports.flatMap((port) => publishedOn(machines, port)).map(storageOf) };
  const failed = (failure: string): RegistryRoute => ({ registries: [], isOnHost: true, failure });
  if (address === null) return failed(dialError(domain, null, `lookup ${host}: no such host`));
  const name = from.network.isOwnAddress(address) ? from.name : hardware.machineAt(address, from.name)?.name;
  const to = machines.find((machine) => machine.name === name);
  if (!to || !hardware.answersArp(from.name, to.name))
    return failed(dialError(domain, address, 'connect: no route to host'));
  const attempts = ports.map((port) => connect(cluster, from, to, address, port));
  const servers = attempts.find((attempt) => typeof attempt !== 'string');
  if (!servers) return failed(dialError(domain, address, String(attempts[0])));
  const { library } = from.runtime;
  const isProxy = servers.some(({ container }) => library.upstreamsOf(container)?.length);
  const registries = isProxy
    ? machines.flatMap(registriesOn)
    : servers.filter(({ container }) => library.runsRegistry(container));
  if (registries.length > 0) return { registries: registries.map(storageOf), isOnHost: true };
  return servers.some(({ container }) => library.runsStandIn(container))
    ? { registries: [], note: `swarmscope: the server at ${domain} is a stand-in, and is assumed to be a registry.` }
    : failed(`swarmscope: the server at ${domain} is no registry`);
}

/** Returns null for a name that the host cannot resolve within the cluster. */
function addressOf({ machines }: Cluster, from: Machine, host: string): string | null {
  if (isIpv4(host)) return host === '0.0.0.0' ? '127.0.0.1' : host;
  if (host === 'localhost') return '127.0.0.1';
  const named = machines.find(({ name }) => name.toLowerCase() === host);
  return addressInHostsOf(from.runtime.state, host) ?? named?.hardwareState.address ?? null;
}

/** Returns the containers that may accept a connection to a port of the machine `to`, or the dialer's error. */
function connect(
  { machines, hardware }: Cluster,
  from: Machine,
  to: Machine,
  address: string,
  port: number,
): Located[] | string {
  const { network } = to;
  const routed = network.hostPorts.isForwarded(port, 'tcp') ? 'container' : undefined;
  if (hardware.blocked(from.name, to.name, port, 'tcp', routed)) return TIMED_OUT;
  const listening = (machine: Machine, id: string, target: number | undefined, at = ''): Located[] => {
    const container = machine.runtime.state.containers.get(id);
    const accepts =
      container?.state === 'running' && target !== undefined && isListeningOn(container, target, 'tcp', at);
    return accepts ? [{ machine, container }] : [];
  };
  const orRefused = (found: Located[]): Located[] | string => (found.length > 0 ? found : REFUSED);
  const service = network.ingress && byPublishedPort(network.state, network.ingress.id, port, 'tcp');
  if (service) {
    const tasks = service.destinations.flatMap(({ container, ports, weight }) => {
      const target = ports.find(({ published }) => published === port)?.target;
      return weight > 0 ? machines.flatMap((machine) => listening(machine, container, target)) : [];
    });
    const isCut = (a: Machine, b: Machine): boolean =>
      hardware.blocked(a.name, b.name, network.state.dataPathPort, 'udp') !== null;
    const reached = tasks.filter(({ machine }) => !isCut(to, machine) && !isCut(machine, to));
    return tasks.length > 0 && reached.length === 0 ? TIMED_OUT : orRefused(reached);
  }
  const holder = network.hostPorts.holderOf(port, 'tcp', address);
  const mapping = holder?.hostPorts.find((one) => isBound(one, port, 'tcp', address));
  if (holder) return orRefused(listening(to, holder.container, mapping?.target));
  const onHost = [...network.state.sandboxes.values()].filter(({ host }) => host);
  return orRefused(onHost.flatMap(({ container }) => listening(to, container, port, address)));
}

export function registriesOn(machine: Machine): Located[] {
  const { runtime, hardwareState } = machine;
  const containers = hardwareState.power ? [...runtime.state.containers.values()] : [];
  return containers.flatMap((container) =>
    isUp(container) && runtime.library.runsRegistry(container) ? { machine, container } : [],
  );
}

function publishedOn(machines: readonly Machine[], port: number): Located[] {
  return machines.flatMap(registriesOn).filter(({ machine, container }) => {
    const { earlier, library } = machine.runtime;
    // A registry that a script had started did not count.
    if (earlier.includes('standInCode') && !library.programNamed(container.processes[0]!.program.name).isRegistry)
      return false;
    const task = machine.state.swarm.agent?.tasks.get(container.taskId ?? '')?.task;
    return [
      ...container.attached.ports.map(({ published }) => published),
      ...(task?.endpoint?.ports ?? []).map(({ publishedPort }) => publishedPort),
      ...(container.config.mode === 'host' ? container.listening.map((socket) => socket.port) : []),
    ].includes(port);
  });
}

export function storageOf({ machine, container }: Located): RegistryContainer {
  return { config: container.config, files: machine.runtime.filesOf(container), onWrite: () => machine.activity++ };
}
