/** `curl --unix-socket PATH`: sends curl's requests to the daemon of its own host instead of into the network. */
import { type ApiChunk, type ApiMethod, type ApiRequest, ConnectionError, StreamError } from '../../protocol/api.ts';
import type { CallAnswer, CallRequest, CallResult, ConnectCall, NetworkClient } from '../../protocol/network-call.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import type { Process, Program } from '../../shell/process.ts';

const DOCKER_SOCKET = /^(\/var)?\/run\/docker\.sock$/;

/** Adds the option to a `curl` program. */
export function withUnixSocket(curl: Program): Program {
  return (process) => {
    const { args, host, cwd } = process;
    const at = args.indexOf('--unix-socket');
    if (at < 0) return curl(process);
    const path = args[at + 1];
    if (path === undefined) {
      process.stderr.write('curl: option --unix-socket: requires parameter\n');
      return Promise.resolve(2);
    }
    const network: NetworkClient = {
      connect: (call) =>
        DOCKER_SOCKET.test(resolvePath(cwd, path)) ? callDaemon(process, call) : settled(failure('connection refused')),
      lookUp: (name) => host.network.lookUp(name),
      facts: () => host.network.facts(),
    };
    return curl({ ...process, args: args.filter((_, i) => i !== at && i !== at + 1), host: { ...host, network } });
  };
}

type Connection = ReturnType<NetworkClient['connect']>;

function settled(result: CallResult): Connection {
  return { result: Promise.resolve(result), closed: Promise.resolve(), close: () => undefined };
}

function failure(reason: 'connection refused' | 'timed out', tookMs = 0): CallResult {
  return { ok: false, reason, remote: null, connected: reason === 'timed out', flow: 0, tookMs };
}

function success(response: CallAnswer): CallResult {
  const end = { address: '/run/docker.sock', port: 0 };
  return { ok: true, response, remote: end, local: end, servedBy: null, flow: 0, tookMs: 0 };
}

/** Simplified: a streamed body, such as that of `/events`, always goes to stdout, and logs have no frame headers. */
function callDaemon({ host, stdout, signal, args }: Process, call: ConnectCall): Connection {
  const request = apiRequestOf(call.request);
  if (typeof request === 'string') return settled(success(answerOf(400, {}, { message: request })));
  const print = (chunk: ApiChunk): void =>
    stdout.write('json' in chunk ? `${JSON.stringify(chunk.json)}\n` : chunk.text);
  const stream = host.api.stream(request, print);
  const answered = Promise.all([stream.response, stream.done]).then(
    ([{ status, headers, body }]) => success(answerOf(status, headers, body)),
    (error: unknown) => {
      if (error instanceof StreamError) return success(answerOf(200, {}, { error: error.message }));
      if (error instanceof ConnectionError) return failure('connection refused');
      throw error;
    },
  );
  const isLimited = args.some((word) => /^(--max-time|-[a-zA-Z]*m\d*)$/.test(word));
  const timeOut = async (): Promise<CallResult> => {
    await host.clock.sleep(call.timeoutMs, signal);
    stream.cancel();
    return failure('timed out', call.timeoutMs);
  };
  const result = isLimited ? Promise.race([answered, timeOut()]) : answered;
  return { result, closed: result.then(() => undefined), close: stream.cancel };
}

/** Returns the Engine API request, or the daemon's error message. Source: `moby: api/server/httputils`. */
function apiRequestOf({ method, path: target, headers, body }: CallRequest): ApiRequest | string {
  const [path = '', ...search] = target.replace(/^\/v\d+\.\d+(?=\/)/, '').split('?');
  const type = Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
  if (body !== '' && !type.startsWith('application/json'))
    return `unsupported Content-Type header (${type}): must be 'application/json'`;
  try {
    const pairs = search
      .join('?')
      .split('&')
      .filter(Boolean)
      .map((pair) => /^([^=]*)=?(.*)$/s.exec(pair.replaceAll('+', ' '))!.slice(1).map(decodeURIComponent));
    const request = {
      method: method as ApiMethod,
      path: decodeURIComponent(path),
      query: Object.fromEntries(pairs),
      headers,
    };
    return body === '' ? request : { ...request, body: JSON.parse(body) };
  } catch (error) {
    if (error instanceof URIError) return 'invalid URL escape';
    if (error instanceof SyntaxError) return 'invalid JSON';
    throw error;
  }
}

function answerOf(status: number, headers: Record<string, string>, body: unknown): CallAnswer {
  if (typeof body === 'string' || body === null || body === undefined) return { status, headers, body: body ?? '' };
  return { status, headers: { 'Content-Type': 'application/json', ...headers }, body: `${JSON.stringify(body)}\n` };
}
