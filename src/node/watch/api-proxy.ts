/**
 * Filters the page's requests to the watched daemon. It allows reading the swarm's objects, with private values masked. If
 * writing is enabled, it also allows a few changes, each after the user has confirmed it. Every other path is rejected
 * here and never reaches the daemon.
 */
import type { ApiClient, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { ConnectionError } from '../../protocol/api.ts';
import { type DaemonClient, DaemonError } from './daemon-client.ts';
import { createLogMask } from './mask-logs.ts';
import { MASK, mask, unmask } from './mask-objects.ts';
import { jsonLines, outputPieces } from './stream-chunks.ts';

const ID = '[A-Za-z0-9][A-Za-z0-9_.-]{0,127}';
const reads = [
  /^\/(_ping|version|info|swarm|nodes|services|tasks|networks|secrets|configs|events)$/,
  new RegExp(`^/(nodes|services|tasks|networks|secrets|configs)/${ID}$`),
  new RegExp(`^/(services|tasks)/${ID}/logs$`),
  /^\/distribution\/[\w./:@-]{1,255}\/json$/,
];
const writes: readonly [ApiRequest['method'], RegExp][] = [
  ['POST', /^\/services\/create$/],
  ['POST', new RegExp(`^/(services|nodes)/${ID}/update$`)],
  ['DELETE', new RegExp(`^/(services|nodes)/${ID}$`)],
];

/** These are masked piece by piece, and everything else as one object, so neither may be read in the other's way. */
const STREAMED = new RegExp(`^/(events|(services|tasks)/${ID}/logs)$`);

export type RequestClass = 'read' | 'write' | 'refused';

export function classifyRequest({ method, path }: ApiRequest): RequestClass {
  if (path.includes('..') || path.includes('//')) return 'refused';
  if ((method === 'GET' || method === 'HEAD') && reads.some((one) => one.test(path))) return 'read';
  return writes.some(([verb, one]) => verb === method && one.test(path)) ? 'write' : 'refused';
}

export interface ApiProxyOptions {
  daemon: DaemonClient;
  /** Asks the user to confirm a change. Null if writing is disabled. */
  confirm: ((change: ApiRequest) => Promise<boolean>) | null;
  /** Requests for logs are refused. */
  withholdsLogs?: boolean | undefined;
  /** Returns the names in the swarm, which one object may mention without defining them. */
  names?(): Iterable<string>;
}

/** Creates the API client for a shell's commands or a panel's request. */
export function createApiProxy({ daemon, confirm, withholdsLogs, names = () => [] }: ApiProxyOptions): ApiClient {
  const request = async (asked: ApiRequest): Promise<ApiResponse> => {
    const verdict = classifyRequest(asked);
    if (verdict === 'refused') return errorResponse(403, `not through this page: ${asked.method} ${asked.path}`);
    if (STREAMED.test(asked.path)) return errorResponse(403, `only as a stream through this page: ${asked.path}`);
    try {
      if (verdict === 'read') {
        const { status, headers, body } = await daemon.request(withoutHeaders(asked));
        return { status, headers, body: mask(body, { names: names() }) };
      }
      if (!confirm) return errorResponse(403, 'this page only watches (it was started without --allow-write)');
      if (!(await confirm(asked))) return errorResponse(403, 'not done');
      const whole = await restored(daemon, asked);
      if (whole === null) return errorResponse(400, `a hidden value (${MASK}) cannot be sent back: set it anew`);
      // A refusal or a warning may quote a restored value.
      const response = await daemon.request(whole);
      return { ...response, body: mask(response.body, { names: names(), beside: whole.body }) };
    } catch (error) {
      return disconnected(error);
    }
  };
  return {
    request,
    stream(asked, onChunk) {
      const refused = streamRefusal(asked, withholdsLogs);
      if (refused)
        return { response: Promise.resolve(refused), done: Promise.resolve(), cancel: nothing, send: nothing };
      let isCancelled = false;
      const opened = sourcesOfLogs(daemon, asked.path).then((sources) => {
        const maskLogs = createLogMask(sources, asked.query, names());
        const read =
          asked.path === '/events'
            ? jsonLines((json) => onChunk({ json: mask(json, { names: names() }) }))
            : outputPieces((chunk) => onChunk('json' in chunk ? chunk : { ...chunk, text: maskLogs(chunk.text) }));
        const stream = daemon.stream(withoutHeaders(asked), read);
        if (isCancelled) stream.close();
        return stream;
      });
      return {
        response: opened.then(({ response }) => response).catch(disconnected),
        done: opened.then(({ done }) => done).catch(disconnected),
        cancel() {
          isCancelled = true;
          opened.then(({ close }) => close(), nothing);
        },
        send: nothing,
      };
    },
  };
}

function streamRefusal(asked: ApiRequest, withholdsLogs = false): ApiResponse | null {
  if (classifyRequest(asked) !== 'read' || !STREAMED.test(asked.path))
    return errorResponse(403, `not through this page: ${asked.method} ${asked.path}`);
  return withholdsLogs && asked.path !== '/events'
    ? errorResponse(
        403,
        'this page gets no logs, because they can hold passwords (it was started without --allow-logs)',
      )
    : null;
}

const nothing = (): void => undefined;

/** Rethrows an error in the form that the command line knows as an unreachable daemon. */
function disconnected(error: unknown): never {
  throw error instanceof DaemonError ? new ConnectionError(error.message) : error;
}

/** Returns the objects whose values a log may repeat: its service or task, the other services, and earlier tasks. */
async function sourcesOfLogs(daemon: DaemonClient, path: string): Promise<unknown> {
  const [, object, service] = /^(\/(?:services\/(.*)|.*))\/logs$/.exec(path) ?? [];
  if (object === undefined) return null;
  try {
    const owner = await daemon.get(object);
    const tasks = service && daemon.get('/tasks', { filters: JSON.stringify({ service: [service] }) });
    return [owner, ...(await Promise.all([daemon.get('/services'), tasks]))];
  } catch (error) {
    // The logs request itself will report that the object does not exist. After any other error, the logs might
    // arrive although their private values are unknown.
    if (error instanceof DaemonError && error.status === 404) return null;
    throw error;
  }
}

const errorResponse = (status: number, message: string): ApiResponse => ({
  status,
  headers: { 'content-type': 'application/json' },
  body: { message },
});

/** Drops the headers, which may carry registry credentials. */
const withoutHeaders = ({ headers: _, ...request }: ApiRequest): ApiRequest => request;

/** Restores the masked values in an update. */
async function restored(daemon: DaemonClient, asked: ApiRequest): Promise<ApiRequest | null> {
  const { headers: _, ...request } = asked;
  const path = /^(\/(?:services|nodes)\/[^/]+)\/update$/.exec(asked.path)?.[1];
  if (path === undefined) return JSON.stringify(asked.body ?? null).includes(MASK) ? null : request;
  const original = (await daemon.get(path)) as { Spec?: unknown };
  const body = unmask(asked.body, original.Spec);
  return body && { ...request, body: body.value };
}
