/** One node's network state, as plain data. It lives in memory and is lost when the daemon stops. */

import type { Candidate, OverlayView, PublishedPort } from '../../protocol/network-view.ts';
import { VXLAN_PORT } from '../../protocol/swarm-ports.ts';
import type { Network, NetworkKey } from '../store/objects.ts';
import { initialNetworkDb, type NetworkDbState } from './gossip/network-db.ts';

/** An overlay network as it is on one node. */
export interface HostOverlay extends Omit<OverlayView, 'key' | 'machine' | 'network'> {
  id: string;
  gateway: string;
  /** This node's load-balancer address. */
  balancer: string;
  /** The network as last received from the managers. The swarm may remove it while its last local containers stop. */
  swarmNetwork: Network;
}

/** The container's end of a veth pair. */
export interface Interface {
  device: string;
  kind: 'overlay' | 'bridge' | 'gateway';
  /** The network's ID. `docker_gwbridge` and `bridge` use their name. */
  network: string;
  networkName: string;
  address: string;
  subnet: string;
  mac: string;
  endpoint: string;
}

export interface PortMapping extends PublishedPort {
  /** The host address. Absent means all addresses. */
  ip?: string;
}

/** The network namespace of a container. */
export interface Sandbox {
  container: string;
  name: string;
  hostname: string;
  task: string | null;
  service: { id: string; name: string } | null;
  interfaces: Interface[];
  /** Virtual IP of its service by network. */
  virtualIps: Record<string, string>;
  /** Aliases by network. */
  aliases: Record<string, readonly string[]>;
  ingressPorts: PortMapping[];
  hostPorts: PortMapping[];
  /** Shares the host's own namespace. */
  host: boolean;
  binding: 'none' | 'enabled' | 'disabled';
  /** The entries that `--add-host` or `--host` put into its hosts file. */
  extraHosts?: readonly { readonly name: string; readonly address: string }[];
  /** True if its TCP keepalive probes come often enough to keep IPVS from forgetting an idle connection. */
  keepsAlive?: boolean;
  /** The containers that have joined it with `--network container:NAME`. */
  guests?: readonly { readonly container: string; readonly name: string }[];
}

/** One destination of a virtual service. It is immutable, so that nodes can share it. */
export interface Destination extends Candidate {
  readonly container: string;
  readonly task: string | null;
  /** The published ports that it serves. */
  readonly ports: readonly PortMapping[];
}

/** An IPVS service of one sandbox, known by its firewall mark. */
export interface VirtualService {
  service: string;
  name: string;
  network: string;
  virtualIp: string;
  mark: number;
  ports: readonly PortMapping[];
  /** In scheduling order: newest first, as in the kernel's list. Nodes that know the same ones may share the list. */
  destinations: readonly Destination[];
  /** By endpoint, the number of connections scheduled to each destination. Null until the first. */
  connections: Map<string, number> | null;
  /** Those of `connections` that failed. IPVS does not know this, so only snapshots read it. */
  failures?: Map<string, number>;
  /** The endpoint chosen last. */
  last: string | null;
}

export interface NodeNetworkState {
  db: NetworkDbState;
  /** The gossip and IPsec keys received from the managers. */
  keys: readonly NetworkKey[];
  /** UDP port of VXLAN. */
  dataPathPort: number;
  /** Networks that the manager has given this node an address on. */
  offered: Map<string, HostOverlay>;
  /** The networks that exist on this node. */
  present: Map<string, HostOverlay>;
  /** The networks that each local task needs. */
  needs: Map<string, readonly string[]>;
  /** By container id. */
  sandboxes: Map<string, Sandbox>;
  /** By network id, then service id. */
  balancers: Map<string, Map<string, VirtualService>>;
  nextMark: number;
  /** Address of `ingress_sbox` on docker_gwbridge; empty until there is one. */
  ingressGateway: string;
  nextPort: number;
}

/** The first firewall mark. `moby: daemon/libnetwork/service.go fwMarkCtr` */
const FIRST_MARK = 256;
/** The first ephemeral port of Linux. */
export const FIRST_EPHEMERAL_PORT = 32_768;

export function initialNodeNetwork(): NodeNetworkState {
  return {
    db: initialNetworkDb(),
    keys: [],
    dataPathPort: VXLAN_PORT,
    offered: new Map(),
    present: new Map(),
    needs: new Map(),
    sandboxes: new Map(),
    balancers: new Map(),
    nextMark: FIRST_MARK,
    ingressGateway: '',
    nextPort: FIRST_EPHEMERAL_PORT,
  };
}
