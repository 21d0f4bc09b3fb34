/** Takes a request through an HAProxy frontend and backend to a server. Source: its configuration manual, chapter 4. */

import { seconds } from '../../../engine/kernel/time.ts';
import type { ProgramContext } from '../../../engine/runtime/program.ts';
import { hash64 } from '../../../engine/runtime/registry.ts';
import {
  type AppRequest,
  type AppResponse,
  type FlowResult,
  httpResponse,
  type IncomingRequest,
  textResponse,
} from '../../../engine/runtime/sockets.ts';
import { statusText } from '../../../lib/clients/http.ts';
import { headerOf } from '../../../lib/header-of.ts';
import { cookieOf, html, htmlTable, logDate } from '../../servers/http-server.ts';
import { byHash, nextInTurn } from '../balancing.ts';
import { isLoggedIn } from '../basic-auth.ts';
import {
  compilePattern,
  durationOf,
  type Headers,
  joinTarget,
  splitTarget,
  withAddedHeader,
  withHeader,
  withRequestHeader,
} from '../messages.ts';
import { forward, isFull, neverConnected, type RelayState } from '../relay.ts';
import { reencrypted, respond, shakeHands } from '../tls.ts';
import { ifApplies } from './conditions.ts';
import {
  backendNamed,
  type HaproxyConfig,
  isHttp,
  type Listener,
  linesOf,
  type Section,
  settingOf,
  wordAfter,
} from './config.ts';
import { formatted, isFormat, sampleOf } from './samples.ts';
import { type Server, statusOf } from './servers.ts';

/** One client request on its way through HAProxy, with the backend and server chosen so far. */
export interface Session {
  /** Its request changes as the rules run. */
  incoming: IncomingRequest;
  readonly listener: Listener;
  backend: Section | null;
  server: Server | null;
  retries: number;
  /** The line that chose the backend. */
  rule?: string;
}

/** The state of a running HAProxy that requests read and change. */
export interface Balancer extends RelayState<Session> {
  config: HaproxyConfig;
  servers: Server[];
  /** Server names by backend and client address, for `stick on src`. */
  stuck: Record<string, string>;
}

/** Handles TLS, runs the frontend's rules, chooses the backend, runs its rules, and connects to one of its servers. */
export function serve(context: ProgramContext, balancer: Balancer, incoming: IncomingRequest): void {
  const listener = balancer.config.listeners.find(({ port }) => port === incoming.port);
  if (!listener) return context.sockets.hangUp(incoming.connection);
  const { frontend, certificate } = listener;
  const session: Session = { incoming, listener, backend: null, server: null, retries: 0 };
  const { tls, protocol } = incoming.request;
  if (certificate !== null && !tls) return context.sockets.respond(incoming.connection, textResponse(''));
  if (certificate !== null && !shakeHands(context, incoming, certificate)) return;
  if (isHttp(frontend) && (protocol !== 'http' || (tls && certificate === null)))
    return finish(context, session, errorPage(400));
  const frontendResponse = runRules(context, balancer, session, frontend);
  if (frontendResponse) return finish(context, session, frontendResponse);
  // The first `use_backend` whose condition holds names the backend.
  const [chosen] = linesOf(frontend, 'use_backend').flatMap((rule) => {
    const name = evaluateRule(context, balancer, session, frontend, rule)?.[0];
    return name === undefined ? [] : { name, rule };
  });
  const fallback =
    settingOf(frontend, 'default_backend')?.[0] ?? (frontend.kind === 'listen' ? frontend.name : undefined);
  // A computed name that no backend has leads to the default backend.
  const namedBackend = backendNamed(balancer.config, chosen && formatted(session.incoming, chosen.name));
  session.backend = namedBackend ?? backendNamed(balancer.config, fallback) ?? null;
  if (chosen && namedBackend) session.rule = `use_backend ${chosen.rule.join(' ')}`;
  else
    session.rule = `${fallback === frontend.name && frontend.kind === 'listen' ? 'listen' : 'default_backend'} ${fallback}`;
  // A `listen` section is its own backend, and its rules have run already.
  const backendResponse =
    session.backend && session.backend.kind !== frontend.kind && runRules(context, balancer, session, session.backend);
  if (backendResponse) return finish(context, session, backendResponse);
  session.server = chooseServer(balancer, session);
  connect(context, balancer, session);
}

/** Returns a rule without its condition and with its format strings filled in, or null if the condition fails. */
function evaluateRule(
  context: ProgramContext,
  { config }: Balancer,
  { incoming, server }: Session,
  section: Section,
  rule: readonly string[],
): string[] | null {
  const usersOf = (userlist: string): string[] =>
    config.sections
      .filter(({ kind, name }) => kind === 'userlist' && name === userlist)
      .flatMap((list) => linesOf(list, 'user'))
      .map(([name, kind, password]) => `${name}:${kind === 'password' ? '' : '{PLAIN}'}${password}`);
  const subject = {
    incoming,
    isLoggedIn: (userlist: string) => isLoggedIn(context, 'haproxy', incoming.request, usersOf(userlist)),
  };
  const words = ifApplies(subject, linesOf(section, 'acl'), rule);
  return words?.map((word, at) => (isFormat(words, at) ? formatted(incoming, word, server?.name) : word)) ?? null;
}

// ---- rules

/** Returns a response if a rule answers the request. */
function runRules(context: ProgramContext, balancer: Balancer, session: Session, section: Section): AppResponse | null {
  if (!isHttp(section)) return null;
  if (session.incoming.request.path === settingOf(section, 'monitor-uri')?.[0]) return errorPage(200);
  for (const rule of linesOf(section, 'http-request')) {
    const { incoming } = session;
    const words = evaluateRule(context, balancer, session, section, rule);
    if (!words) continue;
    if (words[0] === 'allow') break;
    if (words[0] === 'auth') return challenge(wordAfter(words, 'realm') ?? section.name);
    const status = wordAfter(words, 'status') ?? wordAfter(words, 'deny_status');
    if (words[0] === 'deny') return errorPage(Number(status ?? 403));
    if (words[0] === 'redirect') return redirect(incoming.request, words);
    if (words[0] === 'return') {
      const body = wordAfter(words, 'string') ?? wordAfter(words, 'lf-string') ?? '';
      return httpResponse(
        Number(status ?? 200),
        body,
        withHeader({ 'Content-Length': String(body.length) }, 'Content-Type', wordAfter(words, 'content-type') ?? ''),
      );
    }
    session.incoming = { ...incoming, request: rewritten(incoming.request, words) };
  }
  const { request } = session.incoming;
  // The statistics page is at `stats uri`. Any other `stats` line enables it at the default path.
  const statsPath = settingOf(section, 'stats', 'uri')?.[0] ?? (settingOf(section, 'stats') && '/haproxy?stats');
  if (statsPath !== undefined && request.path.startsWith(statsPath)) {
    const users = linesOf(section, 'stats', 'auth').map(([login = '']) => login.replace(':', ':{PLAIN}'));
    return users.length === 0 || isLoggedIn(context, 'haproxy', request, users)
      ? statistics(balancer, request.path.includes(';csv'))
      : challenge(settingOf(section, 'stats', 'realm')?.[0] ?? 'HAProxy Statistics');
  }
  const rules = linesOf(section, 'redirect').map((rule) => evaluateRule(context, balancer, session, section, rule));
  const words = rules.find((rule) => rule !== null);
  return words ? redirect(request, words) : null;
}

function challenge(realm: string): AppResponse {
  const page = errorPage(401);
  return { ...page, headers: { ...page.headers, 'WWW-Authenticate': `Basic realm="${realm}"` } };
}

function rewritten(request: AppRequest, words: readonly string[]): AppRequest {
  const [action, first = '', second = ''] = words;
  const [path, query] = splitTarget(request.path);
  if (action === 'set-path') return { ...request, path: joinTarget(first, query) };
  if (action === 'set-header') return withRequestHeader(request, first, second);
  if (action !== 'replace-path') return { ...request, headers: applyHeaderRule(request.headers, words) };
  const match = compilePattern(first)?.exec(path);
  return match
    ? { ...request, path: joinTarget(second.replace(/\\(\d)/g, (_, group) => match[group] ?? '') || '/', query) }
    : request;
}

function applyHeaderRule(headers: Headers, [action, name = '', value = '']: readonly string[]): Headers {
  return action === 'add-header' ? withAddedHeader(headers, name, value) : withHeader(headers, name, value);
}

function redirect({ host, path }: AppRequest, words: readonly string[]): AppResponse {
  const [scheme, prefix] = [wordAfter(words, 'scheme'), wordAfter(words, 'prefix') ?? ''];
  const location =
    wordAfter(words, 'location') ?? (scheme ? `${scheme}://${host}${path}` : `${prefix.replace(/^\/$/, '')}${path}`);
  return httpResponse(Number(wordAfter(words, 'code') ?? 302), '', { 'Content-Length': '0', Location: location });
}

const EXPLANATIONS: Readonly<Record<number, string>> = {
  200: 'Service ready.',
  400: 'Your browser sent an invalid request.',
  401: 'You need a valid user and password to access this content.',
  403: 'Request forbidden by administrative rules.',
  502: 'The server returned an invalid or incomplete response.',
  503: 'No server is available to handle this request.',
  504: "The server didn't respond in time.",
};

function errorPage(status: number): AppResponse {
  const body = `<html><body><h1>${statusText(status)}</h1>\n${EXPLANATIONS[status] ?? ''}\n</body></html>\n`;
  return httpResponse(status, body, {
    'Content-Length': String(body.length),
    'Cache-Control': 'no-cache',
    'Content-Type': 'text/html',
  });
}

/** Simplified: the report has five of HAProxy's columns. */
function statistics({ servers }: Balancer, asCsv: boolean): AppResponse {
  const rows = [
    ['pxname', 'svname', 'addr', 'status', 'stot'],
    ...servers.map((server) => [
      server.backend.name,
      server.name,
      server.address ?? '',
      statusOf(server),
      String(server.sessions),
    ]),
  ];
  if (asCsv) return httpResponse(200, `# ${rows.map((row) => `${row.join(',')}\n`).join('')}`);
  return html(
    200,
    `<html><head><title>Statistics Report for HAProxy</title></head>\n<body><h1>Statistics Report for HAProxy</h1>\n${htmlTable(rows)}</body></html>\n`,
  );
}

// ---- servers

/** The value of the sticky cookie that stands for a server. */
function cookieValue({ backend, options, address, port }: Server): string | undefined {
  const isDynamic = settingOf(backend, 'cookie')?.includes('dynamic');
  return (
    wordAfter(options, 'cookie') ??
    (isDynamic ? hash64(`${settingOf(backend, 'dynamic-cookie-key')} ${address}:${port}`).slice(0, 16) : undefined)
  );
}

function clientCookie({ incoming, backend }: Session): string | undefined {
  const [name] = (backend && settingOf(backend, 'cookie')) ?? [];
  return name === undefined ? undefined : cookieOf(incoming, name)?.split('~')[0];
}

/** Takes the client's sticky server, else balances among the active ones, else takes a backup. Null if none is up. */
function chooseServer(balancer: Balancer, session: Session, avoided?: Server): Server | null {
  const { backend, incoming } = session;
  if (!backend) return null;
  const up = balancer.servers.filter(
    (server) => server.backend.name === backend.name && statusOf(server) === 'UP' && server.name !== avoided?.name,
  );
  const cookie = clientCookie(session);
  const client = `${backend.name} ${incoming.peer.address}`;
  const sticky = up.find(
    (server) => (cookie !== undefined && cookieValue(server) === cookie) || server.name === balancer.stuck[client],
  );
  if (sticky) return sticky;
  const active = up.filter(({ options, weight }) => !options.includes('backup') && weight > 0);
  const server = balance(balancer, session, backend, active.length > 0 ? active : up.slice(0, 1)) ?? null;
  if (server && settingOf(backend, 'stick', 'on')) balancer.stuck[client] = server.name;
  return server;
}

/** Returns the part of a request that a `balance` method hashes, in HAProxy's notation for samples. */
function hashedSample(method: string, argument: string | undefined): string {
  if (method === 'source') return 'src';
  if (method === 'uri') return 'path';
  if (method === 'url_param') return `urlp(${argument})`;
  return method === 'hash' ? (argument ?? '') : method;
}

function balance(
  { waiting }: Balancer,
  { incoming }: Session,
  backend: Section,
  servers: readonly Server[],
): Server | undefined {
  const [method = '', argument] = settingOf(backend, 'balance') ?? [];
  if (method === 'first') return servers[0];
  const key = sampleOf(incoming, hashedSample(method, argument));
  if (key !== undefined) return byHash(servers, key);
  if (method !== 'leastconn') return nextInTurn(servers);
  const loads = servers.map(
    ({ name }) =>
      Object.values(waiting).filter((other) => other.backend?.name === backend.name && other.server?.name === name)
        .length,
  );
  return nextInTurn(servers.filter((_, at) => loads[at] === Math.min(...loads)));
}

function connect(context: ProgramContext, balancer: Balancer, session: Session): void {
  const { server, incoming, listener } = session;
  if (!server?.address || isFull(balancer)) return fail(context, session, 503);
  const { backend, options } = server;
  let { request } = incoming;
  if (isHttp(backend) && [listener.frontend, backend].some((section) => settingOf(section, 'option', 'forwardfor')))
    request = { ...request, headers: withAddedHeader(request.headers, 'X-Forwarded-For', incoming.peer.address) };
  if (settingOf(backend, 'cookie')?.includes('prefix'))
    request = withRequestHeader(
      request,
      'Cookie',
      headerOf(request.headers, 'Cookie')?.replace(`=${cookieValue(server)}~`, '=') ?? '',
    );
  // Without a certificate of its own, it passes the client's TLS through.
  if (listener.certificate !== null || options.includes('ssl'))
    request = reencrypted(request, options.includes('ssl') ? server.hostName : null);
  // One time limit covers the whole exchange, so the shorter of the two timeouts applies.
  const limits = ['connect', 'server'].map(
    (name) => durationOf(settingOf(backend, 'timeout', name)?.[0], 'ms') ?? seconds(60),
  );
  server.sessions++;
  forward(
    context,
    balancer,
    session,
    { host: server.address, port: server.port || incoming.port },
    request,
    Math.min(...limits),
    isHttp(backend),
  );
}

/** Retries a failed connection, or passes the answer on after the `http-response` rules. Status 0 is not HTTP. */
export function serverAnswered(
  context: ProgramContext,
  balancer: Balancer,
  session: Session,
  result: FlowResult,
): void {
  const server = session.server!;
  const { backend } = server;
  if (!result.ok) {
    if (!neverConnected(result)) return fail(context, session, result.reason === 'timed out' ? 504 : 502);
    if (session.retries++ >= Number(settingOf(backend, 'retries')?.[0] ?? 3)) return fail(context, session, 503);
    if (settingOf(backend, 'option', 'redispatch')) session.server = chooseServer(balancer, session, server) ?? server;
    return connect(context, balancer, session);
  }
  if (!isHttp(backend)) return finish(context, session, result.response);
  if (result.response.status === 0) return fail(context, session, 502);
  let headers = withStickyCookie(session, server, result.response.headers);
  const { frontend } = session.listener;
  for (const section of backend.kind === frontend.kind ? [backend] : [backend, frontend])
    for (const rule of linesOf(section, 'http-response')) {
      const words = evaluateRule(context, balancer, session, section, rule);
      if (words) headers = applyHeaderRule(headers, words);
    }
  finish(context, session, { ...result.response, headers });
}

/** Adds the cookie that binds the client to this server, as the backend's `cookie` line asks. */
function withStickyCookie(session: Session, server: Server, headers: Headers): Headers {
  const [name, ...flags] = settingOf(server.backend, 'cookie') ?? [];
  const value = cookieValue(server);
  if (name === undefined || value === undefined) return headers;
  if (flags.includes('insert')) {
    if (flags.includes('indirect') && clientCookie(session) === value) return headers;
    const attributes = `${flags.includes('httponly') ? '; HttpOnly' : ''}${flags.includes('secure') ? '; Secure' : ''}`;
    const inserted = withAddedHeader(headers, 'Set-Cookie', `${name}=${value}; path=/${attributes}`);
    return flags.includes('nocache') ? withHeader(inserted, 'Cache-Control', 'private') : inserted;
  }
  // `prefix` and `rewrite` change the application's own cookie.
  const lines = (headerOf(headers, 'Set-Cookie') ?? '').split('\n');
  const marked = (line: string): string =>
    line.replace(/=([^;]*)/, (_, original) => (flags.includes('prefix') ? `=${value}~${original}` : `=${value}`));
  return withHeader(
    headers,
    'Set-Cookie',
    lines.map((line) => (line.startsWith(`${name}=`) ? marked(line) : line)).join('\n'),
  );
}

/** In TCP mode there is no error page: the connection just ends. */
function fail(context: ProgramContext, session: Session, status: number): void {
  finish(context, session, isHttp(session.backend ?? session.listener.frontend) ? errorPage(status) : textResponse(''));
}

/** Logs the request and sends the response. In HTTP mode, header names are put in lower case. */
function finish(
  context: ProgramContext,
  { incoming, listener, backend, server }: Session,
  response: AppResponse,
): void {
  const { frontend, certificate } = listener;
  const { peer, request } = incoming;
  const speaksHttp = isHttp(backend ?? frontend);
  if (settingOf(frontend, 'log')) {
    const path = `${frontend.name} ${(backend ?? frontend).name}/${server?.name ?? '<NOSRV>'}`;
    const exchange = speaksHttp
      ? ` ${response.status} ${response.body.length} "${request.method} ${request.path} HTTP/1.1"`
      : '';
    context.log('stdout', `${peer.address}:${peer.port} [${logDate(context.now).split(' ')[0]}] ${path}${exchange}`);
  }
  if (!speaksHttp)
    return respond(context, incoming, response, certificate ?? (request.tls && response.certificate) ?? null);
  const headers = Object.fromEntries(
    Object.entries(response.headers).map(([name, value]) => [name.toLowerCase(), value]),
  );
  respond(context, incoming, { ...response, headers }, certificate);
}
