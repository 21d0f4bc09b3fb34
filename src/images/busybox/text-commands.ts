/** The text commands of containers that are not shared with hosts. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { posixPattern } from '../../lib/regex/compile.ts';
import { sha256 } from '../../lib/sha256.ts';
import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { splitLines } from '../../lib/text-tools/tool.ts';
import { bad, declared, good, type Output, Result, skipped } from './command.ts';
import { readAll } from './file-commands.ts';

export const base64 = declared({ short: 'dw:', long: { decode: 'd', wrap: 'w' } }, (context, options, stdin) => {
  const result = new Result();
  const text = readAll(context, 'base64', options.operands, stdin, result).join('');
  if (options.has('d')) {
    const digits = text.replace(/\s/g, '');
    if (/^[A-Za-z0-9+/]*={0,2}$/.test(digits)) result.out = decodeBase64Text(digits);
    else result.fail('base64: invalid input');
    return result;
  }
  const width = options.value('w') ?? '76';
  if (!/^\d{1,6}$/.test(width)) return bad(`base64: invalid number '${width}'`);
  const digits = encodeBase64(utf8Bytes(text));
  result.out = Number(width) === 0 ? digits : digits.replace(new RegExp(`.{1,${width}}`, 'g'), '$&\n');
  return result;
});

export const sha256sum = declared({ short: 'c', long: { check: 'c' } }, (context, { has, operands }, stdin) => {
  if (has('c')) return skipped('sha256sum -c');
  const result = new Result();
  for (const name of operands.length > 0 ? operands : ['-'])
    for (const text of readAll(context, 'sha256sum', [name], stdin, result)) result.out += `${sha256(text)}  ${name}\n`;
  return result;
});

const MAX_SEQUENCE = 100_000;

/** Options come first, and are told from negative numbers by their letter. */
export function seq(_: ProgramContext, args: readonly string[]): Output {
  const [, wide, separator = '\n', rest = ''] = /^(-w\0)?(?:-s\0?([^\0]*)\0)?(.*)$/s.exec(args.join('\0'))!;
  const words = rest.split('\0');
  const invalid = words.find((word) => !/^-.|^\+?([\d.]+|inf(inity)?)$/i.test(word));
  if (invalid !== undefined || words.length > 3) return bad(`seq: invalid number '${invalid ?? words[3]}'`);
  const numbers = words.map(Number);
  const [first, step, last] = [
    numbers.length > 1 ? numbers[0]! : 1,
    numbers.length > 2 ? numbers[1]! : 1,
    numbers.at(-1)!,
  ];
  const count = Math.floor((last - first) / step) + 1;
  if (!numbers.every(Number.isInteger) || step === 0 || count > MAX_SEQUENCE) return skipped(`seq ${args.join(' ')}`);
  const width = wide ? Math.max(String(first).length, String(last).length) : 0;
  const items = Array.from({ length: count }, (__, i) => String(first + i * step).padStart(width, '0'));
  return good(count > 0 ? `${items.join(separator)}\n` : '');
}

const AWK_TERM = /"[^"\\]*"|\$\d+|\$NF\b|N[RF]\b|,/g;
const AWK_PROGRAM = new RegExp(
  String.raw`^\s*(?:/((?:\\.|[^/])*)/|NR\s*(==|>)\s*(\d+))?\s*(?:\{\s*print\b((?:\s*(?:${AWK_TERM.source}))*)[\s;]*\})?\s*$`,
);

/** Simplified: a program is one rule, of `/PATTERN/`, `NR==N` or `NR>N`, and `{print $1, "text"}`. */
export const awk = declared({ short: 'F:', unsimulated: '-v=', operands: 1 }, (context, options, stdin) => {
  const [program = '', ...names] = options.operands;
  const [whole, pattern = '', relation, number, printed] = AWK_PROGRAM.exec(program) ?? [];
  const filter = posixPattern(pattern, { extended: true, escapes: true });
  const split = awkSplitter(options);
  if (!whole || !filter.ok || !split) return { ...skipped(`awk '${program}'`), readInput: names.length === 0 };
  const result = new Result();
  for (const [i, line] of readAll(context, 'awk', names, stdin, result).flatMap(splitLines).entries()) {
    const isInRange = relation === undefined || (relation === '>' ? i + 1 > Number(number) : i + 1 === Number(number));
    if (!isInRange || !filter.pattern.test(line)) continue;
    const fields = [line, ...split(line)];
    const values: Readonly<Record<string, unknown>> = {
      ',': ' ',
      NR: i + 1,
      NF: fields.length - 1,
      $NF: fields.at(-1),
    };
    const textOf = (term: string): unknown =>
      term.startsWith('"') ? term.slice(1, -1) : (values[term] ?? fields[Number(term.slice(1))]);
    result.out += `${(printed?.match(AWK_TERM) ?? ['$0']).map(textOf).join('')}\n`;
  }
  return result;
});

/** Returns null for a field separator that is a regular expression. */
function awkSplitter({ value }: ParsedOptions): ((line: string) => string[]) | null {
  const separator = (value('F') ?? ' ').replace('\\t', '\t');
  if (separator === ' ') return (line) => line.match(/[^ \t]+/g) ?? [];
  const isPlain = separator.length === 1 || /^[^\\|^$.*+?()[{]+$/.test(separator);
  return isPlain ? (line) => (line === '' ? [] : line.split(separator)) : null;
}
