/** Describes a host's network to its own tools: interfaces, forwarded ports and sockets. */

import type { HostNetworkInfo, InterfaceInfo, PortForward } from '../protocol/network-call.ts';
import { GOSSIP_PORT, MANAGER_PORT } from '../protocol/swarm-ports.ts';
import type { DockerdState } from './dockerd/state.ts';
import type { MachineHardware } from './hardware/hardware.ts';
import { ETHERNET_MTU } from './hardware/host-interfaces.ts';
import { addressOf } from './network/host-ports.ts';
import { bridgeDeviceName } from './network/local-bridges.ts';
import { bridgeMtu } from './network/mtu.ts';
import type { NodeNetwork } from './network/node-network.ts';
import { socketsIn } from './network/process-sockets.ts';
import { namespacesOf } from './network-namespaces.ts';
import { NFS_PORT } from './nfs-client.ts';
import type { Runtime } from './runtime/runtime.ts';
import type { SwarmNode } from './swarm-node/swarm-node.ts';

/** The parts of a machine that decide this. */
interface NetworkedHost {
  readonly hardwareState: MachineHardware;
  readonly state: { readonly dockerd: DockerdState };
  readonly network: NodeNetwork;
  readonly runtime: Runtime;
  readonly swarm: SwarmNode;
  /** Its daemon answers. */
  readonly answers: boolean;
}

/** Returns a host's view of its own network: its cards and bridges, with made-up MAC addresses, and its ports. */
export function hostNetworkInfo(machine: NetworkedHost): HostNetworkInfo {
  const { address, extraAddresses = [], mtu = ETHERNET_MTU, firewall } = machine.hardwareState;
  const router = address.replace(/\.\d+$/, '.1');
  const bridges = machine.state.dockerd.disk.networks
    .filter(({ driver, device }) => driver === 'bridge' && device !== 'deleted')
    .map((network): InterfaceInfo => {
      const { id, subnet, gateway, options, internal } = network;
      return {
        name: bridgeDeviceName(network),
        address: gateway ? `${gateway}/${subnet.split('/')[1]}` : '',
        mac: `02:42:${id.slice(0, 8).replace(/..(?=.)/g, '$&:')}`,
        mtu: bridgeMtu(options),
        gateway: null,
        bridge: { internal, icc: options['com.docker.network.bridge.enable_icc'] !== 'false' },
      };
    });
  const mac = `52:54:00:${address
    .split('.')
    .slice(1)
    .map((byte) => Number(byte).toString(16).padStart(2, '0'))
    .join(':')}`;
  const cards: InterfaceInfo[] = [{ name: 'eth0', address: `${address}/24`, mac, mtu, gateway: router }];
  for (const { device: name, address: extra } of extraAddresses) {
    const card = cards.find((one) => one.name === name);
    if (card) card.extraAddresses = [...(card.extraAddresses ?? []), extra];
    else {
      const ownMac = `52:54:${cards.length.toString(16).padStart(2, '0')}${mac.slice(8)}`;
      cards.push({ name, address: extra, mac: ownMac, mtu: ETHERNET_MTU, gateway: null });
    }
  }
  return {
    interfaces: [...cards, ...bridges],
    ...(machine.answers && { forwards: forwardsOf(machine), namespaces: namespacesOf(machine.network) }),
    ...(firewall && { firewall }),
    nameserver: router,
    listening: listening(machine),
  };
}

/** Lists where the host forwards its published ports: to the routing mesh, or straight to a container (sandbox). */
function forwardsOf({ network: { ingress, state } }: NetworkedHost): PortForward[] {
  const forwards: PortForward[] = [];
  for (const service of ingress ? (state.balancers.get(ingress.id)?.values() ?? []) : [])
    for (const { protocol, published: port } of service.ports)
      forwards.push({
        mode: 'ingress',
        protocol,
        address: '0.0.0.0',
        port,
        to: { address: state.ingressGateway, port },
      });
  for (const { hostPorts, interfaces } of state.sandboxes.values()) {
    const address = interfaces.find(({ kind }) => kind !== 'overlay')?.address ?? '';
    for (const mapping of hostPorts) {
      const { protocol, published: port, target } = mapping;
      forwards.push({ mode: 'host', protocol, address: addressOf(mapping), port, to: { address, port: target } });
    }
  }
  return forwards;
}

type HostSocket = HostNetworkInfo['listening'][number];

/** Returns the sockets of the host's own processes: SSH, NFS and the daemon's swarm ports. */
function ownSockets(machine: NetworkedHost): HostSocket[] {
  const ssh: HostSocket = { protocol: 'tcp', address: '0.0.0.0', port: 22, process: 'sshd' };
  const nfs = machine.runtime.state.nfs?.running ? [{ ...ssh, port: NFS_PORT, process: 'nfsd' }] : [];
  const { localState } = machine.swarm.state;
  if (!machine.answers || localState !== 'active') return [ssh, ...nfs];
  const daemon: HostSocket = { protocol: 'tcp', address: '*', port: GOSSIP_PORT, process: 'dockerd' };
  const manager = machine.swarm.manager ? [{ ...daemon, port: MANAGER_PORT }] : [];
  const { dataPathPort } = machine.network.state;
  // The kernel's own socket has no process.
  const vxlan: HostSocket = { protocol: 'udp', address: '0.0.0.0', port: dataPathPort, process: '' };
  return [ssh, ...nfs, ...manager, daemon, { ...daemon, protocol: 'udp' }, vxlan];
}

/** Returns the host process that listens on a port, or null if there is none. */
export function hostProcess(machine: NetworkedHost, port: number, protocol: string): string | null {
  const socket = ownSockets(machine).find((one) => one.port === port && one.protocol === protocol);
  return socket ? socket.process || 'vxlan' : null;
}

/** Returns the host's open ports. */
function listening(machine: NetworkedHost): HostSocket[] {
  const sockets = ownSockets(machine);
  if (!machine.answers) return sockets;
  for (const { mode, protocol, port } of forwardsOf(machine)) {
    if (protocol !== 'tcp' && protocol !== 'udp') continue;
    if (mode === 'host') sockets.push({ protocol, address: '0.0.0.0', port, process: 'docker-proxy' });
    else if (!sockets.some((one) => one.protocol === protocol && one.port === port))
      sockets.push({ protocol, address: '*', port, process: 'dockerd' });
  }
  const { state } = machine.network;
  for (const sandbox of state.sandboxes.values())
    if (sandbox.host) sockets.push(...socketsIn(machine.network, sandbox));
  return sockets.sort((a, b) => a.port - b.port);
}
