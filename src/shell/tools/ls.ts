/** `ls` lists directories. Source: GNU coreutils manual, "Directory listing". */

import { byteLength } from '../../lib/text/bytes.ts';
import { formatDate } from '../../lib/text/date-format.ts';
import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { exists } from '../os/memory-files.ts';
import { parentOf, resolvePath } from '../os/paths.ts';
import { layOutColumns } from '../text/columns.ts';
import { type HostTool, type HostToolProcess, note } from './tool-input.ts';

interface Entry {
  name: string;
  path: string;
}

/** `--color` is accepted and ignored, because the page colours the names. */
export const ls: HostTool = async (process) => {
  const options = process.parseOptions({
    short: '1aAldrtRhFSpmQXUCxngoK::',
    long: {
      all: 'a',
      'almost-all': 'A',
      directory: 'd',
      reverse: 'r',
      recursive: 'R',
      'human-readable': 'h',
      classify: 'F',
      'quote-name': 'Q',
      color: 'K',
    },
    errorStatus: 2,
  });
  if (options.has('x')) note(process, 'ls -x fills its columns downwards here, as -C does.');
  const operands = options.operands.length > 0 ? [...options.operands].sort() : ['.'];
  return list(process, operands, options);
};

function list(process: HostToolProcess, operands: readonly string[], options: ParsedOptions): number {
  const { files } = process.host;
  const nonDirectories: Entry[] = [];
  const directories: Entry[] = [];
  for (const name of operands) {
    const path = resolvePath(process.cwd, name);
    if (files.isDirectory(path) && !options.has('d')) directories.push({ name, path });
    else if (exists(files, path)) nonDirectories.push({ name, path });
    else process.complain(`cannot access '${name}': No such file or directory`, 2);
  }
  if (nonDirectories.length > 0) process.stdout.write(show(process, sorted(process, nonDirectories, options), options));
  let isFirst = nonDirectories.length === 0;
  for (let i = 0; i < directories.length; i++) {
    const { name, path } = directories[i]!;
    const entries = entriesOf(process, path, options);
    const heading = operands.length > 1 || options.has('R') ? `${name}:\n` : '';
    const total = isLong(options) ? `total ${entries.reduce((sum, entry) => sum + blocks(process, entry), 0)}\n` : '';
    process.stdout.write(`${isFirst ? '' : '\n'}${heading}${total}${show(process, entries, options)}`);
    isFirst = false;
    const subdirectories = entries.filter((entry) => !/^\.\.?$/.test(entry.name) && files.isDirectory(entry.path));
    if (options.has('R'))
      directories.splice(i + 1, 0, ...subdirectories.map((entry) => ({ ...entry, name: `${name}/${entry.name}` })));
  }
  return process.status;
}

function isLong(options: ParsedOptions): boolean {
  return ['l', 'n', 'g', 'o'].some((letter) => options.has(letter));
}

function entriesOf(process: HostToolProcess, path: string, options: ParsedOptions): Entry[] {
  const showsHidden = options.has('A') || options.has('a');
  const names = (process.host.files.list(path) ?? []).filter((name) => showsHidden || !name.startsWith('.'));
  const entries = names.map((name) => ({ name, path: resolvePath(path, name) }));
  const dots = options.has('a')
    ? [
        { name: '.', path },
        { name: '..', path: parentOf(path) },
      ]
    : [];
  return [...dots, ...sorted(process, entries, options)];
}

function sorted(process: HostToolProcess, entries: Entry[], options: ParsedOptions): Entry[] {
  const modifiedAt = ({ path }: Entry): number => process.host.files.modifiedAt?.(path) ?? 0;
  const extension = ({ name }: Entry): string => /.\.([^.]*)$/.exec(name)?.[1] ?? '';
  const result = options.has('t')
    ? entries.toSorted((a, b) => modifiedAt(b) - modifiedAt(a))
    : options.has('S')
      ? entries.toSorted((a, b) => sizeOf(process, b) - sizeOf(process, a))
      : options.has('X')
        ? entries.toSorted((a, b) => (extension(a) < extension(b) ? -1 : extension(a) > extension(b) ? 1 : 0))
        : entries;
  return options.has('r') ? result.toReversed() : result;
}

function blocks(process: HostToolProcess, entry: Entry): number {
  return Math.ceil(sizeOf(process, entry) / 4096) * 4;
}

function sizeOf(process: HostToolProcess, entry: Entry): number {
  const text = process.host.files.read(entry.path);
  return text === null ? 4096 : byteLength(text);
}

/** `4.0K`, `13M`: rounded up, with a decimal below ten. */
export function humanSize(bytes: number): string {
  if (bytes < 1024) return String(bytes);
  const unit = Math.min(4, Math.floor(Math.log2(bytes) / 10));
  const scaled = bytes / 1024 ** unit;
  const rounded = scaled < 10 ? (Math.ceil(scaled * 10) / 10).toFixed(1) : String(Math.ceil(scaled));
  return rounded + ' KMGT'[unit]!;
}

function show(process: HostToolProcess, entries: Entry[], options: ParsedOptions): string {
  if (entries.length === 0) return '';
  const { files } = process.host;
  const marksFolders = options.has('F') || options.has('p');
  const label = ({ name, path }: Entry): string => {
    const quoted = options.has('Q') ? `"${name.replace(/["\\]/g, '\\$&')}"` : name;
    return quoted + (marksFolders && files.isDirectory(path) ? '/' : '');
  };
  if (isLong(options)) return longListing(process, entries, label, options);
  const names = entries.map(label);
  const { terminal } = process.stdout;
  if (options.has('m')) return inLines(names, terminal?.columns ?? 80);
  const inColumns = (terminal || options.has('C') || options.has('x')) && !options.has('1');
  return inColumns ? layOutColumns(names, terminal?.columns ?? 80) : names.map((name) => `${name}\n`).join('');
}

/** Separated by commas, as many as go into a line. */
function inLines(names: readonly string[], width: number): string {
  const lines: string[] = [''];
  names.forEach((name, index) => {
    const word = index < names.length - 1 ? `${name},` : name;
    const line = lines.at(-1)!;
    if (line !== '' && line.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  });
  return `${lines.join('\n')}\n`;
}

/** Simplified: files have neither owners nor permissions; the usual ones of the user `docker` are shown. */
function longListing(
  process: HostToolProcess,
  entries: Entry[],
  label: (entry: Entry) => string,
  options: ParsedOptions,
): string {
  const { files, clock } = process.host;
  const sizes = entries.map((entry) => {
    const size = sizeOf(process, entry);
    return options.has('h') ? humanSize(size) : String(size);
  });
  const width = Math.max(...sizes.map((size) => size.length));
  const id = options.has('n') ? '1000' : 'docker';
  const owners = [...(options.has('g') ? [] : [id]), ...(options.has('o') ? [] : [id])];
  return entries
    .map((entry, index) => {
      const modified = files.modifiedAt?.(entry.path) ?? clock.now();
      const isRecent = Math.abs(clock.now() - modified) < 182 * 86_400_000;
      const date = formatDate(modified, isRecent ? '%b %e %H:%M' : '%b %e  %Y');
      const kind = files.isDirectory(entry.path) ? 'drwxr-xr-x 2' : '-rw-r--r-- 1';
      return `${[kind, ...owners, sizes[index]!.padStart(width), date, label(entry)].join(' ')}\n`;
    })
    .join('');
}
