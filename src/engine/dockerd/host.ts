/**
 * The services that a machine provides to its daemon. Tests use a fake.
 * Asynchronous operations take a token and report back, possibly at once, through the daemon's `controlDone`,
 * `swarmDone`, `runtimeDone`, `logLine`, `logsEnd` or `timer`.
 */

import type { LocalNodeState } from '../../docker/engine-api.ts';
import type { ApiChunk, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import type { EngineSettings, ExtraAddress } from '../../protocol/faults.ts';
import type { Provisions } from '../../protocol/start.ts';
import type { Random } from '../kernel/random.ts';
import type { ControlRequest } from '../manager/controlapi/control-request.ts';
import type { LogOptions, LogSelector } from '../manager/messages.ts';
import type { Attachments } from '../network/attachments.ts';
import type { NetworkPeer, NetworkServiceInfo } from '../network/network-inspect.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { Availability, ClusterSpec, Network } from '../store/objects.ts';

export interface DockerdHost {
  /** Host name. */
  readonly machine: string;
  /** The machine's address, without a port. */
  readonly address: string;
  /** As `uname -m` prints it. */
  architecture(): string;
  /** The settings that the daemon was started with. Undefined for the defaults. */
  settings(): EngineSettings | undefined;
  readonly provisions: Provisions;
  readonly extraAddresses: readonly ExtraAddress[];
  /** Resolves a host name as the machine does. Returns null if it is unknown. */
  lookUp(name: string): string | null;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly now: Micros;
  /** Milliseconds since the Unix epoch at virtual time zero. */
  readonly epochMs: number;
  /** Returns the random stream for a purpose. */
  random(purpose: string): Random;

  /** Sends a response, or only its headers if it is streamed. */
  reply(id: number, response: ApiResponse): void;
  chunk(id: number, chunk: ApiChunk): void;
  end(id: number, error?: string): void;
  /** Records that a mutating request was rejected, with the status and message sent to the client. */
  refused(request: Pick<ApiRequest, 'method' | 'path'>, status: number, message: string): void;

  readonly swarm: SwarmStatus;
  /**
   * Sends a request to the leader's control API. The result comes through `controlDone`, or `context deadline exceeded`
   * does after 20 s.
   */
  control(token: string, request: ControlRequest): void;
  /** These four report through `swarmDone`. Only `swarmInit` has a value, the node's ID. */
  swarmInit(token: string, request: SwarmInit): void;
  swarmJoin(token: string, request: SwarmJoin): void;
  /** Leaves the swarm. The caller has made all checks. */
  swarmLeave(token: string, force: boolean): void;
  swarmUnlock(token: string, key: string): void;

  /** Containers, images and volumes of this host. Operations with a token are answered through `runtimeDone`. */
  readonly runtime: Runtime;
  /** Attaches standalone containers to swarm networks. Results come through `attached`. */
  readonly attachments: Pick<Attachments, 'attach' | 'leave'>;
  readonly logs: LogBroker;

  /** Calls the daemon's `timer(kind, data)`, unless it has stopped by then. */
  schedule(delay: Micros, kind: string, data: unknown): void;
}

/** The node's swarm status, as far as the daemon knows it locally. */
export interface SwarmStatus {
  readonly localState: LocalNodeState;
  /** Empty outside a swarm. */
  readonly nodeId: string;
  /** Address that this node advertises, without a port; empty outside a swarm. */
  readonly nodeAddress: string;
  /** A manager process runs here. */
  readonly isManager: boolean;
  /** The manager has joined the Raft group and serves the control API. */
  readonly controlAvailable: boolean;
  readonly error: string;
  /** Empty or absent unless the manager of a promoted node cannot start. */
  readonly promotionError?: string;
  /** Managers this node knows of; `address` is `ip:port`. */
  readonly remoteManagers: readonly { readonly nodeId: string; readonly address: string }[];
  /** The swarm networks present on this node: `ingress` and those of its tasks. */
  readonly networks: readonly Network[];
  /** Returns this node's load balancer address on a swarm network, with prefix length, or null. */
  attachment(networkId: string): string | null;
  /** Asks this manager's own copy of the store. */
  hasService?(name: string): boolean;
  /** Returns a network's peers, as known through gossip. */
  peers?(networkId: string): readonly NetworkPeer[];
  /** Sandboxes on docker_gwbridge with their addresses: `ingress-sbox`, and containers. */
  gateways?(): readonly { readonly container: string; readonly address: string }[];
  /** Returns a network's services, as known through gossip. */
  services?(networkId: string): readonly NetworkServiceInfo[];
}

/** A `swarm init` request with resolved addresses and a complete spec. */
export interface SwarmInit {
  /** `ip:port` */
  readonly listenAddress: string;
  /** `ip:port` */
  readonly advertiseAddress: string;
  readonly dataPathPort: number;
  readonly forceNewCluster: boolean;
  readonly spec: ClusterSpec;
  readonly availability: Availability;
  /** Empty means the built-in pool. */
  readonly defaultAddressPool: readonly string[];
  readonly subnetSize: number;
}

export interface SwarmJoin {
  readonly listenAddress: string;
  readonly advertiseAddress: string;
  /** `ip:port` of managers to ask. */
  readonly remoteAddresses: readonly string[];
  readonly token: string;
  readonly availability: Availability;
}

/** The result of an operation of the machine. A failure has Docker's status code and message. */
export type Outcome<T = unknown> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly status: number; readonly message: string };

/** Selects the log sources and the part of their logs. */
export type LogSelection = LogSelector & LogOptions;

/** Where a line of a swarm log comes from. */
export interface LogContext {
  readonly nodeId: string;
  readonly serviceId: string;
  readonly taskId: string;
}

/** Collects logs of tasks from their nodes. `swarmkit: manager/logbroker` */
export interface LogBroker {
  /** Lines arrive through `logLine(token, ...)`. Unless the selection follows, `logsEnd(token, error)` comes last. */
  subscribe(token: string, selection: LogSelection): void;
  unsubscribe(token: string): void;
}
