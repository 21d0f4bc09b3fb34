/** Tools about paths and sizes: `mktemp`, `realpath`, `readlink`, `stat`, `du`, `truncate`; and small ones: `shuf`, `nproc`, `tty`, `sync`, `file`. */

import { byteLength } from '../../lib/text/bytes.ts';
import { splitLines } from '../../lib/text-tools/tool.ts';
import { exists, whyNotWritable } from '../os/memory-files.ts';
import { parentOf, resolvePath } from '../os/paths.ts';
import { randomBytes } from './encoding.ts';
import { systemInfo } from './host-status.ts';
import { humanSize } from './ls.ts';
import { type HostTool, type HostToolProcess, note } from './tool-input.ts';

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

export const mktemp: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'duqtp:P::',
    long: { directory: 'd', 'dry-run': 'u', quiet: 'q', tmpdir: 'P' },
  });
  const template = options.operands[0] ?? 'tmp.XXXXXXXXXX';
  // Finds the last run of three or more X's.
  const placeholder = /X{3,}(?!.*XXX)/.exec(template);
  if (!placeholder) return process.complain(`too few X's in template ‘${template}’`);
  const chars = randomBytes(process.host, placeholder[0].length).map((byte) => LETTERS[byte % LETTERS.length]);
  const name =
    template.slice(0, placeholder.index) + chars.join('') + template.slice(placeholder.index + placeholder[0].length);
  const inTmp = options.operands.length === 0 || ['t', 'p', 'P'].some(options.has);
  const shown = inTmp
    ? `${options.value('p') ?? (options.value('P') || null) ?? process.env.get('TMPDIR') ?? '/tmp'}/${name}`
    : name;
  const path = resolvePath(process.cwd, shown);
  const reason = whyNotWritable(process.host.files, path);
  if (reason)
    return process.complain(
      `failed to create ${options.has('d') ? 'directory' : 'file'} via template ‘${template}’: ${reason}`,
    );
  if (!options.has('u')) {
    if (options.has('d')) process.host.files.makeDirectory(path);
    else process.host.files.write(path, '');
  }
  process.stdout.write(`${shown}\n`);
  return 0;
};

export const realpath: HostTool = async (process) => {
  const options = process.parseOptions({ short: 'emsqLP' });
  if (options.operands.length === 0) return process.usageError('missing operand');
  for (const name of options.operands) {
    const path = resolvePath(process.cwd, name);
    const isResolvable =
      options.has('m') ||
      exists(process.files, path) ||
      (!options.has('e') && process.files.isDirectory(parentOf(path)));
    if (isResolvable) process.stdout.write(`${path}\n`);
    else if (options.has('q')) process.status = 1;
    else process.complain(`${name}: No such file or directory`);
  }
  return process.status;
};

/** Simplified: there are no links, so only `-f` and similar options print anything. */
export const readlink: HostTool = async (process) => {
  const name = process.args.find((argument) => !argument.startsWith('-'));
  if (name === undefined) return process.usageError('missing operand');
  if (!process.args.some((argument) => /^-[fem]/.test(argument))) return 1;
  process.stdout.write(`${resolvePath(process.cwd, name)}\n`);
  return 0;
};

export const stat: HostTool = async (process) => {
  const options = process.parseOptions({ short: 'c:L', long: { format: 'c' } });
  if (options.operands.length === 0) return process.usageError('missing operand');
  const unsupportedFormat = options
    .value('c')
    ?.match(/%[^a-zA-Z%]*./g)
    ?.find((one) => !/^%[snNFaAUGugYXZh%]$/.test(one));
  if (unsupportedFormat !== undefined)
    return note(process, `${unsupportedFormat} is not among the simulated formats of stat.`, 1);
  const { files, clock } = process.host;
  for (const name of options.operands) {
    const path = resolvePath(process.cwd, name);
    if (!exists(process.host.files, path)) {
      process.complain(`cannot statx '${name}': No such file or directory`);
      continue;
    }
    const isDirectory = files.isDirectory(path);
    const size = isDirectory ? 4096 : byteLength(files.read(path) ?? '');
    const kind = isDirectory ? 'directory' : size === 0 ? 'regular empty file' : 'regular file';
    const seconds = String(Math.floor((files.modifiedAt?.(path) ?? clock.now()) / 1000));
    const values: Readonly<Record<string, string>> = {
      s: String(size),
      n: name,
      N: `'${name}'`,
      F: kind,
      a: isDirectory ? '755' : '644',
      A: isDirectory ? 'drwxr-xr-x' : '-rw-r--r--',
      U: 'docker',
      G: 'docker',
      u: '1000',
      g: '1000',
      Y: seconds,
      X: seconds,
      Z: seconds,
      h: '1',
    };
    const format =
      options.value('c') ??
      `  File: %n\n  Size: %s\t%F\nAccess: (0%a/%A)  Uid: ( 1000/  docker)   Gid: ( 1000/  docker)`;
    process.stdout.write(
      `${format.replace(/%([a-zA-Z%])/g, (all, letter: string) => (letter === '%' ? '%' : (values[letter] ?? all)))}\n`,
    );
  }
  return process.status;
};

export const du: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'shabckmd:',
    long: { summarize: 's', 'human-readable': 'h', bytes: 'b', 'max-depth': 'd' },
  });
  const { files } = process.host;
  const inBytes = options.has('b');
  const ownSize = (path: string): number =>
    files.isDirectory(path)
      ? 4096
      : inBytes
        ? byteLength(files.read(path) ?? '')
        : Math.ceil(byteLength(files.read(path) ?? '') / 4096) * 4096;
  const show = (size: number): string =>
    options.has('h') ? humanSize(size) : String(inBytes ? size : Math.ceil(size / 1024 ** (options.has('m') ? 2 : 1)));
  const walk = (path: string, shown: string, depth: number): number => {
    const isDirectory = files.isDirectory(path);
    const size =
      ownSize(path) +
      (files.list(path) ?? []).reduce(
        (sum, name) => sum + walk(resolvePath(path, name), `${shown}/${name}`, depth + 1),
        0,
      );
    const isListed =
      depth === 0 ||
      (!options.has('s') &&
        (isDirectory || options.has('a')) &&
        depth <= Number(options.value('d') ?? Number.POSITIVE_INFINITY));
    if (isListed) process.stdout.write(`${show(size)}\t${shown}\n`);
    return size;
  };
  let total = 0;
  for (const name of options.operands.length > 0 ? options.operands : ['.']) {
    const path = resolvePath(process.cwd, name);
    if (exists(process.host.files, path)) total += walk(path, name, 0);
    else process.complain(`cannot access '${name}': No such file or directory`);
  }
  if (options.has('c')) process.stdout.write(`${show(total)}\ttotal\n`);
  return process.status;
};

/** The limit on a file's size. */
const MAX_FILE = 64 * 1024 * 1024;

export const truncate: HostTool = async (process) => {
  const options = process.parseOptions({ short: 's:c', long: { size: 's', 'no-create': 'c' } });
  const given = /^([-+]?)(\d+)([KM]?)$/.exec(options.value('s') ?? '');
  if (!given && options.has('s')) return note(process, 'truncate reads only sizes such as 10, +4K or -1M.', 1);
  if (!given) return process.usageError('you must specify either ‘--size’ or ‘--reference’');
  const amount = Number(given[2]) * { '': 1, K: 1024, M: 1024 ** 2 }[given[3] as '' | 'K' | 'M'];
  for (const name of options.operands) {
    const path = resolvePath(process.cwd, name);
    if (options.has('c') && !exists(process.host.files, path)) continue;
    const reason = whyNotWritable(process.host.files, path);
    if (reason) return process.complain(`cannot open '${name}' for writing: ${reason}`);
    const text = process.host.files.read(path) ?? '';
    const size = given[1] === '+' ? text.length + amount : given[1] === '-' ? text.length - amount : amount;
    if (size > MAX_FILE) return process.complain(`failed to truncate '${name}' at ${size} bytes: File too large`);
    process.host.files.write(path, text.slice(0, Math.max(0, size)).padEnd(size, '\0'));
  }
  return 0;
};

/** Simplified: the order derives from the host and the time, so that a session replays identically. */
export const shuf: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'n:ei:',
    long: { 'head-count': 'n', echo: 'e', 'input-range': 'i' },
  });
  const range = /^(\d{1,6})-(\d{1,6})$/.exec(options.value('i') ?? '');
  if (options.has('i') && !range) return note(process, 'shuf -i reads only LO-HI below a million.', 1);
  let items = range
    ? Array.from({ length: Math.max(0, Number(range[2]) - Number(range[1]) + 1) }, (_, index) =>
        String(Number(range[1]) + index),
      )
    : options.operands;
  if (!range && !options.has('e')) {
    const [input] = process.inputs(options.operands.slice(0, 1));
    if (!input) return 1;
    items = splitLines(await input.text());
  }
  const shuffled = [...items];
  const bytes = randomBytes(process.host, Math.min(1_000_000, shuffled.length * 2));
  for (let i = shuffled.length - 1; i > 0; i--) {
    const other = ((bytes[(i * 2) % bytes.length] ?? 0) * 256 + (bytes[(i * 2 + 1) % bytes.length] ?? 0)) % (i + 1);
    [shuffled[i], shuffled[other]] = [shuffled[other]!, shuffled[i]!];
  }
  const count = options.value('n');
  process.stdout.write(
    shuffled
      .slice(0, count === null ? undefined : Number(count))
      .map((line) => `${line}\n`)
      .join(''),
  );
  return 0;
};

export const nproc: HostTool = async (process) => {
  const info = await systemInfo(process);
  process.stdout.write(`${info?.NCPU ?? 2}\n`);
  return 0;
};

export const tty: HostTool = async (process) => {
  const isTerminal = process.stdin.isTerminal;
  if (!process.args.includes('-s')) process.stdout.write(isTerminal ? '/dev/pts/0\n' : 'not a tty\n');
  return isTerminal ? 0 : 1;
};

export const sync: HostTool = async () => 0;

/** Simplified: it distinguishes only directories, text and binary data. */
export const file: HostTool = async (process) => {
  const { has, operands } = process.parseOptions({ short: 'bL', long: { brief: 'b' } });
  if (operands.length === 0) return process.complain('missing operand');
  const width = Math.max(...operands.map((name) => name.length)) + 2;
  for (const name of operands) {
    const kind = kindOf(process, resolvePath(process.cwd, name), name);
    process.stdout.write(`${has('b') ? '' : `${name}:`.padEnd(width)}${kind}\n`);
  }
  return 0;
};

function kindOf({ host: { files } }: HostToolProcess, path: string, name: string): string {
  if (files.isDirectory(path)) return 'directory';
  const text = files.read(path);
  if (text === null) return `cannot open \`${name}' (No such file or directory)`;
  if (text === '') return 'empty';
  if (text.length === 1) return 'very short file (no magic)';
  const shebang = /^#! ?\S*?(\w+)\n/.exec(text)?.[1];
  if (shebang === 'sh' || shebang === 'bash')
    return `${shebang === 'sh' ? 'POSIX' : 'Bourne-Again'} shell script, ASCII text executable`;
  if (/[\0\udc80-\udcff]/.test(text)) return 'data';
  const encoding = byteLength(text) === text.length ? 'ASCII' : 'Unicode text, UTF-8';
  return `${encoding} text${text.endsWith('\n') ? '' : ', with no line terminators'}`;
}
