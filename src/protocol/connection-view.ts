/** The connections that containers and clients have opened, and the paths of single requests through the services. */
import type { Micros } from './events.ts';
import type { DropDetail } from './hop-rules.ts';
import type { CallFailure } from './network-call.ts';
import type { DropReason, FlowGoal } from './network-view.ts';

/** A service (any of its tasks) or a standalone container. */
export interface Workload {
  readonly kind: 'service' | 'container';
  readonly id: string;
  readonly name: string;
}

export interface ConnectionFailure {
  readonly at: Micros;
  /** The error that the client saw. */
  readonly reason: CallFailure;
  /** Why the packet was dropped, which the client cannot know. Null if no drop was seen. */
  readonly drop: DropReason | null;
  /** Whether the request had reached a container. */
  readonly connected: boolean;
}

/**
 * Why a container refused a connection. `other-port`: its program listens elsewhere. `starting` and `idle`: it listens nowhere,
 * soon or long after its start. `old-task`: it was started before its service published the port. `loopback`: it listens on
 * that port, but only on 127.0.0.1, or with `other-address` on those that it names.
 * `followsExpose`: the program is a stand-in, which has its ports from the user's `EXPOSE`.
 */
export type ContainerRefusal =
  | {
      readonly is: 'other-port';
      readonly port: number;
      readonly listening: readonly number[];
      readonly followsExpose?: true;
    }
  | { readonly is: 'other-address'; readonly addresses: readonly string[] }
  | { readonly is: 'starting' | 'idle' | 'old-task' | 'loopback' };

/** Returns true if the program listens, but at another port or address. */
export const listensElsewhere = (refusal: ContainerRefusal | null | undefined): boolean =>
  refusal?.is === 'other-port' || refusal?.is === 'other-address' || refusal?.is === 'loopback';

/** Failures of one connection for the same reason, with no long pause between them. `at` is the time of the latest. */
export interface FailureRun extends ConnectionFailure {
  readonly detail: DropDetail | null;
  readonly since: Micros;
  readonly count: number;
  /** The node on which all of them were sent, or at which they entered. Null if there were several. */
  readonly via?: string | null;
  readonly refusal?: ContainerRefusal;
}

/** All requests from one workload to one name and port, or from all clients to one published port. */
export interface ConnectionView {
  readonly key: string;
  /** Null for clients: programs outside the cluster, and shells on its nodes. */
  readonly from: Workload | null;
  /** The name and port as dialled. For clients, `host` is the node that was dialled first. */
  readonly target: FlowGoal;
  /** The workload that was reached last. Null if no container has been reached. */
  readonly to: Workload | null;
  /** Name of the network by which the last successful request left its container. Null for clients and for the default route. */
  readonly network: string | null;
  /** Requests that were answered, and requests that were not. A long-lived connection carries many. */
  readonly succeeded: number;
  readonly failed: number;
  readonly lastSuccessAt: Micros | null;
  /** HTTP status of the last answer; 0 for other protocols. */
  readonly lastStatus: number;
  /** The latest answers, if each of them had a status of 500 or more. */
  readonly errorRun?: { readonly since: Micros; readonly count: number };
  readonly lastFailure: ConnectionFailure | null;
  /** The latest run of failures for each reason. Absent: none. */
  readonly failures?: readonly FailureRun[];
  /** When the latest requests were answered or failed: the first of each `CONNECTION_SAMPLE_MS`, oldest first. */
  readonly successTimes: readonly Micros[];
  readonly failureTimes: readonly Micros[];
}

export const CONNECTION_SAMPLE_MS = 350;

/** One end of a hop: a container, and the workload that it belongs to. */
export interface HopEnd {
  readonly workload: Workload;
  /** Name of the container. */
  readonly container: string;
  readonly machine: string;
}

/** One exchange that a traced request led to. `from` is always the side that opened the connection. */
export interface RequestHop {
  /**
   * `request`: `from` asked `to`.
   * `handover`: `to` answered a question that `from` had left open, such as a blocking pop, or a later pop with the request's item.
   * `poll`: `from` repeated its last question after the request had passed `to`, and got a different answer.
   */
  readonly kind: 'request' | 'handover' | 'poll';
  /** Key of its `ConnectionView`. */
  readonly connection: string;
  readonly from: HopEnd | null;
  readonly to: HopEnd | null;
  readonly target: FlowGoal;
  readonly at: Micros;
  /** The start of what was sent: method, path and body for HTTP, otherwise the text. */
  readonly request: string;
  /** Null while the answer is outstanding. */
  readonly outcome:
    | { readonly ok: true; readonly status: number; readonly answer: string }
    | { readonly ok: false; readonly failure: ConnectionFailure }
    | null;
}

/** A client's request and the exchanges between containers that followed from it, in order. */
export interface RequestTraceView {
  /** Id of the client's flow. */
  readonly flow: number;
  readonly hops: readonly RequestHop[];
}
