/**
 * Access control for the servers. They listen on loopback by default. The Origin check keeps foreign pages out, and the
 * Host check prevents DNS rebinding. Beyond loopback a token is required.
 */
import { timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { parseTarget, percentDecoded } from './request-target.ts';

export interface AccessControl {
  /** Returns why the request is denied, or null if it is allowed. `url` is the request's path and query. */
  denial(headers: IncomingHttpHeaders, url: string): { status: number; message: string } | null;
}

/** The header in which a docker client sends the token (`HttpHeaders` in its `config.json`). */
export const TOKEN_HEADER = 'X-Swarmscope-Token';
/** The cookie in which the page sends the token, once it has been opened with the printed link. */
export const TOKEN_COOKIE = 'swarmscope-token';

/** `token` is null if the server listens on loopback only. */
export function createAccessControl(token: string | null): AccessControl {
  return {
    denial(headers, url) {
      if (!isOwnOrigin(headers)) return { status: 403, message: 'requests of other web pages are not answered' };
      if (token === null)
        return isLoopbackName(hostNameOf(headers.host))
          ? null
          : { status: 403, message: 'this server answers only to the names of this machine' };
      return givenTokens(headers, url).some((given) => isSame(given, token))
        ? null
        : { status: 401, message: `a token is needed: ask with the printed link, or with the header ${TOKEN_HEADER}` };
    },
  };
}

/** Docker clients send no origin; a browser sends that of the page. */
function isOwnOrigin({ origin, host }: IncomingHttpHeaders): boolean {
  if (origin === undefined) return true;
  return URL.canParse(origin) && host !== undefined && new URL(origin).host === host;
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
  const cookie = new RegExp(`(?:^|; *)${TOKEN_COOKIE}=([^;]*)`).exec(headers.cookie ?? '')?.[1];
  const query = parseTarget(url)?.searchParams.get('token');
  return [header, cookie && percentDecoded(cookie), query].filter((one) => typeof one === 'string');
}

function isSame(given: string, wanted: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(wanted)];
  return a.length === b.length && timingSafeEqual(a, b);
}
