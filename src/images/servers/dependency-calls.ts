/** Connections to the services that a program depends on: by the `calls` and `needs` settings, or by inference. */

import type { Dependency } from '../../docker/behaviour/settings.ts';
import { seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type FlowResult, httpGet, type IncomingRequest, textRequest } from '../../engine/runtime/sockets.ts';
import type { Micros } from '../../protocol/events.ts';

const TIMEOUT = seconds(5);
/** Requests for these paths are answered without making calls. */
export const HEALTH_PATH = /^\/(health|healthz|healthcheck|ready|readyz|livez|ping)$/;

interface CallOptions {
  headers?: Readonly<Record<string, string>>;
  timeout?: Micros;
  /** The message to a server that does not speak HTTP. */
  text?: string | undefined;
  /** See `AppRequest`. */
  connectOnly?: boolean;
  isCheck?: boolean | undefined;
}

/** Returns the connection. The result goes to the program's `answer`. */
export function callDependency(
  { sockets }: ProgramContext,
  token: string,
  { host, port, path }: Dependency,
  { headers = {}, timeout = TIMEOUT, text = '', connectOnly, isCheck }: CallOptions,
): number {
  const request = path === null ? textRequest(text) : httpGet(port === 80 ? host : `${host}:${port}`, path, headers);
  const sent = { ...request, ...(connectOnly && { connectOnly: 'guessed' as const }), ...(isCheck && { isCheck }) };
  return sockets.connect(token, { host, port, protocol: 'tcp' }, sent, { timeout });
}

/** The services that a request has passed through. */
export function callersOf({ request }: IncomingRequest): string[] {
  return request.headers.Via?.split(', ') ?? [];
}

export function identityOf({ config: { labels, name } }: ProgramContext): string {
  return labels['com.docker.swarm.service.name'] ?? labels['com.docker.compose.service'] ?? name;
}

/** Logs a failed call, and returns the text of the 502 that follows from it. */
export function reportFailure(context: ProgramContext, dependency: Dependency, failure: string): string {
  const isItself =
    dependency.host === 'localhost' && !context.earlier.includes('standInCode') && context.config.mode !== 'host';
  const message = `call to ${addressOf(dependency)} failed: ${failure}${isItself ? ' (localhost is this container itself)' : ''}`;
  context.log('stderr', message);
  return message;
}

export function addressOf({ host, port, path }: Dependency): string {
  return `${host}:${port}${path === '/' ? '' : (path ?? '')}`;
}

/** Returns why a call failed, or null if it succeeded. */
export function failureOf(result: FlowResult): string | null {
  if (!result.ok) return result.reason;
  const { status, body } = result.response;
  return status >= 400 ? `status ${status} (${body.trim().split('\n')[0]!.slice(0, 200)})` : null;
}
