/**
 * An image registry. It lists its images, and can ask for a login.
 * Source: `distribution: docs/spec/api.md`, `registry/auth/htpasswd/access.go`.
 */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { hash64 } from '../../engine/runtime/registry.ts';
import { usersPathOf } from '../../engine/runtime/registry-access.ts';
import { httpResponse, type IncomingRequest } from '../../engine/runtime/sockets.ts';
import { decodeBase64Text } from '../../lib/base64.ts';
import { headerOf } from '../../lib/header-of.ts';
import { acceptsLogin, hashesIn, htpasswdLine } from '../../lib/htpasswd.ts';
import { uncheckedNote } from '../../lib/passwords/check-password.ts';
import { answering, json, pathOf, variable } from './http-server.ts';

const server = answering(
  'registry',
  (context) => {
    const address = variable(context, 'REGISTRY_HTTP_ADDR') ?? '';
    const port = Number(/:(\d+)$/.exec(address)?.[1] ?? 5000);
    provideUsers(context);
    logUncheckedHashes(context);
    context.log('stderr', `level=info msg="listening on [::]:${port}"`);
    context.sockets.listen(port);
  },
  (context, incoming) => {
    const headers = { 'Docker-Distribution-Api-Version': 'registry/2.0' };
    const path = pathOf(incoming);
    const images = context.pushed.flatMap((name) => {
      const [, repository, tag] = /^(?:localhost|[^/]*[.:][^/]*)\/(.+):([^:]+)$/.exec(name) ?? [];
      return repository !== undefined && tag !== undefined ? [{ repository, tag }] : [];
    });
    if (path === '/') return httpResponse(200, '');
    if (path.startsWith('/v2/') && !isAllowed(context, incoming)) {
      const realm = variable(context, 'REGISTRY_AUTH_HTPASSWD_REALM') ?? '';
      const errors = [{ code: 'UNAUTHORIZED', message: 'authentication required', detail: null }];
      return json(401, { errors }, { ...headers, 'Www-Authenticate': `Basic realm="${realm}"` });
    }
    if (path === '/v2/') return json(200, {}, headers);
    if (path === '/v2/_catalog')
      return json(200, { repositories: [...new Set(images.map(({ repository }) => repository))].sort() }, headers);
    if (/^\/v2\/.+\/(manifests|blobs)\//.test(path))
      return httpResponse(501, 'swarmscope: manifests and blobs are not simulated. docker pull prints the digest.\n');
    const [, name] = /^\/v2\/(.+)\/tags\/list$/.exec(path) ?? [];
    const tags = images.filter(({ repository }) => repository === name).map(({ tag }) => tag);
    if (tags.length > 0) return json(200, { name, tags: tags.sort() }, headers);
    if (name === undefined)
      return httpResponse(404, '404 page not found\n', { 'Content-Type': 'text/plain; charset=utf-8' });
    const error = { code: 'NAME_UNKNOWN', message: 'repository name not known to registry', detail: { name } };
    return json(404, { errors: [error] }, headers);
  },
);

/** Creates a missing `htpasswd` file with one user, and logs that user's password. */
function provideUsers({ config, containerId, files, log }: ProgramContext): void {
  const path = usersPathOf(config);
  if (path === null || files.stat(path)) return;
  const password = hash64(containerId).slice(0, 43);
  files.makeFolder(`${path}/..`, true);
  files.write(path, `${htpasswdLine('docker', password, true)}\n`);
  log(
    'stderr',
    `level=warning msg="htpasswd is missing, provisioning with default user" password=${password} user=docker`,
  );
}

function logUncheckedHashes({ config, files, earlier, log }: ProgramContext): void {
  const path = usersPathOf(config);
  for (const [user, hash] of hashesIn((path && files.read(path)) ?? '')) {
    const note = uncheckedNote(user, hash, ['bcrypt']);
    if (note !== null && !earlier.includes('uncheckedHashesAndNames')) log('stderr', note);
  }
}

function isAllowed({ config, files, earlier }: ProgramContext, { request }: IncomingRequest): boolean {
  const path = usersPathOf(config);
  if (path === null) return true;
  const header = headerOf(request.headers, 'authorization') ?? '';
  const [user = '', ...password] = decodeBase64Text(/^Basic ([\w+/=]+)$/.exec(header)?.[1] ?? '').split(':');
  return acceptsLogin(files.read(path) ?? '', user, password.join(':'), earlier.includes('uncheckedHashesAndNames'));
}

export const registry: typeof server = { ...server, isRegistry: true };
