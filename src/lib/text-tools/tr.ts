/** `tr` translates or deletes characters. Source: GNU coreutils manual, "Translating". */

import { ownValue } from '../go-template/own-value.ts';
import { characterClasses, isInSet } from '../regex/syntax-tree.ts';
import { controlCharacters } from '../text/escapes.ts';
import type { ParsedOptions } from '../text/getopt.ts';
import { INTERRUPTED, type Steps, standardInput, type ToolProcess, wait } from './tool.ts';

const escapes = controlCharacters('abfnrtv');

/** Matches one item of a set: `[:alpha:]`, `[=a=]`, `[x*3]`, or a character or range such as `\n` or `a-z`. */
const ITEM =
  /\[:(?<named>\w+):\]|\[=(?<same>.)=\]|\[(?<repeated>\\?.)\*(?<times>\d*)\]|(?<from>\\[0-7]{1,3}|\\.|.)(?:-(?<to>\\[0-7]{1,3}|\\.|.))?/gsu;

const MAX_REPEATED = 10_000;

/** Expands a set such as `a-z0-9`. `[x*]` pads it to `length`. */
function expandSet(process: ToolProcess, text: string, length = 0): string[] {
  const chars: string[] = [];
  for (const { groups = {} } of text.matchAll(ITEM)) {
    const { named, same, repeated, times, from, to } = groups;
    if (named !== undefined) {
      const ranges = ownValue(characterClasses, named);
      if (!ranges || named === 'word') process.giveUp(`invalid character class ‘${named}’`);
      for (let code = 0; code < 128; code++)
        if (isInSet({ ranges, negated: false }, code, false)) chars.push(String.fromCharCode(code));
    } else if (same !== undefined) chars.push(same);
    else if (repeated !== undefined) {
      const count = Number(times) || length - chars.length;
      for (let i = 0; i < Math.min(count, MAX_REPEATED); i++) chars.push(charOf(repeated));
    } else chars.push(...rangeOf(process, from!, to));
  }
  return chars;
}

function charOf(written: string): string {
  if (!written.startsWith('\\') || written.length === 1) return written;
  if (/^\\[0-7]/.test(written)) return String.fromCharCode(Number.parseInt(written.slice(1), 8));
  return escapes[written[1]!] ?? written.slice(1);
}

function rangeOf(process: ToolProcess, from: string, to: string | undefined): string[] {
  const [first, last] = [charOf(from).codePointAt(0)!, charOf(to ?? from).codePointAt(0)!];
  if (last < first) process.giveUp(`range-endpoints of '${from}-${to}' are in reverse collating sequence order`);
  return Array.from({ length: last - first + 1 }, (_, index) => String.fromCodePoint(first + index));
}

type Translate = (char: string) => { text: string; squeezes: boolean };

export function* tr(process: ToolProcess): Steps<number> {
  const options = process.parseOptions({
    short: 'dscCt',
    long: { delete: 'd', 'squeeze-repeats': 's', complement: 'c', 'truncate-set1': 't' },
    stopAtOperand: true,
  });
  const [first, second] = options.operands;
  if (first === undefined) return process.usageError('missing operand');
  if (second === undefined && !options.has('d') && !options.has('s'))
    return process.usageError(`missing operand after ‘${first}’\nTwo strings must be given when translating.`);
  const from = expandSet(process, first);
  const to = second === undefined ? null : expandSet(process, second, from.length);
  const translate = translation(process, options, from, to);
  let last = '';
  const { lines } = standardInput(process);
  for (let piece = yield* wait(lines.piece()); piece !== null; piece = yield* wait(lines.piece())) {
    let output = '';
    for (const char of piece) {
      const { text, squeezes } = translate(char);
      if (text === '' || (squeezes && text === last)) continue;
      output += text;
      last = text;
    }
    process.stdout.write(output);
  }
  return process.signal.aborted ? INTERRUPTED : 0;
}

function translation(process: ToolProcess, options: ParsedOptions, given: string[], to: string[] | null): Translate {
  const isComplement = options.has('c') || options.has('C');
  const from = options.has('t') && to && !isComplement ? given.slice(0, to.length) : given;
  if (to?.length === 0 && !options.has('d')) process.giveUp('when not truncating set1, string2 must be non-empty');
  const isSelected = (char: string): boolean => from.includes(char) !== isComplement;
  return (char) => {
    if (isSelected(char) && options.has('d')) return { text: '', squeezes: false };
    let text = char;
    if (to && !options.has('d') && isSelected(char))
      text = isComplement ? to.at(-1)! : to[Math.min(from.lastIndexOf(char), to.length - 1)]!;
    return { text, squeezes: options.has('s') && (to ? to.includes(text) : isSelected(text)) };
  };
}
