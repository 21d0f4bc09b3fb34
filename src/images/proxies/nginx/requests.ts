/**
 * Serves the requests of an nginx with its own configuration. A `Visit` is one request on its way through nginx. Its
 * `scope` lists the blocks that apply, outermost first. A peer is one address of an upstream group. A gateway is a
 * FastCGI, uwsgi or SCGI server. A response with status 0 is not HTTP. Source: `ngx_http_proxy_module`.
 */

import { seconds } from '../../../engine/kernel/time.ts';
import type { ProgramContext } from '../../../engine/runtime/program.ts';
import {
  type AppRequest,
  type AppResponse,
  type FlowResult,
  httpResponse,
  type IncomingRequest,
  textRequest,
  textResponse,
} from '../../../engine/runtime/sockets.ts';
import { statusText } from '../../../lib/clients/http.ts';
import { headerOf } from '../../../lib/header-of.ts';
import { isIpv4 } from '../../../lib/subnets.ts';
import type { Micros } from '../../../protocol/events.ts';
import { httpDate, served } from '../../servers/http-server.ts';
import { logTime, nginxError, nginxVersion } from '../../servers/web.ts';
import {
  durationOf,
  hostName,
  joinTarget,
  splitTarget,
  withAddedHeader,
  withHeader,
  withRequestHeader,
} from '../messages.ts';
import { endpointOf, forward, isFull, MAX_WAITING, neverConnected, type RelayState } from '../relay.ts';
import { reencrypted, respond, shakeHands } from '../tls.ts';
import { groupNamed, type NginxConfig, parsePass, serversOn } from './config.ts';
import { captureServerName, isDenied, type Outcome, route, serverFor } from './routing.ts';
import { keepAliveIn, ruleOf } from './sites.ts';
import { inherited, locationOf, named, parameter, setting } from './syntax.ts';
import { addressOf, choosePeer, type Peer, peerOf } from './upstreams.ts';
import { expand, type Visit } from './variables.ts';

/** A request that is being passed to an upstream group. `rule` names the server and location that chose the group. */
export interface Proxied extends Visit {
  readonly group: string;
  readonly rule: string | undefined;
  readonly upstreamRequest: AppRequest;
  /** The peers asked so far, the current one last. */
  readonly tried: string[];
}

/** The state of an nginx that runs the user's configuration. */
export interface Site extends RelayState<Proxied> {
  config: NginxConfig;
  peers: Peer[];
  /** When the addresses of a `host:port` from a variable have to be looked up again. */
  expiries: Record<string, Micros>;
}

/** The time to live of the records of Docker's DNS server. */
export const DNS_TTL = seconds(600);
/** The prefix of the token for the lookup of a `host:port` from a variable. */
export const DYNAMIC = 'dynamic/';

export function logLine(context: ProgramContext, level: string, text: string): void {
  context.log('stderr', `${logTime(context)} [${level}] 1#1: ${text}`);
}

/** Chooses the `server` block and handles TLS. A `stream` server then relays at once, and an HTTP request is routed. */
export function serve(context: ProgramContext, site: Site, incoming: IncomingRequest): void {
  const { request, port } = incoming;
  const servers = serversOn(site.config.servers, port);
  if (servers.length === 0) return context.sockets.hangUp(incoming.connection);
  const isSecure = servers.some(({ listens }) => listens.some((one) => one.port === port && one.ssl));
  const certificate =
    isSecure && request.tls
      ? (serverFor(servers, request.tls.serverName).certificate ?? servers[0]!.certificate)
      : null;
  if (isSecure && request.tls && certificate === null) {
    logLine(context, 'warn', 'swarmscope: the handshake of a server without a fixed certificate is not modelled');
    return context.sockets.hangUp(incoming.connection);
  }
  if (certificate !== null && !shakeHands(context, incoming, certificate)) return;
  const [uri, query] = splitTarget(request.path);
  const { scope } = serverFor(servers, hostName(request));
  const visit: Visit = {
    incoming,
    certificate,
    scope,
    uri,
    query,
    isRewritten: false,
    variables: {},
    errorStatus: null,
  };
  captureServerName(visit, hostName(request));
  if (isStream(visit)) {
    if (isDenied(visit)) return context.sockets.hangUp(incoming.connection);
    const authority = expand(context, visit, setting(scope, 'proxy_pass')[0] ?? '');
    return proxy(context, site, visit, authority, 0, isSecure ? reencrypted(request, null) : request);
  }
  if (request.protocol !== 'http' || isSecure !== (request.tls !== undefined)) {
    const title = isSecure ? '400 The plain HTTP request was sent to HTTPS port' : undefined;
    return finish(context, visit, statusPage(context, 400, title));
  }
  act(context, site, visit, route(context, visit));
}

export function isStream({ scope }: Pick<Visit, 'scope'>): boolean {
  return scope[0]!.name === 'stream';
}

/** Carries out what routing has decided. A bare status is answered by its `error_page`, or else by nginx's own page. */
function act(context: ProgramContext, site: Site, visit: Visit, outcome: Outcome): void {
  if (outcome.kind === 'proxy') return passOn(context, site, visit, outcome.url);
  if (outcome.kind === 'gateway')
    return proxy(
      context,
      site,
      { ...visit, gateway: outcome.protocol },
      outcome.address,
      80,
      gatewayRequest(outcome.protocol, visit.incoming.request),
    );
  if (outcome.kind === 'content')
    return finish(context, visit, ownResponse(context, outcome.status, outcome.body, outcome.type));

  const { status, location, error, realm } = outcome;
  if (error !== undefined) logError(context, visit, error);
  // 444 is nginx's code for closing the connection without an answer.
  if (status === 444 || isStream(visit)) return context.sockets.respond(visit.incoming.connection, textResponse(''));
  const page = inherited(visit.scope, 'error_page').find(({ args }) => args.includes(String(status)));
  if (page && visit.errorStatus === null) {
    const target = expand(context, visit, page.args.at(-1)!);
    // `error_page 404 =200 /a` answers with 200. An `errorStatus` of 0 keeps the status of the page itself.
    const replaced = page.args.find((word) => word.startsWith('='));
    const isInternal = /^[/@]/.test(target);
    visit.errorStatus = isInternal ? Number(replaced?.slice(1) ?? status) : 0;
    return act(
      context,
      site,
      visit,
      isInternal ? route(context, visit, target) : { kind: 'status', status: 302, location: target },
    );
  }
  // If the error page is missing too, its own error is the answer.
  visit.errorStatus = 0;
  const response = statusPage(context, status, status === 401 ? '401 Authorization Required' : undefined);
  const headers = withHeader(response.headers, 'WWW-Authenticate', realm === undefined ? '' : `Basic realm="${realm}"`);
  finish(context, visit, { ...response, headers: withHeader(headers, 'Location', absolute(visit, location ?? '')) });
}

/** Turns a redirect's path into a URL. Like nginx, it names the port that it listens on, not the published one. */
function absolute({ incoming, certificate }: Visit, location: string): string {
  if (!location.startsWith('/')) return location;
  const [scheme, standard] = certificate === null ? ['http', 80] : ['https', 443];
  return `${scheme}://${hostName(incoming.request)}${incoming.port === standard ? '' : `:${incoming.port}`}${location}`;
}

function statusPage(context: ProgramContext, status: number, title = statusText(status)): AppResponse {
  return ownResponse(context, status, nginxError(title, nginxVersion(context)), 'text/html');
}

function ownResponse(context: ProgramContext, status: number, body: string, type: string): AppResponse {
  const headers = { 'Content-Type': type, Connection: 'keep-alive' };
  return served(context, nginxVersion(context), httpResponse(status, body, headers));
}

const COMBINED =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

/** Applies `add_header`, writes the access log, and sends the response. */
function finish(context: ProgramContext, visit: Visit, response: AppResponse): void {
  const { scope, variables } = visit;
  const status = visit.errorStatus || response.status;
  Object.assign(variables, { status: String(status), body_bytes_sent: String(response.body.length) });
  let { headers } = response;
  if (keepAliveIn(scope) === 0) headers = withHeader(headers, 'Connection', 'close');
  for (const {
    args: [name = '', value = '', always],
  } of inherited(scope, 'add_header')) {
    const text = status < 400 || always ? expand(context, visit, value) : '';
    if (text !== '') headers = (/^content-type$/i.test(name) ? withHeader : withAddedHeader)(headers, name, text);
  }
  const [file, formatName] = setting(scope, 'access_log');
  const format = named(scope[0]!, 'log_format').find(({ args }) => args[0] === formatName);
  const line =
    format?.args
      .slice(1)
      .filter((word) => !word.startsWith('escape='))
      .join('') ?? COMBINED;
  if (file !== 'off') context.log('stdout', expand(context, visit, line, '-'));
  respond(context, visit.incoming, { ...response, status, headers }, visit.certificate);
}

function logError(context: ProgramContext, visit: Visit, text: string, more = ''): void {
  const about = expand(context, visit, 'client: $remote_addr, server: $server_name, request: "$request"');
  logLine(context, 'error', `${text}, ${about}${more}, host: "${visit.incoming.request.host}"`);
}

// ---- proxy_pass

/** Builds the upstream's request for a `proxy_pass` whose argument is `written`, and sends it. */
function passOn(context: ProgramContext, site: Site, visit: Visit, written: string): void {
  const url = expand(context, visit, written);
  const pass = parsePass(url);
  if (!pass) return act(context, site, visit, { kind: 'status', status: 500, error: `invalid URL prefix in "${url}"` });
  const { scope, uri, query, incoming } = visit;
  let path = visit.isRewritten ? joinTarget(uri, query) : incoming.request.path;
  if (pass.uri !== '') {
    // A URI replaces the part that matched the location. With variables, it replaces the whole path.
    const prefix = locationOf(scope.findLast(({ name }) => name === 'location')!).path;
    if (written.includes('$')) path = pass.uri;
    else if (uri.startsWith(prefix)) path = joinTarget(`${pass.uri}${uri.slice(prefix.length)}`, query);
  }
  visit.variables.proxy_host = pass.authority;
  delete visit.gateway;
  let request = withRequestHeader({ ...incoming.request, path, host: pass.authority }, 'Connection', 'close');
  for (const {
    args: [name = '', value = ''],
  } of inherited(scope, 'proxy_set_header'))
    request = withRequestHeader(request, name, expand(context, visit, value));
  proxy(
    context,
    site,
    visit,
    pass.authority,
    pass.isSecure ? 443 : 80,
    reencrypted(request, pass.isSecure ? pass.authority : null),
  );
}

/** Sends the request to the group that `authority` names. A host from a variable gets its group here, on demand. */
function proxy(
  context: ProgramContext,
  site: Site,
  visit: Visit,
  authority: string,
  port: number,
  upstreamRequest: AppRequest,
): void {
  const fail = (status: number, error: string): void => act(context, site, visit, { kind: 'status', status, error });
  if (isFull(site)) return fail(500, `${MAX_WAITING} worker_connections are not enough`);
  const endpoint = endpointOf(authority, port);
  const configured =
    groupNamed(site.config.upstreams, authority) ?? groupNamed(site.config.upstreams, addressOf(endpoint));
  const group = configured ?? addressOf(endpoint);
  if (configured === undefined && (site.expiries[group] ?? 0) <= context.now) {
    const resolver = setting(visit.scope, 'resolver');
    if (!isIpv4(endpoint.host)) {
      if (resolver.length === 0) return fail(502, `no resolver defined to resolve ${endpoint.host}`);
      // Only Docker's own DNS server knows the names of services.
      if (
        !endpoint.host.includes('.') &&
        !resolver.some((word) => endpointOf(word, 53).host === context.network.nameserver)
      )
        return fail(502, `${endpoint.host} could not be resolved (3: Host not found)`);
      context.sockets.resolve(`${DYNAMIC}${group}`, endpoint.host);
    }
    // This request goes by name. The lookup's answer serves the later ones.
    site.peers = [...site.peers.filter((peer) => peer.group !== group), peerOf(group, endpoint, endpoint.host, [])];
    site.expiries[group] = context.now + (durationOf(parameter(resolver, 'valid'), 's') ?? DNS_TTL);
  }
  if (tryNext(context, site, { ...visit, group, rule: ruleOf(visit.scope), upstreamRequest, tried: [] })) return;
  fail(502, 'no live upstreams while connecting to upstream');
}

/** Forwards the request to a peer that has not been tried. Returns false if none is left. */
function tryNext(context: ProgramContext, site: Site, proxied: Proxied): boolean {
  const { scope, group, tried, incoming } = proxied;
  const upstream = named(scope[0]!, 'upstream').filter(({ args }) => args[0] === group);
  const [hashed] = setting(upstream, 'hash');
  // `ip_hash` uses the first three bytes of the address.
  const byClient = inherited(upstream, 'ip_hash').length > 0 ? incoming.peer.address.replace(/\d+$/, '') : null;
  let peers = site.peers.filter((peer) => peer.group === group);
  if (inherited(upstream, 'least_conn').length > 0 && tried.length === 0) {
    // Simplified: `least_conn` only prefers the peers that have no request in progress.
    const busy = Object.values(site.waiting).map((other) => other.tried.at(-1));
    const idle = peers.filter((peer) => !peer.isBackup && peer.fails === 0 && !busy.includes(addressOf(peer)));
    if (idle.length > 0 && busy.length > 0) peers = idle;
  }
  const peer = choosePeer(
    peers,
    tried,
    hashed === undefined ? byClient : expand(context, proxied, hashed),
    context.now,
  );
  if (!peer) return false;
  tried.push(addressOf(peer));
  proxied.variables.upstream_addr = tried.join(', ');
  // The timeouts of the other protocols are not modelled.
  const limits = ['proxy_connect_timeout', 'proxy_read_timeout'].map(
    (name) => durationOf(setting(proxied.gateway ? [] : scope, name)[0], 's') ?? seconds(60),
  );
  forward(context, site, proxied, peer, proxied.upstreamRequest, Math.min(...limits), !isStream(proxied));
  return true;
}

const CONNECT_ERRORS: Readonly<Record<string, string>> = {
  'connection refused': '111: Connection refused',
  'host unreachable': '113: No route to host',
  'network unreachable': '101: Network is unreachable',
};

/** Passes the answer on, unless `proxy_next_upstream` asks for another peer. A final failure is 502 or 504. */
export function upstreamAnswered(context: ProgramContext, site: Site, proxied: Proxied, result: FlowResult): void {
  const { group, tried, scope, upstreamRequest, incoming } = proxied;
  const peer = site.peers.find((one) => one.group === group && addressOf(one) === tried.at(-1));
  const configured = proxied.gateway || isStream(proxied) ? [] : setting(scope, 'proxy_next_upstream');
  const conditions = configured.length > 0 ? configured : ['error', 'timeout'];
  const problem = problemOf(proxied, result);
  if (result.ok && problem === null) {
    const response = proxied.gateway && result.response.status !== 502 ? gatewayPage(proxied) : result.response;
    if (peer) peer.fails = 0;
    if (conditions.includes(`http_${response.status}`) && tryNext(context, site, proxied)) return;
    if (isStream(proxied))
      return respond(context, incoming, response, proxied.certificate ?? response.certificate ?? null);
    proxied.variables.upstream_status = String(response.status);
    return finish(context, proxied, { ...response, headers: passedHeaders(context, proxied, response) });
  }
  // The exchange has failed. It is counted and logged, and then repeated on another peer if that is allowed.
  if (peer) Object.assign(peer, { fails: peer.fails + 1, failedAt: context.now });
  const scheme = proxied.gateway ?? (upstreamRequest.tls ? 'https' : 'http');
  logError(context, proxied, problem!, `, upstream: "${scheme}://${tried.at(-1)}${upstreamRequest.path}"`);
  const isSafeToRepeat =
    !['POST', 'PATCH'].includes(incoming.request.method) ||
    conditions.includes('non_idempotent') ||
    (!result.ok && neverConnected(result));
  const isTimeout = !result.ok && result.reason === 'timed out';
  const isRetried =
    conditions.includes(isTimeout ? 'timeout' : 'error') && !setting(scope, 'proxy_next_upstream').includes('off');
  if (isSafeToRepeat && isRetried && tryNext(context, site, proxied)) return;
  act(context, site, proxied, { kind: 'status', status: isTimeout ? 504 : 502 });
}

/**
 * Builds the request for a gateway. It keeps `isCheck`, and the headers if `Via` lists earlier callers, because a
 * stand-in (the generic server for software that is not simulated) decides by them which calls to make.
 */
function gatewayRequest(protocol: string, { headers, isCheck }: AppRequest): AppRequest {
  return { ...textRequest(protocol), ...(headers.Via && { headers }), ...(isCheck && { isCheck }) };
}

/** Simplified: an application server only has to accept the connection. No script runs. */
function gatewayPage({ gateway, tried, uri }: Proxied): AppResponse {
  return httpResponse(
    200,
    `swarmscope: ${tried.at(-1)} accepted the ${gateway} request for ${uri}. Running the script is not modelled.\n`,
  );
}

/** Returns nginx's error log text for an exchange that has failed, or null if it has succeeded. */
function problemOf(proxied: Proxied, result: FlowResult): string | null {
  if (result.ok) {
    if (isStream(proxied)) return null;
    // A web server answers in HTTP. A stand-in does too, but it may stand for an application server.
    const speaksHttp = result.response.status !== 0 && !result.response.body.includes('This is a stand-in');
    if (proxied.gateway)
      return speaksHttp ? 'upstream sent invalid header while reading response header from upstream' : null;
    if (proxied.upstreamRequest.tls && result.servedBy && result.response.certificate === undefined)
      return 'SSL_do_handshake() failed (SSL: wrong version number) while SSL handshaking to upstream';
    return result.response.status === 0
      ? 'upstream prematurely closed connection while reading response header from upstream'
      : null;
  }
  const during = neverConnected(result)
    ? 'while connecting to upstream'
    : 'while reading response header from upstream';
  if (result.reason === 'name not found')
    return `${endpointOf(proxied.group, 0).host} could not be resolved (3: Host not found)`;
  if (result.reason === 'timed out') return `upstream timed out (110: Connection timed out) ${during}`;
  if (result.reason === 'connection reset') return `recv() failed (104: Connection reset by peer) ${during}`;
  return `connect() failed (${CONNECT_ERRORS[result.reason]}) ${during}`;
}

/** Returns the upstream's headers for the client: without the hidden ones, and with a redirect pointed at nginx. */
function passedHeaders(context: ProgramContext, proxied: Proxied, response: AppResponse): AppResponse['headers'] {
  const hidden = [
    'Server',
    'Date',
    'Connection',
    ...inherited(proxied.scope, 'proxy_hide_header').map(({ args }) => args[0]!),
  ];
  let headers = hidden.reduce((rest, name) => withHeader(rest, name, ''), response.headers);
  const upstreamRoot = `http://${proxied.variables.proxy_host}/`;
  const location = headerOf(headers, 'Location');
  if (location?.startsWith(upstreamRoot))
    headers = withHeader(headers, 'Location', absolute(proxied, location.slice(upstreamRoot.length - 1)));
  return { Server: nginxVersion(context), Date: httpDate(context.now), ...headers, Connection: 'keep-alive' };
}
