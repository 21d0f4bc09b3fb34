/**
 * `sort` orders lines by keys (`-k 2,2n`) and separators (`-t`), as text, numbers, human sizes, months or versions.
 * Simplified: it has only the C locale's order, which the recorded real hosts use too.
 */

import type { ParsedOptions } from '../text/getopt.ts';
import { INTERRUPTED, type Steps, splitLines, type ToolProcess, wait } from './tool.ts';

/**
 * One `-k`. Fields and `fromChar` count from 0. A null `toField` is the line's end, and a `toChar` of 0 the field's.
 */
interface Key {
  fromField: number;
  fromChar: number;
  toField: number | null;
  toChar: number;
  flags: string;
}

type Compare = (a: string, b: string) => number;

export function* sort(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'nrufbhVMgdk:t:o:cCsmzS:T:',
    unsimulated: '-i --ignore-nonprinting -R --random-sort --random-source= --sort= --files0-from= --debug',
    long: {
      'numeric-sort': 'n',
      reverse: 'r',
      unique: 'u',
      'ignore-case': 'f',
      'human-numeric-sort': 'h',
      'version-sort': 'V',
      key: 'k',
      'field-separator': 't',
      stable: 's',
      output: 'o',
      check: 'c',
      merge: 'm',
      'month-sort': 'M',
      'general-numeric-sort': 'g',
      'dictionary-order': 'd',
      'ignore-leading-blanks': 'b',
      'zero-terminated': 'z',
      'buffer-size': 'S',
      'temporary-directory': 'T',
      parallel: 'S',
    },
    errorStatus: 2,
  });
  const tab = options.value('t');
  if (tab !== null && [...tab].length !== 1 && tab !== '\\0')
    return process.complain(tab === '' ? 'empty tab' : `multi-character tab ‘${tab}’`, 2);
  const keys = options.values('k').map((text) => parseKey(text) ?? process.giveUp(`${keyProblem(text)} ‘${text}’`, 2));
  const opened = process.open(options.operands, (name, reason) =>
    process.complain(`${process.isBusybox ? '' : 'cannot read: '}${name}: ${reason}`, 2),
  );
  // Nothing is sorted if anything is missing.
  const inputs = [...opened];
  if (process.status !== 0) return process.status;
  const lines: string[] = [];
  const end = options.has('z') ? '\0' : '\n';
  for (const input of inputs) {
    const text = yield* wait(input.text());
    const parts = options.has('z') ? (text === '' ? [] : text.replace(/\0$/, '').split('\0')) : splitLines(text);
    for (const part of parts) lines.push(part);
  }
  if (process.signal.aborted) return INTERRUPTED;
  const byKeys = keyOrder(keys, options);
  const order = withLastResort(byKeys, options);
  if (options.has('c') || options.has('C')) {
    const at = lines.findIndex((line, i) => i > 0 && order(lines[i - 1]!, line) > 0);
    if (at < 0) return 0;
    return options.has('C') ? 1 : process.complain(`${options.operands[0] ?? '-'}:${at + 1}: disorder: ${lines[at]}`);
  }
  const result = lines
    .toSorted(order)
    .filter((line, i, all) => !options.has('u') || i === 0 || byKeys(all[i - 1]!, line) !== 0);
  const sorted = result.map((line) => `${line}${end}`).join('');
  const target = options.value('o');
  if (target === null) process.stdout.write(sorted);
  else process.files.write(target, sorted);
  return 0;
}

function parseKey(text: string): Key | null {
  const match = /^(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?$/.exec(text);
  if (!match || match[1] === '0') return null;
  return {
    fromField: Number(match[1]) - 1,
    fromChar: Number(match[2] ?? 1) - 1,
    toField: match[4] === undefined ? null : Number(match[4]) - 1,
    toChar: Number(match[5] ?? 0),
    flags: match[3]! + (match[6] ?? ''),
  };
}

function keyProblem(text: string): string {
  return /^0+(?!\d)/.test(text)
    ? 'field number is zero: invalid field specification'
    : 'invalid number at field start: invalid count at start of';
}

function globalFlags(options: ParsedOptions): string {
  return [...'nrfbhVgdM'].filter((letter) => options.has(letter)).join('');
}

/** Compares by the keys alone, which is also how `-u` finds duplicates. */
function keyOrder(keys: Key[], options: ParsedOptions): Compare {
  const flags = globalFlags(options);
  if (keys.length === 0) return directed(comparison(flags), flags);
  const separator = options.value('t');
  const orders = keys.map((key) => {
    const keyFlags = key.flags === '' ? flags : key.flags;
    const compare = directed(comparison(keyFlags), keyFlags);
    const blanks = keyFlags.includes('b');
    const text = (line: string): string => {
      const part = keyText(line, key, separator);
      return blanks ? part.trimStart() : part;
    };
    return (a: string, b: string): number => compare(text(a), text(b));
  });
  return (a, b) => orders.reduce((result, order) => result || order(a, b), 0);
}

/** Breaks ties by comparing whole lines, unless `-s` or `-u` is given. */
function withLastResort(byKeys: Compare, options: ParsedOptions): Compare {
  if (options.has('s') || options.has('u')) return byKeys;
  const direction = options.has('r') ? -1 : 1;
  return (a, b) => byKeys(a, b) || direction * byBytes(a, b);
}

function directed(compare: Compare, flags: string): Compare {
  return flags.includes('r') ? (a, b) => -compare(a, b) : compare;
}

function byBytes(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function comparison(flags: string): Compare {
  if (flags.includes('h')) return (a, b) => humanSize(a) - humanSize(b);
  if (flags.includes('g')) return (a, b) => (Number.parseFloat(a) || 0) - (Number.parseFloat(b) || 0);
  if (flags.includes('n')) return (a, b) => leadingNumber(a) - leadingNumber(b);
  if (flags.includes('M')) return (a, b) => monthOf(a) - monthOf(b);
  if (flags.includes('V')) return byVersion;
  if (flags.includes('d')) return (a, b) => byBytes(onlyWords(a, flags), onlyWords(b, flags));
  if (flags === 'b' || flags === 'br' || flags === 'rb') return (a, b) => byBytes(a.trimStart(), b.trimStart());
  if (flags.includes('f')) return (a, b) => byBytes(a.toUpperCase(), b.toUpperCase());
  return byBytes;
}

const MONTHS = 'JANFEBMARAPRMAYJUNJULAUGSEPOCTNOVDEC';

function monthOf(text: string): number {
  const at = MONTHS.indexOf(text.trimStart().slice(0, 3).toUpperCase());
  return text.trim().length >= 3 && at % 3 === 0 ? at : -1;
}

function onlyWords(text: string, flags: string): string {
  const words = text.replace(/[^A-Za-z0-9 \t]/g, '');
  return flags.includes('f') ? words.toUpperCase() : words;
}

function leadingNumber(text: string): number {
  return Number(/^\s*-?\d*\.?\d*/.exec(text)?.[0] || 0) || 0;
}

function humanSize(text: string): number {
  const match = /^\s*(-?\d*\.?\d*)([kKMGTPE]?)/.exec(text)!;
  return (Number(match[1]) || 0) * 1024 ** (match[2] === '' ? 0 : 'KMGTPE'.indexOf(match[2]!.toUpperCase()) + 1);
}

/** Runs of digits compare as numbers. */
function byVersion(a: string, b: string): number {
  const split = (text: string): string[] => text.match(/\d+|\D+/g) ?? [];
  const left = split(a);
  const right = split(b);
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const x = left[i] ?? '';
    const y = right[i] ?? '';
    const difference = /^\d+$/.test(x) && /^\d+$/.test(y) ? Number(x) - Number(y) : byBytes(x, y);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** The part of a line a key names. Without `-t`, a field includes the blanks before it. */
function keyText(line: string, key: Key, separator: string | null): string {
  const fields = separator === null ? (line.match(/\s*\S+/g) ?? []) : line.split(separator);
  const glue = separator ?? '';
  const startOf = (field: number): number =>
    fields.slice(0, field).reduce((sum, text) => sum + text.length + glue.length, 0);
  if (key.fromField >= fields.length) return '';
  const start = startOf(key.fromField) + key.fromChar;
  if (key.toField === null) return line.slice(start);
  const endField = Math.min(key.toField, fields.length - 1);
  const end = key.toChar > 0 ? startOf(endField) + key.toChar : startOf(endField) + fields[endField]!.length;
  return line.slice(start, end);
}
