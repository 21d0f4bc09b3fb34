/** `cp`, `mv`, `install` and `ln`. Source: GNU coreutils manual, "Basic operations". */

import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { whyNotWritable } from '../os/memory-files.ts';
import { nameOf, parentOf, resolvePath } from '../os/paths.ts';
import { mkdir, NO_MODES } from './files.ts';
import { onHost } from './on-host.ts';
import { type HostTool, type HostToolProcess, note } from './tool-input.ts';

/** One call: what it copies or moves, and how. */
interface Transfer {
  process: HostToolProcess;
  options: ParsedOptions;
  isRecursive: boolean;
}

const LONG = {
  force: 'f',
  'no-clobber': 'n',
  update: 'u',
  verbose: 'v',
  'target-directory': 't',
  'no-target-directory': 'T',
};

export const cp: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'rRafpnuvt:TdLPHx',
    long: { ...LONG, recursive: 'r', archive: 'a', preserve: 'p', 'no-dereference': 'P', dereference: 'L' },
  });
  return transfer({ process, options, isRecursive: ['r', 'R', 'a'].some((letter) => options.has(letter)) });
};

export const mv: HostTool = async (process) => {
  const options = process.parseOptions({ short: 'fnuvt:T', long: LONG });
  return transfer({ process, options, isRecursive: true });
};

/** Simplified: files have no modes or owners, so `-m`, `-o` and `-g` only print a note. */
export const install: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'cdDpvm:o:g:t:T',
    long: { directory: 'd', mode: 'm', owner: 'o', group: 'g', verbose: 'v' },
  });
  const { operands } = options;
  if (options.has('o') || options.has('g') || !/^0?755$/.test(options.value('m') ?? '755')) note(process, NO_MODES);
  const mkdirWith = (args: string[]): Promise<number> => mkdir(onHost('mkdir', { ...process, args }));
  if (options.has('d')) return mkdirWith([options.has('v') ? '-pv' : '-p', '--', ...operands]);
  const folder = options.value('t') ?? parentOf(resolvePath(process.cwd, operands.at(-1) ?? '.'));
  if (options.has('D') && (await mkdirWith(['-p', '--', folder])) !== 0) return 1;
  return transfer({ process, options, isRecursive: false });
};

function transfer(run: Transfer): number {
  const { process, options } = run;
  const sources = [...options.operands];
  const folder = options.value('t');
  if (sources.length === 0) return process.usageError('missing file operand');
  const target = folder ?? sources.pop()!;
  if (sources.length === 0) return process.usageError(`missing destination file operand after '${target}'`);
  const isFolder = process.files.isDirectory(target);
  if (!isFolder && (sources.length > 1 || folder !== null)) {
    const targetExists = process.files.read(target) !== null;
    return process.complain(`target '${target}': ${targetExists ? 'Not a directory' : 'No such file or directory'}`);
  }
  for (const source of sources) {
    const shown = isFolder && !options.has('T') ? `${target.replace(/(?<=.)\/+$/, '')}/${nameOf(source)}` : target;
    const problem = transferOne(run, source, shown);
    if (problem !== null) process.complain(problem);
  }
  return process.status;
}

/** Copies or moves one file or directory. A string result is the error. */
function transferOne(run: Transfer, source: string, target: string): string | null {
  const { process, options } = run;
  const { files } = process.host;
  const [from, to] = [resolvePath(process.cwd, source), resolvePath(process.cwd, target)];
  const isFolder = files.isDirectory(from);
  if (!isFolder && files.read(from) === null) return `cannot stat '${source}': No such file or directory`;
  if (isFolder && !run.isRecursive) return `-r not specified; omitting directory '${source}'`;
  if (from === to) return `'${source}' and '${target}' are the same file`;
  if (`${to}/`.startsWith(`${from}/`))
    return process.name !== 'mv'
      ? `cannot copy a directory, '${source}', into itself, '${target}'`
      : `cannot move '${source}' to a subdirectory of itself, '${target}'`;
  if (isKept(run, from, to)) return null;
  if (isFolder && files.read(to) !== null)
    return `cannot overwrite non-directory '${target}' with directory '${source}'`;
  if (!isFolder && files.isDirectory(to)) return `cannot overwrite directory '${target}' with non-directory`;
  const reason = isFolder ? null : target.endsWith('/') ? 'Not a directory' : whyNotWritable(files, to);
  if (reason !== null)
    return process.name !== 'mv'
      ? `cannot create regular file '${target}': ${reason}`
      : `cannot move '${source}' to '${target}': ${reason}`;
  if (process.name === 'mv' && options.has('v')) process.stdout.write(`renamed '${source}' -> '${target}'\n`);
  copyTree(run, { path: from, shown: source }, { path: to, shown: target });
  if (process.name === 'mv') files.remove(from);
  return null;
}

/** Returns true if an existing target must not be overwritten. */
function isKept({ process, options }: Transfer, from: string, to: string): boolean {
  const { files } = process.host;
  if (files.read(to) === null) return false;
  const modifiedAt = (path: string): number => files.modifiedAt?.(path) ?? 0;
  return options.has('n') || (options.has('u') && modifiedAt(to) >= modifiedAt(from));
}

interface Named {
  path: string;
  /** The name to use in messages. */
  shown: string;
}

function copyTree(run: Transfer, from: Named, to: Named): void {
  const { process, options } = run;
  const { files } = process.host;
  if (process.name !== 'mv' && options.has('v')) process.stdout.write(`'${from.shown}' -> '${to.shown}'\n`);
  const text = files.read(from.path);
  if (text === null) {
    const names = files.list(from.path) ?? [];
    files.makeDirectory(to.path);
    const below = ({ path, shown }: Named, name: string): Named => ({
      path: resolvePath(path, name),
      shown: `${shown.replace(/\/+$/, '')}/${name}`,
    });
    for (const name of names) copyTree(run, below(from, name), below(to, name));
  } else files.write(to.path, text);
  const keepsTime = process.name === 'mv' || options.has('p') || options.has('a');
  if (keepsTime) files.setModifiedAt?.(to.path, files.modifiedAt?.(from.path) ?? 0);
}

/** Simplified: files have no links; the new name gets a copy of the file. */
export const ln: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'sfnvrT',
    long: { symbolic: 's', force: 'f', 'no-dereference': 'n', verbose: 'v', relative: 'r' },
  });
  const { files } = process.host;
  const [source, given = '.'] = options.operands;
  if (source === undefined) return process.usageError('missing file operand');
  if (options.operands.length > 2 || process.files.isDirectory(source))
    return note(process, 'links are not simulated. ln can only copy a single file.', 1);
  const isFolder = process.files.isDirectory(given);
  const name = isFolder ? `${given.replace(/(?<=.)\/+$/, '')}/${nameOf(source)}` : given;
  const [from, to] = [resolvePath(process.cwd, source), resolvePath(process.cwd, name)];
  const kind = options.has('s') ? 'symbolic' : 'hard';
  if (!options.has('s') && files.read(from) === null)
    return process.complain(`failed to access '${source}': No such file or directory`);
  if (files.read(to) !== null && !options.has('f'))
    return process.complain(`failed to create ${kind} link '${name}': File exists`);
  const reason = whyNotWritable(files, to);
  if (reason !== null) return process.complain(`failed to create ${kind} link '${name}': ${reason}`);
  files.write(to, files.read(from) ?? '');
  if (options.has('v')) process.stdout.write(`'${name}' ${options.has('s') ? '->' : '=>'} '${source}'\n`);
  return note(process, `links are not simulated, so ${name} is a copy.`);
};
