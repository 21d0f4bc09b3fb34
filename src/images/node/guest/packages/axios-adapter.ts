/** How `axios` sends a request. Its own adapters need sockets and compression. */

import axios, {
  AxiosError,
  AxiosHeaders,
  type AxiosResponse,
  CanceledError,
  type InternalAxiosRequestConfig as Config,
} from 'axios';
import { library } from '../core/host.ts';
import { gap } from '../gaps.ts';

async function send(config: Config, url: string): Promise<Response> {
  const { auth, timeout, signal } = config;
  const headers = AxiosHeaders.from(config.headers).set('User-Agent', `axios/${axios.VERSION}`, false);
  if (auth)
    headers.set('Authorization', `Basic ${Buffer.from(`${auth.username}:${auth.password}`).toString('base64')}`);
  const signals = [signal as AbortSignal | undefined, timeout ? AbortSignal.timeout(timeout) : undefined];
  try {
    return await library<{ fetch: typeof fetch }>('part/fetch').fetch(url, {
      method: config.method,
      headers: headers.toJSON(true) as Record<string, string>,
      body: config.data,
      redirect: config.maxRedirects === 0 ? 'manual' : 'follow',
      signal: AbortSignal.any(signals.filter((one) => one !== undefined)),
    });
  } catch (thrown) {
    const error = thrown as Error & { cause?: Error & { code?: string } };
    if (signal?.aborted) throw new CanceledError(undefined, config);
    if (error.name === 'TimeoutError')
      throw new AxiosError(`timeout of ${timeout}ms exceeded`, 'ECONNABORTED', config, {});
    throw AxiosError.from(error.cause ?? error, error.cause?.code, config, {});
  }
}

export default async function adapter(config: Config): Promise<AxiosResponse> {
  if (config.responseType === 'stream') gap("axios's responseType stream");
  const answer = await send(config, axios.getUri(config));
  const { status, statusText } = answer;
  const text = await answer.text();
  const data = config.responseType === 'arraybuffer' ? Buffer.from(text) : text;
  const headers = AxiosHeaders.from(Object.fromEntries(answer.headers));
  const response = { data, status, statusText, headers, config, request: {} };
  if (!config.validateStatus || config.validateStatus(status)) return response;
  const code = status >= 400 && status < 500 ? AxiosError.ERR_BAD_REQUEST : AxiosError.ERR_BAD_RESPONSE;
  throw new AxiosError(`Request failed with status code ${status}`, code, config, response.request, response);
}

export const getFetch = (): typeof adapter => adapter;

/** `axios` has already recognised this adapter as that for HTTP. */
export const isFetchAdapter = (): boolean => false;
