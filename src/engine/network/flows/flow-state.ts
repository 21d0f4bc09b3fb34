/**
 * The packet engine's state (see `fabric.ts`), as plain data. A `Flow` is one connection, datagram or ping, and a
 * `Transit` is one of its packets in flight. The first packet is routed along a `Path` and records the `Leg`s that
 * later packets follow. A `room` is a stage within a machine, such as IPVS.
 */

import type { CodeLine, RequestLines } from '../../../protocol/code-lines.ts';
import type { ContainerRefusal, HopEnd } from '../../../protocol/connection-view.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import type { HopRule } from '../../../protocol/hop-rules.ts';
import type { RefusedLogin } from '../../../protocol/mismatch.ts';
import type { CallEnd } from '../../../protocol/network-call.ts';
import type {
  AmbientRequests,
  Encapsulation,
  FailedRequest,
  FlowOrigin,
  FlowView,
  FormerAddress,
  Hop,
  LoadFailure,
  PacketStage,
} from '../../../protocol/network-view.ts';
import { NO_REQUESTS } from '../../../protocol/request-history.ts';
import type { ServerGone } from '../../../protocol/sockets.ts';
import type {
  AppRequest,
  AppResponse,
  FailedAttempt,
  FlowFailureReason,
  FlowTarget,
  PacketDrop,
  Transport,
} from '../../runtime/sockets.ts';
import type { VisitorState } from '../../visitors/visitor-state.ts';
import type { Choice } from '../balancer.ts';
import type { LoadRequest, ReplyTo } from '../fabric-api.ts';
import type { Destination } from '../node-state.ts';
import type { ConnectionRecord, FlowEnds } from './connection-log.ts';
import type { ProgramWatchState } from './program-watch.ts';
import type { RecentRequests } from './recent-requests.ts';
import type { RequestHistoryState } from './request-history.ts';
import { initialTally, type RequestTally } from './request-tally.ts';
import type { FlowTracing, RequestTrace } from './request-traces.ts';
import type { SocketRecord } from './socket-log.ts';
import type { StreamState } from './streams.ts';
import type { TypedRequests } from './typed-requests.ts';

/** A packet's current addresses and ports. */
export interface Packet {
  readonly protocol: Transport;
  readonly src: string;
  readonly srcPort: number;
  readonly dst: string;
  readonly dstPort: number;
}

/** A link that a packet crosses: between machines, to or from the outside, or through a tunnel. */
export interface Wire {
  /** An empty `from` or `to` means an external client or the internet. */
  readonly from: string;
  readonly to: string;
  readonly port: number;
  readonly protocol: 'tcp' | 'udp';
  readonly encapsulation: Encapsulation | null;
}

/** One hop of an established route (conntrack). Requests pass the legs in order, responses in reverse. */
export interface Leg {
  readonly machine: string;
  readonly room: PacketStage;
  readonly rule: HopRule;
  /** The rule that applies to responses here. Null if the hop is not worth recording on the way back. */
  readonly back: HopRule | null;
  readonly before: Packet;
  readonly after: Packet;
  readonly network: string | null;
  readonly wire: Wire | null;
}

/** The position and next stage of a packet that is being routed. */
export interface Path {
  stage: Stage;
  machine: string;
  packet: Packet;
  /** Overlay or bridge that it is on. */
  network: string | null;
  /** Virtual service that balances it. */
  service: string | null;
  /** True if it came through the routing mesh, so that the task redirects the port. */
  mesh: boolean;
  /** Container that it has reached. */
  container: string | null;
}

export type Stage =
  | 'resolve'
  | 'leave'
  | 'gateway'
  | 'send-plain'
  | 'internet'
  | 'eth0'
  | 'nat'
  | 'published-bridge'
  | 'ingress-sandbox'
  | 'balancer'
  | 'mark'
  | 'ipvs'
  | 'snat'
  | 'bridge'
  | 'encapsulate'
  | 'send-tunnel'
  | 'decapsulate'
  | 'task'
  | 'app';

/** The content of a packet. */
export type PacketContent =
  | { readonly kind: 'question'; readonly payload: AppRequest }
  | { readonly kind: 'answer'; readonly response: AppResponse }
  | { readonly kind: 'refusal'; readonly reason: FlowFailureReason }
  | { readonly kind: 'push'; readonly body: string }
  | { readonly kind: 'close' };

/** A packet in flight. A flow's first packet has a `path` and records the legs, which later packets follow. */
export interface Transit {
  id: number;
  flow: number;
  way: 'out' | 'back';
  path: Path | null;
  /** Index of the current leg. */
  at: number;
  content: PacketContent;
  cause: EventId;
  /** Number of failed transmissions on the current wire, or for a SYN on its whole way. */
  attempts: number;
  /** ID of the message that last carried it over a wire. Null before the first. */
  message: number | null;
  /** Its place in a stream. */
  sequence?: number;
  /** When it is next sent again, once it has been lost. Only `readSockets` reads it. */
  resendAt?: Micros;
}

/** One TCP connection, datagram or ping, with its current request. */
export interface Flow {
  readonly id: number;
  readonly origin: FlowOrigin;
  readonly target: FlowTarget;
  /** Method and path of its current request; empty if it is not HTTP. */
  title: string;
  /** The client's side of the TLS handshake, if it uses TLS. */
  readonly hello: AppRequest['tls'];
  /** The connection stays open after an answer. */
  readonly hold: boolean;
  /** Null unless it carries bytes. */
  readonly stream: StreamState | null;
  /** A connection that is kept open (`hold`) ends after this much idle time. */
  readonly idleLimit: Micros | undefined;
  /** It emits an event for each hop. */
  readonly traced: boolean;
  /** The user has sent it, and not a server on their behalf. */
  readonly isOwn: boolean;
  /** Its hops are kept, because it is traced or tapped, or is a load generator's sample. */
  recorded: boolean;
  /** The traced flow that was being handled when this one was opened. Null if that one was not traced. */
  readonly within: number | null;
  /** Set only by proxies: in browser → proxy → web, the second flow `relays` the first. */
  readonly relays: number | null;
  /** The part of that proxy's configuration which chose the target. */
  readonly rule: string | undefined;
  /**
   * In browser → web → db, the second flow `serves` the first. Unlike `within`, it covers untraced flows, and is set
   * again for each request on the connection.
   */
  serves: number | null;
  /** Its server, or one that it called, has spent CPU time on the current request. */
  hadCost: boolean;
  /** If its server is a proxy: the answer that it got for the current request, and the containers through which that came. */
  upstream: { readonly status: number; readonly behind: readonly HopEnd[] } | null;
  /** The ID of the load generator that has opened it. */
  readonly load: number | null;
  /** Who is told the result. */
  reply: ReplyTo | null;
  state: FlowView['state'];
  /** When the current request was sent. */
  askedAt: Micros;
  readonly openedAt: Micros;
  /** How long the handshake took. Null until it is complete. */
  connectedAfter: Micros | null;
  /** The container that has answered last; empty for any other server. Null before the first answer. */
  answeredBy: string | null;
  /** When the last answer arrived. Infinite before the first. */
  answeredAt: Micros;
  /** The last status of 500 or more on this connection. */
  serverError: number | null;
  /** A visitor did not get the expected page, although the status is below 500. */
  isBadAnswer: boolean;
  /** Where the server's own code is with the current request. */
  lines: RequestLines | null;
  /** The line of the client's own code that makes its calls. */
  calledFrom: CodeLine | null;
  /** The container whose queue it last found full. */
  turnedAwayBy?: { machine: string; container: string };
  readonly timeout: Micros;
  /** The scheduled timeout of its request, or of its idle time. */
  timer: number;
  remote: CallEnd | null;
  local: CallEnd | null;
  /** The fallback state for a name with several addresses. Null for other flows. */
  choice: {
    readonly question: AppRequest;
    left: readonly string[];
    /** When the current attempt began. */
    since: Micros;
    tried: FailedAttempt[];
  } | null;
  /** The client tries only the first address of a name. */
  readonly firstAddressOnly: boolean;
  legs: Leg[];
  /** The connection's entry in IPVS, if a load balancer chose its server. `service` is a name. */
  ipvs: { readonly choice: Choice; readonly service: string; lastPacketAt: Micros } | null;
  /** The backend that IPVS chose. It is cleared when a failure is counted against it, so that a connection counts once. */
  backend?: Choice | null;
  /** The container that accepted the connection, and the peer address it sees. */
  server: { machine: string; container: string; task: string | null; port: number; peer: CallEnd } | null;
  /** Like `server`, but it stays when that has gone. Only observers read these three. */
  acceptedBy: Flow['server'];
  serverGone?: ServerGone;
  /** The current request, if it is traced and the user's own program has it. */
  request?: AppRequest;
  /** The destinations that IPVS chose from. Only the history of requests reads them. */
  destinations: readonly Destination[] | null;
  hops: Hop[];
  /** The number of hops so far, by which they are numbered. */
  steps: number;
  dropped: PacketDrop | null;
  /** Only the connection log reads it. */
  refusal?: ContainerRefusal;
  /** Its latest event in the trace. */
  event: EventId;
  /** Null for flows that the connection log leaves out. */
  readonly ends: FlowEnds | null;
  readonly tracing: FlowTracing;
}

/** A load generator and its counts. */
export interface Load {
  readonly id: number;
  /** It is replaced whenever the targets of the background (`ambient`) clients change. */
  request: LoadRequest;
  running: boolean;
  cause: EventId;
  /** Counts upwards to take the targets in turn. */
  next: number;
  sent: number;
  answered: number;
  /** The answers with a status from 400 to 499. Absent: none. */
  clientErrors?: number;
  /** The answers that took `SLOW_ANSWER` or longer. Absent: none. */
  slow?: number;
  failed: number;
  inFlight: number;
  byContainer: Record<string, number>;
  byFailure: Record<string, number>;
  failedBetween?: { from: Micros; to: Micros };
  /** By drop location and reason. */
  failures: Map<string, LoadFailure>;
  /** The counts of the current second. `last` has those of the one before. */
  second: { at: number; sent: number; answered: number; failed: number };
  last: { sent: number; answered: number; failed: number };
  /** Ring buffer of the latest response times. */
  latencies: number[];
  /** When the last sampled request was sent, and the index of its target. Null before the first. */
  sampled: { at: Micros; target: number } | null;
}

export interface FabricState {
  flows: Map<number, Flow>;
  transits: Map<number, Transit>;
  nextFlow: number;
  nextTransit: number;
  /** Traced flows that ended last, newest last. */
  recent: FlowView[];
  /** The sampled load generator request that ended last. */
  sample: FlowView | null;
  failedSample: FlowView | null;
  loads: Map<number, Load>;
  nextLoad: number;
  visitors: VisitorState;
  ambientTotals: Omit<AmbientRequests, 'waiting'>;
  /** The next source port for a client outside the cluster. */
  outsidePort: number;
  connections: Map<string, ConnectionRecord>;
  /** By their keys, oldest first. */
  formerAddresses: Map<string, FormerAddress>;
  /** Oldest first. */
  traces: RequestTrace[];
  requests: RecentRequests;
  /** The user's last failed request, until one succeeds. `failedCall` is the last that a program sent. */
  failedRequest?: FailedRequest | undefined;
  failedCall?: FailedRequest | undefined;
  refusedLogins?: readonly RefusedLogin[] | undefined;
  /** By the container's id. */
  sockets: Map<string, SocketRecord>;
  programs: ProgramWatchState;
  typed: TypedRequests;
  tally: RequestTally;
  history: RequestHistoryState;
}

export function initialFabric(): FabricState {
  return {
    flows: new Map(),
    transits: new Map(),
    nextFlow: 1,
    nextTransit: 1,
    recent: [],
    sample: null,
    failedSample: null,
    loads: new Map(),
    nextLoad: 1,
    visitors: { plan: [], memory: null },
    ambientTotals: { answered: 0, clientErrors: 0, failed: 0, failedSentAt: [] },
    outsidePort: 40_000,
    connections: new Map(),
    formerAddresses: new Map(),
    traces: [],
    requests: { count: 0, list: [], samples: { typed: [], load: [], internal: [], troubled: [] } },
    sockets: new Map(),
    programs: { activity: new Map(), answers: [] },
    typed: { latest: null, lookup: null },
    tally: initialTally(),
    history: { ...NO_REQUESTS, groups: [] },
  };
}

/** Returns true if an earlier HTTP request has opened the connection of the current one. */
export const isReused = ({ askedAt, openedAt, title }: Flow): boolean => askedAt !== openedAt && title !== '';

/** `10.0.1.5:43210`; icmp has no ports. */
export function endText(protocol: Transport, address: string, port: number): string {
  return protocol === 'icmp' ? address : `${address}:${port}`;
}

/** Returns true if the flow's HTTP request got an answer in another protocol, as it does from a database. */
export const isNotHttp = ({ title }: Flow, status: number): boolean => title !== '' && status === 0;
