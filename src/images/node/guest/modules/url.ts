/** `node:url`, with the older `parse` that most tutorials and Express use. */

import { resolve } from 'node:path';
import querystring from 'node:querystring';
import { coded, wrongType } from '../core/errors.ts';
import { defineLazily } from '../core/lazy.ts';

const PARTS = /^(?:([a-z][a-z\d+.-]*:)(?:(\/\/)(?:([^/?#]*)@)?([^/?#]*))?)?([^?#]*)(\?[^#]*)?(#.*)?$/is;

class Url {
  protocol: string | null = null;
  slashes: boolean | null = null;
  auth: string | null = null;
  host: string | null = null;
  port: string | null = null;
  hostname: string | null = null;
  hash: string | null = null;
  search: string | null = null;
  query: string | querystring.ParsedUrlQuery | null = null;
  pathname: string | null = null;
  path: string | null = null;
  href: string | null = null;
}

function format(url: string | URL | Partial<Url>): string {
  if (typeof url === 'string' || 'searchParams' in url) return String(url);
  const protocol = url.protocol?.replace(/:?$/, ':') ?? '';
  const host = url.host ?? (url.hostname ? url.hostname + (url.port ? `:${url.port}` : '') : '');
  const query = typeof url.query === 'object' ? querystring.stringify(url.query ?? {}) : '';
  const slashes = url.slashes || (host && /^(https?|ftp|wss?):$/.test(protocol)) ? '//' : '';
  const auth = url.auth && host ? `${encodeURIComponent(url.auth).replace('%3A', ':')}@` : '';
  const pathname = (host ? url.pathname?.replace(/^\/?/, '/') : url.pathname) ?? '';
  return protocol + slashes + auth + host + pathname + (url.search ?? (query && `?${query}`)) + (url.hash ?? '');
}

function parse(text: string, parsesQuery = false): Url {
  if (typeof text !== 'string') throw wrongType('url', 'of type string', text);
  const [, protocol, slashes, auth, host, path, search, hash] = PARTS.exec(text.trim().replaceAll(' ', '%20'))!;
  const url = new Url();
  url.protocol = protocol?.toLowerCase() ?? null;
  if (slashes) {
    url.slashes = true;
    url.auth = auth === undefined ? null : querystring.unescape(auth);
    url.host = host!.toLowerCase();
    url.port = /:(\d+)$/.exec(url.host)?.[1] ?? null;
    url.hostname = url.host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');
  }
  url.hash = hash ?? null;
  url.search = search ?? null;
  url.query = parsesQuery ? querystring.parse(search?.slice(1) ?? '') : (search?.slice(1) ?? null);
  url.pathname = path || (/^(https?|ftp|wss?):$/.test(url.protocol ?? '') ? '/' : null);
  url.path = (url.pathname ?? '') + (search ?? '') || null;
  url.href = format(url);
  return url;
}

function fileURLToPath(url: string | URL): string {
  const path = /^file:\/\/[^/]*([^?#]*)/.exec(String(url))?.[1];
  if (path === undefined) throw coded('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file', TypeError);
  return decodeURIComponent(path);
}

const pathToFileURL = (path: string): URL => new URL(`file://${encodeURI(resolve(path))}`);

function resolveUrl(from: string, to: string): string {
  // Source: the manual of `url.resolve`.
  const url = new URL(to, new URL(from, 'resolve://'));
  return url.protocol === 'resolve:' ? url.pathname + url.search + url.hash : url.href;
}

function urlToHttpOptions(url: URL): object {
  const { protocol, hostname, hash, search, pathname, href, port, username, password } = url;
  return {
    ...{ protocol, hostname: hostname.replace(/^\[|\]$/g, ''), hash, search, pathname, path: pathname + search, href },
    ...(port !== '' && { port: Number(port) }),
    ...((username || password) && { auth: `${decodeURIComponent(username)}:${decodeURIComponent(password)}` }),
  };
}

export default defineLazily(
  { Url, parse, resolve: resolveUrl, urlToHttpOptions, format, fileURLToPath, pathToFileURL },
  { URL: () => URL, URLSearchParams: () => URLSearchParams },
);
