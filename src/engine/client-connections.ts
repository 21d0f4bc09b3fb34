/**
 * Connections into the simulated network from outside the engine: from programs in host shells and from browser
 * windows.
 * Each connection is a flow. Its result, and any data pushed on it, become replies with the id given when it was
 * opened.
 */

import type { ObjectRef } from '../protocol/events.ts';
import type {
  CallOrigin,
  CallResult,
  ConnectCall,
  HostNetworkInfo,
  InterfaceInfo,
  NetworkCall,
  NetworkReply,
  PortForward,
} from '../protocol/network-call.ts';
import type { FlowOrigin } from '../protocol/network-view.ts';
import { GOSSIP_PORT, MANAGER_PORT } from '../protocol/swarm-ports.ts';
import { ETHERNET_MTU } from './hardware/host-interfaces.ts';
import type { Kernel } from './kernel/kernel.ts';
import { milliseconds } from './kernel/time.ts';
import type { Machine } from './machine.ts';
import type { Fabric } from './network/flows/fabric.ts';
import { addressOf } from './network/host-ports.ts';
import { bridgeDeviceName } from './network/local-bridges.ts';
import { bridgeMtu } from './network/mtu.ts';
import { socketsIn } from './network/process-sockets.ts';
import { namespacesOf } from './network-namespaces.ts';
import { NFS_PORT } from './nfs-client.ts';
import { callResultOf, lookUpResultOf } from './runtime/client-calls.ts';

/** The kind of the replies that this module handles. */
const KIND = 'connection';
const LOOK_UP = 'connection.look-up';
/** Time for a host to resolve a name, from its own files or a nearby server. */
const LOOK_UP_TIME = milliseconds(1);

/** Maps each connection's id to that of its flow, which is the packet engine's (`Fabric`) record of it. */
export interface ConnectionsState {
  flows: Map<number, number>;
}

export function initialConnections(): ConnectionsState {
  return { flows: new Map() };
}

export interface ConnectionsHost {
  machine(name: string): Machine | undefined;
  reply(reply: NetworkReply): void;
}

export class Connections {
  private readonly kernel: Kernel;
  private readonly fabric: Fabric;
  private readonly state: ConnectionsState;
  private readonly host: ConnectionsHost;

  constructor(kernel: Kernel, fabric: Fabric, state: ConnectionsState, host: ConnectionsHost) {
    this.kernel = kernel;
    this.fabric = fabric;
    this.state = state;
    this.host = host;
    fabric.onReply(KIND, {
      done: (_machine, token, result) => this.answered(Number(token), callResultOf(result)),
      chunk: (_machine, token, body) => host.reply({ type: 'pushed', id: Number(token), body }),
      closed: (_machine, token) => this.closed(Number(token)),
    });
    kernel.on(LOOK_UP, (data) => {
      const { id, machine, name } = data as { id: number; machine: string; name: string };
      const answer = fabric.resolve(machine, null, name, { hosts: true });
      fabric.log.lookedUp({ kind: 'host', machine }, answer, kernel.now);
      host.reply({ type: 'looked-up', id, result: lookUpResultOf(answer) });
    });
  }

  open(id: number, origin: CallOrigin, call: NetworkCall): void {
    // Null means that the client is outside the cluster, such as a browser window.
    const machine = origin === 'outside' ? null : origin.machine;
    const isUp = machine === null || (this.host.machine(machine)?.hardwareState.power ?? false);
    if (!isUp) return this.refuse(id, call);
    if (call.kind === 'look-up') {
      this.kernel.cause = 0;
      // `cause` is the event that new ones are traced to, and 0 is none. `'world'` owns timers that belong to no host.
      this.kernel.schedule(LOOK_UP_TIME, LOOK_UP, machine ?? 'world', { id, machine: machine ?? '', name: call.name });
      return;
    }
    const { target, request, timeoutMs, hold, idleMs, firstAddressOnly } = call;
    const info = {
      target: `${target.host}:${target.port}`,
      protocol: target.protocol,
      method: request.method,
      path: request.path,
    };
    const objects: ObjectRef[] = machine === null ? [] : [`machine:${machine}`];
    this.kernel.begin('input.connection', machine ?? undefined, objects, info, 0);
    const flow =
      this.sendOnHeld(id, call) ??
      this.fabric.open({
        origin: flowOrigin(origin),
        target,
        payload: request,
        timeout: milliseconds(timeoutMs),
        hold: hold ?? false,
        idleLimit: idleMs === undefined ? undefined : milliseconds(idleMs),
        firstAddressOnly: firstAddressOnly ?? false,
        traced: true,
        // A page in the browser holds a connection of its own for its updates.
        isOwn: !(hold && origin === 'outside' && !request.keepAlive),
        reply: { kind: KIND, machine: machine ?? '', token: String(id) },
      });
    this.state.flows.set(id, flow);
    this.kernel.cause = 0;
  }

  /** Returns the flow that took the request, or null if the call needs a new one. */
  private sendOnHeld(id: number, { continues, request }: ConnectCall): number | null {
    if (continues === undefined) return null;
    const flow = this.state.flows.get(continues);
    if (flow === undefined || this.fabric.state.flows.get(flow)?.state !== 'held') return null;
    this.state.flows.delete(continues);
    this.fabric.send(flow, request, String(id));
    return flow;
  }

  /** Closes a connection from the client's side. */
  close(id: number): void {
    const flow = this.state.flows.get(id);
    this.state.flows.delete(id);
    if (flow !== undefined) this.fabric.close(flow);
  }

  private answered(id: number, result: CallResult): void {
    this.host.reply({ type: 'answered', id, result });
    // A held connection stays open; any other is finished.
    const flow = this.state.flows.get(id);
    if (!result.ok || (flow !== undefined && !this.fabric.state.flows.has(flow))) this.state.flows.delete(id);
  }

  private closed(id: number): void {
    this.state.flows.delete(id);
    this.host.reply({ type: 'closed', id });
  }

  /** Fails a call from a machine that is powered off. */
  private refuse(id: number, call: NetworkCall): void {
    if (call.kind === 'look-up')
      return this.host.reply({ type: 'looked-up', id, result: { ok: false, name: call.name, reason: 'no answer' } });
    const result: CallResult = {
      ok: false,
      reason: 'network unreachable',
      remote: null,
      connected: false,
      flow: 0,
      tookMs: 0,
    };
    this.host.reply({ type: 'answered', id, result });
  }
}

function flowOrigin(origin: CallOrigin): FlowOrigin {
  if (origin === 'outside') return { kind: 'outside' };
  const { machine, container } = origin;
  return container === undefined ? { kind: 'host', machine } : { kind: 'container', machine, container };
}

/** Returns a host's view of its own network: its cards and bridges, with made-up MAC addresses, and its ports. */
export function hostNetworkInfo(machine: Machine): HostNetworkInfo {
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
function forwardsOf({ network: { ingress, state } }: Machine): PortForward[] {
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
function ownSockets(machine: Machine): HostSocket[] {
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
export function hostProcess(machine: Machine, port: number, protocol: string): string | null {
  const socket = ownSockets(machine).find((one) => one.port === port && one.protocol === protocol);
  return socket ? socket.process || 'vxlan' : null;
}

/** Returns the host's open ports. */
function listening(machine: Machine): HostSocket[] {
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
