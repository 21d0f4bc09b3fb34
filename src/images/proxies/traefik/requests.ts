/** Takes a request from one of Traefik's entry points through a router to a server. */

import { seconds } from '../../../engine/kernel/time.ts';
import type { ProgramContext } from '../../../engine/runtime/program.ts';
import { hash64 } from '../../../engine/runtime/registry.ts';
import {
  type AppResponse,
  type FlowResult,
  httpResponse,
  type IncomingRequest,
} from '../../../engine/runtime/sockets.ts';
import { parseUrl } from '../../../lib/clients/http.ts';
import { readPem, selfSigned } from '../../../lib/tls/pem.ts';
import { isFor } from '../../../lib/tls/verify.ts';
import type { ProxyRoute } from '../../../protocol/proxy-route.ts';
import { cookieOf, httpDate, logDate } from '../../servers/http-server.ts';
import { type Headers, notModelled, splitTarget, withAddedHeader, withHeader, withRequestHeader } from '../messages.ts';
import { endpointOf, forward, isFull, type RelayState } from '../relay.ts';
import { reencrypted, respond, shakeHands } from '../tls.ts';
import { apiResponse, NOT_FOUND } from './api.ts';
import { type Passage, plainStatus, redirection, runMiddlewares } from './middlewares.ts';
import type { Backend, Router, Routes } from './routes.ts';
import { exampleOf, matchesRequest } from './rules.ts';
import { below, isOn, listOf, type Settings } from './settings.ts';

export interface EntryPoint {
  readonly name: string;
  /** Empty or absent: all addresses. */
  readonly address?: string;
  readonly port: number;
}

/** One request on its way through Traefik, with what is needed to answer and log it. */
export interface Delivery {
  readonly incoming: IncomingRequest;
  readonly certificate: string | null;
  responseHeaders: Headers;
  /** The router and the server, for the access log. */
  router: string;
  url: string;
  rule?: string;
}

export interface TraefikState extends RelayState<Delivery> {
  /** The major version. */
  readonly version: number;
  /** The static configuration. */
  readonly settings: Settings;
  readonly entryPoints: readonly EntryPoint[];
  routes: Routes;
  /** The round-robin counter of each service. */
  readonly turns: Record<string, number>;
  requests: number;
}

/** The entry point of the insecure API and of `/ping`. */
export const OWN_ENTRY_POINT = 'traefik';
const DIAL_TIMEOUT = seconds(30);

/** Handles TLS and built-in pages, takes the first matching router, runs its middlewares, and forwards the request. */
export function serve(context: ProgramContext, proxy: TraefikState, incoming: IncomingRequest): void {
  const { settings, routes } = proxy;
  const { request, peer } = incoming;
  const certificate = request.tls ? certificateFor(routes, request.tls.serverName) : null;
  if (certificate !== null && !shakeHands(context, incoming, certificate)) return;
  const delivery: Delivery = { incoming, certificate, responseHeaders: {}, router: '-', url: '-' };
  const answer = (response: AppResponse): void => finish(context, proxy, delivery, response);
  if (request.protocol !== 'http') return answer(plainStatus(400));
  const { name: entryPoint } = proxy.entryPoints.find(({ port }) => port === incoming.port)!;
  const options = below(settings, `entrypoints.${entryPoint}.http`);
  const builtIn = ownResponse(proxy, entryPoint, options, incoming);
  if (builtIn) return answer(builtIn);
  // A router with TLS matches only requests with TLS, and one without only those without.
  const router = routersAt(routes, entryPoint).find(
    ({ isSecure, rule }) =>
      (isSecure || isOn(options, 'tls')) === (certificate !== null) && matchesRequest(rule, incoming),
  );
  if (!router) return answer(NOT_FOUND);
  const passage: Passage = { request, client: peer.address, responseHeaders: {} };
  for (const [name, value] of Object.entries(forwardedHeaders(context, incoming)))
    passage.request = withRequestHeader(passage.request, name, value);
  const middlewareResponse = runMiddlewares(
    context,
    routes,
    [...listOf(options.middlewares?.toLowerCase()), ...router.middlewares],
    passage,
  );
  Object.assign(delivery, { router: router.name, rule: router.text, responseHeaders: passage.responseHeaders });
  if (middlewareResponse) return answer(middlewareResponse);
  if (router.service === 'ping@internal') return answer(httpResponse(200, 'OK'));
  const backend = routes.services[router.service];
  // Traefik's own API and dashboard are the only other services without a backend that are modelled.
  if (!backend && !/^(api|dashboard)@/.test(router.service))
    return answer(httpResponse(501, `${notModelled(router.service)}\n`));
  if (!backend)
    return answer(isOn(settings, 'api') ? apiResponse(routes, splitTarget(passage.request.path)[0]) : NOT_FOUND);
  const url = parseUrl(chooseServer(proxy, delivery, router.service, backend) ?? '');
  if (!url || isFull(proxy)) return answer(httpResponse(503, 'no available server\n'));
  delivery.url = `${url.scheme}://${url.host}:${url.port}`;
  const host = backend.settings.passhostheader === 'false' ? url.authority : passage.request.host;
  forward(
    context,
    proxy,
    delivery,
    url,
    reencrypted({ ...passage.request, host }, url.scheme === 'https' ? url.host : null),
    DIAL_TIMEOUT,
  );
}

function routersAt({ routers }: Routes, entryPoint: string): Router[] {
  return routers.filter(({ entryPoints }) =>
    entryPoints.length === 0 ? entryPoint !== OWN_ENTRY_POINT : entryPoints.includes(entryPoint),
  );
}

/** Lists a request for each router that leads to a service. */
export function exampleRoutes({ entryPoints, routes, settings }: TraefikState): ProxyRoute[] {
  return entryPoints.flatMap(({ name, port }) =>
    routersAt(routes, name).flatMap(({ rule, service, isSecure }): ProxyRoute[] => {
      const example = service in routes.services && exampleOf(rule);
      const needsTls = isSecure || isOn(settings, `entrypoints.${name}.http.tls`);
      return example ? [{ port, path: '/', ...example, ...(needsTls && { isSecure: true }) }] : [];
    }),
  );
}

/** Without a certificate for the name, Traefik uses one that it has signed itself. */
function certificateFor({ certificates }: Routes, serverName: string): string {
  const fitting = certificates.find((chain) => {
    const leaf = readPem('CERTIFICATE', chain)[0]?.fields;
    return !leaf || isFor(leaf, serverName);
  });
  return fitting ?? selfSigned('CN = TRAEFIK DEFAULT CERT', 'traefik');
}

/** Answers `/ping`, the insecure API and an entry point's redirection. */
function ownResponse(
  { settings, routes, entryPoints }: TraefikState,
  entryPoint: string,
  options: Settings,
  { request }: IncomingRequest,
): AppResponse | null {
  const [path] = splitTarget(request.path);
  if (path === '/ping' && isOn(settings, 'ping') && entryPoint === (settings['ping.entrypoint'] ?? OWN_ENTRY_POINT))
    return httpResponse(200, 'OK');
  if (entryPoint === OWN_ENTRY_POINT && isOn(settings, 'api.insecure')) return apiResponse(routes, path);
  const { to, scheme = 'https', permanent = 'true' } = below(options, 'redirections.entrypoint');
  if (to === undefined) return null;
  const port = entryPoints.find(({ name }) => name === to.toLowerCase())?.port ?? endpointOf(to, 443).port;
  return redirection(
    { 'redirectscheme.scheme': scheme, 'redirectscheme.port': String(port), 'redirectscheme.permanent': permanent },
    request,
  );
}

function forwardedHeaders({ hostname }: ProgramContext, { request, peer }: IncomingRequest): Headers {
  return {
    'X-Forwarded-For': peer.address,
    'X-Forwarded-Host': request.host,
    'X-Forwarded-Port': String(endpointOf(request.host, request.tls ? 443 : 80).port),
    'X-Forwarded-Proto': request.tls ? 'https' : 'http',
    'X-Forwarded-Server': hostname,
    'X-Real-Ip': peer.address,
  };
}

/** Takes the server that the sticky cookie names. Otherwise it takes the next in turn, and sets the cookie. */
function chooseServer(
  { turns }: TraefikState,
  delivery: Delivery,
  service: string,
  { urls, settings }: Backend,
): string | undefined {
  const isSticky = isOn(settings, 'sticky') && settings['sticky.cookie'] !== 'false';
  const { name = `_${hash64(service).slice(0, 5)}`, httponly, secure } = below(settings, 'sticky.cookie');
  const cookieFor = (url: string): string => hash64(url).slice(0, 16);
  const stickyUrl = isSticky ? urls.find((url) => cookieFor(url) === cookieOf(delivery.incoming, name)) : undefined;
  if (stickyUrl !== undefined) return stickyUrl;
  const turn = turns[service] ?? 0;
  turns[service] = turn + 1;
  const url = urls[turn % urls.length];
  if (isSticky && url !== undefined) {
    const cookie = `${name}=${cookieFor(url)}; Path=/${httponly === 'true' ? '; HttpOnly' : ''}${secure === 'true' ? '; Secure' : ''}`;
    delivery.responseHeaders = { ...delivery.responseHeaders, 'Set-Cookie': cookie };
  }
  return url;
}

export function serverAnswered(
  context: ProgramContext,
  proxy: TraefikState,
  delivery: Delivery,
  result: FlowResult,
): void {
  // A timeout gives 504. Any other failure gives 502, and so does an answer that is not HTTP (status 0).
  const failure = plainStatus(!result.ok && result.reason === 'timed out' ? 504 : 502);
  finish(context, proxy, delivery, result.ok && result.response.status !== 0 ? result.response : failure);
}

function finish(
  context: ProgramContext,
  proxy: TraefikState,
  { incoming, certificate, responseHeaders, router, url }: Delivery,
  response: AppResponse,
): void {
  const { status, body } = response;
  const { request, peer } = incoming;
  let headers: Headers = { Date: httpDate(context.now), 'Content-Length': String(body.length), ...response.headers };
  for (const [name, value] of Object.entries(responseHeaders))
    headers = (name === 'Set-Cookie' ? withAddedHeader : withHeader)(headers, name, value);
  proxy.requests++;
  if (isOn(proxy.settings, 'accesslog'))
    context.log(
      'stdout',
      `${peer.address} - - [${logDate(context.now)}] "${request.method} ${request.path} HTTP/1.1" ${status} ${body.length} "-" "-" ${proxy.requests} "${router}" "${url}"`,
    );
  respond(context, incoming, { ...response, headers }, certificate);
}
