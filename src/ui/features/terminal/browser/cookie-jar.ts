/**
 * A browser's cookies (RFC 6265) for hosts that speak plain HTTP. The ports of a host share them.
 * Simplified: a link or form from another host sends them whatever their `SameSite` says.
 */

export interface Cookie {
  name: string;
  value: string;
  host: string;
  path: string;
  /** In milliseconds since the epoch. Null for a cookie that lasts as long as the browser. */
  expiresAt: number | null;
  isHttpOnly: boolean;
  /** It has `SameSite=None`, so the calls of another host's page carry it. */
  isCrossSite: boolean;
}

export interface CookieAccess {
  host: string;
  /** It may have a query. */
  path: string;
  nowMs: number;
  /** The clock by which `Expires` is meant, if it is not that of `nowMs`. */
  senderNowMs?: number;
  /** It goes through `document.cookie`. */
  isScript?: boolean;
  /** It is for a call that a page of another host makes. */
  isCrossSite?: boolean;
}

export const isLocalhost = (host: string): boolean => host === 'localhost' || host === '127.0.0.1';

export class CookieJar {
  #cookies: readonly Cookie[];

  constructor(cookies: readonly Cookie[] = []) {
    this.#cookies = cookies;
  }

  /** Stores one line of `Set-Cookie`. Returns the cookie's name if a browser refuses it, and otherwise null. */
  store(line: string, access: CookieAccess): string | null {
    const { host, nowMs, senderNowMs = nowMs, isScript = false } = access;
    const [[name, value] = ['', ''], ...rest] = line.split(';').map(splitPair);
    if (name === '') return null;
    const attributes = new Map(rest.map(([key, text]) => [key.toLowerCase(), text]));
    const path = attributes.get('path') ?? '';
    const maxAge = attributes.get('max-age') ?? '';
    const lifeMs = /^-?\d+$/.test(maxAge)
      ? Number(maxAge) * 1000
      : Date.parse(attributes.get('expires') ?? '') - senderNowMs;
    const cookie: Cookie = {
      name,
      value,
      host,
      path: path.startsWith('/') ? path : withoutQuery(access.path).replace(/\/[^/]*$/, '') || '/',
      expiresAt: Number.isNaN(lifeMs) ? null : nowMs + lifeMs,
      isHttpOnly: attributes.has('httponly'),
      isCrossSite: attributes.get('samesite')?.toLowerCase() === 'none',
    };
    const replaced = this.#cookies.find((old) => old.name === name && old.host === host && old.path === cookie.path);
    const isRefused =
      (attributes.has('secure') ? !isLocalhost(host) : cookie.isCrossSite) ||
      (attributes.get('domain')?.replace(/^\./, '').toLowerCase() || host) !== host ||
      (access.isCrossSite && !cookie.isCrossSite) ||
      (isScript && (cookie.isHttpOnly || (replaced?.isHttpOnly && isFresh(replaced, nowMs))));
    if (isRefused) return name;
    this.#cookies = replaced
      ? this.#cookies.map((old) => (old === replaced ? cookie : old))
      : [...this.#cookies, cookie];
    return null;
  }

  /** Returns the value of the `Cookie` header, or of `document.cookie`. */
  header({ host, path, nowMs, isScript = false, isCrossSite = false }: CookieAccess): string {
    const folder = `${withoutQuery(path)}/`;
    return (isScript ? this.visibleToScripts(host, nowMs) : this.#of(host, nowMs))
      .filter((cookie) => folder.startsWith(cookie.path.replace(/\/?$/, '/')) && (cookie.isCrossSite || !isCrossSite))
      .toSorted((a, b) => b.path.length - a.path.length)
      .map(({ name, value }) => `${name}=${value}`)
      .join('; ');
  }

  visibleToScripts(host: string, nowMs: number): Cookie[] {
    return this.#of(host, nowMs).filter(({ isHttpOnly }) => !isHttpOnly);
  }

  clear(): void {
    this.#cookies = [];
  }

  #of(host: string, nowMs: number): Cookie[] {
    return this.#cookies.filter((cookie) => cookie.host === host && isFresh(cookie, nowMs));
  }
}

const isFresh = ({ expiresAt }: Cookie, nowMs: number): boolean => expiresAt === null || expiresAt > nowMs;

const withoutQuery = (path: string): string => path.split('?')[0]!;

function splitPair(text: string): [string, string] {
  const [name = '', ...value] = text.split('=');
  return [name.trim(), value.join('=').trim()];
}
