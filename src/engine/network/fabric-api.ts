/**
 * The network's interface to the rest of the engine: opening flows, resolving names and observing packets.
 * A *flow* is one TCP connection with its request and response, one datagram, or one ping. Results go to the handler
 * registered for `reply.kind`, with the given token. Flows hold only data, so the simulation can be cloned at any time.
 */

import type { Micros } from '../../protocol/events.ts';
import type { FlowOrigin, FlowView, LoadView } from '../../protocol/network-view.ts';
import type { RushHour } from '../../protocol/rush-hour.ts';
import type { WebRoute } from '../../protocol/web-route.ts';
import type { AppRequest, FlowResult, FlowTarget, ResolveResult } from '../runtime/sockets.ts';

/** The recipient of a flow's result. */
export interface ReplyTo {
  /** The kind that the handler was registered under with `onReply`. */
  readonly kind: string;
  readonly machine: string;
  readonly token: string;
  /** Absent unless the recipient is in a container. */
  readonly container?: string;
}

export interface FlowRequest {
  readonly origin: FlowOrigin;
  /** `host` is a name or an address. From outside: a machine's name or address. */
  readonly target: FlowTarget;
  readonly payload: AppRequest;
  /** Limits the whole exchange, like `curl -m`. */
  readonly timeout: Micros;
  /** Keeps the connection open after the answer. */
  readonly hold?: boolean;
  /** A held connection ends when it has been idle for this long, or for as long as its server keeps it. Absent: never. */
  readonly idleLimit?: Micros | undefined;
  /** Tries only the first address of a name. By default the next one is tried if one is unreachable. */
  readonly firstAddressOnly?: boolean;
  /** Emits an event for each hop. An untraced flow takes the same route but is only counted. */
  readonly traced: boolean;
  /** The user has sent it, and not a server on their behalf. */
  readonly isOwn?: boolean;
  /** The client's flow whose request a proxy passes on with this one. */
  readonly relays?: number | undefined;
  /** The part of that proxy's configuration which chose the target. */
  readonly rule?: string | undefined;
  /** Records the hops of an untraced flow, without emitting events or changing its timing. */
  readonly sampled?: boolean;
  readonly reply: ReplyTo | null;
  /** The load generator that counts this flow. */
  readonly load?: number;
}

/** Receives a flow's response or failure, data pushed on a held connection, and its close. `container` is empty on a host. */
export interface ReplyHandler {
  done(machine: string, token: string, result: FlowResult, container: string): void;
  chunk?(machine: string, token: string, body: string, container: string): void;
  closed?(machine: string, token: string, container: string): void;
}

/** A load generator: sends requests at a fixed rate and counts them by the container that responded. */
export interface LoadRequest {
  readonly origin: FlowOrigin;
  /** Several targets are used in turn, like a client that knows all nodes. */
  readonly targets: readonly FlowTarget[];
  readonly payload: AppRequest;
  readonly perSecond: number;
  readonly rushHour?: RushHour;
  /** Limits the targets to web ports and to these routes. */
  readonly web?: readonly WebRoute[];
  readonly timeout: Micros;
  /** Marks the cluster's background clients, whose targets follow the nodes and published ports. */
  readonly ambient?: true;
  /** The targets follow the nodes that are on and serve this port. */
  readonly follows?: number;
}

/** The simulation's packet engine. */
export interface FabricApi {
  /** Registers the one handler for a kind of reply. Called while the cluster is constructed. */
  onReply(kind: string, handler: ReplyHandler): void;
  /** Opens a flow and returns its ID. The result goes to `reply`. */
  open(request: FlowRequest): number;
  /** Sends another request on a held flow. The response is reported under the new token. */
  send(flow: number, payload: AppRequest, token: string): void;
  /** Closes a flow from the client's side. */
  close(flow: number): void;
  /** Resolves a name at once and untraced, for nslookup and dig. A null `container` means the host itself. */
  resolve(machine: string, container: string | null, name: string, options?: { hosts?: boolean }): ResolveResult;
  startLoad(request: LoadRequest): number;
  stopLoad(load: number): void;
  loads(): readonly LoadView[];
  /** Flows in flight, then those that ended last (traced ones only). */
  flows(): readonly FlowView[];
}
