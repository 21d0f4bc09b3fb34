/**
 * The syntax tree shared by POSIX basic and extended, Perl and shell patterns. `program.ts` compiles it for our
 * matchers, and `native-source.ts` translates it for JavaScript's `RegExp`.
 */

export type RegexNode =
  | { type: 'char'; code: number }
  | { type: 'set'; set: CharacterSet }
  /** `newline`: it matches line feeds too. */
  | { type: 'any'; newline: boolean }
  | { type: 'sequence'; nodes: RegexNode[] }
  | { type: 'alternatives'; nodes: RegexNode[] }
  | { type: 'repeat'; node: RegexNode; min: number; max: number; lazy: boolean }
  | { type: 'group'; node: RegexNode; index: number }
  | { type: 'assertion'; kind: AssertionKind }
  | { type: 'back-reference'; index: number }
  | { type: 'look'; node: RegexNode; behind: boolean; negative: boolean }
  /** Perl's `\K`: the match begins here, whatever has led to it. */
  | { type: 'restart' }
  /** Matched once and for all: `(?>...)`, `a++`. */
  | { type: 'atomic'; node: RegexNode }
  /** Any text that the node does not match: `!(...)` of shell patterns. */
  | { type: 'except'; node: RegexNode };

export type AssertionKind =
  | 'text-start'
  | 'text-end'
  /** Perl's `$`: also before a last line feed. */
  | 'last-line-end'
  | 'line-start'
  | 'line-end'
  | 'word-boundary'
  | 'no-word-boundary'
  | 'word-start'
  | 'word-end'
  /** The edges that `grep -w` asks for. */
  | 'no-word-before'
  | 'no-word-after';

/** Inclusive ranges of code points. */
export interface CharacterSet {
  ranges: [number, number][];
  negated: boolean;
}

export interface RegexParse {
  node: RegexNode;
  groups: number;
  /** Groups that have a name. */
  names?: ReadonlyMap<string, number>;
}

export class RegexSyntaxError extends Error {}

/** More repetitions than this are refused, as by `regcomp`. */
export const MAX_REPEAT = 32_767;

/** The nesting limit for groups. */
export const MAX_DEPTH = 250;

const range = (from: string, to: string): [number, number] => [from.codePointAt(0)!, to.codePointAt(0)!];
const one = (char: string): [number, number] => range(char, char);
const alpha: [number, number][] = [
  range('A', 'Z'),
  range('a', 'z'),
  [0xaa, 0xaa],
  [0xb5, 0xb5],
  [0xba, 0xba],
  [0xc0, 0xd6],
  [0xd8, 0xf6],
  [0xf8, 0x2c1],
  [0x370, 0x1fff],
];

/** POSIX character classes (`[:digit:]`). */
export const characterClasses: Readonly<Record<string, [number, number][]>> = {
  alpha,
  digit: [range('0', '9')],
  alnum: [...alpha, range('0', '9')],
  upper: [range('A', 'Z'), [0xc0, 0xd6], [0xd8, 0xde]],
  lower: [range('a', 'z'), [0xdf, 0xf6], [0xf8, 0xff]],
  space: [[9, 13], one(' ')],
  blank: [one('\t'), one(' ')],
  punct: [range('!', '/'), range(':', '@'), range('[', '`'), range('{', '~')],
  print: [range(' ', '~'), [0xa0, 0x10ffff]],
  graph: [range('!', '~'), [0xa1, 0x10ffff]],
  cntrl: [
    [0, 31],
    [127, 127],
  ],
  xdigit: [range('0', '9'), range('A', 'F'), range('a', 'f')],
  word: [range('A', 'Z'), range('a', 'z'), range('0', '9'), one('_')],
};

/** Returns true if the set contains the code point. */
export function isInSet({ ranges, negated }: CharacterSet, code: number, ignoreCase: boolean): boolean {
  const found = isInRanges(ranges, code) || (ignoreCase && otherCases(code).some((other) => isInRanges(ranges, other)));
  return found !== negated;
}

function isInRanges(ranges: readonly [number, number][], code: number): boolean {
  for (const [from, to] of ranges) if (code >= from && code <= to) return true;
  return false;
}

function otherCases(code: number): number[] {
  const char = String.fromCodePoint(code);
  return [char.toLowerCase(), char.toUpperCase()].map((text) => text.codePointAt(0)!);
}

export function isWordCode(code: number | undefined): boolean {
  return code !== undefined && isInRanges(code < 128 ? characterClasses.word! : alpha, code);
}

export function literal(char: string): RegexNode {
  return { type: 'char', code: char.codePointAt(0)! };
}

/** The repetitions that `*`, `+` or `?` allows. */
export function boundsOf(sign: string): { min: number; max: number } {
  return { min: sign === '+' ? 1 : 0, max: sign === '?' ? 1 : Number.POSITIVE_INFINITY };
}

export function sequence(nodes: RegexNode[]): RegexNode {
  return nodes.length === 1 ? nodes[0]! : { type: 'sequence', nodes };
}

export function alternatives(nodes: RegexNode[]): RegexNode {
  return nodes.length === 1 ? nodes[0]! : { type: 'alternatives', nodes };
}

/** Reverses a pattern, so that `${x%pattern}` can match from the end. */
export function reversed(node: RegexNode): RegexNode {
  switch (node.type) {
    case 'sequence':
      return { type: 'sequence', nodes: node.nodes.map(reversed).reverse() };
    case 'alternatives':
      return { type: 'alternatives', nodes: node.nodes.map(reversed) };
    case 'repeat':
    case 'group':
    case 'atomic':
    case 'except':
      return { ...node, node: reversed(node.node) };
    default:
      return node;
  }
}
