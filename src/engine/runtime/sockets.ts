/**
 * The sockets of programs and their messages: HTTP-like requests and responses, or plain text for protocols such as
 * redis. Everything is plain data. Incoming messages go to the handlers of `Program`, with the token that the program
 * chose.
 */

import type { Bytes } from '../../lib/bytes.ts';
import type { CodeLine, RequestLines } from '../../protocol/code-lines.ts';
import type { EventId, Micros } from '../../protocol/events.ts';
import type { DropDetail } from '../../protocol/hop-rules.ts';
import type { LoginMismatch } from '../../protocol/mismatch.ts';
import type { CallAnswer, CallEnd, CallRequest } from '../../protocol/network-call.ts';
import type { DropReason, FlowFailureReason, FlowGoal, PacketStage } from '../../protocol/network-view.ts';

export type Transport = 'tcp' | 'udp' | 'icmp';

/**
 * A client's request. For protocols other than HTTP, `body` holds the whole message, and method, path and host are
 * empty.
 */
export interface AppRequest extends Readonly<CallRequest> {
  /** The listening program sees no request. The client tests the port, or makes a `guessed` call, which takes CPU time. */
  readonly connectOnly?: true | 'guessed';
  /** A container may be stopped if it fails, so no stand-in on its way makes a guessed call. Proxies pass this on. */
  readonly isCheck?: true;
  /** Set on a stream (`flows/streams.ts`), whose opening is `connectOnly`. `body` is then only a summary for display. */
  readonly bytes?: Bytes;
}

/** A server's response. Text protocols use status 0. Without `bytes`, it is the last that a stream carries. */
export type AppResponse = Readonly<CallAnswer> & { readonly bytes?: Bytes };

/** A connection target: a name or address, and a port (0 for ICMP). */
export type FlowTarget = FlowGoal;

export type { FlowFailureReason };

/** Where and why a packet was lost. A real client cannot know that; snapshots and explanations use it. */
export interface PacketDrop {
  readonly machine: string;
  readonly room: PacketStage;
  readonly reason: DropReason;
  readonly detailCode?: DropDetail;
}

export interface FailedAttempt {
  readonly address: string;
  readonly reason: FlowFailureReason;
  readonly took: Micros;
}

/** The fields that every result of an exchange has. */
interface FlowEnd {
  readonly flow: number;
  readonly took: Micros;
  /** How long the handshake took, if it was completed. */
  readonly connectedAfter?: Micros | null;
  readonly event: EventId;
  /** The name's addresses that were tried first and failed. */
  readonly tried?: readonly FailedAttempt[];
}

interface FlowSuccess extends FlowEnd {
  readonly ok: true;
  readonly response: AppResponse;
  /** The resolved address that the client connected to. */
  readonly remote: CallEnd;
  readonly local: CallEnd;
  /** Container that answered. */
  readonly servedBy: { readonly machine: string; readonly container: string; readonly task: string | null } | null;
  /** The server, or one that it called, spent CPU time on the request. */
  readonly hadCost?: true;
}

interface FlowFailure extends FlowEnd {
  readonly ok: false;
  readonly reason: FlowFailureReason;
  readonly remote: CallEnd | null;
  readonly dropped: PacketDrop | null;
}

/** The result of an exchange. */
export type FlowResult = FlowSuccess | FlowFailure;

/** An answer of the resolver. */
export type ResolveResult =
  | {
      readonly ok: true;
      readonly name: string;
      /** Shuffled on every query. Empty for a name that exists but has no such record. */
      readonly addresses: readonly string[];
      /**
       * The source of the answer: the hosts file, the embedded DNS server (with the network's name), or an external
       * server.
       */
      readonly source: 'hosts' | 'network' | 'outside';
      readonly network: string | null;
      /** Reverse look-ups: the name. */
      readonly pointer: string | null;
    }
  | { readonly ok: false; readonly name: string; readonly reason: 'name not found' | 'no answer' | 'server failure' };

/** A request that has reached a listening program. It answers with `respond(connection, ...)`, now or later. */
export interface IncomingRequest {
  readonly connection: number;
  readonly request: AppRequest;
  /** Port of the program that was reached. */
  readonly port: number;
  readonly protocol: Transport;
  /** The client's address as the program sees it, which is often the load balancer's. */
  readonly peer: { readonly address: string; readonly port: number };
  /** The client wants to keep the connection: `push` may follow `respond`. */
  readonly hold: boolean;
}

export interface ConnectOptions {
  /** The client's timeout for each request, and on a stream only for the opening. The default is one minute. */
  readonly timeout?: Micros;
  /** Keeps the connection, for `send` and for what the server pushes. */
  readonly hold?: boolean;
  /** Tries only the first address of a name. By default the next one is tried if one is unreachable. */
  readonly firstAddressOnly?: boolean;
  /** A proxy names the connection whose request it passes on. Only the captions depend on it. */
  readonly relays?: number | undefined;
  /** The part of that proxy's configuration which chose the target. */
  readonly rule?: string | undefined;
}

/** The details of a refused login. The values are only compared, and not kept. */
export interface LoginRefusal {
  readonly part: LoginMismatch['part'];
  /** The client's value. If it has sent only a hash, this tests a guess. */
  readonly given: string | ((guess: string) => boolean);
  /** The password that it wants. */
  readonly stored?: string | undefined;
  /** Its variable or option for that part. */
  readonly setting?: string | undefined;
  /** The file with its accounts, if that is older than the setting and disagrees with it. */
  readonly keptIn?: string | undefined;
}

/** TCP's keep-alive. What is absent comes from the container's `net.ipv4.tcp_keepalive_*`. */
export interface Probes {
  /** The silence before the first probe. */
  readonly idle?: Micros;
  readonly interval?: Micros;
  /** How many may be lost before the connection has timed out. */
  readonly count?: number;
}

/** The settings of a listening socket. */
export interface Binding {
  /** It answers only at these. Absent: at all. */
  readonly addresses?: readonly string[];
  /** It would refuse `::1`. */
  readonly isIpv4Only?: true;
  /** The streams that it accepts inherit this. */
  readonly keepAlive?: Probes;
}

/** The sockets that a program has: part of its context. */
export interface Sockets {
  /** Starts listening on a port. */
  listen(port: number, protocol?: 'tcp' | 'udp', binding?: Binding): void;
  /** Stops listening on a port. */
  unlisten(port: number, protocol?: 'tcp' | 'udp'): void;
  /** Answers a request. */
  respond(connection: number, response: AppResponse): void;
  /** Reports that a client's login was refused, or with null, accepted. Only the captions depend on it. */
  reportLogin?(connection: number, refusal: LoginRefusal | null): void;
  /** Reports where the user's code is with a client's request. It changes no event. */
  reportLines?(connection: number, lines: RequestLines): void;
  /** Reports which line makes the calls on a connection that the program has opened. It changes no event. */
  reportCaller?(connection: number, line: CodeLine | null): void;
  /** Pushes data on a held connection. The client receives it in `chunk`. */
  push(connection: number, body: string): void;
  /**
   * Sends bytes to the client of a stream. The first write after a request is its answer, which is shown as `summary`. The
   * client's next bytes wait for it, so a server that has nothing to say writes no bytes.
   */
  write(connection: number, bytes: Bytes, summary?: string): void;
  /** Tells the server of a stream that the client has no more to send. `closed` follows. */
  end(connection: number): void;
  /** Ends a connection, from either side. A container that is connected to itself acts as the client, unless it says so. */
  hangUp(connection: number, side?: 'server'): void;
  /** Turns the probes of this end of a stream on, or with null, off. */
  keepAlive?(connection: number, probes: Probes | null, side: 'client' | 'server'): void;
  /** Returns false once a connection has ended. `hungUp` does not report a client's timeout unless it was held. */
  isOpen?(connection: number): boolean;
  /** Opens a connection, sends a request and returns the connection. The result goes to `answer(token, result)`. */
  connect(token: string, target: FlowTarget, request: AppRequest, options?: ConnectOptions): number;
  /** Sends another request on a held connection, to the same task. */
  send(connection: number, token: string, request: AppRequest): void;
  /** Resolves a name. The result goes to `resolved(token, answer)`. `dnsOnly` skips the hosts file. */
  resolve(token: string, name: string, dnsOnly?: boolean): void;
}

/** A plain GET. */
export function httpGet(host: string, path = '/', headers: Readonly<Record<string, string>> = {}): AppRequest {
  return { protocol: 'http', method: 'GET', path, host, headers, body: '' };
}

/** One line of a text protocol. */
export function textRequest(body: string): AppRequest {
  return { protocol: 'text', method: '', path: '', host: '', headers: {}, body };
}

export function httpResponse(
  status: number,
  body: string,
  headers: Readonly<Record<string, string>> = { 'Content-Type': 'text/plain; charset=utf-8' },
): AppResponse {
  return { status, headers, body };
}

/** A response in a text protocol. */
export function textResponse(body: string): AppResponse {
  return { status: 0, headers: {}, body };
}
