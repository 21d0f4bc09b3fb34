/** `printf`, and what `echo -e` shares with it. Source: bash(1), printf. */

import { joinedBytes, textOf } from '../text/bytes.ts';
import { formatFloat, formatInteger, pad } from '../text/c-format.ts';
import { formatDate } from '../text/date-format.ts';
import { controlCharacters } from '../text/escapes.ts';
import { quoteWithBackslashes } from '../text/quoting.ts';
import type { ToolProcess } from './tool.ts';

const simpleEscapes: Readonly<Record<string, string>> = {
  ...controlCharacters('abeEfnrtv'),
  '\\': '\\',
  '"': '"',
  "'": "'",
};

const escapeWith = (octal: string): RegExp =>
  new RegExp(String.raw`\\(${octal}|x[0-9a-fA-F]{1,2}|u[0-9a-fA-F]{1,4}|U[0-9a-fA-F]{1,8}|[\s\S])`, 'y');
const ESCAPES = { echo: escapeWith('0[0-7]{0,3}'), '%b': escapeWith('0?[0-7]{1,3}'), format: escapeWith('[0-7]{1,3}') };

/** Backslash escapes; `ended` is true after `\c`, which ends all output. */
export function unescapeText(text: string, kind: 'echo' | 'format' | '%b'): { text: string; ended: boolean } {
  let result = '';
  const pattern = ESCAPES[kind];
  for (let i = 0; i < text.length; i++) {
    pattern.lastIndex = i;
    const match = text[i] === '\\' ? pattern.exec(text) : null;
    if (!match) {
      result += text[i];
      continue;
    }
    const code = match[1]!;
    if (code === 'c' && kind !== 'format') return { text: result, ended: true };
    i += match[0].length - 1;
    if (/^[0-7]/.test(code)) result += textOf([Number.parseInt(code, 8) & 255]);
    else if (/^x./.test(code)) result += textOf([Number.parseInt(code.slice(1), 16)]);
    else if (/^[uU]./.test(code)) result += codePoint(Number.parseInt(code.slice(1), 16));
    else if ((code === '"' || code === "'") && kind === 'echo') result += match[0];
    else result += simpleEscapes[code] ?? match[0];
  }
  return { text: joinedBytes(result), ended: false };
}

function codePoint(code: number): string {
  return code <= 0x10ffff ? String.fromCodePoint(code) : '\ufffd';
}

const directive =
  /%(?:%|([-+ 0#']*)(\*|\d+)?(?:\.(\*|-?\d*))?(?:hh|h|ll|l|L|j|z|t)?(?:\(([^)]*)\)(T)|([diouxXeEfFgGaAscbqQ])))/y;

/** The formatted text and the errors, for the caller to write. */
export interface Formatted {
  text: string;
  errors: string[];
}

interface Run {
  args: string[];
  errors: string[];
  ended: boolean;
  nowMs: number;
  /** A directive took an argument. */
  consumed: boolean;
}

/** The limit on the output's length. */
const MAX_OUTPUT = 10_000_000;

/** The format is used again as long as arguments are left. */
export function formatArguments(format: string, given: readonly string[], nowMs: number): Formatted {
  const run: Run = { args: [...given], errors: [], ended: false, nowMs, consumed: false };
  const pieces: string[] = [];
  let length = 0;
  do {
    run.consumed = false;
    const piece = formatOnce(format, run);
    pieces.push(piece);
    length += piece.length;
  } while (run.args.length > 0 && run.consumed && !run.ended && length < MAX_OUTPUT);
  return { text: pieces.join(''), errors: run.errors };
}

export function printf(process: ToolProcess): number {
  const args = process.args[0] === '--' ? process.args.slice(1) : [...process.args];
  const format = args.shift();
  if (format === undefined) {
    process.stderr.write('printf: usage: printf [-v var] format [arguments]\n');
    return 2;
  }
  const { text, errors } = formatArguments(format, args, process.nowMs);
  for (const error of errors) process.stderr.write(`printf: ${error}\n`);
  process.stdout.write(text);
  return errors.length > 0 ? 1 : 0;
}

function formatOnce(format: string, run: Run): string {
  let output = '';
  for (let i = 0; i < format.length && !run.ended;) {
    directive.lastIndex = i;
    const match = format[i] === '%' ? directive.exec(format) : null;
    if (match) {
      i += match[0].length;
      output += formatDirective(match, run);
      continue;
    }
    if (format[i] === '%') {
      const bad = /^%[-+ 0#']*\d*(?:\.\d*)?[hlLjzt]*(.?)/s.exec(format.slice(i))!;
      run.errors.push(
        bad[1] === '' ? `\`${bad[0]}': missing format character` : `\`${bad[1]}': invalid format character`,
      );
      run.ended = true;
      return output;
    }
    let end = i + 1;
    while (end < format.length && format[end] !== '%') end += format[end] === '\\' ? 2 : 1;
    const piece = unescapeText(format.slice(i, end), 'format');
    output += piece.text;
    i = end;
  }
  return output;
}

function formatDirective(match: RegExpExecArray, run: Run): string {
  if (match[0] === '%%') return '%';
  const kind = match[5] ?? match[6]!;
  run.consumed = true;
  const size = (text: string | undefined): number | null => {
    if (text === undefined) return null;
    return text === '*' ? Number(integerOf(run.args.shift() ?? '', run)) : Number(text);
  };
  const width = size(match[2]) ?? 0;
  const given = size(match[3]);
  const precision = given !== null && given < 0 ? null : given;
  const flags = match[1]!;
  const argument = run.args.shift();
  const text = converted(kind, argument, precision, flags, match[4], run);
  // A precision disables the `0` flag for integers.
  const padding = precision !== null && /[diouxX]/.test(kind) ? flags.replaceAll('0', '') : flags;
  return pad(text, width, padding, !'scbqQT'.includes(kind));
}

function converted(
  kind: string,
  argument: string | undefined,
  precision: number | null,
  flags: string,
  dateFormat: string | undefined,
  run: Run,
): string {
  const text = argument ?? '';
  switch (kind) {
    case 's':
      return precision === null ? text : [...text].slice(0, precision).join('');
    case 'c':
      return [...text][0] ?? '';
    case 'q':
    case 'Q':
      return quoteWithBackslashes(text);
    case 'b': {
      const unescaped = unescapeText(text, '%b');
      run.ended ||= unescaped.ended;
      return precision === null ? unescaped.text : unescaped.text.slice(0, precision);
    }
    case 'T': {
      const seconds =
        argument === undefined || text === '-1' || text === '-2'
          ? Math.floor(run.nowMs / 1000)
          : Number(integerOf(text, run));
      return formatDate(seconds * 1000, dateFormat || '%X');
    }
    case 'a':
    case 'A':
      run.errors.push(`%${kind} is not simulated`);
      return '';
    default:
      if (/[diouxX]/.test(kind)) return formatInteger(kind, integerOf(text, run), precision, flags);
      return formatFloat(kind, floatOf(text, run), precision, flags);
  }
}

function integerOf(argument: string, run: Run): bigint {
  if (argument === '') return 0n;
  if (/^["']./s.test(argument)) return BigInt(argument.codePointAt(1)!);
  const match = /^\s*([-+]?)(0[xX][0-9a-fA-F]+|0[0-7]*|[1-9]\d*)/.exec(argument);
  if (!match || match[0].length !== argument.length) run.errors.push(`${argument}: invalid number`);
  if (!match) return 0n;
  const digits = match[2]!;
  const value = BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits.slice(1)}` : digits);
  return match[1] === '-' ? -value : value;
}

function floatOf(argument: string, run: Run): number {
  if (argument === '') return 0;
  if (/^["']./s.test(argument)) return argument.codePointAt(1)!;
  const match =
    /^\s*[-+]?(0[xX][0-9a-fA-F]+|\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?|inf(?:inity)?|nan)/i.exec(argument);
  if (match?.[0].length !== argument.length) run.errors.push(`${argument}: invalid number`);
  if (!match) return 0;
  if (/inf/i.test(match[0])) return match[0].includes('-') ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  return Number(match[0].trim());
}
