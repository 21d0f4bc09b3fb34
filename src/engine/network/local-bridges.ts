/**
 * A node's bridge networks: the default `bridge`, user-defined ones, and `docker_gwbridge`, through which containers on
 * overlays reach the outside. Validates and allocates their addresses, and builds their DNS records. Nothing is stored
 * here: the addresses in use are read from the sandboxes (the containers' network namespaces).
 */
import { isWithin, withoutPrefix } from '../../lib/subnets.ts';
import type { Container } from '../runtime/container.ts';
import type { EndpointRecord } from './gossip/messages.ts';
import { addInterface } from './interfaces.ts';
import { freeAddresses } from './ipv4.ts';
import type { NodeNetworkState, Sandbox } from './node-state.ts';
import { type ServiceRecords, serviceRecords } from './service-records.ts';

/** A local-scope network, as the daemon stores it. */
export interface LocalNetworkInfo {
  readonly id: string;
  readonly name: string;
  readonly driver: string;
  readonly subnet: string;
  readonly gateway: string;
  readonly internal: boolean;
  /** True if the user specified the subnet. */
  readonly configured?: boolean;
  /** The part of the subnet that addresses are allocated from. Empty means the whole subnet. */
  readonly range?: string;
  /** Addresses that no container gets, by name. */
  readonly auxiliary?: Readonly<Record<string, string>>;
  readonly options?: Readonly<Record<string, string>>;
}

export const GATEWAY_BRIDGE = 'docker_gwbridge';

const NO_SUBNET =
  'user specified IP address is supported only when connecting to networks with user configured subnets';
const outsideSubnet = (address: string): string => `no configured subnet or ip-range contain the IP address ${address}`;

export class LocalBridges {
  private readonly state: NodeNetworkState;
  private readonly host: { localNetworks(): readonly LocalNetworkInfo[] };

  constructor(state: NodeNetworkState, host: { localNetworks(): readonly LocalNetworkInfo[] }) {
    this.state = state;
    this.host = host;
  }

  localNetwork(id: string, name: string): LocalNetworkInfo | undefined {
    return this.host.localNetworks().find((one) => one.id === id || one.name === (name || id));
  }

  /** Finds a bridge by ID or name. */
  bridgeOf(network: string): LocalNetworkInfo | undefined {
    return this.localNetwork(network, network);
  }

  /** Returns an error if an address or alias that the user requested on a bridge is not allowed. */
  validateAddresses(wanted: Container['config']['networks']): string | null {
    for (const { id, name, address, aliases } of wanted) {
      const local = this.localNetwork(id, name);
      if (local?.driver !== 'bridge') continue;
      if (aliases.length > 0 && local.name === 'bridge')
        return 'network-scoped alias is supported only for containers in user defined networks';
      if (address === '') continue;
      if (local.name === 'bridge') return 'user specified IP address is supported on user defined networks only';
      if (!local.configured) return NO_SUBNET;
      if (!isWithin(address, local.subnet)) return `invalid endpoint settings:\n${outsideSubnet(address)}`;
      if (this.takenOn(local.name).has(withoutPrefix(address))) return 'Address already in use';
    }
    return null;
  }

  /** Returns the lowest free address on a bridge. */
  lease(bridge: string): string | null {
    const free = freeAddresses(this.subnetOf(bridge), this.takenOn(bridge), this.bridgeOf(bridge)?.range);
    return free.next().value ?? null;
  }

  /** Falls back to the usual subnet of docker_gwbridge, because a task may start before the daemon lists it. */
  private subnetOf(bridge: string): string {
    return this.bridgeOf(bridge)?.subnet || (bridge === GATEWAY_BRIDGE ? '172.18.0.0/16' : '');
  }

  /** Yields the addresses that successive leases would return, without searching from the start for each. */
  freeAddresses(bridge: string): Generator<string, undefined> {
    return freeAddresses(this.subnetOf(bridge), this.takenOn(bridge));
  }

  private takenOn(bridge: string): Set<string> {
    const taken = new Set<string>([this.localNetwork(bridge, bridge)?.gateway ?? '172.18.0.1']);
    for (const address of Object.values(this.bridgeOf(bridge)?.auxiliary ?? {})) taken.add(address);
    if (bridge === GATEWAY_BRIDGE && this.state.ingressGateway) taken.add(this.state.ingressGateway);
    for (const { interfaces } of this.state.sandboxes.values())
      for (const one of interfaces) if (one.networkName === bridge) taken.add(one.address);
    return taken;
  }

  /**
   * Adds or removes the docker_gwbridge interface. A container needs it if it is on a non-internal overlay and on no
   * bridge.
   */
  reconcileGateway(sandbox: Sandbox): void {
    const overlays = sandbox.interfaces.filter(({ kind }) => kind === 'overlay');
    const isInternal = overlays.every(({ network }) => this.state.present.get(network)?.internal);
    const isNeeded = overlays.length > 0 && !isInternal && !sandbox.interfaces.some(({ kind }) => kind === 'bridge');
    const hasGateway = sandbox.interfaces.some(({ kind }) => kind === 'gateway');
    if (hasGateway === isNeeded) return;
    if (hasGateway) {
      sandbox.interfaces = sandbox.interfaces.filter(({ kind }) => kind !== 'gateway');
      return;
    }
    const address = this.lease(GATEWAY_BRIDGE);
    const subnet = this.subnetOf(GATEWAY_BRIDGE);
    if (address) addInterface(sandbox, 'gateway', GATEWAY_BRIDGE, GATEWAY_BRIDGE, address, subnet);
  }

  /** Lists the endpoints on docker_gwbridge: the ingress sandbox, then containers. */
  gateways(): { container: string; address: string }[] {
    const gateways = [...this.state.sandboxes.values()].flatMap(({ container, interfaces }) =>
      interfaces.filter(({ kind }) => kind === 'gateway').map(({ address }) => ({ container, address })),
    );
    const { ingressGateway } = this.state;
    return ingressGateway === '' ? gateways : [{ container: 'ingress-sbox', address: ingressGateway }, ...gateways];
  }

  /** Returns the DNS records of the containers on a bridge. */
  bridgeRecords(network: string): ServiceRecords {
    return serviceRecords(this.onBridge(network));
  }

  private *onBridge(network: string): Generator<EndpointRecord> {
    for (const sandbox of this.state.sandboxes.values()) {
      const iface = sandbox.interfaces.find((candidate) => candidate.network === network);
      if (!iface) continue;
      yield {
        name: sandbox.name,
        serviceName: '',
        serviceId: '',
        virtualIp: '',
        endpointIp: iface.address,
        ingressPorts: [],
        aliases: sandbox.aliases[network] ?? [],
        taskAliases: [...new Set([sandbox.container.slice(0, 12), sandbox.hostname])],
        serviceDisabled: false,
        container: sandbox.container,
        task: null,
      };
    }
  }
}

/**
 * Returns the error of a task whose overlay has the name of a local network. The daemon finds that network instead, and
 * checks the task's address against it. `moby: daemon/container_operations.go validateEndpointSettings`
 * Simplified: the task is also rejected if the address fits.
 */
export function sameNameError({ name, configured, subnet }: LocalNetworkInfo, address: string): string {
  if (configured && isWithin(address, subnet))
    return `swarmscope: a local network with the name and subnet of the overlay ${name} is not modelled here`;
  return `invalid config for network ${name}: invalid endpoint settings:\n${configured ? outsideSubnet(address) : NO_SUBNET}`;
}

export function bridgeDeviceName({ id, name, options = {} }: LocalNetworkInfo): string {
  return name === 'bridge' ? 'docker0' : (options['com.docker.network.bridge.name'] ?? `br-${id.slice(0, 12)}`);
}
