/** The page's simulated `location` and `history`. */
import { post } from './channel.ts';
import { override } from './override.ts';

let current: URL;
/** Resolves relative addresses as in a real page. */
const base = document.createElement('base');
let ownBase: string | null = null;
/** Simplified: entries of the history with the same address share their state. */
const states = new Map<string, unknown>();

export const pageUrl = (): URL => new URL(current);

const withoutHash = (url: URL): string => url.href.split('#')[0]!;

function show(url: URL): void {
  current = url;
  base.href = new URL(ownBase ?? '', url).href;
}

/** Applies the page's own `<base>`. */
export function setBase(href: string): void {
  if (URL.canParse(href, current)) ownBase ??= href;
  show(current);
}

export function navigate(link: string | URL, replaces = false): void {
  const url = new URL(link, document.baseURI);
  if (withoutHash(url) !== withoutHash(current) || !url.href.includes('#'))
    return post({ type: 'navigate', url: url.href, post: null, replaces });
  if (url.href !== current.href) post({ type: 'move', url: url.href, replaces });
  moveTo(url);
  document.getElementById(url.hash.slice(1))?.scrollIntoView();
}

/** Shows another address of the same document, as after Back. */
export function moveTo(url: URL): void {
  const before = current;
  if (url.href === before.href) return;
  show(url);
  setTimeout(() => {
    dispatchEvent(new PopStateEvent('popstate', { state: history.state }));
    if (url.hash !== before.hash)
      dispatchEvent(new HashChangeEvent('hashchange', { oldURL: before.href, newURL: url.href }));
  });
}

function changeState(state: unknown, link: string | URL | null | undefined, replaces: boolean): void {
  const url = link === undefined || link === null ? current : new URL(link, document.baseURI);
  if (url.origin !== current.origin) throw new DOMException(`${url.href} has another origin`, 'SecurityError');
  states.set(url.href, structuredClone(state));
  show(url);
  post({ type: 'move', url: url.href, replaces });
}

const go = (delta = 0): void => post({ type: 'go', delta: delta < 0 ? -1 : delta > 0 ? 1 : 0 });

export const pageLocation = {
  assign: (link: string | URL): void => navigate(link),
  replace: (link: string | URL): void => navigate(link, true),
  reload: (): void => go(),
  toString: (): string => current.href,
  get origin(): string {
    return current.origin;
  },
  get href(): string {
    return current.href;
  },
  set href(link: string) {
    navigate(link);
  },
};

for (const part of ['protocol', 'host', 'hostname', 'port', 'pathname', 'search', 'hash'] as const)
  Object.defineProperty(pageLocation, part, {
    enumerable: true,
    get: () => current[part],
    set: (value: string) => navigate(Object.assign(pageUrl(), { [part]: part === 'hash' ? value || '#' : value })),
  });

export function simulateLocation(url: string): void {
  show(new URL(url));
  document.head.append(base);
  override(history, {
    pushState: (state: unknown, _: string, link?: string | URL | null) => changeState(state, link, false),
    replaceState: (state: unknown, _: string, link?: string | URL | null) => changeState(state, link, true),
    back: () => go(-1),
    forward: () => go(1),
    go,
    get state() {
      return states.get(current.href) ?? null;
    },
  });
  override(document, {
    get URL() {
      return current.href;
    },
  });
  // The Browser has no tabs, so a new window takes the page's place.
  const open = (link: string | URL = ''): null => (link === '' ? null : (navigate(link) ?? null));
  override(window, { origin: current.origin, parent: window, open });
}
