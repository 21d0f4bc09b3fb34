/**
 * Writes YAML exactly as Go's encoder does, including its quoting and indentation.
 * Source: `gopkg.in/yaml.v3: encode.go, emitterc.go, sorter.go`, with an indentation of two.
 */
import { utf8Bytes } from '../../lib/base64.ts';
import { resolveScalar } from './resolve-scalar.ts';

/** A printable document: strings, preformatted scalars, lists and ordered mappings. */
export type Output = string | Bare | Output[] | Map<string, Output>;

/** A number, a boolean or `null`, printed as it is. */
export interface Bare {
  bare: string;
}

export function bare(text: string): Bare {
  return { bare: text };
}

/** The whole text, with a newline at its end. */
export function writeYaml(document: Output): string {
  const lines: string[] = [];
  if (isCollection(document) && !isEmpty(document)) block(lines, document, 0, '');
  else lines.push(inline(document, 0));
  return `${lines.join('\n')}\n`;
}

/** Orders keys of a mapping: numbers in them by value, letters after everything else. */
export function compareKeys(first: string, second: string): number {
  return isBefore(first, second) ? -1 : isBefore(second, first) ? 1 : 0;
}

function isCollection(value: Output): value is Output[] | Map<string, Output> {
  return Array.isArray(value) || value instanceof Map;
}

function isEmpty(value: Output[] | Map<string, Output>): boolean {
  return Array.isArray(value) ? value.length === 0 : value.size === 0;
}

/** Appends the lines of a non-empty collection. `lead` replaces the indentation of the first line. */
function block(lines: string[], value: Output[] | Map<string, Output>, indent: number, lead: string): void {
  const margin = ' '.repeat(indent);
  let before = lead;
  if (Array.isArray(value)) {
    for (const item of value) {
      entry(lines, `${before}-`, item, indent, true);
      before = margin;
    }
    return;
  }
  for (const [key, item] of value) {
    if (isSimpleKey(key)) entry(lines, `${before}${scalarText(key, indent)}:`, item, indent, false);
    else {
      entry(lines, `${before}?`, key, indent, true);
      entry(lines, `${margin}:`, item, indent, true);
    }
    before = margin;
  }
}

/** Long or multi-line keys go on their own line, after a question mark. */
function isSimpleKey(key: string): boolean {
  return !key.includes('\n') && (key.length < 30 || utf8Bytes(key).length <= 128);
}

/** Appends `head` and its value. A collection starts on the same line after an indicator (`-`), but below a `key:`. */
function entry(lines: string[], head: string, value: Output, indent: number, followsIndicator: boolean): void {
  if (!isCollection(value) || isEmpty(value)) lines.push(`${head} ${inline(value, indent + 2)}`);
  else if (followsIndicator) block(lines, value, indent + 2, `${head} `);
  else {
    lines.push(head);
    block(lines, value, indent + 2, ' '.repeat(indent + 2));
  }
}

function inline(value: Output, indent: number): string {
  if (Array.isArray(value)) return '[]';
  if (value instanceof Map) return '{}';
  return typeof value === 'string' ? scalarText(value, indent) : value.bare;
}

/** YAML 1.1 reads `12:30` as a number and `yes` as a boolean, so such strings are quoted. */
const baseSixty = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/;
const oldBoolean = /^(?:y|Y|yes|Yes|YES|on|On|ON|n|N|no|No|NO|off|Off|OFF)$/;

/** Formats a string in the first style that can represent it: plain or literal, single-quoted, double-quoted. */
function scalarText(text: string, indent: number): string {
  const traits = traitsOf(text);
  if (text.includes('\n')) return traits.canBeLiteral ? literal(text, indent) : doubleQuoted(text);
  const isText = resolveScalar(text).tag === '!!str' && !baseSixty.test(text) && !oldBoolean.test(text);
  if (!isText) return doubleQuoted(text);
  if (traits.canBePlain) return text;
  return traits.canBeSingleQuoted ? `'${text.replaceAll("'", "''")}'` : doubleQuoted(text);
}

interface Traits {
  canBePlain: boolean;
  canBeSingleQuoted: boolean;
  canBeLiteral: boolean;
}

function traitsOf(text: string): Traits {
  const isSpecial = notPrintable.test(text);
  const hasSpaceBeforeBreak = / [\n\u2028\u2029]/.test(text);
  const hasSpaceAfterBreak = /[\n\u2028\u2029] /.test(text);
  const hasBreak = /[\n\u2028\u2029]/.test(text);
  const canBeSingleQuoted = !isSpecial && !text.includes('\t') && !hasSpaceBeforeBreak && !hasSpaceAfterBreak;
  const hasNoOuterSpace = !/^ | $/.test(text);
  return {
    canBePlain: canBeSingleQuoted && hasNoOuterSpace && !hasBreak && !hasIndicators(text),
    canBeSingleQuoted,
    canBeLiteral: !isSpecial && !hasSpaceBeforeBreak && !text.endsWith(' '),
  };
}

/** Non-printable characters, except tabs, which only need quotes. */
const notPrintable = /[^\t\n\x20-\x7e\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/u;

/** Returns true if the text has characters that are special in a plain scalar. */
function hasIndicators(text: string): boolean {
  return /^(?:---|\.\.\.|[#,[\]{}&*!|>'"%@`]|[?:-](?:[ \t]|$))/.test(text) || /:(?:[ \t]|$)|[ \t]#/.test(text);
}

/** Formats a `|` block scalar with its indentation and chomping indicators. */
function literal(text: string, indent: number): string {
  const hint = /^[ \n\u2028\u2029]/.test(text) ? '2' : '';
  const chomping = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : '';
  // Go's encoder drops a leading newline.
  const shown = text.replace(/^\n/, '').replace(/\n$/, '');
  const lines = text === '\n' ? [] : shown.split('\n');
  const margin = ' '.repeat(indent);
  return [`|${hint}${chomping}`, ...lines.map((line) => (line === '' ? '' : margin + line))].join('\n');
}

const escapes = new Map<number, string>([
  [0x00, '0'],
  [0x07, 'a'],
  [0x08, 'b'],
  [0x09, 't'],
  [0x0a, 'n'],
  [0x0b, 'v'],
  [0x0c, 'f'],
  [0x0d, 'r'],
  [0x1b, 'e'],
  [0x22, '"'],
  [0x5c, '\\'],
  [0x85, 'N'],
  [0x2028, 'L'],
  [0x2029, 'P'],
]);

function doubleQuoted(text: string): string {
  return `"${[...text].map(escaped).join('')}"`;
}

function escaped(character: string): string {
  const code = character.codePointAt(0)!;
  const name = escapes.get(code);
  if (name !== undefined) return `\\${name}`;
  if (!notPrintable.test(character)) return character;
  const [letter, width] = code <= 0xff ? ['x', 2] : code <= 0xffff ? ['u', 4] : ['U', 8];
  return `\\${letter}${code.toString(16).toUpperCase().padStart(Number(width), '0')}`;
}

/** yaml.v3's `Less`: the first difference decides, and is compared numerically if both sides have digits. */
function isBefore(first: string, second: string): boolean {
  const [a, b] = [[...first], [...second]];
  let afterDigit = false;
  for (let at = 0; at < a.length && at < b.length; at++) {
    const [left, right] = [a[at]!, b[at]!];
    if (left === right) {
      afterDigit = isDigit(left);
      continue;
    }
    const [leftLetter, rightLetter] = [isLetter(left), isLetter(right)];
    if (leftLetter && rightLetter) return left < right;
    if (leftLetter || rightLetter) return afterDigit ? leftLetter : rightLetter;
    return isSmallerNumber(a, b, at);
  }
  return a.length < b.length;
}

function isSmallerNumber(a: readonly string[], b: readonly string[], at: number): boolean {
  // A leading zero counts only where no digit but zero stands before it.
  const startsLater = (a[at] === '0' || b[at] === '0') && precedingDigits(a, at).some((digit) => digit !== '0');
  const [left, right] = [digitsFrom(a, at), digitsFrom(b, at)];
  const [leftNumber, rightNumber] = [left, right].map((digits) => BigInt(`${startsLater ? '1' : ''}${digits || '0'}`));
  if (leftNumber !== rightNumber) return leftNumber! < rightNumber!;
  return left.length === right.length ? a[at]! < b[at]! : left.length < right.length;
}

function precedingDigits(text: readonly string[], at: number): string[] {
  let from = at;
  while (from > 0 && isDigit(text[from - 1]!)) from--;
  return text.slice(from, at);
}

function digitsFrom(text: readonly string[], at: number): string {
  let to = at;
  while (to < text.length && /[0-9]/.test(text[to]!)) to++;
  return text.slice(at, to).join('');
}

function isDigit(character: string): boolean {
  return /\p{Nd}/u.test(character);
}

function isLetter(character: string): boolean {
  return /\p{L}/u.test(character);
}
