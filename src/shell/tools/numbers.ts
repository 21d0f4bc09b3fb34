/** Tools about numbers: `factor`, `numfmt`, `getconf`. Source: GNU coreutils manual, "Numeric operations"; getconf(1). */

import { readAll } from '../os/line-reader.ts';
import { systemInfo } from './host-status.ts';
import { type HostTool, INTERRUPTED, note } from './tool-input.ts';

export const factor: HostTool = async (process) => {
  const words = process.args.length > 0 ? process.args : (await readAll(process.stdin, process.signal)).split(/\s+/);
  for (const word of words.filter((each) => each !== '')) {
    if (!/^\+?\d+$/.test(word)) {
      process.complain(`‘${word}’ is not a valid positive integer`);
      continue;
    }
    let rest = Number(word);
    if (!Number.isSafeInteger(rest)) {
      process.complain(`‘${word}’ is too large`);
      continue;
    }
    const factors: number[] = [];
    for (let divisor = 2; divisor * divisor <= rest; divisor += divisor === 2 ? 1 : 2) {
      const turn = process.pace();
      if (turn) await turn;
      if (process.signal.aborted) return INTERRUPTED;
      for (; rest % divisor === 0; rest /= divisor) factors.push(divisor);
    }
    if (rest > 1) factors.push(rest);
    process.stdout.write(`${[`${Number(word)}:`, ...factors].join(' ')}\n`);
  }
  return process.status;
};

const PREFIXES = 'KMGTPEZY';

/** Parses a number such as `2K` or `1.5Mi`. Returns null if it is invalid. */
function scaledNumber(text: string, scale: string): number | null {
  const found = /^(-?\d+(?:\.\d+)?)(?:([KMGTPEZY])(i?))?$/.exec(text);
  if (!found || (found[2] && scale === 'none')) return null;
  const base = scale === 'si' || (scale === 'auto' && !found[3]) ? 1000 : 1024;
  return Number(found[1]) * base ** (found[2] ? PREFIXES.indexOf(found[2]) + 1 : 0);
}

/** `2.0K`: rounded away from zero, with a decimal below ten. */
function withPrefix(value: number, scale: string): string {
  if (scale === 'none') return String(Math.sign(value) * Math.ceil(Math.abs(value)));
  const base = scale === 'si' ? 1000 : 1024;
  let [size, power] = [Math.abs(value), 0];
  const rounded = (): number => (size < 10 && power > 0 ? Math.ceil(size * 10 - 1e-9) / 10 : Math.ceil(size - 1e-9));
  while (rounded() >= base && power < PREFIXES.length) [size, power] = [size / base, power + 1];
  if (power === 0) return String(value);
  const shown = rounded() < 10 ? rounded().toFixed(1) : String(rounded());
  return `${value < 0 ? '-' : ''}${shown}${PREFIXES[power - 1]}${scale === 'iec-i' ? 'i' : ''}`;
}

export const numfmt: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'd:f:t:s:p:i:h::',
    long: { to: 't', from: 'f', suffix: 's', padding: 'p', field: 'i', delimiter: 'd', header: 'h' },
  });
  const [from, to] = [options.value('f') ?? 'none', options.value('t') ?? 'none'];
  for (const scale of [from, to])
    if (!['none', 'auto', 'si', 'iec', 'iec-i'].includes(scale))
      return process.complain(`invalid argument ‘${scale}’ for ‘--${scale === from ? 'from' : 'to'}’`);
  const field = Number(options.value('i') ?? 1);
  const separator = options.value('d');
  const lines =
    options.operands.length > 0
      ? options.operands
      : (await readAll(process.stdin, process.signal)).replace(/\n$/, '').split('\n');
  const padding = Math.max(-1000, Math.min(1000, Number(options.value('p') ?? 0) || 0));
  for (const [index, line] of lines.entries()) {
    if (index === 0 && options.has('h') && options.operands.length === 0) {
      process.stdout.write(`${line}\n`);
      continue;
    }
    const parts = separator === null ? line.split(/(?<=\S)(?=\s)/) : line.split(separator);
    const word = parts[field - 1];
    if (word !== undefined) {
      const value = scaledNumber(word.trim(), from);
      if (value === null) return process.complain(wrongNumber(word.trim()), 2);
      const text = withPrefix(value, to) + (options.value('s') ?? '');
      const shown = padding < 0 ? text.padEnd(-padding) : text.padStart(padding);
      parts[field - 1] = /^\s*/.exec(word)![0] + shown;
    }
    process.stdout.write(`${parts.join(separator ?? '')}\n`);
  }
  return 0;
};

function wrongNumber(text: string): string {
  return /^-?\d/.test(text) ? `invalid suffix in input: ‘${text}’` : `invalid number: ‘${text}’`;
}

/** Simplified: a few variables of many. */
const systemVariables: Readonly<Record<string, string>> = {
  PAGESIZE: '4096',
  PAGE_SIZE: '4096',
  LONG_BIT: '64',
  CLK_TCK: '100',
  ARG_MAX: '2097152',
  OPEN_MAX: '1024',
  PATH_MAX: '4096',
  NAME_MAX: '255',
  HOST_NAME_MAX: '64',
};

export const getconf: HostTool = async (process) => {
  const [name] = process.args;
  const info = /^(-a$|_NPROCESSORS_)/.test(name ?? '') ? await systemInfo(process) : null;
  const cpus = String(info?.NCPU ?? 2);
  const variables: typeof systemVariables = { _NPROCESSORS_ONLN: cpus, _NPROCESSORS_CONF: cpus, ...systemVariables };
  if (name === '-a') {
    const rows = Object.entries(variables).map(([each, value]) => `${each.padEnd(35)}${value}\n`);
    process.stdout.write(rows.join(''));
    return 0;
  }
  if (name === undefined) {
    process.stderr.write('Usage: getconf variable_name [pathname]\n       getconf -a [pathname]\n');
    return 2;
  }
  if (!Object.hasOwn(variables, name))
    return note(process, `${name} is not among the simulated variables of getconf.`, 2);
  process.stdout.write(`${variables[name]}\n`);
  return 0;
};
