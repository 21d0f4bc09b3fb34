/** A browser's rules for calls to another origin (the Fetch standard, "CORS protocol"). Preflights are not cached. */
import { headerOf } from '../../../../../lib/header-of.ts';
import type { CallAnswer } from '../../../../../protocol/network-call.ts';

type Headers = Readonly<Record<string, string>>;

export interface CrossOriginCall {
  /** The page's origin. */
  origin: string;
  method: string;
  /** The headers that the page has set. */
  headers: Headers;
  hasCredentials: boolean;
}

/** Why a response is withheld: it lacks this header with this value, or the preflight got this status. */
export type CorsFault = { header: string; value: string } | { status: number };

const SIMPLE_METHODS = ['GET', 'HEAD', 'POST'];
const FORM_TYPE = /^\s*(application\/x-www-form-urlencoded|multipart\/form-data|text\/plain)\s*(;|$)/i;
const ALWAYS_EXPOSED = /^(cache-control|content-(language|length|type)|expires|last-modified|pragma)$/i;

export const isSimpleHeader = ([name, value]: readonly [string, string]): boolean =>
  /^(accept|accept-language|content-language)$/i.test(name) || (/^content-type$/i.test(name) && FORM_TYPE.test(value));

const unsafeNames = (headers: Headers): string[] =>
  Object.entries(headers)
    .filter((header) => !isSimpleHeader(header))
    .map(([name]) => name.toLowerCase())
    .sort();

const listIn = (headers: Headers, name: string): string[] =>
  (headerOf(headers, name) ?? '').trim().split(/\s*[,\n]\s*/);

/** Returns the headers of the preflight, or null if the call needs none. */
export function preflightHeaders({ method, headers }: CrossOriginCall): Headers | null {
  const names = unsafeNames(headers);
  if (SIMPLE_METHODS.includes(method) && names.length === 0) return null;
  return {
    'Access-Control-Request-Method': method,
    ...(names.length > 0 && { 'Access-Control-Request-Headers': names.join(',') }),
  };
}

export function responseFault({ origin, hasCredentials }: CrossOriginCall, { headers }: CallAnswer): CorsFault | null {
  const allowed = headerOf(headers, 'access-control-allow-origin');
  if (allowed !== origin && (allowed !== '*' || hasCredentials))
    return { header: 'Access-Control-Allow-Origin', value: origin };
  if (hasCredentials && headerOf(headers, 'access-control-allow-credentials') !== 'true')
    return { header: 'Access-Control-Allow-Credentials', value: 'true' };
  return null;
}

export function preflightFault(call: CrossOriginCall, response: CallAnswer): CorsFault | null {
  const fault = responseFault(call, response);
  if (fault) return fault;
  if (response.status < 200 || response.status > 299) return { status: response.status };
  const allows = (list: string[], item: string): boolean =>
    list.includes(item) || (list.includes('*') && !call.hasCredentials && item !== 'authorization');
  const methods = listIn(response.headers, 'access-control-allow-methods');
  if (!allows([...SIMPLE_METHODS, ...methods], call.method))
    return { header: 'Access-Control-Allow-Methods', value: call.method };
  const names = listIn(response.headers, 'access-control-allow-headers').map((name) => name.toLowerCase());
  const missing = unsafeNames(call.headers).filter((name) => !allows(names, name));
  return missing.length > 0 ? { header: 'Access-Control-Allow-Headers', value: missing.join(', ') } : null;
}

/** Returns the response headers that the page may read. */
export function exposedHeaders({ hasCredentials }: CrossOriginCall, headers: Headers): Headers {
  const names = listIn(headers, 'access-control-expose-headers').map((name) => name.toLowerCase());
  if (names.includes('*') && !hasCredentials) return headers;
  return Object.fromEntries(
    Object.entries(headers).filter(([name]) => ALWAYS_EXPOSED.test(name) || names.includes(name.toLowerCase())),
  );
}
