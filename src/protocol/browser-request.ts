/**
 * Tells the requests of the Browser tab apart in the recorded inputs. Each is a `ConnectCall` from `outside`, whose
 * `Sec-Fetch-Dest` header says what it is for. Those that a page has caused also have a `Referer`.
 * Simplified: a real browser sends that header only to HTTPS addresses and to localhost.
 */
import type { CallRequest } from './network-call.ts';

export const DESTINATION_HEADER = 'Sec-Fetch-Dest';

/** `document` is a typed address, a link or a form. `empty` is a script's own call, or the preflight of one. */
export const DESTINATIONS = ['document', 'empty', 'script', 'style', 'image', 'font'] as const;

export type Destination = (typeof DESTINATIONS)[number];

/** Returns null for a request of any other client, and for one that was recorded before the Browser ran scripts. */
export function destinationOf({ headers }: CallRequest): Destination | null {
  return DESTINATIONS.find((name) => name === headers[DESTINATION_HEADER]) ?? null;
}

/** Returns true for the `OPTIONS` request by which a browser asks whether it may call another origin. */
export function isPreflight({ method, headers }: CallRequest): boolean {
  return method === 'OPTIONS' && 'Access-Control-Request-Method' in headers;
}
