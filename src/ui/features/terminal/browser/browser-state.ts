/** The store of the simulated Browser tab: address, history, the page and its connection for live updates. */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { parseJson } from '../../../../lib/parse-json.ts';
import { type OpenRequest, openRequest } from '../../../state/client-requests.ts';
import { onNewSession, useCluster } from '../../../state/cluster-store.ts';
import { isFollowing } from '../../../state/followed.ts';
import { clearRequestedPage, useRequestedPage } from '../../../state/requested-page.ts';
import { formatUrl, type HttpUrl, parseUrl } from './address.ts';
import {
  type BrowserRequest,
  browserFetch,
  callOf,
  cookies,
  type FormPost,
  navigationTo,
  simulatedUrl,
  targetOf,
} from './network/browser-fetch.ts';
import { type Answered, closeConnections, forgetConnections } from './network/keep-alive.ts';
import { clearPageLog } from './network/page-log.ts';
import { suggestedUrl } from './published.ts';

/** The result of the last navigation. With `isReused`, its redirects too came over connections that were open already. */
export interface ShownPage extends Answered {
  /** Distinguishes one load of a page from the next. */
  number: number;
  url: HttpUrl;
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

/** After a held connection is lost, the page tries again after this much real time. */
const RECONNECT_MS = 1000;
/** Every attempt is recorded in the session, so the page retries more slowly after this many failures. */
const QUICK_RECONNECTS = 120;
const SLOW_RECONNECT_MS = 30_000;

let pageCount = 0;
let navigation = new AbortController();
/** The number of the page that each address of the history belongs to. */
const pageNumbers = new WeakMap<HttpUrl, number>();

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
    void load(navigationTo(url, null, post), historyAt(url, false));
  },
  /** Follows a link or submits a form of the current page. With `replaces`, Back skips that page. */
  followLink(link: string, post: FormPost = null, replaces = false): void {
    const { page } = get();
    const url = page && simulatedUrl(page.url, link);
    if (url) void load(navigationTo(url, page.url, post), historyAt(url, replaces));
  },
  /** Gives the current page another address, as `history.pushState` does. */
  moveWithinPage(url: HttpUrl, replaces: boolean): void {
    const { page } = get();
    if (!page) return;
    set(historyAt(url, replaces));
    showPage({ ...page, url });
  },
  goBack(): void {
    const { back, forward, page } = get();
    const url = back.at(-1);
    if (url) revisit(url, { back: back.slice(0, -1), forward: page ? [page.url, ...forward] : forward });
  },
  goForward(): void {
    const { back, forward, page } = get();
    const [url, ...rest] = forward;
    if (url) revisit(url, { back: page ? [...back, page.url] : back, forward: rest });
  },
  reload(): void {
    const { page, back, forward, go } = get();
    if (page) void load(navigationTo(page.url, null), { back, forward });
    else go();
  },
  /** Reloads the page on a new connection, for which the load balancer picks a task again. */
  reconnect(): void {
    const { page, reload } = get();
    if (page) closeConnections(targetOf(page.url));
    reload();
  },
  stop(): void {
    navigation.abort();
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
  clearPageLog();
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

type History = Pick<BrowserState, 'back' | 'forward'>;

/** Visiting another address clears the forward history; reloading does not. */
function historyAt(url: HttpUrl, replaces: boolean): History {
  const { page, back, forward } = get();
  const isNewEntry = page !== null && !replaces && formatUrl(page.url) !== formatUrl(url);
  return isNewEntry ? { back: [...back, page.url], forward: [] } : { back, forward };
}

/** An address that the current page has given itself needs no request. */
function revisit(url: HttpUrl, history: History): void {
  const { page, stop } = get();
  if (!page || pageNumbers.get(url) !== page.number) return void load(navigationTo(url, null), history);
  stop();
  set(history);
  showPage({ ...page, url });
}

async function load(request: BrowserRequest, history: History): Promise<void> {
  get().stop();
  navigation = new AbortController();
  const { signal } = navigation;
  clearPageLog();
  set({ loading: request.url, address: formatUrl(request.url), problem: '', ...history });
  const fetched = await browserFetch(request, signal).catch((error: Error) => error);
  // Another request has replaced this one, or it was stopped.
  if (signal.aborted) return;
  if (fetched instanceof Error || fetched === null) return set({ loading: null, problem: fetched?.message ?? '' });
  const { url, result, sentAt } = fetched.exchange;
  showPage({ number: ++pageCount, url, result, sentAt, isReused: fetched.isReused }, { loading: null, live: null });
}

function showPage(page: ShownPage, further: Partial<BrowserData> = {}): void {
  pageNumbers.set(page.url, page.number);
  set({ address: formatUrl(page.url), page, ...further });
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
    request = openRequest(callOf(navigationTo(url, null)), { pushed: onPush, closed: onLost });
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
