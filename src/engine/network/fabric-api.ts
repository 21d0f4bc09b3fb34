/**
 * The requests that the rest of the engine gives to the packet engine (`flows/fabric.ts`), and how results come back.
 * A *flow* is one TCP connection with its request and response, one datagram, or one ping. Results go to the handler
 * registered for `reply.kind`, with the given token. Flows hold only data, so the simulation can be cloned at any time.
 */

import type { Micros } from '../../protocol/events.ts';
import type { FlowOrigin } from '../../protocol/network-view.ts';
import type { RushHour } from '../../protocol/rush-hour.ts';
import type { WebRoute } from '../../protocol/web-route.ts';
import type { AppRequest, ConnectOptions, FlowResult, FlowTarget } from '../runtime/sockets.ts';

/** The recipient of a flow's result. */
export interface ReplyTo {
  /** The kind that the handler was registered under with `onReply`. */
  readonly kind: string;
  readonly machine: string;
  readonly token: string;
  /** Absent unless the recipient is in a container. */
  readonly container?: string;
}

export interface FlowRequest extends ConnectOptions {
  readonly origin: FlowOrigin;
  /** `host` is a name or an address. From outside: a machine's name or address. */
  readonly target: FlowTarget;
  readonly payload: AppRequest;
  /** Limits the whole exchange, like `curl -m`. */
  readonly timeout: Micros;
  /** A held connection ends when it has been idle for this long, or for as long as its server keeps it. Absent: never. */
  readonly idleLimit?: Micros | undefined;
  /** Emits an event for each hop. An untraced flow takes the same route but is only counted. */
  readonly traced: boolean;
  /** The user has sent it, and not a server on their behalf. */
  readonly isOwn?: boolean;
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
