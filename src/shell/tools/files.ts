/** Tools for files: `cat`, `mkdir`, `rmdir`, `rm`, `touch`, `tee`, `basename`, `dirname`, `chmod`, `chown`. */

import { bytesOf } from '../../lib/text/bytes.ts';
import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { exists, whyNotWritable } from '../os/memory-files.ts';
import { nameOf, parentOf, resolvePath } from '../os/paths.ts';
import { parseDateExpression } from '../text/date-parser.ts';
import { type HostTool, type HostToolProcess, INTERRUPTED, note } from './tool-input.ts';

export const NO_MODES = 'modes and owners are not simulated: everyone may read, write and run every file of a host.';

export const cat: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'nbsAeEtTuv',
    long: {
      number: 'n',
      'number-nonblank': 'b',
      'squeeze-blank': 's',
      'show-all': 'A',
      'show-ends': 'E',
      'show-tabs': 'T',
      'show-nonprinting': 'v',
    },
  });
  const inputs = process.inputs(options.operands);
  const isPlain = !['n', 'b', 's', 'A', 'e', 'E', 't', 'T', 'v'].some((letter) => options.has(letter));
  const shownEnd = ['A', 'e', 'E'].some((letter) => options.has(letter)) ? '$\n' : '\n';
  const showsControls = ['A', 'e', 't', 'v'].some((letter) => options.has(letter));
  const showsTabs = ['A', 't', 'T'].some((letter) => options.has(letter));
  let number = 0;
  let wasBlank = false;
  for (const input of inputs) {
    if (isPlain && input.name !== '-') {
      process.stdout.write(await input.text());
      continue;
    }
    if (isPlain) {
      const next = (): Promise<string | null> => process.stdin.read(process.signal);
      for (let piece = await next(); piece !== null; piece = await next()) process.stdout.write(piece);
      continue;
    }
    for (let line = await input.lines.next(); line; line = await input.lines.next()) {
      const isBlank = line.text === '';
      if (options.has('s') && isBlank && wasBlank) continue;
      wasBlank = isBlank;
      const isNumbered = options.has('b') ? !isBlank : options.has('n');
      const label = isNumbered ? `${String(++number).padStart(6)}\t` : '';
      const visible = showsControls ? shownControls(line.text) : line.text;
      const text = showsTabs ? visible.replaceAll('\t', '^I') : visible;
      process.stdout.write(label + text + (line.terminated ? shownEnd : ''));
    }
  }
  return process.signal.aborted ? INTERRUPTED : process.status;
};

/** `^X` and `M-X`, byte by byte. */
function shownControls(text: string): string {
  let result = '';
  for (const char of text) {
    if (char === '\t' || (char >= ' ' && char <= '~')) result += char;
    else for (const byte of bytesOf(char)) result += shownByte(byte);
  }
  return result;
}

function shownByte(byte: number): string {
  if (byte >= 128) return `M-${shownByte(byte - 128)}`;
  if (byte === 127) return '^?';
  return byte < 32 ? `^${String.fromCharCode(byte + 64)}` : String.fromCharCode(byte);
}

// --- changes ------------------------------------------------------------------------------------------------------------

export const mkdir: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'pvm:',
    long: { parents: 'p', verbose: 'v', mode: 'm' },
  });
  if (options.operands.length === 0) return process.usageError('missing operand');
  if (!/^0?755$/.test(options.value('m') ?? '755')) note(process, NO_MODES);
  const { files } = process.host;
  for (const name of options.operands) {
    const wanted = options.has('p') ? ancestry(name) : [name];
    for (const each of wanted) {
      const path = resolvePath(process.cwd, each);
      if (options.has('p') && files.isDirectory(path)) continue;
      const pathExists = exists(files, path);
      const isAncestor = each !== wanted.at(-1);
      const reason = pathExists ? (isAncestor ? 'Not a directory' : 'File exists') : whyNotWritable(files, path);
      if (reason !== null) {
        process.complain(`cannot create directory ‘${each}’: ${reason}`);
        break;
      }
      files.makeDirectory(path);
      if (options.has('v')) process.stdout.write(`mkdir: created directory '${each}'\n`);
    }
  }
  return process.status;
};

/** A path and those that lead to it, the shortest first: `a`, `a/b`, `a/b/c`. */
function ancestry(name: string): string[] {
  const trimmed = name.replace(/(?<=.)\/+$/, '');
  return [...trimmed.matchAll(/(?<=[^/])\/+/g)].map(({ index }) => trimmed.slice(0, index)).concat(trimmed);
}

export const rmdir: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'pvi',
    long: { parents: 'p', verbose: 'v', 'ignore-fail-on-non-empty': 'i' },
  });
  if (options.operands.length === 0) return process.usageError('missing operand');
  const { files } = process.host;
  for (const name of options.operands) {
    for (const each of options.has('p') ? ancestry(name).reverse() : [name]) {
      const path = resolvePath(process.cwd, each);
      const names = files.list(path);
      if (options.has('v')) process.stdout.write(`rmdir: removing directory, '${each}'\n`);
      if (names?.length === 0) {
        files.remove(path);
        continue;
      }
      const isFile = files.read(path) !== null;
      const reason = names ? 'Directory not empty' : isFile ? 'Not a directory' : 'No such file or directory';
      if (!names || !options.has('i')) process.complain(`failed to remove '${each}': ${reason}`);
      break;
    }
  }
  return process.status;
};

export const rm: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'rRfvd',
    long: { recursive: 'r', force: 'f', dir: 'd', verbose: 'v' },
  });
  const { files } = process.host;
  const isRecursive = options.has('r') || options.has('R');
  if (options.operands.length === 0 && !options.has('f')) return process.usageError('missing operand');
  for (const name of options.operands) {
    const path = resolvePath(process.cwd, name);
    const names = files.list(path);
    if (path === '/') process.complain("it is dangerous to operate recursively on '/'");
    else if (names && !isRecursive && !options.has('d')) process.complain(`cannot remove '${name}': Is a directory`);
    else if (names && !isRecursive && names.length > 0)
      process.complain(`cannot remove '${name}': Directory not empty`);
    else {
      const verboseLines = options.has('v') ? removals(process, path, name) : '';
      if (files.remove(path)) process.stdout.write(verboseLines);
      else if (!options.has('f')) process.complain(`cannot remove '${name}': No such file or directory`);
    }
  }
  return process.status;
};

/** Returns the lines of `rm -v` for a path and everything below it, with each directory after its contents. */
function removals(process: HostToolProcess, path: string, shown: string): string {
  const names = process.host.files.list(path);
  if (!names) return `removed '${shown}'\n`;
  const inside = names.map((name) =>
    removals(process, resolvePath(path, name), `${shown.replace(/\/+$/, '')}/${name}`),
  );
  return `${inside.join('')}removed directory '${shown}'\n`;
}

export const touch: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'acmfd:t:r:',
    long: { 'no-create': 'c', date: 'd', reference: 'r' },
  });
  const { files } = process.host;
  if (options.operands.length === 0) return process.usageError('missing file operand');
  // All files get the same timestamp.
  let timestamp = requestedTimestamp(process, options);
  for (const name of options.operands) {
    const path = resolvePath(process.cwd, name);
    const pathExists = exists(files, path);
    if (options.has('c') && !pathExists) continue;
    const reason = pathExists ? null : name.endsWith('/') ? 'No such file or directory' : whyNotWritable(files, path);
    if (reason) {
      process.complain(`cannot touch '${name}': ${reason}`);
      continue;
    }
    if (!files.isDirectory(path)) files.write(path, files.read(path) ?? '');
    timestamp ??= files.modifiedAt?.(path) ?? process.host.clock.now();
    files.setModifiedAt?.(path, timestamp);
  }
  return process.status;
};

/** Returns the time from `-d`, `-t` or `-r`, or null for now. */
function requestedTimestamp(process: HostToolProcess, options: ParsedOptions): number | null {
  const { files, clock } = process.host;
  const [date, stamp, reference] = [options.value('d'), options.value('t'), options.value('r')];
  if (reference !== null)
    return (
      files.modifiedAt?.(resolvePath(process.cwd, reference)) ??
      process.giveUp(`failed to get attributes of '${reference}': No such file or directory`)
    );
  if (date !== null) return parseDateExpression(date, clock.now()) ?? process.giveUp(`invalid date format ‘${date}’`);
  if (stamp === null) return null;
  const parts = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(stamp);
  const timestamp =
    parts && parseDateExpression(`${parts[1]}-${parts[2]}-${parts[3]} ${parts[4]}:${parts[5]}:${parts[6] ?? '00'}`, 0);
  if (/^(\d\d){4,5}(\.\d\d)?$/.test(stamp))
    process.giveUp('swarmscope: touch -t needs the year with four digits here.');
  return timestamp ?? process.giveUp(`invalid date format ‘${stamp}’`);
}

export const tee: HostTool = async (process) => {
  const options = process.parseOptions({ short: 'ai', long: { append: 'a' } });
  const { files } = process.host;
  const paths: string[] = [];
  const streams = [process.stdout];
  for (const name of options.operands) {
    const path = resolvePath(process.cwd, name);
    if (/^\/dev\/(stdout|stderr|tty)$/.test(path)) {
      streams.push(path === '/dev/stdout' ? process.stdout : process.stderr);
      continue;
    }
    const reason = whyNotWritable(files, path);
    if (reason) {
      process.complain(`${name}: ${reason}`);
      continue;
    }
    if (!options.has('a') || files.read(path) === null) files.write(path, '');
    paths.push(path);
  }
  for (
    let piece = await process.stdin.read(process.signal);
    piece !== null;
    piece = await process.stdin.read(process.signal)
  ) {
    for (const stream of streams) stream.write(piece);
    for (const path of paths) files.write(path, (files.read(path) ?? '') + piece);
  }
  return process.signal.aborted ? INTERRUPTED : process.status;
};

/** Prints the last component of one path without an optional suffix, or of every path with `-a` or `-s`. */
export const basename: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'as:z',
    long: { multiple: 'a', suffix: 's', zero: 'z' },
    stopAtOperand: true,
  });
  const { operands } = options;
  if (operands.length === 0) return process.usageError('missing operand');
  const isMultiple = options.has('a') || options.has('s');
  if (!isMultiple && operands.length > 2) return process.usageError(`extra operand ‘${operands[2]}’`);
  const suffix = options.value('s') ?? (isMultiple ? '' : (operands[1] ?? ''));
  for (const path of isMultiple ? operands : operands.slice(0, 1)) {
    const name = path === '' ? '' : nameOf(path);
    const isCut = suffix !== '' && name !== suffix && name.endsWith(suffix);
    process.stdout.write((isCut ? name.slice(0, -suffix.length) : name) + (options.has('z') ? '\0' : '\n'));
  }
  return 0;
};

export const dirname: HostTool = async (process) => {
  if (process.args.length === 0) return process.usageError('missing operand');
  for (const path of process.args)
    process.stdout.write(`${path.includes('/') ? parentOf(path.replace(/(?<=.)\/+$/, '')) : '.'}\n`);
  return 0;
};

/** Simplified: files have no permissions or owners, so this only checks that the operands exist. */
export const chmod: HostTool = async (process) => {
  const operands = process.args.filter((word) => !/^-[RvfcLHPh]+$|^--(?!reference=)/.test(word));
  if (operands.length === 0) return process.usageError('missing operand');
  if (operands.length === 1) return process.usageError(`missing operand after ‘${operands[0]}’`);
  for (const name of operands.slice(1))
    if (!exists(process.files, name)) process.complain(`cannot access '${name}': No such file or directory`);
  // A mode that only adds rights, such as `+x`, needs no note, because everyone has them already.
  return process.status !== 0 || /^[ugoa]*\+[rwxX]+$/.test(process.args[0]!) ? process.status : note(process, NO_MODES);
};

export { chmod as chgrp, chmod as chown };
