/**
 * Implements the sockets of simulated programs. A request becomes a flow (a connection in the packet engine,
 * `flows/fabric.ts`), and its result becomes a message to the container. Listening ports are stored in the container,
 * and pending requests in the flows. A `token` parameter identifies one socket call, and the process that made it.
 * A process's own `token` gives its role instead: null for the main process, and set for an exec or a health check.
 */

import type { Micros } from '../../protocol/events.ts';
import type { HostNetworkInfo } from '../../protocol/network-call.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Container } from '../runtime/container.ts';
import { askerOf } from '../runtime/process-context.ts';
import type { NetworkInfo, ProcessMessage, ProcessNetwork } from '../runtime/program.ts';
import type { ConnectOptions } from '../runtime/sockets.ts';
import { DEFAULT_TIMEOUT, type Fabric } from './flows/fabric.ts';
import { bridgeMtu } from './mtu.ts';
import type { NodeNetwork } from './node-network.ts';
import type { Sandbox } from './node-state.ts';

/** Kind of the replies that go to containers. */
const KIND = 'container';
/** Response time of Docker's embedded DNS server. Unknown names are forwarded outside. */
const RESOLVE_TIME: Micros = 150;
const OUTSIDE_RESOLVE_TIME: Micros = 8_000;

type Listening = HostNetworkInfo['listening'];
/** With `hosts`, the hosts file is checked before DNS. With `isOwn`, the user's client asks, so it is logged. */
type LookUp = { machine: string; container: string; token: string; name: string; hosts: boolean; isOwn: boolean };
type Notify = (machine: string, container: string, message: ProcessMessage) => void;

/** Routes flow results to the containers that opened the flows, on all machines. */
export function registerContainerReplies(kernel: Kernel, fabric: Fabric, notify: Notify): void {
  fabric.onReply(KIND, {
    done: (machine, token, result, container) => notify(machine, container, { kind: 'answer', token, result }),
    chunk: (machine, token, body, container) => notify(machine, container, { kind: 'chunk', token, body }),
    closed: (machine, token, container) => notify(machine, container, { kind: 'closed', token }),
  });
  kernel.on<LookUp>('flow.resolved', ({ machine, container, token, name, hosts, isOwn }) => {
    const answer = fabric.resolve(machine, container, name, { hosts });
    if (isOwn) fabric.lookedUp({ kind: 'container', machine, container }, answer);
    notify(machine, container, { kind: 'resolved', token, answer });
  });
}

/** Returns the network as the containers of one machine use it. */
export function processNetwork(
  kernel: Kernel,
  fabric: Fabric,
  node: NodeNetwork,
  readHostNetwork: () => HostNetworkInfo,
): ProcessNetwork {
  return {
    sockets: (container) => socketsOf(kernel, fabric, node, container),
    resume: (connection, work, startedAt) => fabric.resume(connection, work, startedAt),
    isServing: ({ id }) => fabric.isServing(id),
    info: (container) => networkInfoOf(node, container, readHostNetwork),
    listening: ({ id }) => {
      const sandbox = node.sandboxOf(id);
      return sandbox ? listeningIn(node, sandbox, sandbox.host ? readHostNetwork() : null) : [];
    },
  };
}

function socketsOf(
  kernel: Kernel,
  fabric: Fabric,
  node: NodeNetwork,
  holder: Container,
): ReturnType<ProcessNetwork['sockets']> {
  const { machine } = node;
  const container = holder.id;
  const self = { kind: 'container', machine, container } as const;
  return {
    respond: (connection, response) => fabric.respond(connection, response),
    reportLogin: (connection, refusal) => fabric.reportLogin(connection, refusal),
    reportLines: (connection, lines) => fabric.reportLines(connection, lines),
    reportCaller: (connection, line) => fabric.reportCaller(connection, line),
    push: (connection, body) => fabric.push(connection, body),
    write: (connection, bytes, summary = '') => fabric.write(connection, bytes, summary),
    end: (connection) => fabric.end(connection),
    hangUp: (connection, side) => {
      const origin = fabric.state.flows.get(connection)?.origin;
      const isClient = origin?.kind === 'container' && origin.machine === machine && origin.container === container;
      if (isClient && side !== 'server') fabric.close(connection);
      else fabric.hangUp(connection);
    },
    keepAlive: (connection, probes, side) => {
      const flow = fabric.state.flows.get(connection);
      if (flow) fabric.keepAlive.set(flow, side, probes);
    },
    isOpen: (connection) => fabric.state.flows.has(connection),
    connect: (token, target, request, options: ConnectOptions = {}) =>
      fabric.open({
        origin: self,
        target,
        payload: request,
        timeout: options.timeout ?? DEFAULT_TIMEOUT,
        hold: options.hold ?? false,
        firstAddressOnly: options.firstAddressOnly ?? false,
        relays: options.relays,
        rule: options.rule,
        traced: fabric.tracing || isStartedByUser(holder, token),
        isOwn: isUsersClient(holder, token),
        reply: { kind: KIND, machine, token, container },
      }),
    send: (connection, token, request) => fabric.send(connection, request, token),
    resolve: (token, name, dnsOnly) => {
      const hosts = !dnsOnly;
      const known = fabric.resolve(machine, container, name, { hosts });
      const delay = known.ok && known.source !== 'outside' ? RESOLVE_TIME : OUTSIDE_RESOLVE_TIME;
      const lookUp: LookUp = { machine, container, token, name, hosts, isOwn: isUsersClient(holder, token) };
      kernel.schedule(delay, 'flow.resolved', machine, lookUp);
    },
  };
}

/**
 * Returns true if the user started the process, by `docker exec` or `docker run`. A service's own requests are traced
 * only while it handles a traced request, and health checks are never traced.
 */
function isStartedByUser(container: Container, token: string): boolean {
  if (container.taskId !== null && container.processes.every((process) => process.token === null)) return false;
  const asker = askerOf(container, token);
  if (!asker) return false;
  // The user has started a main process unless it is a task's, and any other unless it is a health check (`probe/`).
  return asker.token === null ? container.taskId === null : !asker.token.startsWith('probe/');
}

/** Returns true for a client that the user started. A server that they started makes its calls for others. */
const isUsersClient = (container: Container, token: string): boolean =>
  isStartedByUser(container, token) && (container.listening.length === 0 || askerOf(container, token)?.token !== null);

function networkInfoOf(node: NodeNetwork, { id }: Container, readHostNetwork: () => HostNetworkInfo): NetworkInfo {
  const sandbox = node.sandboxOf(id);
  if (!sandbox) return { interfaces: [], nameserver: '' };
  const isOnlyOnDefaultBridge = sandbox.interfaces.every(({ networkName }) => networkName === 'bridge');
  const hostInfo = sandbox.host ? readHostNetwork() : null;
  const hostInterfaces = hostInfo?.interfaces.filter(({ name, address }) => name !== 'lo' && address !== '');
  return {
    interfaces: hostInterfaces?.map((card) => ({ ...card, network: 'host' })) ?? interfacesOf(node, sandbox),
    nameserver: isOnlyOnDefaultBridge ? firstOf(node.address) : '127.0.0.11',
    listening: listeningIn(node, sandbox, hostInfo),
    ...(sandbox.container !== id && { owner: node.containersIn(sandbox)[0]?.config }),
  };
}

/** Simplified: IPv6 and the sockets of Docker's DNS server are left out. */
export function socketsIn(node: NodeNetwork, sandbox: Sandbox): Listening {
  const sockets = node.containersIn(sandbox).flatMap(({ listening }) => listening);
  return sockets.flatMap(({ port, protocol, addresses = ['0.0.0.0'], isIpv4Only }) =>
    addresses.map((address) => ({ protocol, address, port, process: '', ...(isIpv4Only && { isIpv4Only }) })),
  );
}

export function interfacesOf(node: NodeNetwork, { interfaces }: Sandbox): NetworkInfo['interfaces'] {
  return interfaces.map(({ device, kind, address, subnet, mac, network, networkName }) => ({
    name: device,
    address: `${address}/${subnet.split('/')[1] ?? '16'}`,
    mac,
    mtu:
      kind === 'overlay'
        ? (node.state.present.get(network)?.mtu ?? 1450)
        : bridgeMtu(node.bridges.bridgeOf(network)?.options),
    network: networkName,
    gateway: kind === 'overlay' ? null : firstOf(subnet),
  }));
}

/** Returns the first address of a block, which Docker gives to the bridge itself. */
function firstOf(subnet: string): string {
  return subnet.replace(/\.\d+(\/\d+)?$/, '.1');
}

const listeningIn = (node: NodeNetwork, sandbox: Sandbox, host: HostNetworkInfo | null): NetworkInfo['listening'] =>
  host?.listening ?? socketsIn(node, sandbox);
