/**
 * `docker cp`: files between a container and this host. Source: `cli: cli/command/container/cp.go`, `moby: pkg/archive/copy.go`.
 * Simplified: files are texts, without owners and times; links are not followed, since there are none.
 */

import { ARCHIVE_TYPE, type Archive, FOLDER_BIT, PATH_STAT_HEADER, type PathStat } from '../../../lib/archive.ts';
import { decodeBase64Text } from '../../../lib/base64.ts';
import { formatDecimalSize } from '../../../lib/memory-bytes.ts';
import { parentOf, resolvePath } from '../../../shell/os/paths.ts';
import { boolFlag } from '../../flags/flag-types.ts';
import { archiveBytes, entriesOf, readArchive, writeArchive } from '../archive-file.ts';
import { nullIfNotFound, orFail } from '../client.ts';
import { type Command, type CommandContext, exactArgs } from '../command.ts';

const archive = boolFlag({ name: 'archive', shorthand: 'a', description: 'Keep owners' });
const followLink = boolFlag({ name: 'follow-link', shorthand: 'L', description: 'Copy what a link leads to' });
const quiet = boolFlag({ name: 'quiet', shorthand: 'q', description: 'Say nothing of it' });

export const cpCommand: Command = {
  kind: 'command',
  name: 'cp',
  aliasLine: 'docker container cp, docker cp',
  usage: '[OPTIONS] CONTAINER:SRC_PATH DEST_PATH|-\n\tdocker cp [OPTIONS] SRC_PATH|- CONTAINER:DEST_PATH',
  description: 'Copy files between a container and this host',
  args: exactArgs(2),
  flags: [archive, followLink, quiet],
  run: copy,
};

async function copy(context: CommandContext): Promise<number> {
  const [from = '', to = ''] = context.args;
  if (from === '') return context.fail('source can not be empty');
  if (to === '') return context.fail('destination can not be empty');
  const [source, target] = [split(from), split(to)];
  if (source.container && target.container) return context.fail('copying between containers is not supported');
  if (source.container) return copyOut(context, source, to);
  if (target.container) return copyIn(context, from, target);
  return context.fail('must specify at least one container source');
}

/** `container` is empty for a path of this host. */
interface Operand {
  container: string;
  path: string;
}

/** Splits `web:/etc` into container and path. An argument that begins with `.` or `/` is a path of this host. */
function split(argument: string): Operand {
  const colon = argument.indexOf(':');
  if (/^[./]/.test(argument) || colon < 0 || argument.slice(0, colon).startsWith('.'))
    return { container: '', path: argument };
  return { container: argument.slice(0, colon), path: argument.slice(colon + 1) };
}

/** `docker cp dir/. web:/tmp` copies the files in `dir`, but not `dir` itself. */
const meansContentsOnly = (path: string): boolean => /(^|\/)\.$/.test(path);

async function copyOut(context: CommandContext, { container, path }: Operand, to: string): Promise<number> {
  const { api, fail, flags, process } = context;
  const query = { path: resolvePath('/', path) };
  const { body } = await api.request('GET', `/containers/${container}/archive`, { query });
  const { entries } = body as Archive;
  if (to === '-') {
    writeArchive(context, '', { entries });
    return 0;
  }
  const { files } = process.host;
  const target = resolvePath(process.cwd, to);
  const isFolder = files.isDirectory(target);
  if (!isFolder && to.endsWith('/')) return fail(`no such directory`);
  const [first] = entries;
  const root = first ? first.path.split('/')[0]! : '';
  for (const { path: inner, text } of entries) {
    const rest = inner.slice(root.length).replace(/^\//, '');
    const base = isFolder && !meansContentsOnly(path) ? `${target}/${root}` : target;
    const destination = rest === '' ? base : `${base}/${rest}`;
    if (text === null) files.makeDirectory(destination);
    else files.write(destination, text);
  }
  if (!flags.get(quiet) && process.stderr.terminal)
    context.err(`Successfully copied ${formatDecimalSize(archiveBytes(entries), 3)} to ${target}\n`);
  return 0;
}

async function copyIn(context: CommandContext, from: string, { container, path }: Operand): Promise<number> {
  const { fail, flags, process } = context;
  if (from === '-') return copyFromStdin(context, { container, path });
  const { files } = process.host;
  const source = resolvePath(process.cwd, from);
  const target = resolvePath('/', path);
  const stat = await statOf(context, container, target);
  const text = files.read(source);
  if (text === null && !files.isDirectory(source)) return fail(`lstat ${source}: no such file or directory`);
  const isTargetFolder = stat !== null && stat.mode >= FOLDER_BIT;
  if (!isTargetFolder && text !== null && path.endsWith('/')) return fail(`no such directory`);
  const folder = isTargetFolder ? target : parentOf(target);
  const name = isTargetFolder ? nameOf(source) : nameOf(target);
  const entries = entriesOf(files, source, meansContentsOnly(from) && isTargetFolder ? '' : name);
  await putArchive(context, container, folder, { entries });
  if (!flags.get(quiet) && process.stderr.terminal)
    context.err(`Successfully copied ${formatDecimalSize(archiveBytes(entries), 3)} to ${container}:${path}\n`);
  return 0;
}

/** Standard input is already an archive, which is extracted into a directory. */
async function copyFromStdin(context: CommandContext, { container, path }: Operand): Promise<number> {
  const target = resolvePath('/', path);
  const stat = await statOf(context, container, target);
  if (stat === null || stat.mode < FOLDER_BIT)
    return context.fail(`destination "${container}:${path}" must be a directory`);
  const archive = orFail(await readArchive(context, '-'));
  if (!archive) return context.fail('Error response from daemon: unexpected EOF');
  await putArchive(context, container, target, archive);
  return 0;
}

function putArchive({ api }: CommandContext, container: string, path: string, body: Archive): Promise<unknown> {
  const parts = { query: { path, noOverwriteDirNonDir: 'true' }, headers: { 'Content-Type': ARCHIVE_TYPE }, body };
  return api.request('PUT', `/containers/${container}/archive`, parts);
}

/** Stats a path in a container. Returns null if it does not exist. */
async function statOf({ api }: CommandContext, container: string, path: string): Promise<PathStat | null> {
  // If the container itself is missing, the next request reports that.
  const response = await api
    .request('HEAD', `/containers/${container}/archive`, { query: { path } })
    .catch(nullIfNotFound);
  const header = response?.headers[PATH_STAT_HEADER];
  return header === undefined ? null : (JSON.parse(decodeBase64Text(header)) as PathStat);
}

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
