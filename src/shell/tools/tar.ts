/**
 * `tar` lists, extracts and creates archives.
 * Simplified: archives hold only text and are not compressed (`z` is accepted and ignored).
 * Source: GNU tar.
 */
import type { ArchiveEntry } from '../../lib/archive.ts';
import { archiveOfText, tarText } from '../../lib/tar-text.ts';
import { byteLength } from '../../lib/text/bytes.ts';
import { formatDate } from '../../lib/text/date-format.ts';
import { readAll } from '../os/line-reader.ts';
import { whyNotWritable } from '../os/memory-files.ts';
import { resolvePath } from '../os/paths.ts';
import type { HostTool, HostToolProcess } from './tool-input.ts';

export const tar: HostTool = async (process) => {
  const [first = '', ...rest] = process.args;
  // `tar xf a.tar`: the old way, without a dash.
  const bundled = /^[^-]/.test(first)
    ? [...first].flatMap((letter) => [`-${letter}`, ...rest.splice(0, 'fC'.includes(letter) ? 1 : 0)])
    : null;
  const args = bundled ? [...bundled, ...rest] : process.args;
  const spec = {
    short: 'ctxvzpf:C:O',
    long: {
      create: 'c',
      list: 't',
      extract: 'x',
      get: 'x',
      verbose: 'v',
      gzip: 'z',
      file: 'f',
      directory: 'C',
      'to-stdout': 'O',
    },
    errorStatus: 64,
  };
  const options = process.parseOptions(spec, args);
  const folder = resolvePath(process.cwd, options.value('C') ?? '.');
  const file = options.value('f') ?? '-';
  if (!options.has('t') && !process.host.files.isDirectory(folder))
    return cannotOpen(process, String(options.value('C')));
  if (options.has('c')) return create(process, file, folder, options.operands, options.has('v'));
  if (!options.has('t') && !options.has('x'))
    return process.complain(
      "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options\nTry 'tar --help' or 'tar --usage' for more information.",
      2,
    );
  const text = file === '-' ? await readAll(process.stdin, process.signal) : process.files.read(file);
  if (text === null) return cannotOpen(process, file);
  const archive = archiveOfText(text);
  if (!archive) return process.complain(`This does not look like a tar archive\ntar: ${PREVIOUS_ERRORS}`, 2);
  const wanted = archive.entries.filter(({ path }) => isNamed(path, options.operands));
  for (const entry of wanted) {
    const isLong = options.has('t') && options.has('v');
    if (options.has('t') || options.has('v'))
      process.stdout.write(`${isLong ? details(process, entry) : ''}${shown(entry)}\n`);
    if (options.has('t')) continue;
    if (options.has('O')) process.stdout.write(entry.text ?? '');
    else unpack(process, entry, folder);
  }
  const missing = options.operands.filter((name) => !archive.entries.some(({ path }) => isNamed(path, [name])));
  for (const name of missing) process.complain(`${name}: Not found in archive`, 2);
  return missing.length > 0 ? process.complain(PREVIOUS_ERRORS, 2) : 0;
};

const PREVIOUS_ERRORS = 'Exiting with failure status due to previous errors';

function cannotOpen(process: HostToolProcess, name: string): number {
  return process.complain(
    `${name}: Cannot open: No such file or directory\ntar: Error is not recoverable: exiting now`,
    2,
  );
}

function shown({ path, text }: ArchiveEntry): string {
  return path + (text === null ? '/' : '');
}

/** Simplified: archives here keep neither owners nor times. */
function details({ host }: HostToolProcess, { text, mode }: ArchiveEntry): string {
  const letters = [...'rwxrwxrwx'].map((letter, bit) => (mode & (0o400 >> bit) ? letter : '-')).join('');
  const size = String(text === null ? 0 : byteLength(text)).padStart(10);
  return `${text === null ? 'd' : '-'}${letters} docker/docker${size} ${formatDate(host.clock.now(), '%F %H:%M')} `;
}

function isNamed(path: string, names: readonly string[]): boolean {
  const clean = names.map((name) => name.replace(/^\.?\/+|\/+$/g, ''));
  return clean.length === 0 || clean.some((name) => path === name || path.startsWith(`${name}/`));
}

function unpack({ host: { files } }: HostToolProcess, { path, text }: ArchiveEntry, folder: string): void {
  const target = resolvePath(folder, path);
  if (text === null) files.makeDirectory(target);
  else if (!files.isDirectory(target)) files.write(target, text);
}

function create(
  process: HostToolProcess,
  file: string,
  folder: string,
  names: readonly string[],
  isVerbose: boolean,
): number {
  if (names.length === 0) return process.complain('Cowardly refusing to create an empty archive', 2);
  const { files } = process.host;
  const entries: ArchiveEntry[] = [];
  const add = (path: string, name: string): boolean => {
    const text = files.read(path);
    if (text === null && !files.isDirectory(path)) return false;
    if (name !== '') entries.push({ path: name, text, mode: text === null ? 0o755 : 0o644 });
    for (const child of files.list(path) ?? [])
      add(`${path === '/' ? '' : path}/${child}`, name === '' ? child : `${name}/${child}`);
    return true;
  };
  for (const name of names) {
    if (!add(resolvePath(folder, name), name.replace(/^\.?\/+|\/+$|^\.$/g, '')))
      process.complain(`${name}: Cannot stat: No such file or directory`, 2);
  }
  // If the archive goes to stdout, the listing goes to stderr.
  const listing = file === '-' ? process.stderr : process.stdout;
  if (isVerbose) for (const entry of entries) listing.write(`${shown(entry)}\n`);
  const target = resolvePath(process.cwd, file);
  const why = file === '-' ? null : whyNotWritable(files, target);
  if (why !== null) return process.complain(`${file}: Cannot open: ${why}`, 2);
  if (file === '-') process.stdout.write(tarText({ entries }));
  else files.write(target, tarText({ entries }));
  return process.status === 0 ? 0 : process.complain(PREVIOUS_ERRORS, 2);
}
