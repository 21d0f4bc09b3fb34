/** The network namespaces in a host's `/var/run/docker/netns`. `moby: libnetwork/osl GenerateKey` */

import type { InterfaceInfo, NetworkNamespace } from '../protocol/network-call.ts';
import { macOf } from './network/ipv4.ts';
import { GATEWAY_BRIDGE } from './network/local-bridges.ts';
import { bridgeMtu } from './network/mtu.ts';
import type { NodeNetwork } from './network/node-network.ts';
import type { HostOverlay } from './network/node-state.ts';
import { interfacesOf } from './network/process-sockets.ts';
import { hash64 } from './runtime/registry.ts';

export function namespacesOf(node: NodeNetwork): NetworkNamespace[] {
  const overlays = [...node.state.present.values()];
  const containers = [...node.state.sandboxes.values()].filter(({ host }) => !host);
  return [
    ...overlays.map(({ id }) => ({ name: `1-${id.slice(0, 10)}`, interfaces: null, services: [] })),
    ...overlays.map((overlay) => balancerOf(node, overlay)),
    ...containers.map((sandbox) => ({
      name: hash64(`sandbox ${sandbox.container}`).slice(0, 12),
      interfaces: interfacesOf(node, sandbox),
      services: [],
    })),
  ];
}

function balancerOf(node: NodeNetwork, { id, ingress, balancer, subnet, mtu }: HostOverlay): NetworkNamespace {
  const services = Array.from(
    node.state.balancers.get(id)?.values() ?? [],
    ({ destinations, connections, ...service }) => ({
      ...service,
      destinations: destinations.map((one) => ({ ...one, connections: connections?.get(one.endpoint) ?? 0 })),
    }),
  );
  const card = (name: string, address: string, block: string): Omit<InterfaceInfo, 'mtu' | 'gateway'> => ({
    name,
    address: `${address}/${block.split('/')[1]}`,
    mac: macOf(address),
  });
  const extraAddresses = services.map(({ virtualIp }) => `${virtualIp}/32`);
  const interfaces: InterfaceInfo[] = [{ ...card('eth0', balancer, subnet), mtu, gateway: null, extraAddresses }];
  const bridge = ingress && node.bridges.bridgeOf(GATEWAY_BRIDGE);
  if (bridge) {
    const { subnet, gateway, options } = bridge;
    interfaces.push({ ...card('eth1', node.state.ingressGateway, subnet), mtu: bridgeMtu(options), gateway });
  }
  return { name: ingress ? 'ingress_sbox' : `lb_${id.slice(0, 9)}`, interfaces, services };
}
