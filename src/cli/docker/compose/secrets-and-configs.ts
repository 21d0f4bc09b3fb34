/** Secrets and configs of a service, put into its container as files. Source: `compose: pkg/compose/secrets.go, create.go` (`buildContainerSecretMounts`). */

import { ARCHIVE_TYPE, type Archive, type ArchiveEntry } from '../../../lib/archive.ts';
import type { FileObjectConfig, ServiceConfig } from '../../compose/project/project.ts';
import { CommandFailure } from '../client.ts';
import type { Operation } from './operation.ts';

export async function injectSecretsAndConfigs(
  operation: Operation,
  container: string,
  service: ServiceConfig,
): Promise<void> {
  const { project } = operation;
  const entries = [
    ...filesOf(operation, 'secret', '/run/secrets/', service.secrets, project.secrets),
    ...filesOf(operation, 'config', '/', service.configs, project.configs),
  ];
  if (entries.length === 0) return;
  const folders = new Set(entries.flatMap(({ path }) => parentDirectories(path)));
  const body: Archive = { entries: [...[...folders].map((path) => ({ path, text: null, mode: 0o755 })), ...entries] };
  await operation.api.request('PUT', `/containers/${container}/archive`, {
    query: { path: '/' },
    headers: { 'Content-Type': ARCHIVE_TYPE },
    body,
  });
}

/** Returns `run` and `run/secrets` for `run/secrets/token`. */
function parentDirectories(path: string): string[] {
  const parts = path.split('/').slice(0, -1);
  return parts.map((_, at) => parts.slice(0, at + 1).join('/'));
}

function filesOf(
  operation: Operation,
  kind: 'secret' | 'config',
  folder: string,
  uses: ServiceConfig['secrets'],
  objects: ReadonlyMap<string, FileObjectConfig>,
): ArchiveEntry[] {
  return (uses ?? []).map(({ source, target, mode, uid, gid }) => {
    const object = objects.get(source)!;
    if (object.external.external) throw new CommandFailure(`unsupported external ${kind} ${object.name}`);
    if (object.driver !== '') throw new CommandFailure(`Docker Compose does not support ${kind}s.*.driver`);
    if (object.file !== '' && (mode !== null || uid !== '' || gid !== ''))
      operation.warn(`${kind}s \`uid\`, \`gid\` and \`mode\` are not supported, they will be ignored`);
    const path = target.startsWith('/') ? target : `${folder}${target || source}`;
    return { path: path.slice(1), text: textOf(operation, kind, source, object), mode: mode ?? 0o444 };
  });
}

function textOf({ process, project, warn }: Operation, kind: string, key: string, object: FileObjectConfig): string {
  const { file, environment, content, name } = object;
  if (content !== '') return content;
  if (environment !== '') {
    const value = project.variable(environment);
    if (value === undefined)
      throw new CommandFailure(`environment variable "${environment}" required by ${kind} "${key}" is not set`);
    return value;
  }
  const text = process.host.files.read(file);
  if (text === null) warn(`${kind} file ${name} does not exist`);
  return text ?? '';
}
