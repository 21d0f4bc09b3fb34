/** The page's `fetch`, whose requests go to the simulated cluster. */
import { request, unsupported } from './channel.ts';
import { override } from './override.ts';

const STATUS_WITHOUT_BODY = [204, 205, 304];
/** The simulated network carries no reason phrase, so these are the usual ones of the most common statuses. */
const STATUS_TEXTS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** The simulated network carries only text. */
export async function textOf(message: Body): Promise<string> {
  const bytes = await message.arrayBuffer();
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw unsupported('Content-Type: application/octet-stream');
  }
}

const capitalised = (name: string): string => name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());

export async function simulatedFetch(input: RequestInfo | URL, init?: RequestInit): Promise<Response> {
  const wanted = new Request(input, init);
  const { url, method, mode, credentials, redirect, signal } = wanted;
  const headers = Object.fromEntries([...wanted.headers].map(([name, value]) => [capitalised(name), value]));
  const body = await textOf(wanted);
  const sent = { url, method, headers, body, credentials, redirect, mode: mode === 'navigate' ? 'cors' : mode };
  const answer = await request({ ...sent, destination: 'empty' }, signal);
  if (!answer || answer.status < 200 || answer.status > 599) throw new TypeError('Failed to fetch');
  if (answer.isOpaque) {
    const opaque = Response.error();
    override(opaque, { type: mode === 'no-cors' ? 'opaque' : 'opaqueredirect' });
    return opaque;
  }
  const { status } = answer;
  const hasBody = method !== 'HEAD' && !STATUS_WITHOUT_BODY.includes(status);
  const response = new Response(hasBody ? new TextEncoder().encode(answer.body) : null, {
    status,
    statusText: STATUS_TEXTS[status] ?? '',
    headers: Object.entries(answer.headers).map(([name, value]) => [name, value.replaceAll('\n', ', ')]),
  });
  override(response, { url: answer.url, redirected: answer.isRedirected });
  return response;
}
