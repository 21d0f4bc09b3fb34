/**
 * A compiled pattern: finds matches in time that does not explode, whatever it was given. What is simple or short goes to the
 * platform's engine; the rest, and whatever needs POSIX's longest match, to a machine of our own.
 */

import { runBacktracking } from './backtracking.ts';
import { nativeSource } from './native-source.ts';
import { MAX_EFFORT, runPikeVm } from './pike-vm.ts';
import { compile, type Program } from './program.ts';
import type { RegexNode, RegexParse } from './syntax-tree.ts';

/** A place where a pattern matches. Groups that took no part are undefined. */
export interface Match {
  index: number;
  end: number;
  /** The whole match first. */
  groups: (string | undefined)[];
  /** Where each group stands. */
  spans: ([number, number] | undefined)[];
}

export interface PatternOptions {
  ignoreCase?: boolean;
  /** POSIX's rule: of all matches at the leftmost place the longest. Else the one that Perl would find. */
  longest?: boolean;
}

export type PatternResult = { ok: true; pattern: Pattern } | { ok: false; error: { kind: 'regex'; message: string } };

/** Thrown by a search that would take too long; tools answer as they do at their own limits. */
export class TooCostlyError extends Error {
  override name = 'TooCostlyError';
}

/** The platform's engine may have this many steps at the worst. */
const NATIVE_STEPS = 4_000_000;

/** Compiles what a parser has read. */
export function createPattern(parsed: RegexParse, options: PatternOptions = {}): PatternResult {
  if (!parsed.ok) return parsed;
  const program = compile(parsed.node, parsed.groups, options.ignoreCase ?? false);
  if (!program) return { ok: false, error: { kind: 'regex', message: 'Regular expression too big' } };
  return { ok: true, pattern: new Pattern(parsed.node, program, parsed.groups, parsed.names, options) };
}

export class Pattern {
  readonly groups: number;
  /** Groups that have a name. */
  readonly names: ReadonlyMap<string, number>;
  readonly #program: Program;
  readonly #longest: boolean;
  readonly #native: RegExp | null;
  /** The platform's time grows with this power of the text's length. */
  readonly #power: number;
  /** The platform's engine finds the very match that is wanted, not only its beginning. */
  readonly #sameMatch: boolean;

  constructor(
    node: RegexNode,
    program: Program,
    groups: number,
    names: ReadonlyMap<string, number>,
    options: PatternOptions,
  ) {
    this.groups = groups;
    this.names = names;
    this.#program = program;
    this.#longest = options.longest ?? false;
    this.#power = powerOf(node);
    const source = this.#power > 6 ? null : nativeSource(node);
    this.#native = source === null ? null : new RegExp(source, options.ignoreCase ? 'giu' : 'gu');
    this.#sameMatch = !this.#longest || choices(node) <= 1;
  }

  /** Does it match anywhere? */
  test(text: string): boolean {
    const native = this.#nativeFor(text.length);
    if (!native) return this.exec(text) !== null;
    native.lastIndex = 0;
    return native.test(text);
  }

  /** The first match at or after a place. */
  exec(text: string, from = 0): Match | null {
    if (from > text.length) return null;
    const native = this.#nativeFor(text.length - from);
    if (!native) return this.#search(text, from, true);
    native.lastIndex = from;
    const found = native.exec(text);
    if (!found) return null;
    // With the flag `u` a search may begin one place before, within a pair.
    if (!this.#sameMatch || found.index < from || this.groups > 0)
      return this.#search(text, Math.max(from, found.index), false);
    const end = found.index + found[0].length;
    return { index: found.index, end, groups: [found[0]], spans: [[found.index, end]] };
  }

  #search(text: string, from: number, search: boolean): Match | null {
    const program = this.#program;
    const slots = program.needsBacktracking
      ? runBacktracking(program, text, from, search)
      : runPikeVm(program, text, from, this.#longest ? 'longest' : 'preferred', search);
    if (slots === 'too-costly') throw new TooCostlyError(`more than ${MAX_EFFORT} steps`);
    return slots && this.#match(text, slots);
  }

  #match(text: string, slots: readonly number[]): Match {
    const restart = this.#program.restart === null ? -1 : slots[this.#program.restart]!;
    const spans = Array.from({ length: this.groups + 1 }, (_, group): [number, number] | undefined => {
      const [start, to] = [slots[group * 2]!, slots[group * 2 + 1]!];
      const from = group === 0 && restart >= 0 ? restart : start;
      return from < 0 || to < from ? undefined : [from, to];
    });
    return {
      index: restart >= 0 ? restart : slots[0]!,
      end: slots[1]!,
      spans,
      groups: spans.map((span) => span && text.slice(...span)),
    };
  }

  #nativeFor(length: number): RegExp | null {
    return this.#native && (length + 1) ** this.#power <= NATIVE_STEPS ? this.#native : null;
  }

  /** Every match, one after the other; none touches the one before if it is empty. */
  *all(text: string): Generator<Match> {
    let from = 0;
    let last = -1;
    while (from <= text.length) {
      const match = this.exec(text, from);
      if (!match) return;
      if (match.end > match.index || match.index !== last) yield match;
      last = match.end;
      from = match.end > match.index ? match.end : match.end + ((text.codePointAt(match.end) ?? 0) > 0xffff ? 2 : 1);
    }
  }

  /** Ends of the shortest or longest match that begins at the text's start; null if there is none. */
  prefix(text: string, length: 'shortest' | 'longest'): number | null {
    const program = this.#program;
    const slots = program.needsBacktracking
      ? runBacktracking(program, text, 0, false)
      : runPikeVm(program, text, 0, length, false);
    if (slots === 'too-costly') throw new TooCostlyError(`more than ${MAX_EFFORT} steps`);
    return slots && slots[1]!;
  }
}

/** 1 for the place of the match, and one for each repetition without a near end; those within others grow without bounds. */
function powerOf(node: RegexNode): number {
  return 1 + repetitions(node, false);
}

function repetitions(node: RegexNode, isRepeated: boolean): number {
  switch (node.type) {
    case 'sequence':
    case 'alternatives':
      return node.nodes.reduce((sum, part) => sum + repetitions(part, isRepeated), 0);
    case 'repeat': {
      const varies = node.max !== node.min && node.max > 1;
      if (varies && isRepeated) return 100;
      return (varies ? (node.max > 8 ? 1 : 0.5) : 0) + repetitions(node.node, isRepeated || varies);
    }
    case 'group':
    case 'atomic':
    case 'except':
    case 'look':
      return repetitions(node.node, isRepeated) + (node.type === 'group' ? 0 : 1);
    case 'back-reference':
      return 1;
    default:
      return 0;
  }
}

/** Places where a match can go on in more than one way. */
function choices(node: RegexNode): number {
  switch (node.type) {
    case 'sequence':
      return node.nodes.reduce((sum, part) => sum + choices(part), 0);
    case 'alternatives':
      return 2;
    case 'repeat':
      return (node.max === node.min ? 0 : 1) + (node.max > 1 ? 2 : 1) * choices(node.node) + (node.lazy ? 2 : 0);
    case 'group':
      return choices(node.node);
    default:
      return 0;
  }
}
