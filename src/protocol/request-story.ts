/**
 * The data for following one request through the cluster as an animation (its story): the exchanges that it led to, and
 * the steps in which they are shown.
 */
import type { CodeLine } from './code-lines.ts';
import type { HopEnd, RequestHop } from './connection-view.ts';
import type { Micros, ObjectRef } from './events.ts';
import type { CallFailure, TlsHello } from './network-call.ts';
import type { Encapsulation, FlowView, Hop, PacketHeader } from './network-view.ts';

/** Identifies the first request on a connection (`flow`) from `sentAt` on. A DNS lookup alone has `LOOKUP_FLOW`. */
export interface RequestRef {
  readonly flow: number;
  readonly sentAt: Micros;
  /** It was typed in paused time, in this host's terminal, and so ran on a copy of that moment. */
  readonly copyOf?: string;
}

export const LOOKUP_FLOW = 0;

/** This many requests in a row count as a loop. Two may be a redirect, or a page and its script. */
export const LOOP_FROM = 3;
/** Requests with a longer pause between them are no loop. */
export const LOOP_GAP: Micros = 2_500_000;

/** The caption offers the user's latest request for this long. */
export const TYPED_REQUEST_TIME: Micros = 45_000_000;

/** Both sides of a TLS handshake. A server that speaks no TLS sends no certificate. */
export interface Handshake {
  readonly hello: TlsHello;
  readonly certificate: string | undefined;
}

/** The user's latest request or lookup that has ended. */
export interface TypedRequest {
  readonly ref: RequestRef;
  readonly endedAt: Micros;
  readonly flow: FlowView;
  /** The name of the container that sent it. */
  readonly caller: string | null;
  /** The HTTP status, else 0. */
  readonly status: number;
  /** It was an HTTP request, and the server's answer was not HTTP. */
  readonly isNotHttp?: true;
  readonly handshake?: Handshake;
  /** If a proxy passed on the answer: each container on the way, from that proxy to the one that answered. */
  readonly relay?: readonly HopEnd[];
  /** It used an open connection, whose task a load balancer had picked for an earlier request. */
  readonly skipsBalancer?: true;
  /** This request and similar ones just before it. `answers` counts by the answering container, even behind a proxy. */
  readonly run: {
    readonly since: Micros;
    readonly count: number;
    readonly failed: number;
    readonly lastFailed?: RequestRef;
    /** So many after the first have `skipsBalancer`. Absent: none. */
    readonly reused?: number;
    readonly answers: readonly (readonly [name: string, count: number, machine: string])[];
    /** So many of the answers came through these proxies. Absent: none. */
    readonly relayed?: { readonly count: number; readonly proxies: readonly HopEnd[] };
  };
}

/** Returns true if the caption counts the answers of the request's loop, and does not describe the request itself. */
export const isSummedUp = ({ run, flow, isNotHttp }: TypedRequest): boolean =>
  run.count >= LOOP_FROM && run.answers.length > 0 && !isNotHttp && flow.target.protocol !== 'icmp';

/** A task or a standalone container. */
export interface Party {
  readonly is: 'container';
  readonly ref: ObjectRef;
  /** Without ids, as in `web.1`. */
  readonly name: string;
  readonly machine: string;
  /** Ids. A task that is gone may have neither. */
  readonly container: string | null;
  readonly service: string | null;
}

/** A point on a packet's path. */
export type Place =
  | Party
  /** `client` is a browser outside the cluster. */
  | { readonly is: 'client' | 'internet' }
  /** `node` is the host itself, such as its shell. `balancer` is its load balancer on the step's network. */
  | { readonly is: 'node' | 'balancer'; readonly machine: string }
  | { readonly is: 'port'; readonly machine: string; readonly port: number };

/** A point in time. Several things can happen in one microsecond, so `order` counts them. */
export interface Instant {
  readonly at: Micros;
  readonly order: number;
}

/** One request and its response. */
export interface Exchange {
  readonly kind: RequestHop['kind'] | 'lookup';
  /** The index of the exchange whose message led to this one. */
  readonly cause: number | null;
  /** The side that opened the connection. */
  readonly caller: Place;
  readonly server: Party | null;
  /** The start of what was asked, such as `GET /` or `RPUSH votes ...`. */
  readonly request: string;
  /** With the hops of this exchange alone. Of a connection that was open before, there may be only those on wires. */
  readonly flow: Omit<FlowView, 'hops'> & { readonly hops: readonly (Hop & Instant)[] };
  /** Set if the connection was open before: its addresses as the caller and the server see them, and its network. */
  readonly reused: {
    readonly sent: PacketHeader;
    readonly received: PacketHeader;
    readonly network: string | null;
  } | null;
  /** The line of the caller's own code that has made it. The server's lines are in `flow`. */
  readonly calledFrom?: CodeLine;
  /** If a proxy has passed the request on: the part of its configuration that chose the target. */
  readonly rule?: string;
  readonly handshake?: Handshake;
  /** It has the meaning of `TypedRequest.isNotHttp`. */
  readonly isNotHttp?: true;
  /** It has the meaning of `TypedRequest.relay`. */
  readonly relay?: readonly HopEnd[];
  readonly began: Instant;
  /** When the server's program got the question. */
  readonly delivered: Instant | null;
  /** Its time in the server's queue and on the CPU, if it has a cost. Unless `isDone`, the caller gave up meanwhile. */
  readonly cpu?: { readonly waited: Micros; readonly computed: Micros; readonly isDone: boolean };
  /** Null if it is unanswered so far. Without a `failure`, it was answered. */
  readonly ended:
    | (Instant & { readonly failure: CallFailure | null; readonly status: number; readonly answer: string })
    | null;
}

/**
 * - `enter`: from the caller to a node's port.
 * - `lookup`: a name becomes an address. The packet stays with the caller.
 * - `balance`: to the load balancer, which picks the `receiver`.
 * - `send`: the rest of the way to the receiver, which for a later call is all of it.
 * - `reply`, `handover`, `poll`: from the server back to the caller. See `RequestHop.kind`.
 * - `drop`: the exchange, or one attempt at it, fails.
 * - `recap`: the last step, which has no packet.
 */
export type StepKind = 'enter' | 'lookup' | 'balance' | 'send' | 'reply' | 'handover' | 'poll' | 'drop' | 'recap';

/** One step of the animation. Its `Instant` is the time at which it ends. */
export interface RequestStep extends Instant {
  readonly kind: StepKind;
  /** An index into the story's exchanges. */
  readonly exchange: number;
  /** The two ends of the packet's whole way. The receiver is null while none has been chosen. */
  readonly sender: Place;
  readonly receiver: Place | null;
  /** The part of that way which this step covers. With one place, the packet stands still. */
  readonly way: readonly [Place, ...Place[]];
  /** The packet is dropped between the last two places. Any other `drop` happens at the last. */
  readonly isLost: boolean;
  /** The name of the Docker network that it uses. Null on the nodes' own network. */
  readonly network: string | null;
  /** Set if it crosses between these nodes by VXLAN. */
  readonly tunnel: (Encapsulation & { readonly from: string; readonly to: string }) | null;
  /** The first step with a tunnel explains it. */
  readonly explainsTunnel: boolean;
  /** The packet's addresses. A lookup has none. */
  readonly addresses: { readonly before: PacketHeader; readonly after: PacketHeader } | null;
  readonly hops: readonly Hop[];
  /** Its place on the story's own clock, which counts milliseconds on screen. */
  readonly startMs: number;
  readonly endMs: number;
}

export interface RequestStory {
  readonly ref: RequestRef;
  /** The first is the request itself. */
  readonly exchanges: readonly Exchange[];
  /** In the order in which they happened. */
  readonly steps: readonly RequestStep[];
  /** The request led to more exchanges than are shown. */
  readonly isCut: boolean;
}

/** A followed request and the place in its story, as a link holds them. */
export interface FollowedPlace {
  readonly request: RequestRef;
  readonly ms: number;
  /** For a request on a copy of the shared moment: the copy's recorded inputs, and the time that it reached. */
  readonly copy?: { readonly inputs: readonly unknown[]; readonly end: Micros };
}

export const stepIndexAt = ({ steps }: RequestStory, ms: number): number =>
  Math.max(
    0,
    steps.findLastIndex(({ startMs }) => startMs <= ms),
  );

export const lengthMs = ({ steps }: RequestStory): number => steps.at(-1)!.endMs;

/** Returns the time of the animation at which Previous and Next pause: halfway along the step's path. */
export const stopOf = ({ kind, startMs, endMs }: RequestStep): number =>
  kind === 'recap' ? endMs : (startMs + endMs) / 2;

/** Returns the animation's speed, which follows the chosen speed only as far as it stays readable. */
export const storyRate = (speed: number): number => Math.min(2, Math.max(0.25, speed));
