/** Parses the Browser's address bar, and resolves the links and forms of a page. */

/** A URL in the simulated network, where the scheme is always http. */
export interface HttpUrl {
  host: string;
  port: number;
  /** Includes the query string. */
  path: string;
}

/** Parses `node1`, `node1:8080/path` or `http://192.168.99.101/`. Returns null if the address is invalid. */
export function parseUrl(address: string): HttpUrl | null {
  const text = address.trim();
  const url = parse(/^[a-z][a-z0-9+.-]*:\/\//i.test(text) ? text : `http://${text}`);
  if (url?.protocol !== 'http:' || url.hostname === '') return null;
  return { host: url.hostname, port: url.port === '' ? 80 : Number(url.port), path: url.pathname + url.search };
}

/** Formats a URL for the address bar. The port is always shown, because it is what the user published. */
export function formatUrl({ host, port, path }: HttpUrl): string {
  return `http://${host}:${port}${path}`;
}

/** Resolves a link against `from`. Returns null for another scheme, which would leave the simulated network. */
export function resolveLink(from: HttpUrl, link: string): HttpUrl | null {
  const url = parse(link, formatUrl(from));
  return url?.protocol === 'http:' ? parseUrl(url.href) : null;
}

function parse(text: string, base?: string): URL | null {
  return URL.canParse(text, base) ? new URL(text, base) : null;
}

/** Returns the name and value of a Set-Cookie header. */
export function parseCookie(header: string): [string, string] | null {
  const [pair = ''] = header.split(';');
  const equalsAt = pair.indexOf('=');
  return equalsAt > 0 ? [pair.slice(0, equalsAt).trim(), pair.slice(equalsAt + 1).trim()] : null;
}
