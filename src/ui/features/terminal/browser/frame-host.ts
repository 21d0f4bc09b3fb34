/**
 * The Browser's side of the sandboxed frame. It trusts nothing that the frame says: the page's origin, and with it the
 * cookies, the storage and the rules for other origins, follow from the address that the Browser has loaded.
 */
import * as v from 'valibot';
import { isPast, onNewSession, useCluster } from '../../../state/cluster-store.ts';
import { isFollowing } from '../../../state/followed.ts';
import { addressOf, type HttpUrl, originOf, resolveLink } from './address.ts';
import { type ShownPage, useBrowser } from './browser-state.ts';
import {
  type BrowserMessage,
  type FrameMessage,
  type FrameRequest,
  type FrameResponse,
  type FrameStart,
  frameEnvelope,
  type StorageArea,
  type VisibleCookies,
} from './frame/messages.ts';
import { browserFetch, clusterNowMs, cookies, simulatedUrl } from './network/browser-fetch.ts';
import { addNotice, setPending } from './network/page-log.ts';

/** Further requests fail, as in a real browser that has run out of resources. */
const MAX_PENDING = 500;
const MAX_NOTICE_LENGTH = 300;

/** Web storage by area and origin. */
const storage = new Map<string, Map<string, string>>();
onNewSession(() => storage.clear());

function itemsOf(area: StorageArea, url: HttpUrl): Map<string, string> {
  const key = `${area} ${originOf(url)}`;
  if (!storage.has(key)) storage.set(key, new Map());
  return storage.get(key)!;
}

/**
 * Waits while the past or a followed request is shown. A request would end that and start a branch, which only the user
 * may do, and not a page that polls.
 */
function presentReached(signal: AbortSignal): Promise<void> {
  const isPresent = (): boolean => !isPast(useCluster.getState()) && !isFollowing(useCluster.getState());
  return new Promise((resolve) => {
    const check = (): void => {
      if (!isPresent() && !signal.aborted) return;
      stop();
      resolve();
    };
    const stop = useCluster.subscribe(check);
    check();
  });
}

export class FrameHost {
  readonly #page: ShownPage;
  readonly #port: MessagePort;
  readonly #onStarted: () => void;
  readonly #closed = new AbortController();
  readonly #pending = new Map<number, AbortController>();
  /** The address that the frame has. */
  #url: HttpUrl;

  constructor(page: ShownPage, port: MessagePort, onStarted: () => void) {
    this.#page = page;
    this.#url = page.url;
    this.#port = port;
    this.#onStarted = onStarted;
    port.onmessage = ({ data }) => {
      const read = v.safeParse(frameEnvelope, data);
      if (!read.success)
        return addNotice({ kind: 'error', subject: read.issues[0].message.slice(0, MAX_NOTICE_LENGTH) });
      if (this.#isShown()) void this.#receive(read.output.message, read.output.isByUser);
    };
    const stop = useBrowser.subscribe(({ page: shown }) => {
      if (!shown || !this.#isShown() || shown.url === this.#url) return;
      this.#url = shown.url;
      this.#post({ type: 'moved', url: addressOf(shown.url) });
    });
    this.#closed.signal.addEventListener('abort', stop);
  }

  start(html: string, runsScripts: boolean): FrameStart {
    const url = this.#url;
    const [localStorage, sessionStorage] = [[...itemsOf('localStorage', url)], [...itemsOf('sessionStorage', url)]];
    return { url: addressOf(url), html, runsScripts, storage: { localStorage, sessionStorage }, ...this.#cookies() };
  }

  /** Aborts the page's requests. */
  close(): void {
    this.#port.close();
    this.#closed.abort();
    setPending(0);
  }

  #isShown(): boolean {
    return useBrowser.getState().page?.number === this.#page.number && !this.#closed.signal.aborted;
  }

  #post(message: BrowserMessage): void {
    this.#port.postMessage(message);
  }

  #cookies(): VisibleCookies {
    const nowMs = clusterNowMs();
    return { cookies: cookies.visibleToScripts(this.#url.host, nowMs), nowMs };
  }

  async #receive(message: FrameMessage, isByUser: boolean): Promise<void> {
    const browser = useBrowser.getState();
    switch (message.type) {
      case 'started':
        return this.#onStarted();
      case 'fetch': {
        const response = await this.#fetch(message.id, message.request, isByUser);
        return this.#post({ type: 'response', id: message.id, response, ...this.#cookies() });
      }
      case 'abort':
        return this.#pending.get(message.id)?.abort();
      case 'navigate':
      case 'go':
        if (!isByUser) await presentReached(this.#closed.signal);
        if (!this.#isShown()) return;
        if (message.type === 'navigate') return browser.followLink(message.url, message.post, message.replaces);
        return [browser.goBack, browser.reload, browser.goForward][message.delta + 1]!();
      case 'move': {
        const url = resolveLink(this.#url, message.url);
        if (!url || originOf(url) !== originOf(this.#url)) return;
        this.#url = url;
        return browser.moveWithinPage(url, message.replaces);
      }
      case 'cookie': {
        const access = { ...this.#url, nowMs: clusterNowMs(), senderNowMs: Date.now(), isScript: true };
        const refused = cookies.store(message.line.replace(/[\r\n].*/s, ''), access);
        // A response that was already on its way has replaced the frame's copy with an older one.
        this.#post({ type: 'cookies', ...this.#cookies() });
        return refused === null ? undefined : addNotice({ kind: 'cookie', subject: refused });
      }
      case 'store': {
        const items = itemsOf(message.area, this.#url);
        if (message.key === null) items.clear();
        else if (message.value === null) items.delete(message.key);
        else items.set(message.key, message.value);
        return;
      }
      case 'notice':
        if (message.kind === 'blocked') return this.noteBlocked(message.subject);
        return addNotice({ kind: message.kind, subject: message.subject.slice(0, MAX_NOTICE_LENGTH) });
    }
  }

  /** Names an address that the real browser has refused to load. */
  noteBlocked(address: string): void {
    if (simulatedUrl(this.#url, address)) addNotice({ kind: 'blocked', subject: address });
  }

  async #fetch(id: number, request: FrameRequest, isByUser: boolean): Promise<FrameResponse | null> {
    const from = this.#url;
    const url = simulatedUrl(from, request.url);
    if (!url || this.#pending.size >= MAX_PENDING || this.#pending.has(id)) return null;
    const own = new AbortController();
    const signal = AbortSignal.any([own.signal, this.#closed.signal]);
    setPending(this.#pending.set(id, own).size);
    try {
      if (!isByUser) await presentReached(signal);
      const fetched = await browserFetch({ ...request, url, from }, signal);
      if (!fetched?.response) return null;
      const { response, exchange, isOpaque, isRedirected } = fetched;
      const { status, headers, body } = response;
      return { url: addressOf(exchange.url), status, headers, body, isOpaque, isRedirected };
    } catch (error) {
      if (this.#isShown()) addNotice({ kind: 'error', subject: (error as Error).message });
      return null;
    } finally {
      this.#pending.delete(id);
      if (!this.#closed.signal.aborted) setPending(this.#pending.size);
    }
  }
}
