/**
 * Access control for the servers. They listen on loopback by default. The Origin check keeps foreign pages out, and the
 * Host check prevents DNS rebinding. Beyond loopback a token is required.
 */
import { timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { percentDecoded } from '../../lib/percent-decoded.ts';
import { parseTarget } from './request-target.ts';

export interface Denial {
  status: 401 | 403;
  message: string;
}

export interface AccessControl {
  /** Returns why the request is denied, or null if it is allowed. `url` is the request's path and query. */
  denial(headers: IncomingHttpHeaders, url: string): Denial | null;
  /** Returns true if a token is required and this is it. */
  isToken(given: string): boolean;
}

/** The header in which a docker client sends the token (`HttpHeaders` in its `config.json`). */
export const TOKEN_HEADER = 'X-Swarmscope-Token';
/** The cookie in which the page sends the token, once it has been given in a link or in the form. */
export const TOKEN_COOKIE = 'swarmscope-token';

/**
 * `token` is null if only this machine can connect. `origins` are those at which a proxy serves the page; they are
 * absent if the command has no option for them.
 */
export function createAccessControl(token: string | null, origins?: readonly string[]): AccessControl {
  const isToken = (given: string): boolean => token !== null && isSame(given, token);
  const refuse = (reason: string, address: string): Denial => {
    const origin = URL.canParse(address) ? new URL(address).origin : 'null';
    if (!origins || origin === 'null') return { status: 403, message: reason };
    const cure = `start Swarmscope with --origin ${origin} or SWARMSCOPE_ORIGIN=${origin}`;
    return { status: 403, message: `${reason}. If ${origin} is your proxy, ${cure}` };
  };
  return {
    isToken,
    denial(headers, url) {
      const { origin, host } = headers;
      // Docker clients send no origin; a browser sends that of the page.
      if (origin !== undefined && !origins?.includes(origin) && !isOriginOf(host, origin))
        return refuse('requests of other web pages are not answered', origin);
      if (token === null)
        return isLoopbackName(hostNameOf(host))
          ? null
          : refuse('this server answers only to the names of this machine', `${schemeOf(headers)}://${host ?? ''}`);
      return givenTokens(headers, url).some(isToken)
        ? null
        : { status: 401, message: `a token is needed: open the page with it, or send the header ${TOKEN_HEADER}` };
    },
  };
}

/** Returns the scheme that the browser uses, as far as a proxy tells it. */
export function schemeOf(headers: IncomingHttpHeaders): 'http' | 'https' {
  return /^https\b/i.test(String(headers['x-forwarded-proto'])) ? 'https' : 'http';
}

function isOriginOf(host: string | undefined, origin: string): boolean {
  return URL.canParse(origin) && new URL(origin).host === host;
}

function hostNameOf(host: string | undefined): string {
  return URL.canParse(`http://${host}`) ? new URL(`http://${host}`).hostname : '';
}

/** Returns true for a loopback address or `localhost`. */
export function isLoopbackName(name: string): boolean {
  return name === 'localhost' || name === '[::1]' || name === '::1' || /^127(\.\d{1,3}){3}$/.test(name);
}

function givenTokens(headers: IncomingHttpHeaders, url: string): string[] {
  const header = headers[TOKEN_HEADER.toLowerCase()];
  // Servers on other paths of the same host set a cookie of the same name.
  const cookies = [...(headers.cookie ?? '').matchAll(new RegExp(`(?:^|; *)${TOKEN_COOKIE}=([^;]*)`, 'g'))];
  const query = parseTarget(url)?.searchParams.get('token');
  return [header, ...cookies.map((cookie) => percentDecoded(cookie[1]!)), query].filter(
    (one) => typeof one === 'string',
  );
}

function isSame(given: string, wanted: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(wanted)];
  return a.length === b.length && timingSafeEqual(a, b);
}
