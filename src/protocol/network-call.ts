/**
 * Calls into the simulated network from outside the engine, by a process in a host's shell (`curl`, `ping`) or by the
 * browser window. A call is one connection with its request and response, one ping, or one DNS lookup. It is recorded
 * as a timed input, like a request to a daemon. Times are fractional milliseconds of virtual time.
 */

import type { ApiReply } from './api.ts';
import type { CommandFact } from './command-report.ts';
import type { Firewall } from './firewall.ts';
import type { RushHour } from './rush-hour.ts';
import type { WebRoute } from './web-route.ts';

/** Re-exported for the network clients, which report these too. */
export type { CommandFact };

/** The first message on a connection. With `text`, `body` holds the message of a protocol other than HTTP. */
export interface CallRequest {
  protocol: 'http' | 'text';
  method: string;
  /** With its query. */
  path: string;
  /** The `Host` header. */
  host: string;
  headers: Record<string, string>;
  body: string;
  /** Set if the client speaks TLS. */
  tls?: TlsHello;
  /** The connection is held only for further requests, so an HTTP proxy routes each of them. */
  keepAlive?: true;
}

/**
 * The client's side of a TLS handshake. Simplified: the handshake and the request are one exchange, so the client says
 * what it trusts, and a server whose certificate will be rejected sends only that.
 */
export interface TlsHello {
  serverName: string;
  /** The trusted certificates as PEM. Null if the client accepts any. */
  trusted: string | null;
  /** The client's clock, in milliseconds since the Unix epoch. */
  nowMs: number;
}

/** The header of a ping's request that gives its number of data bytes, unless that is the usual 56. */
export const PING_SIZE_HEADER = 'size';

export interface CallTarget {
  /** A name or an address. */
  host: string;
  /** 0 with icmp. */
  port: number;
  protocol: 'tcp' | 'udp' | 'icmp';
}

/** A process opens a connection and sends a request, or looks up a name. */
export type NetworkCall =
  | {
      kind: 'connect';
      target: CallTarget;
      request: CallRequest;
      /** The timeout of the whole exchange. */
      timeoutMs: number;
      /** Keeps the connection open after the response. Later data from the server arrives as `pushed`. */
      hold?: boolean;
      /** A held connection ends after this idle time, or after its server's own limit. Absent: never. */
      idleMs?: number;
      /** The id of a held connection, which this call takes over if it is still open. */
      continues?: number;
      /** Tries only the first address of a name. By default, the next is tried if one is unreachable. */
      firstAddressOnly?: boolean;
    }
  | { kind: 'look-up'; name: string };

/** A connection with its request. */
export type ConnectCall = Extract<NetworkCall, { kind: 'connect' }>;

/** The settings of a load generator outside the cluster. It sends GET requests at a fixed rate, to targets in turn. */
export interface LoadOrder {
  targets: readonly { host: string; port: number }[];
  path: string;
  /** 1 to 1000. */
  perSecond: number;
  /** A request counts as failed after this long. */
  timeoutMs: number;
  /**
   * Marks the cluster's background clients. They ignore `targets` and follow the nodes and published ports. There is at
   * most one such load: a new one replaces it.
   */
  ambient?: true;
  /** Turns the background clients into visitors, who use the application as people do, or back. Absent: no change. */
  visitors?: boolean;
  /**
   * Keeps the background clients to web ports and to these routes. Absent: they stay as they were, and at first call
   * every TCP port.
   */
  web?: readonly WebRoute[];
  rushHour?: RushHour;
  /** The targets follow the nodes that are on and serve this published port, as behind a load balancer. */
  follows?: number;
  /** The `Host` header. Absent: the first target's name. */
  host?: string;
  /** Speaks TLS, and accepts any certificate. */
  tls?: true;
}

/** Requests per second that a scenario opens with. */
export const DEFAULT_CLIENT_RATE = 2;

/** Covers the SYN retransmission after 7 s, by which gossip has usually taken a dead task out of the load balancers. */
export const CLIENT_TIMEOUT_MS = 10_000;

/** Returns the settings for the background clients, which the code calls the ambient load. */
export function ambientOrder(perSecond: number, timeoutMs = CLIENT_TIMEOUT_MS, visitors?: boolean): LoadOrder {
  return { targets: [], path: '/', perSecond, timeoutMs, ambient: true, ...(visitors !== undefined && { visitors }) };
}

/** Where a call comes from: a machine's shell, a process in one of its containers (by id), or a browser outside. */
export type CallOrigin = { machine: string; container?: string } | 'outside';

export interface CallAnswer {
  /** 0 for text. */
  status: number;
  headers: Record<string, string>;
  body: string;
  /** The server's certificate chain as PEM, if it speaks TLS. */
  certificate?: string;
  /** Set if the simulator has faked this answer, so that the real server's would differ. */
  fact?: CommandFact;
}

export interface CallEnd {
  address: string;
  port: number;
}

export type CallFailure =
  | 'name not found'
  | 'connection refused'
  | 'timed out'
  | 'host unreachable'
  | 'network unreachable'
  | 'connection reset';

export type CallTries = readonly { readonly address: string; readonly reason: CallFailure; readonly tookMs: number }[];

/** The fields that every result of an exchange has. */
interface CallOutcome {
  /** The id of the flow, for looking up its path. */
  flow: number;
  /** How long the handshake took, if it was completed. */
  connectMs?: number;
  tookMs: number;
  /** Addresses of the name that were tried first and failed. */
  tried?: CallTries;
}

export interface AnsweredCall extends CallOutcome {
  ok: true;
  response: CallAnswer;
  remote: CallEnd;
  local: CallEnd;
  /** The container that answered. It is for display: a real client could not know it. */
  servedBy: { machine: string; container: string } | null;
  /** That container, or one that it called, spent CPU time on the request. This too is only for display. */
  hadCost?: true;
}

export interface FailedCall extends CallOutcome {
  ok: false;
  reason: CallFailure;
  remote: CallEnd | null;
  /** True if the connection was established but no response came. */
  connected: boolean;
}

/** How an exchange ended. */
export type CallResult = AnsweredCall | FailedCall;

/** A resolver's answer. */
export type LookUpResult =
  | {
      ok: true;
      name: string;
      addresses: readonly string[];
      /** Reverse look-ups: the name. */
      pointer: string | null;
    }
  | { ok: false; name: string; reason: 'name not found' | 'no answer' | 'server failure' };

/** A reply to the call with this id. */
export type NetworkReply =
  | { type: 'answered'; id: number; result: CallResult }
  | { type: 'looked-up'; id: number; result: LookUpResult }
  /** Data has arrived on a held connection. */
  | { type: 'pushed'; id: number; body: string }
  /** A held connection has ended. */
  | { type: 'closed'; id: number };

/** Any reply to a program outside the engine. */
export type WorldReply = ApiReply | NetworkReply;

export interface ClientConnection {
  result: Promise<CallResult>;
  closed: Promise<void>;
  close(): void;
  /** Sends a further request on a held connection. The returned object replaces this one. */
  send?(request: CallRequest): ClientConnection;
}

/** A shell program's access to its host's network. */
export interface NetworkClient {
  /**
   * Opens a connection. If it is held, `onPushed` receives the data after the response, and `closed` resolves when it
   * ends. `close` aborts it (Ctrl-C).
   */
  connect(call: Extract<NetworkCall, { kind: 'connect' }>, onPushed?: (body: string) => void): ClientConnection;
  lookUp(name: string): Promise<LookUpResult>;
  /** Returns the host's own network configuration, without sending a packet. */
  facts(): HostNetworkInfo;
}

/** A network interface, as `ip addr` shows it. */
export interface InterfaceInfo {
  name: string;
  /** With mask length; empty: none. */
  address: string;
  mac: string;
  mtu: number;
  /** The gateway, if the default route uses this interface. */
  gateway: string | null;
  /** Further addresses, with mask length. */
  extraAddresses?: readonly string[];
  /** Set for a Docker bridge. `icc` lets its containers talk to each other. */
  bridge?: { internal: boolean; icc: boolean };
}

/** A port that a host forwards: to the ingress sandbox for the routing mesh, or to a container. */
export interface PortForward {
  mode: 'ingress' | 'host';
  protocol: string;
  /** The host's address; `0.0.0.0` means all. */
  address: string;
  port: number;
  to: CallEnd;
}

/** A network namespace that Docker has created, by its file name in `/var/run/docker/netns`. */
export interface NetworkNamespace {
  name: string;
  /** Null for an overlay's own namespace, whose bridge and VXLAN device are not modelled as interfaces. */
  interfaces: readonly InterfaceInfo[] | null;
  /** Its IPVS table. `connections` counts all that were ever scheduled. */
  services: readonly {
    mark: number;
    destinations: readonly { address: string; weight: number; connections: number }[];
  }[];
}

/** The network configuration of a host or container. */
export interface HostNetworkInfo {
  interfaces: readonly InterfaceInfo[];
  nameserver: string;
  /** Ports on which something listens; `process` as `ss -p` names it. */
  listening: readonly { protocol: 'tcp' | 'udp'; address: string; port: number; process: string; isIpv4Only?: true }[];
  /** Oldest first. Absent in a container, and on a host whose daemon is down. */
  forwards?: readonly PortForward[];
  /** Absent in a container, and until a rule is typed. */
  firewall?: Firewall;
  /** Present where `forwards` is. */
  namespaces?: readonly NetworkNamespace[];
}
