/**
 * What the page may ask of the watched daemon: reading the swarm's objects, with credentials hidden; and, where writing was allowed, the few changes that
 * a person at the page makes, each asked for first. Every other path is refused here and never reaches the daemon.
 */
import type { ApiChunk, ApiClient, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { ConnectionError } from '../../protocol/api.ts';
import { type DaemonClient, DaemonError } from './daemon-client.ts';
import { hiddenValues, MASK, mask, maskLine, unmask } from './mask-credentials.ts';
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

/** What becomes of a request. */
export type RequestClass = 'read' | 'write' | 'refused';

export function classifyRequest({ method, path }: ApiRequest): RequestClass {
  if (path.includes('..') || path.includes('//')) return 'refused';
  if ((method === 'GET' || method === 'HEAD') && reads.some((one) => one.test(path))) return 'read';
  return writes.some(([verb, one]) => verb === method && one.test(path)) ? 'write' : 'refused';
}

export interface ApiProxyOptions {
  daemon: DaemonClient;
  /** Asks a person; null: nothing may be changed. */
  confirm: ((change: ApiRequest) => Promise<boolean>) | null;
}

/** The door for a shell's commands or a panel's request. */
export function createApiProxy({ daemon, confirm }: ApiProxyOptions): ApiClient {
  const request = async (asked: ApiRequest): Promise<ApiResponse> => {
    const verdict = classifyRequest(asked);
    if (verdict === 'refused') return errorResponse(403, `not through this page: ${asked.method} ${asked.path}`);
    try {
      if (verdict === 'read') {
        const { status, headers, body } = await daemon.request(withoutHeaders(asked));
        return { status, headers, body: mask(body) };
      }
      if (!confirm) return errorResponse(403, 'this page only watches (it was started without --allow-write)');
      if (!(await confirm(asked))) return errorResponse(403, 'not done');
      const whole = await restored(daemon, asked);
      if (whole === null) return errorResponse(400, `a hidden value (${MASK}) cannot be sent back: set it anew`);
      return await daemon.request(whole);
    } catch (error) {
      return disconnected(error);
    }
  };
  return {
    request,
    stream(asked, onChunk) {
      const refused =
        classifyRequest(asked) === 'read'
          ? null
          : errorResponse(403, `not through this page: ${asked.method} ${asked.path}`);
      if (refused)
        return { response: Promise.resolve(refused), done: Promise.resolve(), cancel: nothing, send: nothing };
      let isCancelled = false;
      const opened = credentialsOf(daemon, asked.path).then((known) => {
        const read =
          asked.path === '/events'
            ? jsonLines((json) => onChunk({ json: mask(json) }))
            : outputPieces((chunk) => onChunk(maskOutput(chunk, known)));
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

const nothing = (): void => undefined;

/** What the command line knows as a daemon that cannot be reached. */
function disconnected(error: unknown): never {
  throw error instanceof DaemonError ? new ConnectionError(error.message) : error;
}

/** Lines of a container's output, each looked at by itself. */
function maskOutput(chunk: ApiChunk, known: readonly string[]): ApiChunk {
  return 'json' in chunk ? chunk : { ...chunk, text: chunk.text.replace(/[^\r\n]+/g, (line) => maskLine(line, known)) };
}

/** What is hidden of the service or task whose logs are asked for. */
async function credentialsOf(daemon: DaemonClient, path: string): Promise<readonly string[]> {
  const object = /^(.*)\/logs$/.exec(path)?.[1];
  if (object === undefined) return [];
  try {
    return hiddenValues(await daemon.get(object));
  } catch (error) {
    // Asked for its logs the daemon says itself that there is no such thing.
    if (error instanceof DaemonError && error.status !== null) return [];
    throw error;
  }
}

const errorResponse = (status: number, message: string): ApiResponse => ({
  status,
  headers: { 'content-type': 'application/json' },
  body: { message },
});

/** Registry credentials and the like stay here. */
const withoutHeaders = ({ headers: _, ...request }: ApiRequest): ApiRequest => request;

/** An update as it was meant: with the values that were hidden from the page. */
async function restored(daemon: DaemonClient, asked: ApiRequest): Promise<ApiRequest | null> {
  const { headers: _, ...request } = asked;
  const path = /^(\/(?:services|nodes)\/[^/]+)\/update$/.exec(asked.path)?.[1];
  if (path === undefined) return JSON.stringify(asked.body ?? null).includes(MASK) ? null : request;
  const original = (await daemon.get(path)) as { Spec?: unknown };
  const body = unmask(asked.body, original.Spec);
  return body && { ...request, body: body.value };
}
