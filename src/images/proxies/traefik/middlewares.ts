/** Traefik's HTTP middlewares. Source: its middleware reference. */

import type { ProgramContext } from '../../../engine/runtime/program.ts';
import { type AppRequest, type AppResponse, httpResponse } from '../../../engine/runtime/sockets.ts';
import { statusText } from '../../../lib/clients/http.ts';
import { isWithin } from '../../../lib/subnets.ts';
import { isLoggedIn } from '../basic-auth.ts';
import { compilePattern, type Headers, hostName, joinTarget, splitTarget, withRequestHeader } from '../messages.ts';
import { NOT_FOUND } from './api.ts';
import { qualified, type Routes } from './routes.ts';
import { below, isOn, listOf, type Settings } from './settings.ts';

/** A request on its way through the middlewares. */
export interface Passage {
  request: AppRequest;
  readonly client: string;
  responseHeaders: Headers;
}

const MAX_CHAIN_DEPTH = 4;

/** A response whose body is the status text. */
export function plainStatus(status: number, headers: Headers = {}): AppResponse {
  return httpResponse(status, statusText(status).slice(4), headers);
}

/** Returns a response if a middleware answers the request. */
export function runMiddlewares(
  context: ProgramContext,
  routes: Routes,
  names: readonly string[],
  passage: Passage,
  depth = 0,
): AppResponse | null {
  for (const name of names) {
    const settings = routes.middlewares[name];
    if (!settings || depth > MAX_CHAIN_DEPTH) return plainStatus(500);
    const chained = listOf(settings['chain.middlewares']).map((one) => qualified(one, name.split('@')[1]!));
    const response =
      runMiddlewares(context, routes, chained, passage, depth + 1) ??
      refusal(context, settings, passage) ??
      redirection(settings, passage.request);
    if (response) return response;
    rewrite(settings, passage);
  }
  return null;
}

function refusal(context: ProgramContext, settings: Settings, { request, client }: Passage): AppResponse | null {
  const blocks = listOf(settings['ipallowlist.sourcerange'] ?? settings['ipwhitelist.sourcerange']);
  if (blocks.length > 0 && !blocks.some((block) => isWithin(client, block))) return plainStatus(403);
  if (!isOn(settings, 'basicauth')) return null;
  const { users, usersfile, realm = 'traefik' } = below(settings, 'basicauth');
  const file = usersfile === undefined ? '' : context.files.read(usersfile);
  if (file === null) {
    // The real one drops the router when it loads it.
    context.log('stdout', `ERR open ${usersfile}: no such file or directory`);
    return NOT_FOUND;
  }
  if (isLoggedIn(context, 'traefik', request, [...listOf(users), ...file.split('\n')])) return null;
  return httpResponse(401, '401 Unauthorized\n', {
    'Content-Type': 'text/plain',
    'Www-Authenticate': `Basic realm="${realm}"`,
  });
}

export function redirection(settings: Settings, request: AppRequest): AppResponse | null {
  const url = `${request.tls ? 'https' : 'http'}://${request.host}${request.path}`;
  const { scheme, port = '443', permanent } = below(settings, 'redirectscheme');
  const byPattern = below(settings, 'redirectregex');
  const location =
    scheme === undefined || url.startsWith(`${scheme}:`)
      ? replaced(url, byPattern)
      : `${scheme}://${hostName(request)}${['80', '443'].includes(port) ? '' : `:${port}`}${request.path}`;
  if (location === url) return null;
  const [lasting, temporary] = request.method === 'GET' ? [301, 302] : [308, 307];
  return plainStatus((permanent ?? byPattern.permanent) === 'true' ? lasting : temporary, { Location: location });
}

function replaced(text: string, { regex, replacement = '' }: Settings): string {
  const pattern = regex === undefined ? null : compilePattern(regex);
  return pattern ? text.replace(pattern, replacement.replace(/\$\{(\d)\}/g, '$$0$1')) : text;
}

function rewrite(settings: Settings, passage: Passage): void {
  let { request } = passage;
  if (settings['basicauth.removeheader'] === 'true') request = withRequestHeader(request, 'Authorization', '');
  const [given, query] = splitTarget(request.path);
  const prefix = listOf(settings['stripprefix.prefixes']).find((one) => given.startsWith(one)) ?? '';
  if (prefix !== '') request = withRequestHeader(request, 'X-Forwarded-Prefix', prefix);
  const path =
    settings['replacepath.path'] ??
    replaced(`${settings['addprefix.prefix'] ?? ''}${given.slice(prefix.length)}`, below(settings, 'replacepathregex'));
  const headersOf = (kind: string): [string, string][] =>
    Object.entries(below(settings, `headers.custom${kind}headers`)).map(([name, value]) => [
      name.replace(/\b\w/g, (letter) => letter.toUpperCase()),
      value,
    ]);
  for (const [name, value] of headersOf('request')) request = withRequestHeader(request, name, value);
  passage.request = { ...request, path: joinTarget(path.startsWith('/') ? path : `/${path}`, query) };
  passage.responseHeaders = { ...passage.responseHeaders, ...Object.fromEntries(headersOf('response')) };
}
