/**
 * Routes the first packet of a connection. Each stage uses only what its own machine knows, does one thing and names
 * the next stage. Sources: `moby: daemon/libnetwork/service_linux.go` (marks, DNAT, SNAT, REDIRECT), `drivers/overlay/`
 * (bridge, VXLAN, peers), `resolver.go`; Linux routing for the rest.
 *
 * For example, a request to a published port passes resolve, leave, send-plain, eth0, nat, published-bridge,
 * ingress-sandbox, mark, ipvs, snat, bridge, the three tunnel stages if the task is remote, task and app. A sandbox is
 * a container's network namespace. `fabric.hop` records a step for display, under the stage name `room`.
 *
 * Simplified: the handshake and the request are one packet. ARP is answered from the peer table without delay.
 */

import { memoized } from '../../../lib/memoized.ts';
import { isIpv4, isWithin } from '../../../lib/subnets.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { DropDetail, HopRule } from '../../../protocol/hop-rules.ts';
import type { Encapsulation, Hop, PacketStage } from '../../../protocol/network-view.ts';
import type { ResolveResult } from '../../runtime/sockets.ts';
import { byAddress, byPublishedPort, choose } from '../balancer.ts';
import { isBound } from '../host-ports.ts';
import { answerFromOutside, isPublic } from '../internet.ts';
import type { NodeNetwork } from '../node-network.ts';
import type { HostOverlay, Sandbox, VirtualService } from '../node-state.ts';
import { espSpi } from './esp.ts';
import type { Fabric } from './fabric.ts';
import { filterForwarded, filterHostReply, filterInput } from './filtering.ts';
import { endText, type Flow, type Packet, type Path, type Stage, type Transit, type Wire } from './flow-state.ts';
import { setDestination, setSource } from './packets.ts';

/** The result of a stage: continue with the next one, wait while the packet crosses a wire, or end this packet. */
export type StepResult = 'on' | 'wait' | 'end';

export interface HopInfo
  extends Partial<
    Omit<Hop, 'flow' | 'step' | 'at' | 'way' | 'machine' | 'before' | 'after' | 'ruleCode' | 'detailCode'>
  > {
  readonly room: PacketStage;
  readonly rule: HopRule;
  /** The rule that applies to responses here. */
  readonly back?: HopRule | null;
  readonly detail?: DropDetail;
  /** The packet as it came, if this hop has rewritten it. */
  readonly before?: Packet;
  readonly wire?: Wire;
}

/** Linux gives up an ARP lookup after three tries. */
const ARP_TIME: Micros = 3_000_000;

export function routeStep(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  return handlerOf(path.stage)(fabric, flow, transit, path);
}

type StageHandler = (fabric: Fabric, flow: Flow, transit: Transit, path: Path) => StepResult;

/** A switch, because a table would cost a hash lookup for every stage of every packet. */
function handlerOf(stage: Stage): StageHandler {
  switch (stage) {
    case 'resolve':
      return resolve;
    case 'leave':
      return leave;
    case 'gateway':
      return gateway;
    case 'send-plain':
      return sendPlain;
    case 'internet':
      return internet;
    case 'eth0':
      return eth0;
    case 'nat':
      return nat;
    case 'published-bridge':
      return publishedBridge;
    case 'ingress-sandbox':
      return ingressSandbox;
    case 'balancer':
      return balancer;
    case 'mark':
      return mark;
    case 'ipvs':
      return ipvs;
    case 'snat':
      return snat;
    case 'bridge':
      return bridge;
    case 'encapsulate':
      return encapsulate;
    case 'send-tunnel':
      return sendTunnel;
    case 'decapsulate':
      return decapsulate;
    case 'task':
      return task;
    case 'app':
      return app;
  }
}

function next(path: Path, stage: Stage): StepResult {
  path.stage = stage;
  return 'on';
}

// ---- the client

/** Finds the address of a name. */
function resolve(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const { host } = flow.target;
  const answer = lookUp(fabric, flow, host);
  const failed = !answer.ok || answer.addresses.length === 0;
  if (flow.recorded && flow.origin.kind === 'container' && !isIpv4(host) && answer.ok && answer.source !== 'hosts')
    fabric.hop(flow, transit, path, {
      room: 'resolver',
      rule: resolverRule(host, answer),
      answer: answer.addresses,
      ...(answer.network !== null && { network: answer.network }),
    });
  if (failed) {
    fabric.hop(flow, transit, path, {
      room: 'resolver',
      rule: { code: 'dns-unknown', name: host },
      result: 'dropped',
      reason: 'name not found',
    });
    return fabric.fail(flow, transit, 0, 'name not found');
  }
  flow.remote = { address: answer.addresses[0]!, port: flow.target.port };
  fabric.fallback.resolved(flow, transit, answer.addresses);
  setDestination(path, answer.addresses[0]!);
  flow.ipvs = null;
  return next(path, 'leave');
}

function lookUp(fabric: Fabric, { origin }: Flow, host: string): ResolveResult {
  if (origin.kind !== 'outside')
    return fabric.resolve(origin.machine, origin.kind === 'container' ? origin.container : null, host, { hosts: true });
  const address = isIpv4(host) ? host : fabric.machineNamed(host)?.address;
  return address
    ? { ok: true, name: host, addresses: [address], source: 'outside', network: null, pointer: null }
    : { ok: false, name: host, reason: 'name not found' };
}

export function resolverRule(host: string, answer: ResolveResult & { ok: true }): HopRule {
  const { addresses, network, source } = answer;
  if (source === 'outside') return { code: 'dns-forwarded', name: host, address: addresses[0] ?? '' };
  return { code: 'dns-answer', name: host, network: String(network), addresses };
}

/** Routing in the client's own namespace. A retransmitted SYN already has its source port. */
function leave(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  // Linux takes the wildcard address to mean the sender itself.
  if (path.packet.dst === '0.0.0.0') setDestination(path, '127.0.0.1');
  if (flow.origin.kind === 'outside') return leaveOutside(fabric, flow, transit, path);
  const node = fabric.node(path.machine);
  const { dst } = path.packet;
  const sandbox = flow.origin.kind === 'container' ? node.sandboxOf(flow.origin.container) : undefined;
  if (flow.origin.kind === 'host' || sandbox?.host) return leaveHost(fabric, flow, transit, path, node);
  if (!sandbox) return fabric.fail(flow, transit, 0, 'network unreachable');
  // The destination is the container itself, or else on one of its networks, or else behind its default route.
  if (dst.startsWith('127.') || sandbox.interfaces.some(({ address }) => address === dst)) {
    bind(flow, path, node, dst);
    path.container = sandbox.container;
    if (flow.recorded)
      fabric.hop(flow, transit, path, {
        room: 'client',
        rule: { code: 'loopback', container: sandbox.name },
        back: { code: 'reply-arrives' },
      });
    return next(path, 'app');
  }
  const route = sandbox.interfaces.find(({ subnet }) => isWithin(dst, subnet));
  if (route && route.kind !== 'gateway' && (route.kind === 'overlay' || !node.isOwnAddress(dst))) {
    bind(flow, path, node, route.address);
    path.network = route.network;
    if (flow.recorded)
      fabric.hop(flow, transit, path, {
        room: 'client',
        rule: {
          code: 'route',
          container: sandbox.name,
          device: route.device,
          address: dst,
          network: route.networkName,
        },
        back: { code: 'reply-at-container', container: sandbox.name },
        network: route.networkName,
        container: sandbox.container,
      });
    return route.kind === 'overlay' && byAddress(node.state, route.network, dst)
      ? next(path, 'balancer')
      : next(path, 'bridge');
  }
  const defaultRoute = sandbox.interfaces.find(({ kind }) => kind !== 'overlay');
  if (!defaultRoute) {
    fabric.hop(flow, transit, path, {
      room: 'client',
      rule: { code: 'no-route', container: sandbox.name, address: dst, networks: namesOf(sandbox) },
      result: 'dropped',
      reason: 'not on this network',
    });
    return fabric.fail(flow, transit, 0, 'network unreachable');
  }
  bind(flow, path, node, defaultRoute.address);
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'client',
      rule: { code: 'default-route', address: dst, networks: namesOf(sandbox), device: defaultRoute.device },
      back: { code: 'reply-at-container', container: sandbox.name },
      container: sandbox.container,
    });
  return next(path, 'gateway');
}

function bind(flow: Flow, path: Path, node: NodeNetwork, address: string): void {
  setSource(path, address, path.packet.srcPort || node.nextPort());
  flow.local = { address, port: path.packet.srcPort };
}

function namesOf(sandbox: Sandbox): string {
  return sandbox.interfaces
    .filter(({ kind }) => kind !== 'gateway')
    .map(({ networkName }) => networkName)
    .join(', ');
}

function leaveHost(fabric: Fabric, flow: Flow, transit: Transit, path: Path, node: NodeNetwork): StepResult {
  const { dst } = path.packet;
  const isLocal = node.isOwnAddress(dst);
  bind(flow, path, node, isLocal ? dst : node.address);
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'client',
      rule: isLocal ? { code: 'host-local', node: path.machine } : { code: 'host-sends', node: path.machine },
      back: { code: 'reply-at-node', node: path.machine },
    });
  const blocked = filterHostReply(fabric, flow, transit, path, isLocal);
  return blocked ?? (isLocal ? next(path, 'nat') : routeFromHost(fabric, flow, transit, path));
}

/** Routes from a host to a local container, another machine or the internet, or drops the packet. */
function routeFromHost(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const { dst } = path.packet;
  const node = fabric.node(path.machine);
  for (const sandbox of node.state.sandboxes.values()) {
    if (!sandbox.interfaces.some(({ kind, address }) => kind !== 'overlay' && address === dst)) continue;
    path.container = sandbox.container;
    return next(path, 'published-bridge');
  }
  if (node.isOwnAddress(dst)) return next(path, 'nat');
  if (fabric.machineNamed(dst, path.machine)) return next(path, 'send-plain');
  if (isPublic(dst)) return sendOutside(fabric, flow, transit, path);
  const detail: DropDetail | undefined = isOverlayAddress(node, dst) ? { code: 'overlay-address' } : undefined;
  return fabric.drop(flow, transit, path, 'eth0', { code: 'unroutable', address: dst }, 'not on this network', detail);
}

function isOverlayAddress(node: NodeNetwork, address: string): boolean {
  for (const { subnet } of node.state.offered.values()) if (isWithin(address, subnet)) return true;
  return address.startsWith('10.');
}

function leaveOutside(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const machine = fabric.machineNamed(path.packet.dst);
  if (!machine) return fabric.fail(flow, transit, ARP_TIME, 'host unreachable');
  const src = outsideAddress(machine.address);
  setSource(path, src, path.packet.srcPort || fabric.outsidePort());
  flow.local = { address: src, port: path.packet.srcPort };
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'client',
      rule: { code: 'client-sends', node: machine.name },
      back: { code: 'reply-at-client' },
    });
  return next(path, 'send-plain');
}

/** The external client has the first address of the machines' network. */
export const outsideAddress = memoized((machine): string => {
  const parts = machine.split('.');
  return [...parts.slice(0, 3), parts[3] === '1' ? '254' : '1'].join('.');
});

/** Leaves a container through docker_gwbridge or its own bridge. The source is masqueraded as the host's address. */
function gateway(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const { src, dst } = path.packet;
  const sourceBridge = bridgeNameOf(node, src);
  const isForHost = node.isOwnAddress(dst);
  const isolation = isForHost ? null : isolationRule(node, sourceBridge, bridgeNameOf(node, dst));
  if (isolation) return fabric.drop(flow, transit, path, 'docker_gwbridge', isolation, 'not on this network');
  const blocked = isForHost ? null : filterForwarded(fabric, flow, transit, path, path.packet);
  if (blocked) return blocked;
  const before = isForHost ? path.packet : setSource(path, node.address);
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'docker_gwbridge',
      rule: isForHost
        ? { code: 'bridge-host', bridge: String(sourceBridge), address: dst }
        : { code: 'nat', target: 'MASQUERADE', from: src, to: node.address },
      back: isForHost ? null : { code: 'nat-undone', target: 'MASQUERADE', from: node.address, to: src },
      before,
    });
  return isForHost ? next(path, 'nat') : routeFromHost(fabric, flow, transit, path);
}

/** Returns the rule that keeps a packet from leaving the bridge `from`, or null. `to` is its destination's bridge. */
function isolationRule(node: NodeNetwork, from: string | null, to: string | null): HopRule | null {
  if (from !== null && node.bridges.bridgeOf(from)?.internal)
    return { code: 'iptables', rule: `filter DOCKER-ISOLATION-STAGE-1: ${from} is internal: DROP` };
  if (to === null) return null;
  if (to === from) return { code: 'icc-disabled', bridge: to };
  return { code: 'iptables', rule: `filter DOCKER-ISOLATION-STAGE-2: from ${from} to ${to}: DROP` };
}

/** Returns the name of the local bridge on which a container has this address. */
function bridgeNameOf(node: NodeNetwork, address: string): string | null {
  for (const { interfaces } of node.state.sandboxes.values())
    for (const iface of interfaces) if (iface.kind !== 'overlay' && iface.address === address) return iface.networkName;
  return null;
}

// ---- between machines, without a tunnel

function sendPlain(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const { dst, dstPort, protocol } = path.packet;
  const to = fabric.machineNamed(dst, path.machine)!;
  const from = flow.origin.kind === 'outside' ? '' : path.machine;
  const wire: Wire = {
    from,
    to: to.name,
    port: dstPort,
    protocol: protocol === 'udp' ? 'udp' : 'tcp',
    encapsulation: null,
  };
  const rule: HopRule = { code: 'wire', from, to: to.name };
  const back: HopRule = { code: 'wire', from: to.name, to: from };
  fabric.hop(flow, transit, path, { room: 'wire', rule, back, wire });
  path.machine = to.name;
  path.stage = 'eth0';
  return fabric.wires.transmit(flow, transit, wire);
}

function sendOutside(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const { dstPort, protocol } = path.packet;
  const from = path.machine;
  const wire: Wire = { from, to: '', port: dstPort, protocol: protocol === 'udp' ? 'udp' : 'tcp', encapsulation: null };
  fabric.hop(flow, transit, path, {
    room: 'wire',
    rule: { code: 'to-internet', node: from },
    back: { code: 'from-internet', node: from },
    wire,
  });
  path.machine = '';
  path.stage = 'internet';
  return fabric.wires.transmit(flow, transit, wire);
}

function internet(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const { protocol, dst, dstPort } = path.packet;
  const answer =
    transit.content.kind === 'question' ? answerFromOutside(transit.content.payload, protocol, dstPort) : null;
  if (!answer) {
    const closed: HopRule = { code: 'internet-closed', address: dst, port: dstPort };
    return fabric.drop(flow, transit, path, 'app', closed, 'port closed');
  }
  const rule: HopRule = { code: 'internet-replies', host: flow.target.host };
  fabric.hop(flow, transit, path, { room: 'app', rule, result: 'delivered' });
  return fabric.answer(flow, transit, answer);
}

function eth0(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'eth0',
      rule: { code: 'node-in', node: path.machine },
      back: { code: 'node-out', node: path.machine },
    });
  return next(path, 'nat');
}

// ---- published ports

/**
 * Finds who gets a packet addressed to the host, like the chains DOCKER-INGRESS and DOCKER of its nat table. Tries in
 * order: a routing mesh port, a container's published port, a container on the host network, a host process.
 */
function nat(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const original = path.packet;
  const { dst, dstPort, protocol } = original;
  if (protocol === 'icmp') return filterInput(fabric, flow, transit, path) ?? fabric.deliver(flow, transit, path, null);
  const { ingress } = node;
  const service = ingress ? byPublishedPort(node.state, ingress.id, dstPort, protocol) : null;
  if (ingress && service && node.state.ingressGateway) {
    const to = node.state.ingressGateway;
    const before = setDestination(path, to);
    if (flow.recorded)
      fabric.hop(flow, transit, path, {
        room: 'nat',
        rule: {
          code: 'iptables',
          rule: `DOCKER-INGRESS: ${protocol} dpt:${dstPort} DNAT to ${to}:${dstPort} (ingress_sbox)`,
        },
        back: { code: 'nat-undone', target: 'DNAT', from: to, to: dst },
        before,
      });
    path.network = ingress.id;
    path.service = service.service;
    return filterForwarded(fabric, flow, transit, path, original) ?? next(path, 'published-bridge');
  }
  const holder = node.hostPorts.holderOf(dstPort, protocol, dst);
  // DNAT skips the loopback address and Docker's own bridges. Their packets reach docker-proxy, a process of the host.
  const isProxied = dst.startsWith('127.') || bridgeNameOf(node, original.src) !== null;
  const blocked = holder && !isProxied ? null : filterInput(fabric, flow, transit, path);
  if (blocked) return blocked;
  if (holder) {
    const result = natToContainer(fabric, flow, transit, path, holder);
    return result === 'on' && !isProxied ? (filterForwarded(fabric, flow, transit, path, original) ?? result) : result;
  }
  for (const sandbox of node.state.sandboxes.values()) {
    if (!sandbox.host || !listenerIn(fabric, path, sandbox)) continue;
    path.container = sandbox.container;
    return next(path, 'app');
  }
  const process = fabric.host.hostProcess(path.machine, dstPort, protocol);
  if (process !== null) {
    // Simplified: the host process accepts the connection and sends an empty response.
    if (flow.recorded)
      fabric.hop(flow, transit, path, {
        room: 'app',
        rule: { code: 'host-process', process, port: dstPort },
        result: 'delivered',
      });
    return fabric.answer(flow, transit, { status: 0, headers: {}, body: '' });
  }
  const rule: HopRule = { code: 'port-unpublished', protocol, port: dstPort };
  return fabric.refuse(flow, transit, path, 'nat', rule, 'port not published');
}

/** A port published in host mode, or by `docker run -p`. */
function natToContainer(fabric: Fabric, flow: Flow, transit: Transit, path: Path, holder: Sandbox): StepResult {
  const { dst, dstPort, protocol } = path.packet;
  const mapping = holder.hostPorts.find((one) => isBound(one, dstPort, protocol, dst))!;
  const to = holder.interfaces.find(({ kind }) => kind !== 'overlay');
  if (!to) return fabric.refuse(flow, transit, path, 'nat', { code: 'no-interface' }, 'port not published');
  const before = setDestination(path, to.address, mapping.target);
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'nat',
      rule: {
        code: 'iptables',
        rule: `DOCKER: ${protocol} dpt:${dstPort} DNAT to ${to.address}:${mapping.target} (${holder.name})`,
      },
      back: { code: 'nat-undone', target: 'DNAT', from: `${to.address}:${mapping.target}`, to: `${dst}:${dstPort}` },
      before,
    });
  path.container = holder.container;
  return next(path, 'published-bridge');
}

function publishedBridge(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const sandbox = path.container ? fabric.node(path.machine).state.sandboxes.get(path.container) : undefined;
  const name = sandbox?.interfaces.find(({ kind }) => kind !== 'overlay')?.networkName ?? 'docker_gwbridge';
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'docker_gwbridge',
      rule: { code: 'bridge-to', bridge: name, container: sandbox ? sandbox.name : 'ingress_sbox' },
      back: { code: 'bridge-from', bridge: name, container: sandbox ? sandbox.name : 'ingress_sbox' },
    });
  return next(path, path.container ? 'task' : 'ingress-sandbox');
}

function ingressSandbox(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  path.mesh = true;
  const node = fabric.node(path.machine);
  const { ingress } = node;
  const { src } = path.packet;
  // The sandbox would send its replies into the overlay. The host's own packets are masqueraded, so they are spared.
  if (ingress && isWithin(src, ingress.subnet) && !node.isOwnAddress(src)) {
    const { name: network, subnet } = ingress;
    const detail: DropDetail = { code: 'subnet-overlap', network, subnet, address: src, ingress: true };
    return fabric.drop(flow, transit, path, 'ingress_sbox', { code: 'discarded', detail }, 'subnets overlap', detail);
  }
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'ingress_sbox',
      rule: { code: 'ingress-in' },
      back: { code: 'ingress-out' },
    });
  return next(path, 'mark');
}

// ---- virtual IPs

/** The virtual IP is in the load balancer's sandbox on the client's own node. */
function balancer(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const overlay = node.state.present.get(path.network ?? '');
  const service = byAddress(node.state, path.network ?? '', path.packet.dst);
  if (!service || !overlay) return next(path, 'bridge');
  path.service = service.service;
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'lb',
      rule: { code: 'vip', network: overlay.name, address: path.packet.dst, service: service.name },
      back: { code: 'lb-out', network: overlay.name },
      network: overlay.name,
    });
  return path.packet.protocol === 'icmp' ? fabric.deliver(flow, transit, path, null) : next(path, 'mark');
}

function mark(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  if (!flow.recorded) return next(path, 'ipvs');
  const service = serviceOf(fabric, path);
  if (!service) return noBackend(fabric, flow, transit, path);
  const { dst, dstPort, protocol } = path.packet;
  const what = path.mesh ? `PREROUTING: ${protocol} dpt:${dstPort}` : `INPUT: destination ${dst}`;
  fabric.hop(flow, transit, path, {
    room: 'mark',
    rule: { code: 'iptables', rule: `mangle ${what} MARK set ${service.mark} (0x${service.mark.toString(16)})` },
    mark: service.mark,
  });
  return next(path, 'ipvs');
}

function ipvs(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const service = serviceOf(fabric, path);
  const candidates = flow.recorded
    ? service?.destinations.map(({ endpoint, name, address, weight }) => ({ endpoint, name, address, weight }))
    : undefined;
  const chosen = service ? choose(service) : null;
  if (chosen) fabric.node(path.machine).revisions.pointers++;
  if (!service || !chosen) return noBackend(fabric, flow, transit, path);
  const { dst, protocol } = path.packet;
  if (flow.load !== null) flow.destinations = service.destinations;
  flow.backend = {
    machine: path.machine,
    network: service.network,
    service: service.service,
    endpoint: chosen.endpoint,
  };
  if (protocol === 'tcp') flow.ipvs = { choice: flow.backend, service: service.name, lastPacketAt: fabric.now };
  const before = setDestination(path, chosen.address);
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'ipvs',
      rule: {
        code: 'ipvs',
        mark: service.mark,
        count: service.destinations.length,
        container: chosen.name,
        address: chosen.address,
      },
      back: { code: 'nat-undone', target: 'IPVS', from: chosen.address, to: dst },
      before,
      ...(candidates && { candidates, choice: chosen.endpoint, mark: service.mark }),
    });
  return next(path, 'snat');
}

function noBackend(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  return fabric.refuse(flow, transit, path, 'ipvs', { code: 'no-backend' }, 'no backend');
}

function serviceOf(fabric: Fabric, { machine, network, service }: Path): VirtualService | undefined {
  const { balancers } = fabric.node(machine).state;
  return balancers.get(network ?? '')?.get(service ?? '');
}

function snat(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const to = node.state.present.get(path.network ?? '')?.balancer || path.packet.src;
  const before = setSource(path, to, node.nextPort());
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'snat',
      rule: { code: 'nat', target: 'SNAT', from: before.src, to },
      back: { code: 'nat-undone', target: 'SNAT', from: to, to: before.src },
      before,
    });
  return next(path, 'bridge');
}

// ---- overlays

/** The overlay's bridge on this machine delivers locally or forwards to the VXLAN device. */
function bridge(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const { dst } = path.packet;
  const network = path.network ?? '';
  const overlay = node.state.present.get(network);
  const sandbox = node.at(network, dst);
  if (sandbox) {
    path.container = sandbox.container;
    if (flow.recorded)
      fabric.hop(flow, transit, path, {
        room: 'bridge',
        rule: { code: 'bridge-local', address: dst, container: sandbox.name },
        back: { code: 'bridge-back' },
        ...(overlay && { network: overlay.name }),
      });
    return next(path, 'task');
  }
  if (overlay && (dst === overlay.balancer || dst === overlay.gateway) && path.packet.protocol === 'icmp')
    return fabric.deliver(flow, transit, path, null);
  if (!overlay || node.tunnelTo(network, dst) === null) {
    const local = overlay ?? node.bridges.bridgeOf(network);
    const isOutside = node.isOnLan(dst) || fabric.machineNamed(dst) !== null;
    const detail: DropDetail | undefined =
      local && isOutside
        ? { code: 'subnet-overlap', network: local.name, subnet: local.subnet, address: dst, ingress: false }
        : undefined;
    fabric.hop(flow, transit, path, {
      room: 'bridge',
      rule: { code: 'address-unknown', address: dst },
      result: 'dropped',
      reason: detail ? 'subnets overlap' : 'no such address',
      detail,
    });
    return fabric.fail(flow, transit, ARP_TIME, 'host unreachable');
  }
  // The `encapsulate` stage only records a hop and checks the peer again, so an unrecorded flow skips it.
  return next(path, flow.recorded ? 'encapsulate' : 'send-tunnel');
}

function encapsulate(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const overlay = node.state.present.get(path.network ?? '')!;
  const peer = node.tunnelTo(overlay.id, path.packet.dst);
  if (peer === null) return next(path, 'bridge');
  const encapsulation = encapsulationOf(node, overlay, peer);
  const { encrypted, port } = encapsulation;
  fabric.hop(flow, transit, path, {
    room: 'vxlan',
    rule: { code: 'encapsulate', address: path.packet.dst, peer, port, vni: overlay.vni, esp: encrypted },
    back: { code: 'decapsulate-reply' },
    network: overlay.name,
    encapsulation,
  });
  return next(path, 'send-tunnel');
}

function encapsulationOf(node: NodeNetwork, overlay: HostOverlay, outerDst: string): Encapsulation {
  const outerSrc = node.address;
  const key = overlay.encrypted ? node.espKey : null;
  return {
    vni: overlay.vni,
    network: overlay.name,
    outerSrc,
    outerDst,
    port: node.state.dataPathPort,
    mtu: overlay.mtu,
    encrypted: key === null ? null : { spi: espSpi(outerSrc, key, outerDst), key },
  };
}

function sendTunnel(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const overlay = node.state.present.get(path.network ?? '');
  const peer = overlay ? node.tunnelTo(overlay.id, path.packet.dst) : null;
  const to = peer === null ? null : fabric.machineNamed(peer);
  if (!overlay || peer === null || !to)
    return fabric.drop(flow, transit, path, 'vxlan', { code: 'peer-gone' }, 'no such address');
  const encapsulation = encapsulationOf(node, overlay, peer);
  const { port, vni, encrypted } = encapsulation;
  const wire: Wire = { from: path.machine, to: to.name, port, protocol: 'udp', encapsulation };
  const rule: HopRule = { code: 'tunnel', from: wire.from, to: wire.to, port, vni, encrypted: encrypted !== null };
  const back: HopRule = { code: 'tunnel', from: wire.to, to: wire.from, port, vni, encrypted: encrypted !== null };
  fabric.hop(flow, transit, path, { room: 'wire', rule, back, network: overlay.name, encapsulation, wire });
  path.machine = to.name;
  path.stage = 'decapsulate';
  return fabric.wires.transmit(flow, transit, wire);
}

function decapsulate(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const node = fabric.node(path.machine);
  const overlay = node.state.present.get(path.network ?? '');
  if (!overlay) return fabric.drop(flow, transit, path, 'vxlan', { code: 'network-absent' }, 'network not here');
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'vxlan',
      rule: { code: 'decapsulate', vni: overlay.vni, network: overlay.name },
      back: { code: 'encapsulate-reply', vni: overlay.vni },
      network: overlay.name,
    });
  const { dst } = path.packet;
  const sandbox = node.at(overlay.id, dst);
  // The `bridge` stage would only record a hop and find the same container, so an unrecorded flow skips it.
  if (sandbox && !flow.recorded) {
    path.container = sandbox.container;
    return next(path, 'task');
  }
  if (sandbox || path.packet.protocol === 'icmp') return next(path, 'bridge');
  return fabric.drop(flow, transit, path, 'bridge', { code: 'address-gone', address: dst }, 'no such address');
}

// ---- the task

/** In the task's namespace, routing mesh traffic is redirected to the target port. */
function task(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const sandbox = fabric.node(path.machine).state.sandboxes.get(path.container ?? '');
  if (!sandbox) return fabric.drop(flow, transit, path, 'task', { code: 'container-gone' }, 'no such address');
  const { dst, dstPort, protocol } = path.packet;
  if (!path.mesh) {
    if (flow.recorded)
      fabric.hop(flow, transit, path, {
        room: 'task',
        rule: { code: 'container-in', container: sandbox.name },
        back: { code: 'container-out', container: sandbox.name },
        ...refsOf(sandbox),
      });
    return next(path, 'app');
  }
  const port = sandbox.ingressPorts.find((one) => one.published === dstPort && one.protocol === protocol);
  if (!port) {
    flow.refusal = { is: 'old-task' };
    const rule = { code: 'no-ingress-port', container: sandbox.name, port: dstPort } as const;
    return fabric.refuse(flow, transit, path, 'task', rule, 'connection refused');
  }
  const before = setDestination(path, dst, port.target);
  if (flow.recorded)
    fabric.hop(flow, transit, path, {
      room: 'task',
      rule: { code: 'nat', target: 'REDIRECT', from: String(dstPort), to: String(port.target) },
      back: { code: 'nat-undone', target: 'REDIRECT', from: String(port.target), to: String(dstPort) },
      before,
      ...refsOf(sandbox),
    });
  return next(path, 'app');
}

function refsOf({ container, task }: Sandbox): Pick<Hop, 'container' | 'task'> {
  return task === null ? { container } : { container, task };
}

function app(fabric: Fabric, flow: Flow, transit: Transit, path: Path): StepResult {
  const sandbox = fabric.node(path.machine).state.sandboxes.get(path.container ?? '');
  if (!sandbox) return fabric.drop(flow, transit, path, 'app', { code: 'container-gone' }, 'no such address');
  const { dstPort, protocol, dst } = path.packet;
  if (protocol === 'icmp') return fabric.deliver(flow, transit, path, sandbox);
  const server = listenerIn(fabric, path, sandbox);
  if (!server) {
    flow.refusal = fabric.refusalBy(path.machine, sandbox.container, dstPort, protocol);
    fabric.programs.refused(flow, path.machine, sandbox.container);
    const rule = { code: 'not-listening', address: endText(protocol, dst, dstPort) } as const;
    return fabric.refuse(flow, transit, path, 'app', rule, 'connection refused');
  }
  // A stream waits for a paused server, whose kernel accepts it.
  if (!flow.stream && fabric.isPaused(path.machine, server.container))
    return fabric.drop(flow, transit, path, 'app', { code: 'paused', container: server.name }, 'does not answer');
  if (!fabric.admits(flow, path.machine, server.container, dstPort)) {
    const rule = { code: 'queue-full', container: server.name } as const;
    return fabric.drop(flow, transit, path, 'app', rule, 'overloaded', { code: 'queue-full' });
  }
  return fabric.deliver(flow, transit, path, server);
}

/**
 * Returns the sandbox if its owner listens on the packet's port, or null if nobody does. If a container that has joined
 * the namespace (a guest) listens, returns a copy with that container's id and name.
 */
function listenerIn(fabric: Fabric, { machine, packet }: Path, sandbox: Sandbox): Sandbox | null {
  const listens = ({ container }: { container: string }): boolean =>
    fabric.isListening(machine, container, packet.dstPort, packet.protocol, packet.dst);
  if (listens(sandbox)) return sandbox;
  const guest = sandbox.guests?.find(listens);
  return guest ? { ...sandbox, ...guest, task: null, service: null } : null;
}
