/**
 * The application that the `ports`, `response`, `status`, `calls` and `call_every` settings describe: a web server that
 * calls other services before it responds, or a worker that calls them periodically.
 */

import { behaviourOf } from '../../docker/behaviour/labels.ts';
import type { Behaviour } from '../../docker/behaviour/settings.ts';
import { seconds } from '../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { fatalSignalNumber } from '../../engine/runtime/signals.ts';
import { httpResponse, type IncomingRequest, textResponse } from '../../engine/runtime/sockets.ts';
import { escapeHtml } from '../../lib/escape-html.ts';
import {
  addressOf,
  callDependency,
  callersOf,
  failureOf,
  HEALTH_PATH,
  identityOf,
  reportFailure,
} from './dependency-calls.ts';
import { imageName, imageParts, jsonObject, pathOf, sendResponse, served, tcpPorts, variable } from './http-server.ts';

/** One pass through `calls`, in order. */
interface Round {
  /** Null if a timer started it. */
  incoming: IncomingRequest | null;
  /** One line for each call that has succeeded. */
  results: string[];
}

interface ApplicationState {
  behaviour: Behaviour;
  rounds: Record<string, Round>;
  nextRound: number;
  requests: number;
}

const WORKER_INTERVAL = seconds(5);
const DEFAULT_RESPONSE = '{image} on {hostname}\n{calls}';
/** The most of another service's response that is quoted. */
const LONGEST_RESULT = 2000;

export const definedApplication: Program<ApplicationState> = {
  name: 'defined-application',
  start(context) {
    context.executes?.({ kind: 'stand-in', reason: { is: 'defined' } });
    const behaviour = behaviourOf(context.config.labels);
    const ports = new Set(behaviour.ports ?? expectedPorts(context));
    for (const port of ports) context.sockets.listen(port);
    const role = ports.size > 0 ? `listening on port ${[...ports].join(', ')}` : 'running';
    context.log('stdout', `${imageName(context)}: ${role}, as its swarmscope settings define`);
    if (behaviour.calls?.length && (ports.size === 0 || behaviour.call_every)) context.schedule(seconds(1), 'call');
    return { behaviour, rounds: {}, nextRound: 1, requests: 0 };
  },
  timer(context, state, kind) {
    if (kind === 'computed') return startRound(context, state, null);
    context.schedule(state.behaviour.call_every ?? WORKER_INTERVAL, 'call');
    if (!context.compute?.('computed', null)) startRound(context, state, null);
  },
  request(context, state, incoming) {
    if (incoming.request.protocol !== 'http') return context.sockets.respond(incoming.connection, textResponse(''));
    if (HEALTH_PATH.test(pathOf(incoming))) return respond(context, incoming, 200, 'ok');
    if (callersOf(incoming).includes(identityOf(context)))
      return respond(context, incoming, 508, `${imageName(context)} is called in a loop`);
    state.requests++;
    startRound(context, state, incoming);
  },
  answer(context, state, token, result) {
    const round = state.rounds[token];
    const dependency = round && state.behaviour.calls?.[round.results.length];
    if (!round || !dependency) return;
    const failure = failureOf(result);
    if (failure === null) {
      const body = result.ok && dependency.path !== null ? result.response.body.trim() : 'connected';
      round.results.push(`${addressOf(dependency)}: ${body.slice(0, LONGEST_RESULT)}`);
      return continueRound(context, state, token);
    }
    delete state.rounds[token];
    const message = reportFailure(context, dependency, failure);
    if (round.incoming) respond(context, round.incoming, 502, message);
  },
  signal: endsBySignal,
};

/** A `signal` handler that exits with 128 plus the signal's number. Swarm then says why it stopped an unhealthy task. */
export function endsBySignal(context: ProgramContext, _state: unknown, signal: string): boolean {
  const number = fatalSignalNumber(signal);
  if (number !== undefined) context.exit(128 + number);
  return number !== undefined;
}

/** The exposed and published ports, or else 80. */
function expectedPorts(context: ProgramContext): number[] {
  const { meshPorts = [], ports } = context.config;
  const published = ports.flatMap(({ protocol, target }) => (protocol === 'tcp' ? target : []));
  const all = [...tcpPorts(context.image?.exposed), ...meshPorts, ...published];
  return all.length > 0 ? all : [80];
}

function startRound(context: ProgramContext, state: ApplicationState, incoming: IncomingRequest | null): void {
  const token = String(state.nextRound++);
  state.rounds[token] = { incoming, results: [] };
  continueRound(context, state, token);
}

function continueRound(context: ProgramContext, state: ApplicationState, token: string): void {
  const { incoming, results } = state.rounds[token]!;
  const { calls = [], status = 200, response = DEFAULT_RESPONSE } = state.behaviour;
  const next = calls[results.length];
  const callers = [...(incoming ? callersOf(incoming) : []), identityOf(context)];
  const options = { headers: { Via: callers.join(', ') }, isCheck: incoming?.request.isCheck };
  if (next) return void callDependency(context, token, next, options);
  delete state.rounds[token];
  if (!incoming) return context.log('stdout', `called ${calls.map(addressOf).join(', ')}`);
  const values = new Map([
    ['hostname', context.hostname],
    ['image', imageName(context)],
    ['tag', imageParts(context).tag],
    ['path', incoming.request.path],
    ['count', String(state.requests)],
    ['calls', results.join('\n')],
  ]);
  const text = response.replace(/\{(env\.)?(\w+)\}/g, (whole, env: string | undefined, name: string) => {
    const value = env ? (variable(context, name) ?? '') : (values.get(name) ?? whole);
    return isHtml(response) ? escapeHtml(value) : value;
  });
  respond(context, incoming, status, text);
}

const isHtml = (text: string): boolean => text.trimStart().startsWith('<');

function respond(context: ProgramContext, incoming: IncomingRequest, status: number, text: string): void {
  const { method, path } = incoming.request;
  context.log('stdout', `${incoming.peer.address} ${method} ${path} ${status}`);
  const type = jsonObject(text) ? 'application/json' : `text/${isHtml(text) ? 'html' : 'plain'}; charset=utf-8`;
  const response = httpResponse(status, text.endsWith('\n') ? text : `${text}\n`, { 'Content-Type': type });
  sendResponse(context, incoming, served(context, 'swarmscope', response));
}
