/**
 * TLS for the simulated proxies: checks their certificate and key files, plays the handshake, and sets up TLS towards
 * an upstream. Nothing is encrypted: a request carries a `tls` field, and its response the server's certificate.
 */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type AppRequest, type AppResponse, type IncomingRequest, textResponse } from '../../engine/runtime/sockets.ts';
import { readPem } from '../../lib/tls/pem.ts';
import { rejectionOf } from '../../lib/tls/verify.ts';
import { sendResponse } from '../servers/http-server.ts';

export type KeyPairProblem = 'no certificate' | 'no key' | 'encrypted key' | 'mismatch';

/** Checks the contents of a certificate file and a key file, which may be the same. */
export function keyPairProblem(certificates: string, keys: string): KeyPairProblem | null {
  const [certificate] = readPem('CERTIFICATE', certificates);
  const [key] = readPem('PRIVATE KEY', keys);
  if (!certificate) return 'no certificate';
  if (!key) return 'no key';
  if (key.text.includes('ENCRYPTED')) return 'encrypted key';
  return certificate.fields?.key === key.fields?.key ? null : 'mismatch';
}

/** Returns the certificates in a file, without its key. */
export function chainOf(file: string): string {
  return readPem('CERTIFICATE', file)
    .map(({ text }) => text)
    .join('');
}

/** Returns false if the client rejects the certificate. The exchange is then over. */
export function shakeHands({ sockets }: ProgramContext, incoming: IncomingRequest, certificate: string): boolean {
  const { tls } = incoming.request;
  if (!tls || rejectionOf(tls, certificate) === null) return true;
  sockets.respond(incoming.connection, { ...textResponse(''), certificate });
  return false;
}

/** Answers a client, with the proxy's own certificate in place of an upstream's. */
export function respond(
  context: ProgramContext,
  incoming: IncomingRequest,
  { certificate: _, ...answer }: AppResponse,
  certificate: string | null,
): void {
  const response = { ...answer, ...(certificate !== null && { certificate }) };
  sendResponse(context, incoming, response);
}

/**
 * Returns the request for an upstream: with TLS for `serverName`, or plain if that is null. Simplified: a proxy never
 * verifies an upstream's certificate.
 */
export function reencrypted({ tls: _, ...request }: AppRequest, serverName: string | null): AppRequest {
  return serverName === null ? request : { ...request, tls: { serverName, trusted: null, nowMs: 0 } };
}
