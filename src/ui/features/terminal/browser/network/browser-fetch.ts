/** Fetches from the simulated cluster as a browser does: with cookies, redirects and the rules for other origins. */
import { headerOf } from '../../../../../lib/header-of.ts';
import { DESTINATION_HEADER, type Destination } from '../../../../../protocol/browser-request.ts';
import type { CallAnswer, ConnectCall } from '../../../../../protocol/network-call.ts';
import { useCluster } from '../../../../state/cluster-store.ts';
import { entryHost } from '../../../../state/entry-host.ts';
import { addressOf, type HttpUrl, originOf, resolveLink } from '../address.ts';
import { CookieJar, isLocalhost } from '../cookie-jar.ts';
import {
  type CorsFault,
  exposedHeaders,
  isSimpleHeader,
  preflightFault,
  preflightHeaders,
  responseFault,
} from './cors.ts';
import { sendWithKeepAlive } from './keep-alive.ts';
import { addNotice, type Exchange, logExchange } from './page-log.ts';

export interface BrowserRequest {
  url: HttpUrl;
  method: string;
  headers: Readonly<Record<string, string>>;
  body: string;
  destination: Destination;
  /** The page that has caused it. Null for a typed address. */
  from: HttpUrl | null;
  mode: RequestMode;
  credentials: RequestCredentials;
  redirect: RequestRedirect;
}

export interface Fetched {
  /** The last exchange. */
  exchange: Exchange;
  /** The response as the page may see it. Null if there is none, or if a browser withholds it. */
  response: CallAnswer | null;
  /** It is from another origin and was asked for without CORS, so it can be shown or run, but not read. */
  isOpaque: boolean;
  isRedirected: boolean;
  /** Every exchange went over a connection that was open already. */
  isReused: boolean;
}

/** Roughly a real browser's timeout, in virtual time. */
const TIMEOUT_MS = 60_000;
const MAX_REDIRECTS = 10;
const REDIRECTS = [301, 302, 303, 307, 308];
const FORBIDDEN_HEADER =
  /^(access-control-request-.*|connection|content-length|cookie|host|keep-alive|origin|referer|sec-.*|transfer-encoding|upgrade|user-agent)$/i;

export const cookies = new CookieJar();

/** Cookies expire by the clock of the servers that set them. */
export function clusterNowMs(): number {
  const { snapshot } = useCluster.getState();
  return snapshot ? snapshot.epochMs + snapshot.now / 1000 : 0;
}

/** The request for a typed address, a link or a form. */
export function navigationTo(url: HttpUrl, from: HttpUrl | null, post: FormPost = null): BrowserRequest {
  return {
    url,
    from,
    method: post ? 'POST' : 'GET',
    headers: {
      Accept: 'text/html,application/json;q=0.9,*/*;q=0.8',
      ...(post && { 'Content-Type': post.type ?? 'application/x-www-form-urlencoded' }),
    },
    body: post?.body ?? '',
    destination: 'document',
    mode: 'navigate',
    credentials: 'include',
    redirect: 'follow',
  };
}

/** The submission of a form, or null for a plain GET. */
export type FormPost = { body: string; type?: string } | null;

/** Resolves a page's address. Returns null, and names the address, if it lies outside the simulated network. */
export function simulatedUrl(from: HttpUrl, link: string): HttpUrl | null {
  const url = resolveLink(from, link);
  const machines = useCluster.getState().snapshot?.machines ?? [];
  // A name without a dot may be meant as a service's, and then has to fail as it does in a real browser.
  const isInside = (host: string): boolean =>
    /^[\w-]+$/.test(host) || isLocalhost(host) || machines.some(({ name, address }) => [name, address].includes(host));
  if (url && isInside(url.host)) return url;
  addNotice({
    kind: 'denied',
    subject: URL.canParse(link, addressOf(from)) ? new URL(link, addressOf(from)).href : link,
  });
  return null;
}

/** The browser stands for one on a node's own desktop, so `localhost` is a node. */
export function targetOf({ host, port }: HttpUrl): Pick<HttpUrl, 'host' | 'port'> {
  const { snapshot } = useCluster.getState();
  return { host: snapshot && isLocalhost(host) ? entryHost(snapshot, port) : host, port };
}

const isSameOrigin = ({ from, url }: BrowserRequest): boolean => from === null || originOf(from) === originOf(url);

/** Returns null if the request carries no cookies and its response sets none. */
function cookieAccess(request: BrowserRequest) {
  const { url, from, credentials, mode } = request;
  if (credentials === 'omit' || (credentials === 'same-origin' && !isSameOrigin(request))) return null;
  return { ...url, nowMs: clusterNowMs(), isCrossSite: mode !== 'navigate' && from?.host !== url.host };
}

export function callOf(request: BrowserRequest): ConnectCall {
  const { url, from, method, headers, body, destination, mode } = request;
  const access = cookieAccess(request);
  const cookie = access ? cookies.header(access) : '';
  const hasOrigin = (method !== 'GET' && method !== 'HEAD') || (mode === 'cors' && !isSameOrigin(request));
  return {
    kind: 'connect',
    target: { ...targetOf(url), protocol: 'tcp' },
    request: {
      protocol: 'http',
      method,
      path: url.path,
      host: url.port === 80 ? url.host : `${url.host}:${url.port}`,
      headers: {
        'User-Agent': 'Mozilla/5.0 (Swarmscope)',
        ...(headerOf(headers, 'accept') === undefined && { Accept: '*/*' }),
        ...headers,
        [DESTINATION_HEADER]: destination,
        ...(from && hasOrigin && { Origin: originOf(from) }),
        ...(from && { Referer: originOf(from) + (isSameOrigin(request) ? from.path : '/') }),
        ...(cookie !== '' && { Cookie: cookie }),
      },
      body,
    },
    timeoutMs: TIMEOUT_MS,
  };
}

/** Resolves to null if it was aborted or nothing may be sent. Rejects if the cluster has been replaced. */
export async function browserFetch(first: BrowserRequest, signal: AbortSignal): Promise<Fetched | null> {
  const { from, mode, credentials } = first;
  const allowed = Object.entries(first.headers).filter(
    (header) => !FORBIDDEN_HEADER.test(header[0]) && (mode !== 'no-cors' || isSimpleHeader(header)),
  );
  let request: BrowserRequest = { ...first, headers: Object.fromEntries(allowed) };
  let isReused = true;
  let hasLeftOrigin = false;
  for (let count = 0; ; count++) {
    hasLeftOrigin ||= !isSameOrigin(request);
    if (hasLeftOrigin && mode === 'same-origin') return null;
    const { url, method, headers } = request;
    if (from && isLocalhost(url.host) && !isLocalhost(from.host))
      addNotice({ kind: 'localhost', subject: originOf(url), node: targetOf(url).host });
    const hasCredentials = credentials === 'include';
    const cors = from &&
      hasLeftOrigin &&
      mode === 'cors' && { origin: originOf(from), method, headers, hasCredentials };
    const outcome = { isOpaque: hasLeftOrigin && mode === 'no-cors', isRedirected: count > 0 };
    const withheld = (exchange: Exchange, fault: CorsFault | null = null): Fetched => {
      if (fault) addNotice({ kind: 'cors', subject: addressOf(url), fault });
      return { ...outcome, isReused, exchange, response: null };
    };
    const asking = cors && preflightHeaders(cors);
    if (cors && asking) {
      const asked = await send(
        { ...request, method: 'OPTIONS', headers: asking, body: '', credentials: 'omit' },
        signal,
      );
      if (!asked?.result.ok) return asked && withheld(asked);
      const fault = preflightFault(cors, asked.result.response);
      if (fault) return withheld(asked, fault);
    }
    const exchange = await send(request, signal);
    isReused &&= exchange?.isReused === true;
    if (!exchange?.result.ok) return exchange && withheld(exchange);
    const { response } = exchange.result;
    const fault = cors && responseFault(cors, response);
    if (fault) return withheld(exchange, fault);
    const location = REDIRECTS.includes(response.status) ? headerOf(response.headers, 'location') : undefined;
    if (location !== undefined && request.redirect === 'manual')
      return { ...outcome, isReused, exchange, response, isOpaque: true };
    const mayFollow = location !== undefined && request.redirect === 'follow' && count < MAX_REDIRECTS;
    const next = mayFollow ? simulatedUrl(url, location) : null;
    if (next) request = redirected(request, next, response.status);
    else if (location !== undefined) return withheld(exchange);
    else {
      const readable = Object.entries(cors ? exposedHeaders(cors, response.headers) : response.headers);
      const visible = Object.fromEntries(readable.filter(([name]) => name.toLowerCase() !== 'set-cookie'));
      return { ...outcome, isReused, exchange, response: { ...response, headers: visible } };
    }
  }
}

function redirected(request: BrowserRequest, url: HttpUrl, status: number): BrowserRequest {
  const becomesGet = status === 303 ? request.method !== 'HEAD' : status < 303 && request.method === 'POST';
  const isDropped = (name: string): boolean =>
    (becomesGet && /^content-/i.test(name)) ||
    (originOf(url) !== originOf(request.url) && /^authorization$/i.test(name));
  const headers = Object.fromEntries(Object.entries(request.headers).filter(([name]) => !isDropped(name)));
  return { ...request, url, headers, ...(becomesGet && { method: 'GET', body: '' }) };
}

async function send(request: BrowserRequest, signal: AbortSignal): Promise<Exchange | null> {
  const answered = await sendWithKeepAlive(callOf(request), signal);
  if (!answered || signal.aborted) return null;
  const access = cookieAccess(request);
  const lines = answered.result.ok ? headerOf(answered.result.response.headers, 'set-cookie') : undefined;
  for (const line of lines?.split('\n') ?? []) {
    const refused = access && cookies.store(line, access);
    if (refused) addNotice({ kind: 'cookie', subject: refused });
  }
  const exchange = { ...answered, method: request.method, url: request.url };
  logExchange(exchange);
  return exchange;
}
