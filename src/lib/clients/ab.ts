/**
 * `ab` (ApacheBench) sends a number of HTTP requests, several at a time, and reports how long they took.
 * Source of the report's layout: ApacheBench 2.3.
 * Simplified: there is no HTTPS and no table of connection times.
 */
import type { AnsweredCall, CallFailure, CallRequest } from '../../protocol/network-call.ts';
import { type ParsedOptions, readOptions } from '../text/getopt.ts';
import { type Client, type ClientIo, exitWithError, leniencyOf, tcpCall } from './client.ts';
import { parseUrl } from './http.ts';
import {
  type ConnectionPool,
  emptyPool,
  finishRequest,
  releaseConnection,
  sendPooled,
  staysOpen,
} from './keep-alive.ts';

interface AbState {
  host: string;
  port: number;
  request: CallRequest;
  total: number;
  concurrency: number;
  timeoutMs: number;
  quiet: boolean;
  /** `-l`: a response of another length than the first is not a failure. */
  acceptsAnyLength: boolean;
  /** With `-k`, each of the concurrent clients keeps a connection of its own. */
  pools: ConnectionPool[] | null;
  startedMs: number;
  sent: number;
  completed: number;
  /** The number of completed requests by their duration in whole milliseconds. */
  durations: Record<number, number>;
  first: { server: string; length: number } | null;
  otherLengths: number;
  non2xx: number;
  /** The responses after which the connection stayed open. */
  kept: number;
  /** A task has spent CPU time on one of the requests. */
  hadCost: boolean;
}

const USAGE = 'Usage: ab [-klq] [-n REQUESTS] [-c CONCURRENCY] [-s SECONDS] [-p FILE] [-T TYPE] [-H HEADER] URL/PATH';
/** EINVAL, the exit status for bad arguments. */
const INVALID = 22;
const MAX_CONCURRENCY = 20_000;
const NO_COST_NOTE = `swarmscope: these requests cost no CPU time, so "Requests per second" means nothing.
Give the service a cost first, as in: docker service update --label-add swarmscope.cpu=10ms SERVICE
`;
const PERCENTILES = [50, 66, 75, 80, 90, 95, 98, 99, 100];

/** The message and exit status for each reason that a request fails. */
const FAILURES: Readonly<Record<CallFailure, readonly [string, number]>> = {
  'name not found': ['apr_sockaddr_info_get() for HOST: Name or service not known (670002)', 50],
  'connection refused': ['apr_socket_recv: Connection refused (111)', 111],
  'connection reset': ['apr_socket_recv: Connection reset by peer (104)', 104],
  'host unreachable': ['apr_socket_recv: No route to host (113)', 113],
  'network unreachable': ['apr_socket_connect(): Network is unreachable (101)', 101],
  'timed out': ['apr_pollset_poll: The timeout specified has expired (70007)', 119],
};

export const ab: Client<AbState> = {
  name: 'ab',
  start(io, args) {
    const unsimulated =
      '-d -h -i -I -r -S -V -w -A= -b= -B= -C= -e= -E= -f= -g= -m= -P= -t= -u= -v= -x= -X= -y= -z= -Z=';
    const read = readOptions(args, { short: 'klqn:c:s:p:T:H:', unsimulated }, 'ab', leniencyOf(io));
    const state = read.ok ? initialState(io, read.options) : `invalid option ${read.error.option}`;
    if (typeof state === 'string') return exitWithError(io, `ab: ${state}\n${USAGE}`, INVALID);
    io.write('stdout', `This is ApacheBench, Version 2.3\n\nBenchmarking ${state.host} (be patient)\n`);
    for (let slot = 0; slot < state.concurrency; slot++) sendNext(io, state, slot);
    return state;
  },
  answered(io, state, token, result) {
    const slot = slotOf(token);
    const pool = state.pools?.[slot];
    const isReused = pool?.reused === token;
    if (pool) finishRequest(io, pool, token, result);
    // The server may have closed the connection before it saw the request.
    if (!result.ok && isReused && result.reason === 'connection reset') return sendRequest(io, state, slot);
    if (!result.ok) {
      const [message, code] = FAILURES[result.reason];
      if (state.completed > 0) io.write('stdout', `Total of ${state.completed} requests completed\n`);
      closeConnections(io, state);
      return void exitWithError(io, message.replace('HOST', state.host), code);
    }
    record(state, result);
    const step = Math.max(100, Math.floor(state.total / 10));
    if (!state.quiet && state.total > 150 && state.completed % step === 0)
      io.write('stderr', `Completed ${state.completed} requests\n`);
    if (state.sent < state.total) sendNext(io, state, slot);
    else if (state.completed === state.total) {
      printReport(io, state);
      if (state.pools) closeConnections(io, state);
      io.exit(0);
    }
  },
  closed(io, state, token) {
    const pool = state.pools?.[slotOf(token)];
    if (!pool) return;
    releaseConnection(io, pool, token);
    if (pool.reused === token) sendRequest(io, state, slotOf(token));
  },
  interrupted(io, state) {
    if (state.completed > 0) printReport(io, state);
    if (state.pools) closeConnections(io, state);
  },
};

/** Returns the state before the first request, or what is wrong with the arguments. */
function initialState(io: ClientIo, options: ParsedOptions): AbState | string {
  const [text = ''] = options.operands;
  if (options.operands.length !== 1) return 'wrong number of arguments';
  const url = parseUrl(text);
  if (!url || url.port === 0 || !text.replace('://', '').includes('/')) return 'invalid URL';
  if (url.scheme !== 'http') return 'only http is simulated';
  const total = Number(options.value('n') ?? 1);
  const concurrency = Number(options.value('c') ?? 1);
  const timeoutMs = Number(options.value('s') ?? 30) * 1000;
  if (!Number.isInteger(total) || total < 1) return 'Invalid number of requests';
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > MAX_CONCURRENCY)
    return `Invalid Concurrency [Range 1..${MAX_CONCURRENCY}]`;
  if (concurrency > total) return 'Cannot use concurrency level greater than total number of requests';
  if (!Number.isSafeInteger(timeoutMs) || timeoutMs < 1) return 'Invalid timeout';
  const file = options.value('p');
  const body = file === null ? '' : io.readFile(file);
  if (body === null) return `Could not open POST data file (${file}): No such file or directory`;
  const given: Record<string, string> = { Host: url.authority, 'User-Agent': 'ApacheBench/2.3' };
  const keepsAlive = options.has('k') && !io.briefConnections;
  if (keepsAlive) given.Connection = 'Keep-Alive';
  if (file !== null) given['Content-Type'] = options.value('T') ?? 'text/plain';
  for (const header of options.values('H')) given[header.split(':')[0]!] = header.slice(header.indexOf(':') + 1).trim();
  const { Host: host = '', ...headers } = given;
  return {
    host: url.host,
    port: url.port,
    request: { protocol: 'http', method: file === null ? 'GET' : 'POST', path: url.path, host, headers, body },
    total,
    concurrency,
    timeoutMs,
    quiet: options.has('q'),
    acceptsAnyLength: options.has('l'),
    pools: keepsAlive ? Array.from({ length: concurrency }, (_, slot) => emptyPool(`request-${slot}`)) : null,
    startedMs: io.nowMs,
    sent: 0,
    completed: 0,
    durations: {},
    first: null,
    otherLengths: 0,
    non2xx: 0,
    kept: 0,
    hadCost: false,
  };
}

/** A slot is one of the concurrent clients. Its token is `request-SLOT`, to which a pool adds a connection number. */
const slotOf = (token: string): number => Number(token.split('-')[1]);

function sendNext(io: ClientIo, state: AbState, slot: number): void {
  state.sent++;
  sendRequest(io, state, slot);
}

function sendRequest(io: ClientIo, { host, port, request, timeoutMs, pools }: AbState, slot: number): void {
  const call = tcpCall(host, port, request, timeoutMs);
  if (pools) sendPooled(io, pools[slot]!, host, call, true);
  else io.connect(`request-${slot}`, call);
}

function closeConnections(io: ClientIo, { concurrency, pools }: AbState): void {
  if (pools) for (const { token } of pools.flatMap(({ held }) => held)) io.close(token);
  else for (let slot = 0; slot < concurrency; slot++) io.close(`request-${slot}`);
}

function record(state: AbState, result: AnsweredCall): void {
  const { response, tookMs } = result;
  if (staysOpen(result)) state.kept++;
  if (result.hadCost) state.hadCost = true;
  state.first ??= { server: response.headers.Server ?? '', length: response.body.length };
  state.completed++;
  const duration = Math.round(tookMs);
  state.durations[duration] = (state.durations[duration] ?? 0) + 1;
  if (!state.acceptsAnyLength && response.body.length !== state.first.length) state.otherLengths++;
  if (response.status < 200 || response.status > 299) state.non2xx++;
}

function printReport(io: ClientIo, state: AbState): void {
  io.write('stdout', report(state, io.nowMs));
  if (!state.hadCost) io.write('stderr', NO_COST_NOTE);
}

function report(state: AbState, nowMs: number): string {
  const { completed, concurrency, first, otherLengths, non2xx } = state;
  const elapsedMs = Math.max(nowMs - state.startedMs, 0.001);
  const row = (label: string, value: string | number | undefined): string => `${`${label}:`.padEnd(24)}${value}`;
  return [
    '',
    row('Server Software', first?.server),
    row('Server Hostname', state.host),
    row('Server Port', state.port),
    '',
    row('Document Path', state.request.path),
    row('Document Length', state.acceptsAnyLength ? 'Variable' : `${first?.length} bytes`),
    '',
    row('Concurrency Level', concurrency),
    row('Time taken for tests', `${(elapsedMs / 1000).toFixed(3)} seconds`),
    row('Complete requests', completed),
    row('Failed requests', otherLengths),
    ...(otherLengths > 0 ? [`   (Connect: 0, Receive: 0, Length: ${otherLengths}, Exceptions: 0)`] : []),
    ...(non2xx > 0 ? [row('Non-2xx responses', non2xx)] : []),
    ...(state.pools ? [row('Keep-Alive requests', state.kept)] : []),
    row('Requests per second', `${((completed * 1000) / elapsedMs).toFixed(2)} [#/sec] (mean)`),
    row('Time per request', `${((elapsedMs * concurrency) / completed).toFixed(3)} [ms] (mean)`),
    '',
    'Percentage of the requests served within a certain time (ms)',
    ...PERCENTILES.map((share) => `${String(share).padStart(4)}% ${String(percentile(state, share)).padStart(6)}`),
    '',
  ].join('\n');
}

/** Integer keys are listed in ascending order, so the durations need no sorting. */
function percentile({ durations, completed }: AbState, share: number): number {
  let seen = 0;
  const reached = Object.entries(durations).find(([, count]) => {
    seen += count;
    return seen * 100 >= completed * share;
  });
  return Number(reached?.[0]);
}
