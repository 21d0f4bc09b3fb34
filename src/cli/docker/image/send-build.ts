/**
 * Collects a build context and sends it to the daemon.
 * Source: `cli: cli/command/image/build.go`, `cli/command/image/build/context.go`.
 * Simplified: the context must be a local directory.
 */

import { ignoreRulesOf, withoutIgnored } from '../../../docker/docker-ignore.ts';
import { ARCHIVE_TYPE, type Archive, type ArchiveEntry } from '../../../lib/archive.ts';
import { tryParse } from '../../../lib/go-template/parse-result.ts';
import { formatDecimalSize } from '../../../lib/memory-bytes.ts';
import type { CancelSignal } from '../../../protocol/api.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import type { OutputStream, Process } from '../../../shell/process.ts';
import { HOME } from '../../../shell/shell.ts';
import { type ParseResult, unparsable } from '../../flags/flag.ts';
import { archiveBytes, entriesOf } from '../archive-file.ts';
import type { RequestParts } from '../client.ts';
import { awaitTransfer, type DockerClient } from '../client.ts';
import { jsonMessages } from '../progress/json-messages.ts';

/** The files to send, and the path of the Dockerfile among them. */
export interface BuildContext {
  entries: readonly ArchiveEntry[];
  /** Relative to the folder. */
  dockerfile: string;
}

/** Reads the build context, or returns an error. An empty `dockerfile` means the directory's default one. */
export function readBuildContext(process: Process, path: string, dockerfile: string): ParseResult<BuildContext> {
  const { files } = process.host;
  if (path === '-' || /^(https?|git):|^git@/.test(path))
    return unparsable('docker build is modelled here for folders alone');
  const folder = resolvePath(process.cwd, path);
  if (!files.isDirectory(folder)) return unparsable(`unable to prepare context: path "${path}" not found`);
  const dockerfilePath = dockerfile === '' ? `${folder}/Dockerfile` : resolvePath(process.cwd, dockerfile);
  if (files.read(dockerfilePath) === null)
    return unparsable(
      `unable to prepare context: unable to evaluate symlinks in Dockerfile path: lstat ${dockerfilePath}: no such file or directory`,
    );
  if (!dockerfilePath.startsWith(folder === '/' ? '/' : `${folder}/`))
    return unparsable(`unable to prepare context: the Dockerfile (${dockerfilePath}) must be within the build context`);
  // Simplified: a build in the home directory leaves out `~/examples`, which would be stored in every link.
  const skipsExamples = folder === HOME && !`${dockerfilePath}\n${files.read(dockerfilePath)}`.includes('examples');
  const entries = entriesOf(files, folder, '', skipsExamples ? ['examples'] : []);
  const name = dockerfilePath.slice(folder === '/' ? 1 : folder.length + 1);
  const { ignores, buildFiles } = ignoreRulesOf(name, (file) => files.read(resolvePath(folder, file)));
  return tryParse(() => ({
    entries: withoutIgnored(entries, (file) => ignores(file) && !buildFiles.includes(file)),
    dockerfile: name,
  }));
}

/** The line that says how much is sent. */
export function sendingLine({ entries }: BuildContext): string {
  return `Sending build context to Docker daemon  ${formatDecimalSize(archiveBytes(entries), 4)}\n`;
}

/** Variables or labels as JSON; nothing when there are none. */
export function pairsQuery(pairs: Readonly<Record<string, string>>): string | undefined {
  return Object.keys(pairs).length === 0 ? undefined : JSON.stringify(pairs);
}

/** Builds the image and prints its steps. Returns the image's ID. */
export async function sendBuild(
  api: DockerClient,
  { entries, dockerfile }: BuildContext,
  query: RequestParts['query'],
  stdout: OutputStream,
  signal: CancelSignal,
): Promise<string> {
  let id = '';
  const show = jsonMessages(stdout, (aux) => {
    id = (aux as { ID?: string }).ID ?? id;
  });
  const body: Archive = { entries: [...entries] };
  const parts = { query: { ...query, dockerfile, version: '1' }, body, headers: { 'Content-Type': ARCHIVE_TYPE } };
  await awaitTransfer(await api.stream('POST', '/build', parts, show), signal);
  return id;
}
