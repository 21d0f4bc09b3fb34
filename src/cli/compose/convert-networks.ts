/**
 * Converts a stack's networks into those to create and the external ones that must exist.
 * Source: `cli: cli/compose/convert/compose.go` (`Networks`).
 */
import type { NetworkCreateRequest } from '../../docker/engine-api.ts';
import { sortedRecord } from '../opts/key-value.ts';
import { scoped, stackLabels } from './namespace.ts';
import type { NetworkConfig, StackFile } from './stack-file.ts';

/** The request body. `stack deploy` omits more fields than `network create` does. */
export type StackNetworkRequest = Omit<NetworkCreateRequest, 'IPAM' | 'Options' | 'ConfigFrom'> & {
  IPAM: NetworkCreateRequest['IPAM'] | null;
  Options: Record<string, string> | null;
  ConfigFrom: null;
};

export interface StackNetworks {
  create: StackNetworkRequest[];
  external: string[];
}

/** The network for services that do not name one. */
export const defaultNetwork = 'default';

/** Converts only the networks that services use, sorted by name (Docker's order is random). */
export function convertNetworks(stack: string, { services, networks }: StackFile): StackNetworks {
  const used = new Set<string>();
  for (const service of services.values()) {
    for (const name of service.networks?.size ? service.networks.keys() : [defaultNetwork]) used.add(name);
  }
  const result: StackNetworks = { create: [], external: [] };
  for (const name of [...used].sort()) {
    const network = networks.get(name);
    if (network?.external.external) result.external.push(network.name);
    else result.create.push(networkRequest(stack, name, network));
  }
  return result;
}

function networkRequest(stack: string, name: string, network: NetworkConfig | undefined): StackNetworkRequest {
  return {
    Name: network?.name || scoped(stack, name),
    Driver: network?.driver || 'overlay',
    Scope: '',
    IPAM: ipam(network),
    Internal: network?.internal ?? false,
    Attachable: network?.attachable ?? false,
    Ingress: false,
    ConfigOnly: false,
    ConfigFrom: null,
    Options: network?.driver_opts ? sortedRecord(network.driver_opts) : null,
    Labels: stackLabels(stack, network?.labels ?? null),
  };
}

function ipam(network: NetworkConfig | undefined): NetworkCreateRequest['IPAM'] | null {
  const { driver = '', config = null } = network?.ipam ?? {};
  if (driver === '' && !config?.length) return null;
  return {
    Driver: driver,
    Options: null,
    Config: config?.length ? config.map((pool) => (pool?.subnet ? { Subnet: pool.subnet } : {})) : null,
  };
}
