/**
 * Busybox's file commands for containers, such as `ls`, `cat`, `cp` and `rm`. They also see mounted volumes, secrets
 * and configs. A `FileNode` whose `text` is null is a directory, and `files.isFree` is true for a path not yet in use.
 */

import type { ContainerFiles, FileNode } from '../../engine/runtime/container-files.ts';
import { networkFile } from '../../engine/runtime/network-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { accountOf } from '../../lib/accounts.ts';
import { saysAbsent } from '../../lib/says-absent.ts';
import { byteLength } from '../../lib/text/bytes.ts';
import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { serverTraces } from '../catalogue/server-traces.ts';
import { formatDate } from '../servers/http-server.ts';
import { bad, type Command, declared, good, Result } from './command.ts';
import { procMounts } from './mount-table.ts';

/** Returns a file's text, including generated system files. */
export function readFile(context: ProgramContext, name: string): string | null {
  return context.files.read(name) ?? systemFile(context, context.files.realPath(name));
}

/** Returns the sorted names in a directory, including generated system files, or null if it does not exist. */
export function listFolder({ files }: ProgramContext, path: string): string[] | null {
  const names = files.list(path);
  if (!names || files.realPath(path) !== '/etc') return names;
  return [...new Set([...names, 'hostname', 'hosts', 'resolv.conf'])].sort();
}

/** Returns the reason that `readFile` failed. `absent` is the message for a missing file. */
export function readError({ files }: ProgramContext, name: string, absent = 'No such file or directory'): string {
  return files.isDenied(name) ? 'Permission denied' : absent;
}

/** Returns the texts of the operands that can be read, or else stdin. */
export function readAll(
  context: ProgramContext,
  tool: string,
  names: readonly string[],
  stdin: string,
  result: Result,
): string[] {
  return (names.length > 0 ? names : ['-']).flatMap((name) => {
    const isStandard = name === '-' || name === '/dev/stdin';
    result.readInput ||= isStandard;
    const text = isStandard ? stdin : readFile(context, name);
    if (text !== null) return text;
    if (context.files.isKnownFolder(name)) result.fail(`${tool}: read error: Is a directory`);
    else result.fail(`${tool}: can't open '${name}': ${readError(context, name)}`);
    return [];
  });
}

/** Files that every real container has. */
const SYSTEM_FILES =
  /^\/(?:proc|sys)\/.|^\/etc\/(?:passwd|group|shadow|issue|profile|services|shells|alpine-release|debian_version)$|^\/dev\/(?:zero|tty)$/;
/** Directories of which the simulator knows next to nothing. */
const SYSTEM_FOLDERS = /^\/(?:s?bin|dev|etc|lib|proc|sys|var|usr(?:\/(?:s?bin|lib|share))?)$/;

/** Returns true for a file that the real container has and the simulated one lacks. */
export function isUnsimulatedFile(context: ProgramContext, name: string): boolean {
  const { files } = context;
  const path = files.resolve(name);
  const isReal = SYSTEM_FILES.test(path) || serverTraces(context).files?.test(path) === true;
  return isReal && !saysAbsent(name) && files.isFree(name) && !readFile(context, name);
}

/** Returns true for a missing file that the real image, or a program that is not simulated, may have put there. */
export function mayExist(context: ProgramContext, name: string): boolean {
  if (context.launcher?.build?.knows(name)) return false;
  return !exists(context, name) && !context.files.resolve(name).startsWith('/run/secrets/') && !saysAbsent(name);
}

function exists(context: ProgramContext, name: string): boolean {
  return nodeOf(context, name) !== null || context.files.linkAt(name) !== null;
}

/** Like `stat`, including generated system files. */
export function nodeOf(context: ProgramContext, name: string): FileNode | null {
  const text = context.files.isFree(name) ? systemFile(context, context.files.realPath(name)) : null;
  return text === null ? context.files.stat(name) : { text, mode: 0o644, uid: '0', gid: '0', writtenAt: 0 };
}

/** Returns the note for a listing of an image's own directory, or an empty string. */
export function incompleteListing({ files }: ProgramContext, name: string): string {
  if (!SYSTEM_FOLDERS.test(files.realPath(name))) return '';
  return `swarmscope: the content of ${name} is not simulated, apart from what is listed.\n`;
}

const cat = declared({ short: 'nu', long: { number: 'n' } }, (context, { has, operands }, stdin) => {
  const result = new Result();
  const text = readAll(context, 'cat', operands, stdin, result).join('');
  let number = 0;
  result.out = has('n') ? text.replace(/.*\n|.+/g, (line) => `${String(++number).padStart(6)}\t${line}`) : text;
  return result;
});

const ls = declared({ short: '1AadhlnRrtC::', long: { all: 'a', color: 'C' } }, (context, options) => {
  const { has, operands } = options;
  const { files } = context;
  const result = new Result();
  const isLong = has('l') || has('n');
  const entry = (path: string): FileNode | null => files.linkAt(path) ?? nodeOf(context, path);
  const sorted = (folder: string, names: readonly string[]): string[] => {
    const time = (name: string): number => (has('t') && entry(folder + name)?.writtenAt) || 0;
    const order = names.toSorted().sort((a, b) => time(b) - time(a));
    return has('r') ? order.reverse() : order;
  };
  const print = (folder: string, name: string): void => {
    const node = isLong && entry(folder + name);
    result.out += `${node ? longLine(node, name, options) : name}\n`;
  };
  const list = (path: string): void => {
    if (operands.length > 1 || has('R')) result.out += `${result.out === '' ? '' : '\n'}${path}:\n`;
    if (isLong) result.out += 'total 0\n';
    result.notes += incompleteListing(context, path);
    const folder = path.replace(/\/?$/, '/');
    const shown = (listFolder(context, path) ?? []).filter((name) => has('a') || has('A') || !name.startsWith('.'));
    for (const name of sorted(folder, has('a') ? ['.', '..', ...shown] : shown)) print(folder, name);
    if (has('R'))
      for (const name of sorted(folder, shown)) if (entry(folder + name)?.text === null) list(folder + name);
  };
  const folders: string[] = [];
  for (const name of sorted('', operands.length > 0 ? operands : ['.'])) {
    if (!entry(name)) result.fail(`ls: ${name}: No such file or directory`);
    else if (has('d') || (isLong ? entry(name) : nodeOf(context, name))?.text !== null) print('', name);
    else folders.push(name);
  }
  folders.forEach(list);
  return result;
});

/** `-r--r--r--    1 root     root             7 Jan  1 00:00 password` */
function longLine(node: FileNode, name: string, { has }: ParsedOptions): string {
  const letters = [...(node.mode & 0o777).toString(8).padStart(3, '0')].map((digit) =>
    ['r', 'w', 'x'].map((letter, i) => (Number(digit) & (4 >> i) ? letter : '-')).join(''),
  );
  const owner = (id: string): string => ((!has('n') && accountOf(id).name) || id).padEnd(8);
  const bytes = node.text === null ? 4096 : byteLength(node.text);
  // With `-h`, a `power` of 1, 2 or 3 gives the size in K, M or G.
  const power = has('h') && bytes >= 1024 ? Math.floor(Math.log2(bytes) / 10) : 0;
  const size = (power === 0 ? String(bytes) : (bytes / 1024 ** power).toFixed(1) + ' KMG'[power]).padStart(9);
  const type = node.link !== undefined ? 'l' : node.text === null ? 'd' : '-';
  return `${type}${letters.join('')}    1 ${owner(node.uid)} ${owner(node.gid)} ${size} ${formatDate(node.writtenAt, '%b %e %H:%M')} ${name}${node.link === undefined ? '' : ` -> ${node.link}`}`;
}

const mkdir = declared({ short: 'pm:', long: { parents: 'p', mode: 'm' }, operands: 1 }, ({ files }, options) => {
  const result = new Result();
  const given = options.value('m');
  const mode = given === null ? undefined : changedMode(given, 0o777);
  if (mode === null) return bad(`mkdir: invalid mode '${given}'`);
  for (const name of options.operands) {
    const isNew = files.isFree(name);
    const done = files.makeFolder(name, options.has('p'));
    if (!done.ok) result.fail(`mkdir: can't create directory '${name}': ${done.message}`);
    else if (mode !== undefined && isNew) files.change(name, { mode });
  }
  return result;
});

const mktemp = declared('dqtp:', (context, { has, value, operands: [template] }) => {
  const { files } = context;
  const folder = value('p') ?? (template === undefined || has('t') ? '/tmp' : null);
  const letter = (): string => String.fromCharCode(97 + context.random('shell').int(26));
  const name = (template ?? 'tmp.XXXXXX').replace(/X{3,}$/, (marks) => marks.replace(/X/g, letter));
  const path = folder === null ? name : `${folder}/${name}`;
  const done = has('d') ? files.makeFolder(path, false) : files.write(path, '');
  if (!done.ok) return bad(`mktemp: ${path}: ${errorText(done.message)}`);
  files.change(path, { mode: has('d') ? 0o700 : 0o600 });
  return good(`${path}\n`);
});

const rmdir = declared({ short: '', operands: 1 }, ({ files }, { operands }) => {
  const result = new Result();
  for (const name of operands) {
    const problem = files.list(name)?.length ? 'Directory not empty' : files.read(name) !== null && 'Not a directory';
    const done = problem ? { ok: false, message: problem } : files.remove(name, true);
    if (!done.ok) result.fail(`rmdir: '${name}': ${done.message}`);
  }
  return result;
});

const rm = declared({ short: 'frR', long: { force: 'f', recursive: 'r' } }, ({ files }, { has, operands }) => {
  const result = new Result();
  if (operands.length === 0 && !has('f')) result.fail('rm: missing operand');
  for (const name of operands) {
    if (has('f') && !files.stat(name) && !files.linkAt(name)) continue;
    const done = files.remove(name, has('r') || has('R'));
    if (done.ok) continue;
    result.fail(
      done.message === 'is a directory'
        ? `rm: '${name}' is a directory`
        : `rm: can't remove '${name}': ${done.message}`,
    );
  }
  return result;
});

const touch = declared({ short: 'cm', unsimulated: '-d= -r= -t= --date=', operands: 1 }, ({ files }, options) => {
  const result = new Result();
  for (const name of options.operands) {
    if (isTargetFolder(files, name) || (options.has('c') && !files.stat(name))) continue;
    const done = files.write(name, '', true);
    if (!done.ok) result.fail(`touch: ${name}: ${errorText(done.message)}`);
  }
  return result;
});

const tee = declared({ short: 'a', long: { append: 'a' } }, ({ files }, { has, operands }, stdin) => {
  const result = Object.assign(new Result(), { out: stdin, readInput: true });
  for (const name of operands) {
    if (name === '/dev/stdout') result.out += stdin;
    else if (name === '/dev/stderr') result.err += stdin;
    else if (name !== '/dev/null') {
      const done = files.write(name, stdin, has('a'));
      if (!done.ok) result.fail(`tee: ${name}: ${errorText(done.message)}`);
    }
  }
  return result;
});

/** Simplified: a hard link is a copy. */
const ln = declared({ short: 'sfnT', long: { symbolic: 's', force: 'f' }, operands: 1 }, (context, options) => {
  const { has, operands: names } = options;
  const { files } = context;
  const result = new Result();
  const last = names.length > 1 ? names.at(-1)! : '.';
  const isIntoFolder = isTargetFolder(files, last) && !((has('n') || has('T')) && files.linkAt(last));
  for (const target of names.length > 1 ? names.slice(0, -1) : names) {
    const path = isIntoFolder ? inFolder(last, target) : last;
    const text = has('s') ? '' : readFile(context, target);
    if (text === null) {
      result.fail(`ln: ${target}: ${readError(context, target)}`);
      continue;
    }
    if (has('f')) files.remove(path, false);
    const isCopy = !has('s') && files.isFree(path);
    const done = isCopy ? files.write(path, text) : files.makeLink(path, target);
    if (!done.ok) result.fail(`ln: ${path}: ${errorText(done.message)}`);
  }
  return result;
});

function inFolder(folder: string, path: string): string {
  return `${folder.replace(/\/$/, '')}/${path.split('/').findLast(Boolean)}`;
}

const readlink = declared({ short: 'fn', operands: 1 }, ({ files }, { has, operands: [name = ''] }) => {
  const target = has('f') ? files.realPath(name) : files.linkAt(name)?.link;
  return target === undefined ? { ...good(), code: 1 } : good(has('n') ? target : `${target}\n`);
});

const realpath = declared({ short: '', operands: 1 }, ({ files }, { operands }) =>
  good(operands.map((name) => `${files.realPath(name)}\n`).join('')),
);

/** Creates `cp` or `mv`, with the `short` options in getopt's notation. A move is a copy followed by a removal. */
function copying(command: 'cp' | 'mv', short: string): Command {
  const long = { recursive: 'r', archive: 'a', force: 'f', 'no-clobber': 'n' };
  return declared({ short, long, operands: 2 }, (context, { has, operands }) => {
    const { files } = context;
    const result = new Result();
    const isMove = command === 'mv';
    const isRecursive = isMove || has('r') || has('R') || has('a');
    const create = (path: string, { link, text }: FileNode) => {
      if (link !== undefined) return files.makeLink(path, link);
      return text === null ? files.makeFolder(path, files.isFolder(path)) : files.write(path, text);
    };
    const copy = (from: string, to: string): void => {
      const node = (isRecursive && files.linkAt(from)) || nodeOf(context, from);
      if (!node || files.isDenied(from))
        return result.fail(
          `${command}: can't ${node ? 'open' : isMove ? 'rename' : 'stat'} '${from}': ${readError(context, from)}`,
        );
      if (node.text === null && !isRecursive) return result.fail(`cp: omitting directory '${from}'`);
      // The target is the source, or lies inside it. Moving a file onto itself is no error.
      if (node.link === undefined && `${files.realPath(to)}/`.startsWith(files.realPath(from).replace(/\/?$/, '/')))
        return isMove && node.text !== null ? undefined : result.fail(`${command}: can't copy '${from}' into itself`);
      if (to === '/dev/null' && !isMove) return;
      const isNew = files.isFree(to);
      if (has('n') && !isNew && node.text !== null) return;
      const children = node.text === null ? files.list(from)! : [];
      if (node.link !== undefined) files.remove(to, false);
      const done = create(to, node);
      if (!done.ok) return result.fail(`${command}: can't create '${to}': ${errorText(done.message)}`);
      const { mode, uid, gid } = node;
      const keepsAttributes = isMove || has('a') || has('p');
      if (node.link === undefined && (keepsAttributes || isNew))
        files.change(to, keepsAttributes ? { mode, uid, gid } : { mode: mode & 0o755 });
      for (const child of children) copy(`${from}/${child}`, `${to}/${child}`);
      // `mv` removes the source only if nothing has failed so far.
      const removed = isMove && result.code === 0 && (files.stat(from) || node.link) ? files.remove(from, true) : null;
      if (removed && !removed.ok) result.fail(`mv: can't remove '${from}': ${removed.message}`);
    };
    const target = operands.at(-1)!;
    const isIntoFolder = !has('T') && (operands.length > 2 ? files.isFolder(target) : isTargetFolder(files, target));
    if (operands.length > 2 && !isIntoFolder) return bad(`${command}: '${target}' is not a directory`);
    for (const name of operands.slice(0, -1)) copy(name, isIntoFolder ? inFolder(target, name) : target);
    return result;
  });
}

/** Applies an octal or symbolic mode such as `u+x,go-w`. Returns null if it is invalid. */
function changedMode(text: string, before: number): number | null {
  if (/^[0-7]{1,5}$/.test(text)) return Number.parseInt(text, 8);
  let mode = before;
  for (const clause of text.split(',')) {
    const [, who, actions] = /^([ugoa]*)((?:[-+=][rwxXstugo]*)+)$/.exec(clause) ?? [];
    if (who === undefined || actions === undefined) return null;
    const shifts = { u: 6, g: 3, o: 0 };
    const chosen = Object.entries(shifts).reduce(
      (sum, [one, shift]) => (who.includes(one) ? sum | (7 << shift) : sum),
      0,
    );
    // Without a letter for whom, the usual umask applies.
    const mask = who.includes('a') ? 0o777 : chosen || 0o755;
    for (const [, operator, letters = ''] of actions.matchAll(/([-+=])(\w*)/g)) {
      // In `g=u`, the letter `u` stands for the owner's present bits.
      const others = Object.fromEntries(Object.entries(shifts).map(([one, shift]) => [one, (mode >> shift) & 7]));
      const values: Readonly<Record<string, number>> = { ...others, r: 4, w: 2, x: 1, X: mode & 0o111 ? 1 : 0 };
      // Multiplying by 0o111 repeats the three bits for owner, group and others.
      const bits = ([...letters].reduce((sum, letter) => sum | (values[letter] ?? 0), 0) * 0o111) & mask;
      mode = operator === '-' ? mode & ~bits : (operator === '=' ? mode & ~mask : mode) | bits;
    }
  }
  return mode;
}

/** Creates `chmod` or `chown`. `changed` returns null for an invalid first operand. */
function changing(changed: (text: string, node: FileNode) => Partial<FileNode> | null): Command {
  return (context, args, stdin, tool) =>
    declared({ short: 'Rf', long: { recursive: 'R' }, operands: 2 }, ({ files }, { has, operands }) => {
      const [text = '', ...names] = operands;
      const result = new Result();
      // `change` is null for a missing file or an invalid mode, and then so is `done`.
      const visit = (path: string): void => {
        const node = files.stat(path);
        const change = node && changed(text, node);
        const done = change && files.change(path, change);
        if (mayExist(context, path)) result.skip(`${tool} of the unknown file ${path}`);
        else if (!node && !exists(context, path)) result.fail(`${tool}: ${path}: No such file or directory`);
        else if (node && !done) result.fail(`${tool}: invalid mode '${text}'`);
        else if (done && !done.ok) result.fail(`${tool}: ${path}: ${done.message}`);
        for (const child of (has('R') && files.list(path)) || [])
          if (!files.linkAt(`${path}/${child}`)) visit(`${path}/${child}`);
      };
      names.forEach(visit);
      return result;
    })(
      context,
      // A mode such as `-w` is not an option.
      args.map((word) => word.replace(/^-[rwx]+$/, 'a$&')),
      stdin,
      tool,
    );
}

export const FILE_COMMANDS: Readonly<Record<string, Command>> = {
  ...{ cat, ln, ls, mkdir, mktemp, readlink, realpath, rm, rmdir, tee, touch },
  cp: copying('cp', 'afnpRrT'),
  mv: copying('mv', 'fnT'),
  chmod: changing((text, node) => {
    const mode = changedMode(text, node.mode);
    return mode === null ? null : { mode };
  }),
  chown: changing((text, node) => {
    const [user = '', group] = text.split(':');
    const numberOf = (name: string | undefined, otherwise: string): string =>
      name ? accountOf(name).number : otherwise;
    return { uid: numberOf(user, node.uid), gid: numberOf(group === '' ? user : group, node.gid) };
  }),
};

/** Returns true if a destination means a directory, and not the name of a new file. */
function isTargetFolder(files: ContainerFiles, path: string): boolean {
  return files.isFolder(path) && (/(^|\/)\.?$/.test(path) || !files.isFree(path));
}

function errorText(message: string): string {
  return message === 'nonexistent directory' ? 'No such file or directory' : message;
}

// ---- generated system files

/** On networks with the embedded DNS server, that server is listed, and it forwards to any configured ones. */
function systemFile(context: ProgramContext, path: string): string | null {
  if (path.endsWith('.pid') && serverTraces(context).pidFile?.test(path)) return '1\n';
  switch (path) {
    case '/.dockerenv':
    case '/dev/null':
      return '';
    case '/dev/random':
    case '/dev/urandom': {
      // Simplified: a read returns 4096 bytes, all below 128.
      const random = context.random('shell');
      return Array.from({ length: 4096 }, () => String.fromCharCode(random.int(128))).join('');
    }
    case '/proc/1/oom_score_adj':
    case '/proc/self/oom_score_adj':
      return `${context.config.carried?.OomScoreAdj ?? 0}\n`;
    case '/proc/mounts':
    case '/proc/self/mounts':
    case '/etc/mtab':
      return procMounts(context);
    default:
      return networkFile(context, path);
  }
}
