/** Parses the Browser's address bar, and resolves the links and forms of a page. */

/** A URL in the simulated network, where the scheme is always http. */
export interface HttpUrl {
  host: string;
  port: number;
  /** Includes the query string. */
  path: string;
  /** The fragment with its `#`, which is not sent. */
  hash?: string;
}

/** Parses `node1`, `node1:8080/path` or `http://192.168.99.101/`. Returns null if the address is invalid. */
export function parseUrl(address: string): HttpUrl | null {
  const text = address.trim();
  const url = parse(/^[a-z][a-z0-9+.-]*:\/\//i.test(text) ? text : `http://${text}`);
  if (url?.protocol !== 'http:' || url.hostname === '') return null;
  const { hostname: host, port, pathname, search, hash } = url;
  return { host, port: port === '' ? 80 : Number(port), path: pathname + search, ...(hash !== '' && { hash }) };
}

/** Formats a URL for the address bar. The port is always shown, because it is what the user published. */
export function formatUrl({ host, port, path, hash = '' }: HttpUrl): string {
  return `http://${host}:${port}${path}${hash}`;
}

export const originOf = ({ host, port }: HttpUrl): string => `http://${host}${port === 80 ? '' : `:${port}`}`;

/** Formats a URL as a page's scripts see it. */
export const addressOf = (url: HttpUrl): string => originOf(url) + url.path + (url.hash ?? '');

/** Resolves a link against `from`. Returns null for another scheme, which would leave the simulated network. */
export function resolveLink(from: HttpUrl, link: string): HttpUrl | null {
  const url = parse(link, formatUrl(from));
  return url?.protocol === 'http:' ? parseUrl(url.href) : null;
}

function parse(text: string, base?: string): URL | null {
  return URL.canParse(text, base) ? new URL(text, base) : null;
}
