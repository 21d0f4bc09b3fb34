/** The store of the simulated Browser tab: address, history, cookies, the page and its connection for live updates. */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { headerOf } from '../../../../lib/header-of.ts';
import { parseJson } from '../../../../lib/parse-json.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { CallResult, ConnectCall } from '../../../../protocol/network-call.ts';
import { type OpenRequest, openRequest } from '../../../state/client-requests.ts';
import { onNewSession, useCluster } from '../../../state/cluster-store.ts';
import { isFollowing } from '../../../state/followed.ts';
import { clearRequestedPage, useRequestedPage } from '../../../state/requested-page.ts';
import { formatUrl, type HttpUrl, parseCookie, parseUrl, resolveLink } from './address.ts';
import { closeConnection, forgetConnections, type PageRequest, sendWithKeepAlive } from './keep-alive.ts';
import { suggestedUrl } from './published.ts';

/** The submission of a form, or null for a plain GET. */
type FormPost = { method: 'POST'; body: string } | null;

/** The result of the last request. `number` distinguishes one load of a page from the next. */
export interface ShownPage {
  number: number;
  url: HttpUrl;
  result: CallResult;
  /** A virtual time at or before the one at which the request was sent. */
  sentAt: Micros;
  /** The page and any redirects before it came over a connection that was open already. */
  isReused: boolean;
}

/** The values pushed over the page's open connection, by field. */
export interface LiveUpdates {
  fields: Readonly<Record<string, string>>;
  state: 'connecting' | 'connected' | 'lost';
}

interface BrowserData {
  /** The text of the address bar. */
  address: string;
  page: ShownPage | null;
  loading: HttpUrl | null;
  /** An error that prevented the request from being sent. */
  problem: string;
  /** The history before and after the current page. */
  back: readonly HttpUrl[];
  forward: readonly HttpUrl[];
  live: LiveUpdates | null;
}

/** Roughly a real browser's timeout, in virtual time. */
const TIMEOUT_MS = 60_000;
const MAX_REDIRECTS = 10;
/** After a held connection is lost, the page tries again after this much real time. */
const RECONNECT_MS = 1000;
/** Every attempt is recorded in the session, so the page retries more slowly after this many failures. */
const QUICK_RECONNECTS = 120;
const SLOW_RECONNECT_MS = 30_000;

let pageCount = 0;
let activeRequest: PageRequest | null = null;
/** Cookies are stored by host and shared between its ports, as in real browsers. */
const cookies = new Map<string, Map<string, string>>();

const EMPTY_STATE = { page: null, loading: null, problem: '', back: [], forward: [], live: null };

const actions = {
  setAddress: (address: string): void => set({ address }),
  /** Loads the URL in the address bar. */
  go(address: string = get().address): void {
    const url = parseUrl(address);
    const example = suggestedUrl(useCluster.getState().snapshot);
    if (url) get().visit(url);
    else set({ address, problem: t`That is not a valid address. Enter a node and a port, such as ${example}.` });
  },
  visit(url: HttpUrl, post: FormPost = null): void {
    const { page, back, forward } = get();
    // Visiting another address clears the forward history; reloading does not.
    const isNewAddress = page !== null && formatUrl(page.url) !== formatUrl(url);
    void load(url, post, isNewAddress ? { back: [...back, page.url], forward: [] } : { back, forward });
  },
  /** Follows a link or submits a form of the current page. */
  followLink(link: string, post: FormPost = null): void {
    const { page, visit } = get();
    const url = page && resolveLink(page.url, link);
    if (url) visit(url, post);
    else set({ problem: t`${link} is outside the simulated network.` });
  },
  goBack(): void {
    const { back, forward, page } = get();
    const url = back.at(-1);
    if (url) void load(url, null, { back: back.slice(0, -1), forward: page ? [page.url, ...forward] : forward });
  },
  goForward(): void {
    const { back, forward, page } = get();
    const [url, ...rest] = forward;
    if (url) void load(url, null, { back: page ? [...back, page.url] : back, forward: rest });
  },
  reload(): void {
    const { page, back, forward, go } = get();
    if (page) void load(page.url, null, { back, forward });
    else go();
  },
  /** Reloads the page on a new connection, for which the load balancer picks a task again. */
  reconnect(): void {
    const { page, reload } = get();
    if (page) closeConnection(page.url);
    reload();
  },
  stop(): void {
    activeRequest?.close();
    activeRequest = null;
    set({ loading: null });
  },
  /** Keeps a connection open for the current page. Returns a function that closes it. */
  holdLive(url: HttpUrl): () => void {
    return connectLiveUpdates(url, (change) =>
      set(({ live }) => ({ live: { ...(live ?? NO_LIVE_UPDATES), ...change } })),
    );
  },
};

type BrowserState = BrowserData & typeof actions;

export const useBrowser = create<BrowserState>()(() => ({ address: '', ...EMPTY_STATE, ...actions }));
const { getState: get, setState: set } = useBrowser;

const NO_LIVE_UPDATES: LiveUpdates = { fields: {}, state: 'connecting' };

// A new cluster resets the browser.
onNewSession(() => {
  get().stop();
  cookies.clear();
  forgetConnections();
  set({ address: '', ...EMPTY_STATE });
});

/** Opens the URL that another part of the page has asked for, such as a link in the terminal. */
function openRequestedPage(): void {
  const { url } = useRequestedPage.getState();
  if (url === null) return;
  clearRequestedPage();
  get().go(url);
}

useRequestedPage.subscribe(openRequestedPage);
openRequestedPage();

async function load(url: HttpUrl, post: FormPost, history: Pick<BrowserState, 'back' | 'forward'>): Promise<void> {
  get().stop();
  set({ loading: url, address: formatUrl(url), problem: '', ...history });
  const sentAt = useCluster.getState().snapshot?.now ?? 0;
  let currentUrl = url;
  let currentPost = post;
  let isReused = true;
  for (let count = 0; ; count++) {
    const request = sendWithKeepAlive(buildCall(currentUrl, currentPost));
    activeRequest = request;
    const result = await request.result.catch((error: Error) => error);
    // Another request has replaced this one, or it was stopped.
    if (activeRequest !== request) return;
    if (result instanceof Error || result === null) {
      activeRequest = null;
      set({ loading: null, problem: result?.message ?? '' });
      return;
    }
    storeCookies(currentUrl, result);
    isReused &&= request.isReused();
    const next = count < MAX_REDIRECTS ? redirectOf(currentUrl, result) : null;
    if (!next) return showPage({ url: currentUrl, result, sentAt, isReused });
    currentUrl = next;
    currentPost = null;
  }
}

function showPage(page: Omit<ShownPage, 'number'>): void {
  activeRequest = null;
  pageCount += 1;
  set({
    loading: null,
    address: formatUrl(page.url),
    page: { number: pageCount, ...page },
    live: null,
  });
}

function redirectOf(from: HttpUrl, result: CallResult): HttpUrl | null {
  if (!result.ok || result.response.status < 301 || result.response.status > 308) return null;
  const location = headerOf(result.response.headers, 'location');
  return location === undefined ? null : resolveLink(from, location);
}

function storeCookies({ host }: HttpUrl, result: CallResult): void {
  const value = result.ok ? headerOf(result.response.headers, 'set-cookie') : undefined;
  // A proxy's sticky cookie comes as a second line.
  for (const cookie of (value?.split('\n') ?? []).map((line) => parseCookie(line)))
    if (cookie) cookies.set(host, (cookies.get(host) ?? new Map<string, string>()).set(...cookie));
}

function buildCall({ host, port, path }: HttpUrl, post: FormPost): ConnectCall {
  const jar = [...(cookies.get(host) ?? [])].map(([name, value]) => `${name}=${value}`).join('; ');
  return {
    kind: 'connect',
    target: { host, port, protocol: 'tcp' },
    request: {
      protocol: 'http',
      method: post?.method ?? 'GET',
      path,
      host: port === 80 ? host : `${host}:${port}`,
      headers: {
        'User-Agent': 'Mozilla/5.0 (Swarmscope)',
        Accept: 'text/html,application/json;q=0.9,*/*;q=0.8',
        ...(jar !== '' && { Cookie: jar }),
        ...(post && { 'Content-Type': 'application/x-www-form-urlencoded' }),
      },
      body: post?.body ?? '',
    },
    timeoutMs: TIMEOUT_MS,
  };
}

function connectLiveUpdates(url: HttpUrl, change: (live: Partial<LiveUpdates>) => void): () => void {
  let ended = false;
  let request: OpenRequest | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let failures = 0;
  const onPush = (body: string) => {
    failures = 0;
    change({ fields: fieldsOf(body), state: 'connected' });
  };
  const onLost = () => {
    if (ended) return;
    change({ state: 'lost' });
    timer = setTimeout(connect, ++failures > QUICK_RECONNECTS ? SLOW_RECONNECT_MS : RECONNECT_MS);
  };
  const connect = (): void => {
    // A new connection would interrupt the request that the user is following.
    if (isFollowing(useCluster.getState())) return onLost();
    request = openRequest(buildCall(url, null), { pushed: onPush, closed: onLost });
    request.result.then(
      (result) => {
        // A failed connection is also reported as closed, which reconnects.
        if (!ended && result?.ok) onPush(result.response.body);
      },
      // The call rejects only when its cluster has been replaced.
      () => {},
    );
  };
  connect();
  return () => {
    ended = true;
    clearTimeout(timer);
    request?.close();
  };
}

/** Returns the fields of a JSON object as strings, or none if the body is not an object. */
function fieldsOf(body: string): Record<string, string> {
  const value = parseJson(body);
  if (typeof value !== 'object' || value === null) return {};
  return Object.fromEntries(Object.entries(value).map(([name, value]) => [name, String(value)]));
}
