import { hash64 } from '../runtime/registry.ts';
import { macOf } from './ipv4.ts';
import type { Interface, Sandbox } from './node-state.ts';

export function addInterface(
  sandbox: Sandbox,
  kind: Interface['kind'],
  network: string,
  networkName: string,
  address: string,
  subnet: string,
  mac: string = macOf(address),
): Interface {
  const used = new Set(sandbox.interfaces.map(({ device }) => device));
  let number = 0;
  while (used.has(`eth${number}`)) number++;
  const device = `eth${number}`;
  const endpoint = endpointId(network, sandbox.name);
  const made: Interface = { device, kind, network, networkName, address, subnet, mac, endpoint };
  sandbox.interfaces.push(made);
  return made;
}

/** Derives a stable endpoint ID from the network and container name, matching the one that dockerd reports. */
export function endpointId(network: string, name: string): string {
  return hash64(`endpoint ${network} ${name}`);
}
