/** Small system tools: `hostname`, `whoami`, `date`, `clear`, `uname`, `seq`, `yes`. */

import { KERNEL_VERSION } from '../../docker/docker-version.ts';
import { formatDate, ISO_FORMATS } from '../../lib/text/date-format.ts';
import { formatArguments } from '../../lib/text-tools/printf.ts';
import { resolvePath } from '../os/paths.ts';
import { rest } from '../os/throttle.ts';
import { parseDateExpression } from '../text/date-parser.ts';
import { localMachine } from './local-machine.ts';
import { type HostTool, type HostToolProcess, INTERRUPTED, note } from './tool-input.ts';

export const hostname: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'iIsf',
    long: { 'ip-address': 'i', 'all-ip-addresses': 'I', short: 's', fqdn: 'f', long: 'f' },
  });
  const { name, address } = process.host;
  if (options.operands.length > 0)
    return note(process, 'a host keeps its name. Use docker-machine create NAME for a new one.', 1);
  process.stdout.write(
    `${options.has('i') || options.has('I') ? address : options.has('s') ? name.split('.')[0] : name}\n`,
  );
  return 0;
};

export const whoami: HostTool = async (process) => {
  process.stdout.write(`${process.env.get('USER') ?? 'docker'}\n`);
  return 0;
};

/** `-I`, `-Iseconds`, `--iso-8601=seconds`, `--rfc-3339=date`: the value is part of the word, and may be shortened. */
const STYLE_FLAG = /^(?:-I|--iso-8601=?|(--rfc-3339=))([a-z]*)$/;

/** Returns the format that the flag selects, or null if its value is invalid. */
function styleOf(word: string): string | null {
  const [, isRfc, value = ''] = STYLE_FLAG.exec(word)!;
  const name =
    value === '' && !isRfc ? 'date' : Object.keys(ISO_FORMATS).find((each) => value && each.startsWith(value));
  if (name === undefined) return null;
  return isRfc ? ISO_FORMATS[name]!.replace('T', ' ').replace(',', '.') : ISO_FORMATS[name]!;
}

function lacksPlus(format: string): string {
  return `the argument ‘${format}’ lacks a leading '+';
when using an option to specify date(s), any non-option
argument must be a format string beginning with '+'
Try 'date --help' for more information.`;
}

/** `date -s` skews the host's clock, or corrects it. */
function setClock(process: HostToolProcess, to: number | null, text: string): number {
  const { clock, name } = process.host;
  if (to === null) return process.complain(`invalid date ‘${text}’`);
  const machine = localMachine(process, 'date: cannot set date');
  if (!machine) return 1;
  const why = machine.inject({ kind: 'clock-jump', machine: name, seconds: (to - clock.now()) / 1000 });
  if (why !== null) return process.complain(`cannot set date: ${why}`);
  process.stdout.write(`${formatDate(clock.now(), '%a %b %e %H:%M:%S %Z %Y')}\n`);
  return 0;
}

export const date: HostTool = async (process) => {
  const { files, clock } = process.host;
  const options = process.parseOptions(
    { short: 'uRd:r:s:', long: { utc: 'u', universal: 'u', 'rfc-email': 'R', date: 'd', reference: 'r', set: 's' } },
    process.args.filter((word) => !STYLE_FLAG.test(word)),
  );
  if (!options.has('u') && !/^((Etc\/)?(UTC|GMT)0?)?$/.test(process.env.get('TZ') ?? ''))
    note(process, 'time zones are not simulated, so TZ has no effect.');
  const [format, extra] = options.operands;
  if (extra !== undefined) return process.usageError(`extra operand ‘${extra}’`);
  if (format !== undefined && !format.startsWith('+'))
    return process.complain(options.has('d') || options.has('r') ? lacksPlus(format) : `invalid date ‘${format}’`);
  const [given, reference] = [options.value('d'), options.value('r')];
  const referenceTime = reference === null ? null : (files.modifiedAt?.(resolvePath(process.cwd, reference)) ?? null);
  if (reference !== null && referenceTime === null) return process.complain(`${reference}: No such file or directory`);
  const at = given === null ? (referenceTime ?? clock.now()) : parseDateExpression(given, clock.now());
  if (at === null) return process.complain(`invalid date ‘${given}’`);
  const newTime = options.value('s');
  if (newTime !== null) return setClock(process, parseDateExpression(newTime, clock.now()), newTime);
  const style = process.args.find((word) => STYLE_FLAG.test(word));
  const styleFormat =
    style === undefined ? (options.has('R') ? '%a, %d %b %Y %T %z' : '%a %b %e %H:%M:%S %Z %Y') : styleOf(style);
  if (styleFormat === null)
    return process.complain(
      `invalid argument ‘${style!.replace(/^-I|^.*=/, '')}’ for ‘${style!.startsWith('--rfc') ? '--rfc-3339' : '--iso-8601'}’`,
    );
  process.stdout.write(`${formatDate(at, format?.slice(1) ?? styleFormat)}\n`);
  return 0;
};

export const clear: HostTool = async (process) => {
  process.stdout.write('\x1b[H\x1b[2J\x1b[3J');
  return 0;
};

export const uname: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'asnrvmo',
    long: { all: 'a', 'kernel-name': 's', nodename: 'n', 'kernel-release': 'r', machine: 'm', 'operating-system': 'o' },
  });
  const { host } = process;
  const parts = {
    s: 'Linux',
    n: host.name,
    r: KERNEL_VERSION,
    v: '#1 SMP',
    m: host.architecture?.() ?? 'x86_64',
    o: 'GNU/Linux',
  };
  const wanted = Object.entries(parts).flatMap(([letter, text]) =>
    options.has(letter) || options.has('a') ? text : [],
  );
  process.stdout.write(`${wanted.join(' ') || parts.s}\n`);
  return 0;
};

const MAX_NUMBERS = 1_000_000;

/** `seq last`, `seq first last`, `seq first step last`; `-s` separator, `-w` equal width. */
export const seq: HostTool = async (process) => {
  const args = [...process.args];
  let separator = '\n';
  let equalWidth = false;
  let format: string | null = null;
  while (/^(-[fsw]|--(format|separator|equal-width))/.test(args[0] ?? '')) {
    const option = args.shift()!.replace(/^--(format|separator)=?/, (_all, name: string) => `-${name[0]}`);
    if (option === '-w' || option === '--equal-width') equalWidth = true;
    else if (option.startsWith('-f')) format = option.length > 2 ? option.slice(2) : (args.shift() ?? '');
    else separator = option.length > 2 ? option.slice(2) : (args.shift() ?? '');
  }
  if (args.length === 0) return process.usageError('missing operand');
  if (args.length > 3) return process.usageError(`extra operand ‘${args[3]}’`);
  if (args.some((argument) => /^\+?inf(inity)?$/i.test(argument)))
    return note(process, 'seq reads only finite numbers, such as 1000.', 1);
  const wrong = args.find((argument) => !/^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$/.test(argument));
  if (wrong !== undefined) return process.usageError(`invalid floating point argument: ‘${wrong}’`);
  const numbers = args.map(Number);
  const last = numbers.at(-1)!;
  const first = numbers.length > 1 ? numbers[0]! : 1;
  const step = numbers.length > 2 ? numbers[1]! : 1;
  if (step === 0) return process.usageError(`invalid Zero increment value: ‘${args[1]}’`);
  const decimals = Math.max(
    ...args.slice(0, Math.max(1, args.length - 1)).map((text) => text.split('.')[1]?.length ?? 0),
  );
  const requestedCount = Math.floor((last - first) / step + 1e-9) + 1;
  if (requestedCount > MAX_NUMBERS) note(process, `seq stops after ${MAX_NUMBERS} numbers.`);
  const count = Math.min(requestedCount, MAX_NUMBERS);
  const texts = Array.from({ length: Math.max(0, count) }, (_, i) => {
    const value = first + i * step;
    return format === null
      ? value.toFixed(args.length === 1 ? 0 : decimals)
      : formatArguments(format, [String(value)], 0).text;
  });
  const width = equalWidth ? Math.max(0, ...texts.map((text) => text.length)) : 0;
  if (texts.length > 0)
    process.stdout.write(
      `${texts.map((text) => (text.startsWith('-') ? `-${text.slice(1).padStart(width - 1, '0')}` : text.padStart(width, '0'))).join(separator)}\n`,
    );
  return 0;
};

export const yes: HostTool = async (process) => {
  const { args, stdout, signal } = process;
  const lines = `${args.join(' ') || 'y'}\n`.repeat(100);
  while (!stdout.closed && !signal.aborted) {
    stdout.write(lines);
    await stdout.whenReady?.(signal);
    await rest(process.host, signal, Math.max(1 / 20, lines.length / 20_000));
  }
  return signal.aborted ? INTERRUPTED : 0;
};
