import { parse } from 'node:url';
import type { Reply } from '../../bridge.ts';
import { coded } from '../core/errors.ts';
import { encodeUtf8 } from '../modules/bytes.ts';
import { exchange } from '../modules/http/exchange.ts';
import { STATUS_CODES } from '../modules/http/status-codes.ts';
import { Headers, Request, type RequestInit, Response, TEXT } from './messages.ts';

const MOST_REDIRECTS = 20;
const REDIRECTS = [301, 302, 303, 307, 308];
const DEFAULT_HEADERS = { accept: '*/*', 'accept-language': '*', 'sec-fetch-mode': 'cors', 'user-agent': 'node' };

const failed = (cause: Error): TypeError => new TypeError('fetch failed', { cause });

/** Most addresses need no `URL`, which is slow here. */
function normalized(url: string): string {
  if (/^https?:\/\/[a-z\d_.-]+(:\d{3,4})?(\/[\w/~=&?%.-]*)?$/.test(url) && !/\/\.|:443\b/.test(url))
    return url.replace(/^(.*\/\/[^/]*)$/, '$1/');
  try {
    return new URL(url).href;
  } catch (cause) {
    throw new TypeError(`Failed to parse URL from ${url}`, { cause });
  }
}

function send(request: Request, url: string): Promise<Reply> {
  const { protocol, host, hostname, port, path } = parse(url);
  const { method, signal } = request;
  if (protocol !== 'http:' && protocol !== 'https:') throw failed(new Error('unknown scheme'));
  signal?.throwIfAborted();
  const tls = protocol === 'https:';
  const origin = { host: hostname!, port: Number(port ?? (tls ? 443 : 80)), tls };
  const headers = { ...DEFAULT_HEADERS, ...Object.fromEntries(request.headers) };
  const message = { method, path: path!, host: host!, headers, body: request[TEXT] ?? '' };
  const { promise, resolve, reject } = Promise.withResolvers<Reply>();
  const cancel = exchange(origin, message, {
    answer: resolve,
    error: (error) =>
      reject(
        failed(Reflect.get(error, 'code') === 'ECONNRESET' ? coded('UND_ERR_SOCKET', 'other side closed') : error),
      ),
  });
  if (!signal) return promise;
  const abort = (): void => {
    cancel();
    reject(signal.reason);
  };
  signal.addEventListener('abort', abort);
  return promise.finally(() => signal.removeEventListener('abort', abort));
}

async function fetch(input: unknown, init?: RequestInit): Promise<Response> {
  let request = new Request(input, init);
  for (let redirects = 0; redirects <= MOST_REDIRECTS; redirects++) {
    const url = normalized(request.url);
    const { status, headers: sent, body } = await send(request, url);
    const headers = new Headers();
    for (const name in sent) for (const value of sent[name]!.split('\n')) headers.append(name, value);
    const location = REDIRECTS.includes(status) && request.redirect !== 'manual' ? headers.get('location') : null;
    if (location === null) {
      // Text would get a content type.
      const content = headers.has('content-type') ? body : encodeUtf8(body);
      const response = new Response(content, { status, statusText: STATUS_CODES[status], headers });
      return Object.assign(response, { url, redirected: redirects > 0 });
    }
    if (request.redirect === 'error') throw failed(new Error('unexpected redirect'));
    const becomesGet = status === 303 ? request.method !== 'HEAD' : status < 303 && request.method === 'POST';
    request = new Request(new URL(location, url), {
      ...request,
      ...(becomesGet ? { method: 'GET' } : { body: request[TEXT] }),
    });
  }
  throw failed(new Error('redirect count exceeded'));
}

export default { fetch, Headers, Request, Response };
