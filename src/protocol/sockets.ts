/**
 * A container's sockets: where it listens, its connections, and the requests that it has not answered. They are read on
 * demand. A snapshot has them only in a `ProgramFailure`, as they were at that moment.
 */
import type { RequestLines } from './code-lines.ts';
import type { HopEnd } from './connection-view.ts';
import type { EventId, Micros } from './events.ts';
import type { DropDetail } from './hop-rules.ts';
import type { CallFailure } from './network-call.ts';
import type { FlowGoal } from './network-view.ts';

/** A container at one end of a connection. `container` is its name. */
export interface SocketEnd extends HopEnd {
  readonly id: string;
  readonly task: string | null;
}

/** When a server let go of a connection: by closing it or exiting, or without a word when its host lost power. */
export interface ServerGone {
  readonly at: Micros;
  readonly by: 'close' | 'power';
}

/** The open connections with one peer that are in the same state. */
export interface OpenConnections {
  /** `out`: this container has opened them. */
  readonly way: 'out' | 'in';
  /** Null for a client or a server outside the containers, and until a server has accepted. */
  readonly peer: SocketEnd | null;
  /** The name and port that the client dialled. */
  readonly target: FlowGoal;
  /** The id of the overlay network that carries them. */
  readonly network: string | null;
  readonly count: number;
  /** `busy`: the client waits for an answer. */
  readonly state: 'connecting' | 'idle' | 'busy';
  /** They stay open after an answer. */
  readonly isLasting: boolean;
  /** When the client last sent on any of them. */
  readonly usedAt: Micros;
  /** So many were last used for a request that the client was serving. */
  readonly forRequests: number;
  /** One was opened while the others were already idle, which a pool does only if it has not got them back. */
  readonly isGrowing: boolean;
  /** The server's end no longer exists, and the client has not noticed. */
  readonly gone?: ServerGone;
  /** A packet was lost, and TCP sends it again at this time. */
  readonly resendAt?: Micros;
}

/** The attempts to call an address that have failed since the last success. */
export interface FailedCalls {
  readonly target: FlowGoal;
  readonly count: number;
  readonly since: Micros;
  readonly at: Micros;
  readonly reason: CallFailure;
}

/** The latest lasting connection to an address that ended against its client's will. */
export interface LostConnection {
  readonly target: FlowGoal;
  readonly peer: SocketEnd;
  readonly at: Micros;
  /** `abandoned`: the client closed it without having heard that the server was gone. */
  readonly how: 'closed' | 'connection reset' | 'timed out' | 'abandoned';
  readonly gone?: ServerGone;
  readonly drop?: DropDetail;
}

export interface ContainerSockets {
  readonly at: Micros;
  /** Without `addresses`, it listens on all. */
  readonly listening: readonly { port: number; protocol: 'tcp' | 'udp'; addresses?: readonly string[] }[];
  readonly connections: readonly OpenConnections[];
  readonly failedCalls: readonly FailedCalls[];
  /** Only those that no new connection has replaced. */
  readonly lost: readonly LostConnection[];
  /** The requests whose clients still wait, and when the oldest was sent. */
  readonly unanswered: { readonly count: number; readonly since: Micros } | null;
  /** The requests whose clients have stopped waiting, and when the last did. */
  readonly givenUp: { readonly count: number; readonly at: Micros } | null;
}

interface Report {
  readonly server: SocketEnd;
  readonly at: Micros;
  /** The latest event at that time. */
  readonly event: EventId;
  /** It is about a request that the user sent or caused. */
  readonly isTyped: boolean;
}

/** `askedAt` is when the request was sent, and `log` the most telling line that the program has logged since. */
export type ProgramSymptom =
  | { readonly is: 'hangs'; readonly askedAt: Micros }
  | { readonly is: 'error'; readonly askedAt: Micros; readonly status: number; readonly log: string }
  | { readonly is: 'not-listening' }
  /** `dropped` counts the requests that it has left unanswered. */
  | { readonly is: 'exit'; readonly exitCode: number; readonly dropped: number };

/** The user's own program has failed a request, or has exited with an error or with open requests. */
export interface ProgramFailure extends Report {
  readonly symptom: ProgramSymptom;
  /** Where its code was with the request. */
  readonly lines: RequestLines | null;
  readonly sockets: ContainerSockets;
}

/**
 * Two tasks of a service disagree about a request, for which `server` asked no other service.
 * - `session`: it refuses a cookie or a token that `other` has issued or accepts.
 * - `missing`: it refuses what `other` serves.
 * - `count`: each counts only its own requests.
 * - `content`: their answers differ after a write to one of them.
 */
export interface Disagreement extends Report {
  readonly about: 'session' | 'missing' | 'count' | 'content';
  readonly other: SocketEnd;
  /** The method and the path, without the query. */
  readonly request: string;
  readonly status: number;
}

/** The latest evidence about the user's own programs. */
export interface ProgramReports {
  readonly failures: readonly ProgramFailure[];
  readonly disagreement?: Disagreement;
}
