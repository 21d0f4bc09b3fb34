/** Lists the published ports of the cluster, and the nodes on which each is open. */
import { hasNoRunningManager } from '../../../../diagnosis/assessment/quorum.ts';
import type { NetworkView } from '../../../../protocol/network-view.ts';
import type { ServiceView, Snapshot } from '../../../../protocol/snapshot.ts';
import { registriesLast } from '../../../../stacks/clients/service-roles.ts';

export interface PublishedPort {
  port: number;
  mode: 'ingress' | 'host';
  /** Undefined for a container started with `docker run -p`, and while no manager lists the services. */
  service: ServiceView | undefined;
  name: string;
}

/** The TCP ports that a request can be sent to. */
export function publishedPorts(snapshot: Snapshot, services: readonly ServiceView[]): PublishedPort[] {
  const { network } = snapshot;
  const ofServices = registriesLast(services).flatMap((service) =>
    service.ports
      .filter(({ protocol, published }) => protocol === 'tcp' && published > 0)
      .map(({ published, mode }) => ({ port: published, mode, service, name: service.name })),
  );
  const ofContainers = (network?.endpoints ?? [])
    .filter(({ service }) => service === null)
    .flatMap(({ name, ports }) =>
      ports
        .filter(({ protocol }) => protocol === 'tcp')
        .map(({ published, mode }) => ({ port: published, mode, service: undefined, name })),
    );
  const all = [...ofServices, ...unlistedPorts(snapshot), ...ofContainers];
  return all.filter(({ port }, index) => all.findIndex((other) => other.port === port) === index);
}

/** Reads the ports from the nodes' load balancers, which keep them while no manager lists the services. */
export function unlistedPorts(snapshot: Snapshot): PublishedPort[] {
  if (snapshot.services.length > 0 || !hasNoRunningManager(snapshot)) return [];
  return (snapshot.network?.balancers ?? []).flatMap(({ name, ports }) =>
    ports
      .filter(({ protocol }) => protocol === 'tcp')
      .map(({ published }): PublishedPort => ({ port: published, mode: 'ingress', service: undefined, name })),
  );
}

export interface OpenPort {
  port: number;
  protocol: string;
  mode: 'ingress' | 'host';
}

/** The open ports of each node, by host name. */
export function openPorts(network: NetworkView | undefined): Map<string, OpenPort[]> {
  const byNode = new Map<string, OpenPort[]>();
  const add = (node: string, open: OpenPort) => {
    const ports = byNode.get(node) ?? [];
    if (open.port > 0 && !ports.some(({ port, protocol }) => port === open.port && protocol === open.protocol))
      byNode.set(node, [...ports, open]);
  };
  for (const { machine, ports } of network?.balancers ?? [])
    for (const { published, protocol } of ports) add(machine, { port: published, protocol, mode: 'ingress' });
  for (const { machine, ports } of network?.endpoints ?? [])
    for (const { published, protocol, mode } of ports)
      if (mode === 'host') add(machine, { port: published, protocol, mode });
  return byNode;
}
