/**
 * Decides what nginx does with a request: it chooses the server and the location, runs the rewrite module and finds
 * the file. A `Visit` is the request, and its `scope` lists the blocks that apply: `http`, `server`, then locations.
 * A file node whose `text` is null is a directory.
 * Sources: nginx's "How nginx processes a request" and `ngx_http_core_module`.
 */

import type { FileNode } from '../../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../../engine/runtime/program.ts';
import { decoded } from '../../../lib/percent-decoded.ts';
import { isWithin } from '../../../lib/subnets.ts';
import { GATEWAYS } from '../../servers/http-server.ts';
import { typeOf } from '../../servers/web.ts';
import { isLoggedIn, loginOf } from '../basic-auth.ts';
import { compilePattern, joinTarget, splitTarget } from '../messages.ts';
import type { VirtualServer } from './config.ts';
import { configPath, type Directive, locationOf, named, setting, unreadable } from './syntax.ts';
import { expand, matches, type Visit } from './variables.ts';

export type Outcome =
  | { readonly kind: 'content'; readonly status: number; readonly body: string; readonly type: string }
  /** nginx's own page for a status. `error` is a line for the error log. */
  | {
      readonly kind: 'status';
      readonly status: number;
      readonly location?: string;
      readonly error?: string;
      readonly realm?: string;
    }
  | { readonly kind: 'proxy'; readonly url: string }
  /** `protocol` is `fastcgi`, `uwsgi` or `scgi`. */
  | { readonly kind: 'gateway'; readonly protocol: string; readonly address: string };

/** An outcome, or an internal redirect to a URI or a named location. */
type Step = Outcome | { readonly kind: 'redirect'; readonly to: string };

const MAX_REDIRECTS = 10;

/** Chooses among the servers of one port, whose first is the default. */
export function serverFor(servers: readonly VirtualServer[], host: string): VirtualServer {
  let best = { server: servers[0]!, rank: 0 };
  for (const server of servers)
    for (const name of named(server.scope[1], 'server_name').flatMap(({ args }) => args)) {
      const rank = nameRank(name, host);
      if (rank > best.rank) best = { server, rank };
    }
  return best.server;
}

/** Keeps the captures of the pattern in `server_name` that chose the visit's server, if one did. */
export function captureServerName(visit: Visit, host: string): void {
  const names = named(visit.scope[1]!, 'server_name').flatMap(({ args }) => args);
  const [best] = names.sort((a, b) => nameRank(b, host) - nameRank(a, host));
  if (best?.startsWith('~')) matches(visit, best.slice(1), true, host);
}

/**
 * Scores how well a `server_name` matches a host; 0 is no match. An exact name (3000) beats a leading wildcard (2000 +
 * length), then a trailing one (1000 + length), then a pattern (1).
 */
function nameRank(written: string, host: string): number {
  if (written.startsWith('~')) return Number(compilePattern(written.slice(1), true)?.test(host) ?? false);
  const name = written.toLowerCase();
  if (name === host) return 3000;
  if (/^\*?\./.test(name) && (host.endsWith(name.replace('*', '')) || name === `.${host}`)) return 2000 + name.length;
  return name.endsWith('.*') && host.startsWith(name.slice(0, -1)) ? 1000 + name.length : 0;
}

/** Routes a new request, or continues at the target of an `error_page`. */
export function route(context: ProgramContext, visit: Visit, target?: string): Outcome {
  const serverScope = visit.scope.slice(0, 2);
  let step: Step | null =
    target === undefined ? rewrite(context, visit, serverScope[1]!) : { kind: 'redirect', to: target };
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
    if (step && step.kind !== 'redirect') return step;
    const to: string | undefined = step?.to;
    const isNamed = to?.startsWith('@') ?? false;
    if (to !== undefined && !isNamed) {
      [visit.uri, visit.query] = splitTarget(to);
      visit.isRewritten = true;
    }
    const server = serverScope[1]!;
    const locations = isNamed ? named(server, 'location').filter(({ args }) => args[0] === to) : locate(visit, server);
    if (isNamed && locations.length === 0)
      return { kind: 'status', status: 500, error: `could not find named location "${to}"` };
    visit.scope = [...serverScope, ...locations];
    // The first that yields a step wins. After an internal redirect, the loop chooses a location again.
    step =
      slashRedirect(visit) ??
      (locations.length > 0 ? rewrite(context, visit, locations.at(-1)!) : null) ??
      content(context, visit);
  }
  const error = `rewrite or internal redirection cycle while internally redirecting to "${visit.uri}"`;
  return { kind: 'status', status: 500, error };
}

/** Returns the matching location and those that it is nested in. */
function locate(visit: Visit, parent: Directive): Directive[] {
  const all = named(parent, 'location').map((directive) => ({ directive, ...locationOf(directive) }));
  const exact = all.find(({ modifier, path }) => modifier === '=' && path === visit.uri);
  const [prefix] = all
    .filter(({ modifier, path }) => ['', '^~'].includes(modifier) && visit.uri.startsWith(path))
    .sort((a, b) => b.path.length - a.path.length);
  const byPattern = (): (typeof all)[number] | undefined =>
    all.find(({ modifier, path }) => modifier.startsWith('~') && matches(visit, path, modifier === '~*', visit.uri));
  // nginx's order: an exact match, the longest prefix if it has `^~`, the first pattern, the longest prefix.
  const chosen = exact ?? (prefix?.modifier === '^~' ? prefix : (byPattern() ?? prefix));
  return chosen ? [chosen.directive, ...locate(visit, chosen.directive)] : [];
}

/** `/api` is redirected to `/api/` if that location passes requests on. */
function slashRedirect({ scope, uri, query }: Visit): Step | null {
  const locations = named(scope[1]!, 'location');
  const withSlash = locations.find((one) => locationOf(one).path === `${uri}/`);
  if (!withSlash || named(withSlash, 'proxy_pass').length === 0) return null;
  if (locations.some((one) => locationOf(one).path === uri)) return null;
  return { kind: 'status', status: 301, location: joinTarget(`${uri}/`, query) };
}

/** Runs a block's `set`, `if`, `rewrite`, `break` and `return`. Returns null if the request stays in the block. */
function rewrite(context: ProgramContext, visit: Visit, block: Directive): Step | null {
  const pending = [...(block.block ?? [])];
  let isChanged = false;
  for (let directive = pending.shift(); directive; directive = pending.shift()) {
    const { name, args } = directive;
    const [first = '', second, flag] = args;
    if (name === 'break') return null;
    if (name === 'return') return returned(context, visit, args);
    if (name === 'set') visit.variables[first.slice(1)] = expand(context, visit, second!);
    if (name === 'if' && holds(context, visit, args)) {
      if (block.name === 'location') visit.scope = [...visit.scope, directive];
      pending.unshift(...directive.block!);
    }
    if (name !== 'rewrite' || !matches(visit, first, false, visit.uri)) continue;
    const [path, added] = splitTarget(expand(context, visit, second!.replace(/\?$/, '')));
    const query = [added, second!.endsWith('?') ? '' : visit.query].filter((part) => part !== '').join('&');
    if (flag === 'permanent' || flag === 'redirect' || /^https?:\/\//.test(path))
      return { kind: 'status', status: flag === 'permanent' ? 301 : 302, location: joinTarget(path, query) };
    Object.assign(visit, { uri: path, query, isRewritten: true });
    if (flag === 'break') return null;
    isChanged = true;
    if (flag === 'last') break;
  }
  return isChanged ? { kind: 'redirect', to: joinTarget(visit.uri, visit.query) } : null;
}

/** Evaluates `return CODE [TEXT]` or `return URL`. */
function returned(context: ProgramContext, visit: Visit, args: readonly string[]): Outcome {
  const [code = '', text] = /^\d+$/.test(args[0]!) ? args : ['302', args[0]];
  const status = Number(code);
  if (text === undefined && status >= 300) return { kind: 'status', status };
  const body = expand(context, visit, text ?? '');
  if ([301, 302, 303, 307, 308].includes(status)) return { kind: 'status', status, location: body };
  return { kind: 'content', status, body, type: contentType(visit, visit.uri) };
}

/** Evaluates the condition of an `if`. */
function holds(context: ProgramContext, visit: Visit, args: readonly string[]): boolean {
  const words = [...args];
  words[0] = words[0]!.replace(/^\(/, '');
  words[words.length - 1] = words.at(-1)!.replace(/\)$/, '');
  const [left = '', operator = '', right = ''] = words.slice(words[0] === '' ? 1 : 0);
  // A file test such as `!-f PATH` has its path in second place.
  if (/^!?-[fde]$/.test(left)) {
    const node = nodeAt(
      context,
      expand(context, visit, operator.replace('$request_filename', fileOf(visit, visit.uri))),
    );
    // `-e` accepts anything that exists, `-d` only a directory, and `-f` only a file.
    const exists = node !== null && (left.endsWith('e') || left.endsWith('d') === (node.text === null));
    return exists !== left.startsWith('!');
  }
  const value = expand(context, visit, left);
  if (operator === '') return value !== '' && value !== '0';
  const isMet = operator.includes('~')
    ? matches(visit, right, operator.endsWith('*'), value)
    : value === expand(context, visit, right);
  return isMet !== operator.startsWith('!');
}

/** Produces a location's answer, in nginx's order: access rules, login, `try_files`, an upstream, a static file. */
function content(context: ProgramContext, visit: Visit): Step {
  if (isDenied(visit)) return { kind: 'status', status: 403, error: 'access forbidden by rule' };
  const refusal = authenticate(context, visit);
  if (refusal) return refusal;
  // `try_files` and the `_pass` directives are not inherited, so only the innermost block and its `if` blocks count.
  const innermost = visit.scope.slice(visit.scope.findLastIndex(({ name }) => name !== 'if'));
  const written = setting(innermost, 'try_files');
  const candidates = written.map((word) => expand(context, visit, word));
  const fallback = candidates.pop();
  if (fallback !== undefined) {
    const existing = candidates.find((uri, index) => {
      const node = nodeAt(context, fileOf(visit, uri));
      // Only a slash in the configuration asks for a folder, and not one at the end of `$uri`.
      return node !== null && written[index]!.endsWith('/') === (node.text === null);
    });
    if (existing === undefined)
      return /^=\d+$/.test(fallback)
        ? { kind: 'status', status: Number(fallback.slice(1)) }
        : { kind: 'redirect', to: fallback };
    visit.uri = existing.replace(/\/$/, '') || '/';
  }
  for (const protocol of GATEWAYS) {
    const [address] = setting(innermost, `${protocol}_pass`);
    if (address !== undefined) return { kind: 'gateway', protocol, address: expand(context, visit, address) };
  }
  const [url] = setting(innermost, 'proxy_pass');
  return url === undefined ? staticFile(context, visit) : { kind: 'proxy', url };
}

/** Without `auth_basic_user_file`, nginx lets everyone in. */
function authenticate(context: ProgramContext, visit: Visit): Outcome | null {
  const { request } = visit.incoming;
  const [realm = 'off'] = setting(visit.scope, 'auth_basic').map((word) => expand(context, visit, word));
  const [path] = setting(visit.scope, 'auth_basic_user_file').map((word) => configPath(expand(context, visit, word)));
  if (realm === 'off' || path === undefined) return null;
  const login = loginOf(request);
  if (!login) return { kind: 'status', status: 401, realm };
  const entries = context.files.read(path)?.split('\n');
  if (!entries)
    return { kind: 'status', status: context.files.stat(path) ? 500 : 403, error: unreadable(context.files, path) };
  if (isLoggedIn(context, 'nginx', request, entries)) return null;
  const isKnown = entries.some((entry) => entry.startsWith(`${login.user}:`));
  const error = `user "${login.user}"${isKnown ? ': password mismatch' : ` was not found in "${path}"`}`;
  return { kind: 'status', status: 401, realm, error };
}

/** The first `allow` or `deny` that matches the client decides. */
export function isDenied({ scope, incoming }: Visit): boolean {
  const lists = scope.map(({ block }) => (block ?? []).filter(({ name }) => name === 'allow' || name === 'deny'));
  const rules = lists.findLast((list) => list.length > 0) ?? [];
  return (
    rules.find(({ args: [block = ''] }) => block === 'all' || isWithin(incoming.peer.address, block))?.name === 'deny'
  );
}

/** Maps a URI to a file path, by the innermost `alias` or else by `root`. */
function fileOf({ scope }: Visit, uri: string): string {
  const location = scope.findLast((block) => named(block, 'alias').length > 0);
  if (location) {
    // In a location with a pattern, the alias is the whole path.
    const { modifier, path } = locationOf(location);
    return `${setting([location], 'alias')[0]}${modifier.startsWith('~') ? '' : decoded(uri).slice(path.length)}`;
  }
  const [root = 'html'] = setting(scope, 'root');
  return `${root.startsWith('/') ? '' : '/etc/nginx/'}${root.replace(/\/$/, '')}${decoded(uri)}`;
}

/** The file system assumes that an image's deeper directories exist, so an empty one counts as missing here. */
function nodeAt({ files }: ProgramContext, path: string): FileNode | null {
  return files.list(path)?.length === 0 ? null : files.stat(path);
}

function staticFile(context: ProgramContext, visit: Visit): Step {
  const { files } = context;
  const { uri, query, scope } = visit;
  if (decoded(uri).split('/').includes('..')) return { kind: 'status', status: 400 };
  const path = fileOf(visit, uri);
  if (uri === '/' ? files.isFolder(path) : nodeAt(context, path)?.text === null) {
    if (!uri.endsWith('/')) return { kind: 'status', status: 301, location: joinTarget(`${uri}/`, query) };
    const names = setting(scope, 'index');
    const index = (names.length > 0 ? names : ['index.html']).find((name) => files.read(`${path}/${name}`) !== null);
    if (index !== undefined) return { kind: 'redirect', to: joinTarget(`${uri}${index}`, query) };
    return { kind: 'status', status: 403, error: `directory index of "${path}" is forbidden` };
  }
  const body = files.read(path);
  if (body === null)
    return { kind: 'status', status: 404, error: `open() "${path}" failed (2: No such file or directory)` };
  if (visit.errorStatus === null && !['GET', 'HEAD'].includes(visit.incoming.request.method))
    return { kind: 'status', status: 405 };
  return { kind: 'content', status: 200, body, type: contentType(visit, path) };
}

function contentType({ scope }: Visit, path: string): string {
  const type = typeOf(/\.(\w+)$/.exec(path)?.[1] ?? '');
  return type === typeOf('') ? (setting(scope, 'default_type')[0] ?? 'text/plain') : type;
}
