/** An HTTP server that calls other services before it responds. Its handler runs again after each step. */
import { seconds } from '../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import type { AppRequest, AppResponse, FlowFailureReason, IncomingRequest } from '../../engine/runtime/sockets.ts';
import { endsOnSignal, sendResponse } from './http-server.ts';

export interface Call {
  /** Its reply is given to the handler under this name. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly request: AppRequest;
}

export type Reply = AppResponse | { readonly failure: FlowFailureReason };

/** The replies so far, by the names of their calls. */
export type Replies = Readonly<Record<string, Reply | undefined>>;

/** The response, or calls to make in parallel. The handler runs again when all of them have ended. */
export type Step = AppResponse | { readonly calls: readonly Call[] };

/** The values that a handler keeps for one request. They begin as those that the server has noted at its start. */
export type Notes = Record<string, string | undefined>;

interface Exchange {
  notes: Notes;
  incoming: IncomingRequest;
  replies: Record<string, Reply>;
  /** The calls of the latest step. */
  calls: readonly Call[];
  pending: number;
}

interface ServerState {
  notes: Notes;
  /** By connection. */
  exchanges: Map<number, Exchange>;
}

interface Server {
  name: string;
  /** How long it waits for a reply. A caller must wait longer than the services that it calls. */
  timeoutSeconds: number;
  start(context: ProgramContext, argv: readonly string[], notes: Notes): void;
  /** A change of `lasting` reaches the notes of later requests. */
  handle(context: ProgramContext, incoming: IncomingRequest, replies: Replies, notes: Notes, lasting: Notes): Step;
}

export function callingServer({ name, timeoutSeconds, start, handle }: Server): Program {
  const options = { timeout: seconds(timeoutSeconds) };
  const proceed = (context: ProgramContext, state: ServerState, exchange: Exchange): void => {
    const { incoming } = exchange;
    const step = handle(context, incoming, exchange.replies, exchange.notes, state.notes);
    if (!('calls' in step)) {
      // A new table is cheaper than an old one that keeps changing; see `Renewal`.
      if (state.exchanges.size === 1 && state.exchanges.has(incoming.connection)) state.exchanges = new Map();
      else state.exchanges.delete(incoming.connection);
      sendResponse(context, incoming, step);
      return;
    }
    state.exchanges.set(incoming.connection, exchange);
    exchange.calls = step.calls;
    exchange.pending = step.calls.length;
    const { sockets } = context;
    step.calls.forEach(({ host, port, request }, index) => {
      sockets.connect(`${incoming.connection}/${index}`, { host, port, protocol: 'tcp' }, request, options);
    });
  };
  const program: Program<ServerState> = {
    name,
    start(context, argv) {
      const notes: Notes = {};
      start(context, argv, notes);
      return { notes, exchanges: new Map() };
    },
    request: (context, state, incoming) =>
      proceed(context, state, { incoming, notes: { ...state.notes }, replies: {}, calls: [], pending: 0 }),
    answer(context, state, token, result) {
      const slash = token.indexOf('/');
      const exchange = state.exchanges.get(Number(token.slice(0, slash)));
      const call = exchange?.calls[Number(token.slice(slash + 1))];
      if (!exchange || !call) return;
      exchange.replies[call.name] = result.ok ? result.response : { failure: result.reason };
      if (--exchange.pending === 0) proceed(context, state, exchange);
    },
    signal: endsOnSignal,
  };
  return program as Program;
}

/** Returns the error that Node.js reports for a failed connection. */
export function nodeError({ host, port }: Pick<Call, 'host' | 'port'>, failure: FlowFailureReason): string {
  if (failure === 'name not found') return `getaddrinfo ENOTFOUND ${host}`;
  const code =
    failure === 'connection refused' ? 'ECONNREFUSED' : failure === 'timed out' ? 'ETIMEDOUT' : 'EHOSTUNREACH';
  return `connect ${code} ${host}:${port}`;
}
