/**
 * The network's part of a snapshot: packets stage by stage, and what each node has learned by gossip (members,
 * networks, endpoints, load balancers). Rows are immutable and replaced when they change. `pointers` are kept apart
 * because they change with every request. A flow is one connection or ping, and a load is a request generator. The
 * `ambient` load is the cluster's background clients, which are called visitors when they use the app as people do.
 */

import type { RequestLines } from './code-lines.ts';
import type { ConnectionView, ContainerRefusal, HopEnd, RequestTraceView } from './connection-view.ts';
import type { EventId, Micros } from './events.ts';
import type { DropDetail, HopRule } from './hop-rules.ts';
import type { RefusedLogin } from './mismatch.ts';
import type { CallFailure, CallTarget } from './network-call.ts';
import type { RushHour } from './rush-hour.ts';
import type { ProgramReports } from './sockets.ts';
import type { WebRoute } from './web-route.ts';

/** Where a flow begins. */
export type FlowOrigin =
  /** A shell on the host, or a process in a container (`docker exec`, a program). `container` is the full id. */
  | { readonly kind: 'host'; readonly machine: string }
  | { readonly kind: 'container'; readonly machine: string; readonly container: string }
  /** A client outside the cluster (a browser): it reaches the machines by their addresses. */
  | { readonly kind: 'outside' };

/** A client's destination: a name or an address, and a port (0 with icmp). */
export type FlowGoal = Readonly<CallTarget>;

/** The stages of a host that a packet passes through. */
export type PacketStage =
  | 'client'
  | 'resolver'
  | 'eth0'
  | 'nat'
  | 'docker_gwbridge'
  | 'ingress_sbox'
  | 'lb'
  | 'mark'
  | 'ipvs'
  | 'snat'
  | 'bridge'
  | 'vxlan'
  | 'wire'
  | 'task'
  | 'app';

/** Why an exchange failed. */
export type FlowFailureReason = CallFailure;

/** Why a packet was dropped. */
export type DropReason =
  | 'name not found'
  | 'port not published'
  | 'no backend'
  | 'connection refused'
  | 'timed out'
  | 'not on this network'
  | 'no such address'
  | 'network not here'
  | 'not decrypted'
  | 'too large'
  | 'idle too long'
  | 'subnets overlap'
  | 'node unreachable'
  | 'port closed'
  | 'lost on the way'
  | 'does not answer'
  | 'overloaded'
  | 'connection reset';

/** Addresses of a packet: `10.0.1.5:43210`; without a port for icmp. */
export interface PacketHeader {
  readonly protocol: 'tcp' | 'udp' | 'icmp';
  readonly src: string;
  readonly dst: string;
}

/** The outer headers of a packet between two machines' VXLAN devices. */
export interface Encapsulation {
  readonly vni: number;
  readonly network: string;
  readonly outerSrc: string;
  readonly outerDst: string;
  readonly port: number;
  /** The MTU of the inner packet: 1450, or 1424 when encrypted. */
  readonly mtu: number;
  /** ESP (IP protocol 50) between the two machines: the SPI, and the tag of the key, its Lamport time. */
  readonly encrypted: { readonly spi: string; readonly key?: number } | null;
}

/** One destination of an IPVS service, as it was when the choice was made. */
export interface Candidate {
  readonly endpoint: string;
  readonly name: string;
  readonly address: string;
  readonly weight: number;
}

/** One hop: the payload of a `packet.hop` event, and a row of a flow's hop list. */
export interface Hop {
  readonly flow: number;
  readonly step: number;
  readonly at: Micros;
  readonly way: 'out' | 'back';
  readonly machine: string;
  readonly room: PacketStage;
  readonly ruleCode: HopRule;
  readonly before: PacketHeader;
  readonly after: PacketHeader;
  readonly network?: string;
  /** A resolver gives its answer. A load balancer gives its candidates and the endpoint that it chose. */
  readonly answer?: readonly string[];
  readonly candidates?: readonly Candidate[];
  readonly choice?: string;
  readonly mark?: number;
  readonly encapsulation?: Encapsulation;
  readonly container?: string;
  readonly task?: string;
  readonly result: 'passed' | 'delivered' | 'dropped';
  readonly reason?: DropReason;
  readonly detailCode?: DropDetail;
  readonly event: EventId;
}

/** A flow that is in flight or has recently ended. */
export interface FlowView {
  readonly id: number;
  readonly origin: FlowOrigin;
  readonly target: FlowGoal;
  /** The flow that the program was handling when it opened this one. */
  readonly within: number | null;
  readonly openedAt: Micros;
  /** Absent until it is done or has failed. */
  readonly endedAt?: Micros;
  readonly state: 'resolving' | 'out' | 'serving' | 'back' | 'held' | 'done' | 'failed';
  readonly hops: readonly Hop[];
  readonly outcome: string;
  /** The last HTTP status of 500 or more on this connection. */
  readonly serverError?: number;
  /** A visitor did not get the expected page, although the status is below 500. */
  readonly isBadAnswer?: true;
  /** Where the server's own code was with the latest request. */
  readonly lines?: RequestLines;
}

/** Where one finished request began, entered the cluster and ended. */
export interface RequestView {
  /** Counts up in the order in which requests end. */
  readonly id: number;
  /** `typed`: a command or the browser sent or caused it. `load`: a load generator. `internal`: a container itself. */
  readonly kind: 'typed' | 'load' | 'internal';
  /** It is `typed`, but a server sent it on the user's behalf. */
  readonly isCaused?: boolean;
  /** The user's client has sent it on the connection of an earlier request. */
  readonly isReused?: boolean;
  readonly origin: FlowOrigin;
  readonly target: FlowGoal;
  /** `GET /`; empty if it is not HTTP. */
  readonly title: string;
  /** The node whose address was dialled; null for a request from container to container. */
  readonly entry: string | null;
  /** False if it was lost on its way to `entry`. */
  readonly entered: boolean;
  /** Id of the overlay network by which it left a container. */
  readonly network: string | null;
  readonly server: { readonly machine: string; readonly container: string } | null;
  /** The node other than `entry` at which, or on the way to which, it was dropped. */
  readonly lostTowards: string | null;
  /** HTTP status of the answer, else 0. */
  readonly status: number;
  readonly failure: CallFailure | null;
  /** The container in whose queue it timed out, or whose queue was full. */
  readonly overloaded?: RequestView['server'];
  /** How long the answer took, if it was slow. */
  readonly slowAfter?: Micros;
  /** A visitor did not get the expected page, although the status is below 500. */
  readonly isBadAnswer?: true;
  readonly endedAt: Micros;
}

/** Where a traced request ended that got no answer, or an HTTP status of 400 or more. */
export interface FailedRequest {
  readonly event: EventId;
  readonly at: Micros;
  readonly origin: FlowOrigin;
  readonly target: FlowGoal;
  /** The container that sent it, with the names of its networks. */
  readonly caller: { readonly name: string; readonly networks: readonly string[] } | null;
  /** The error that the client saw, or the HTTP status. */
  readonly result: CallFailure | number;
  readonly drop: { readonly machine: string; readonly reason: DropReason; readonly detail: DropDetail | null } | null;
  readonly refusal: ContainerRefusal | null;
  /** The container that received it, and the last lines that it logged meanwhile. */
  readonly server: {
    readonly machine: string;
    readonly name: string;
    readonly log: readonly string[];
    readonly lines?: RequestLines;
  } | null;
  /** The innermost request that failed while the server handled this one. */
  readonly call: FailedRequest | null;
  /** If `server` is a proxy that passed on an answer: each container on the way, from it to the one that answered. */
  readonly relay?: readonly HopEnd[];
}

/** Counts of one load generator since it began, and of its last whole second. */
export interface LoadView {
  readonly id: number;
  readonly perSecond: number;
  /** A request counts as failed after this long. */
  readonly timeout: Micros;
  readonly targets: readonly FlowGoal[];
  /** Marks the background clients, whose targets follow the nodes and published ports. They are listed last. */
  readonly ambient?: true;
  readonly rushHour?: RushHour;
  /** See `LoadOrder.web`. */
  readonly web?: readonly WebRoute[];
  readonly running: boolean;
  readonly sent: number;
  readonly answered: number;
  /** Those of `answered` with a status from 400 to 499. Absent: none. */
  readonly clientErrors?: number;
  /** Those of `answered` that took `SLOW_ANSWER` or longer. Absent: none. */
  readonly slow?: number;
  readonly failed: number;
  readonly inFlight: number;
  /** Those of `inFlight` that have lost a packet, or are `SLOW_ANSWER` later than the median answer. Absent: none. */
  readonly waiting?: number;
  /** When those were sent: the first of each half second. */
  readonly waitingSentAt?: readonly Micros[];
  /** The totals across all changes of the rate. Only the background clients have them. */
  readonly overall?: AmbientRequests;
  /** Answers by container. */
  readonly byContainer: Readonly<Record<string, number>>;
  readonly byFailure: Readonly<Record<string, number>>;
  /** The same failures, by where the packet was dropped. */
  readonly failures: readonly LoadFailure[];
  /** When the first and the last of the failed requests were sent. Absent: none has failed. */
  readonly failedBetween?: { readonly from: Micros; readonly to: Micros };
  readonly lastSecond: { readonly sent: number; readonly answered: number; readonly failed: number };
  /** The latency of the last answers, in microseconds. */
  readonly latency: { readonly median: Micros; readonly p95: Micros; readonly most: Micros };
}

/** The background clients' requests across all changes of rate. The lists are bounded, and end with the newest. */
export interface AmbientRequests {
  readonly answered: number;
  /** Those of `answered` with a status from 400 to 499. */
  readonly clientErrors: number;
  readonly failed: number;
  /** When the requests that failed last were sent. */
  readonly failedSentAt: readonly Micros[];
  readonly waiting: readonly { readonly sentAt: Micros; readonly host: string }[];
}

/**
 * The number of a load's requests that failed at one place. `machine` and `room` are empty if no packet was dropped.
 */
export interface LoadFailure {
  readonly machine: string;
  readonly room: PacketStage | '';
  /** `server error`: the response had a status of 500 or more. `bad answer`: it was not what a visitor expected. */
  readonly reason: DropReason | FlowFailureReason | 'server error' | 'bad answer';
  readonly detailCode?: DropDetail;
  readonly count: number;
  readonly lastAt: Micros;
}

/** One machine's view of the gossip membership (SWIM). */
export interface GossipView {
  readonly machine: string;
  /** Its own name among the members: 12 hex digits. */
  readonly name: string;
  /**
   * The members that it does not consider alive. Live ones are left out, because a thousand machines would need a
   * million rows.
   */
  readonly doubts: readonly { readonly machine: string; readonly state: 'suspect' | 'failed' | 'left' }[];
}

/** An overlay network as it is on one machine. */
export interface OverlayView {
  /** `MACHINE/NETWORK` */
  readonly key: string;
  readonly machine: string;
  readonly network: string;
  readonly name: string;
  readonly vni: number;
  readonly subnet: string;
  readonly ingress: boolean;
  readonly internal: boolean;
  readonly encrypted: boolean;
  readonly mtu: number;
  /** The machine's load-balancer address on it. */
  readonly balancer: string;
}

export interface PublishedPort {
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly published: number;
  readonly target: number;
}

/** The network namespace of a running container. */
export interface EndpointView {
  /** Container id. */
  readonly container: string;
  readonly machine: string;
  readonly name: string;
  readonly task: string | null;
  readonly service: string | null;
  readonly interfaces: readonly {
    readonly device: string;
    readonly kind: 'overlay' | 'bridge' | 'gateway';
    readonly network: string;
    readonly networkName: string;
    readonly address: string;
  }[];
  readonly ports: readonly (PublishedPort & { readonly mode: 'ingress' | 'host' })[];
  /** Registered for names and load balancing: not (yet), yes, or being stopped (weight 0). */
  readonly binding: 'none' | 'enabled' | 'disabled';
}

/** A task's `name` has no ids, as in `web.1`. A `vip` has its service's name, and a `balancer` its node's. */
export type AddressOwner =
  | { readonly is: 'task'; readonly name: string; readonly node: string }
  | { readonly is: 'container' | 'vip' | 'node' | 'balancer'; readonly name: string };

/** Names the current owner of an address, and its previous one. */
export interface AddressOwners {
  readonly now: AddressOwner | null;
  readonly before: AddressOwner | null;
}

/** An address that a container has given up, or the VIP of that container's service. */
export interface FormerAddress {
  /** It is made by `addressKey`. */
  readonly key: string;
  readonly owner: AddressOwner;
  /** The id of the owner's service. */
  readonly service: string | null;
}

/** An address on a bridge means something only on its `machine`. One on an overlay network has none. */
export const addressKey = (address: string, machine: string | null): string =>
  machine === null ? address : `${machine}/${address}`;

/** An IPVS service on one machine. */
export interface BalancerView {
  /** `MACHINE/MARK` */
  readonly key: string;
  readonly machine: string;
  readonly mark: number;
  readonly network: string;
  readonly service: string;
  readonly name: string;
  readonly virtualIp: string;
  readonly ports: readonly PublishedPort[];
  /** In round-robin order. */
  readonly destinations: readonly (Candidate & { readonly task: string | null })[];
}

/** The position of a load balancer's round robin. */
export interface PointerView {
  readonly balancer: string;
  /** Endpoint chosen last. */
  readonly last: string | null;
  readonly connections: number;
  /** The connections to each of the balancer's `destinations`. Absent before the first, and with over 100 of those. */
  readonly sent?: readonly number[];
  /** Those of `sent` that failed or got a status of 500 or more. Absent: none. */
  readonly failed?: readonly number[];
}

/** The network's part of a snapshot. */
export interface NetworkView {
  readonly gossip: readonly GossipView[];
  readonly overlays: readonly OverlayView[];
  readonly endpoints: readonly EndpointView[];
  /** The last owners of the addresses that were given up most recently. */
  readonly formerAddresses: readonly FormerAddress[];
  readonly balancers: readonly BalancerView[];
  readonly pointers: readonly PointerView[];
  /** Watched flows in flight, then those that ended last. */
  readonly flows: readonly FlowView[];
  readonly loads: readonly LoadView[];
  /** A load generator's finished request with its hops, renewed every few seconds. It is not in `flows` or events. */
  readonly sample?: FlowView | undefined;
  /** The latest such request that failed or got a server error. */
  readonly failedSample?: FlowView | undefined;
  /** The user's latest request, if it failed. */
  readonly failedRequest?: FailedRequest | undefined;
  /** The clients whose latest login was refused. Absent: none. */
  readonly refusedLogins?: readonly RefusedLogin[] | undefined;
  /** Absent until one of the user's own programs has failed. */
  readonly programs?: ProgramReports | undefined;
  /** The last few finished requests of each kind, oldest first. Absent: none yet. */
  readonly requests?: readonly RequestView[];
  readonly connections: readonly ConnectionView[];
  /** The last few client requests, oldest first. */
  readonly traces: readonly RequestTraceView[];
}

export const NO_NETWORK: NetworkView = {
  gossip: [],
  overlays: [],
  endpoints: [],
  balancers: [],
  pointers: [],
  formerAddresses: [],
  flows: [],
  loads: [],
  connections: [],
  traces: [],
};
