/**
 * A compiled pattern whose matching time is bounded for any input. Simple patterns and short texts use JavaScript's
 * `RegExp`. The rest, and anything that needs POSIX's longest match, uses our own matchers.
 */

import { runBacktracking } from './backtracking.ts';
import { nativeSource } from './native-source.ts';
import { MAX_EFFORT, type Preference, runPikeVm } from './pike-vm.ts';
import { compile, type Program } from './program.ts';
import type { RegexNode, RegexParse } from './syntax-tree.ts';

/** One match. Groups that did not participate are undefined. */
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
  /** True for POSIX's leftmost-longest match, false for the match that Perl would find. */
  longest?: boolean;
}

export type PatternResult = { ok: true; pattern: Pattern } | { ok: false; error: { kind: 'regex'; message: string } };

/** Thrown when a search exceeds its work limit. Tools report it as they report their own limits. */
export class TooCostlyError extends Error {
  override name = 'TooCostlyError';
}

/** The worst-case number of steps allowed for JavaScript's `RegExp`. */
const NATIVE_STEPS = 4_000_000;

/** Compiles a parser's result. */
export function createPattern(parsed: RegexParse, options: PatternOptions = {}): PatternResult {
  const program = compile(parsed.node, parsed.groups, options.ignoreCase ?? false);
  if (!program) return { ok: false, error: { kind: 'regex', message: 'Regular expression too big' } };
  return { ok: true, pattern: new Pattern(parsed, program, options) };
}

export class Pattern {
  readonly groups: number;
  /** Groups that have a name. */
  readonly names: ReadonlyMap<string, number>;
  readonly #program: Program;
  readonly #longest: boolean;
  readonly #native: RegExp | null;
  /** The worst-case time of `RegExp` grows with this power of the text's length. */
  readonly #power: number;
  /** True if `RegExp` finds exactly the wanted match, not just its start. */
  readonly #sameMatch: boolean;

  constructor({ node, groups, names = new Map() }: RegexParse, program: Program, options: PatternOptions) {
    this.groups = groups;
    this.names = names;
    this.#program = program;
    this.#longest = options.longest ?? false;
    this.#power = powerOf(node);
    const source = this.#power > 6 ? null : nativeSource(node);
    this.#native = source === null ? null : new RegExp(source, options.ignoreCase ? 'giu' : 'gu');
    this.#sameMatch = !this.#longest || choices(node) <= 1;
  }

  /** Returns true if the pattern matches anywhere in the text. */
  test(text: string): boolean {
    const native = this.#nativeFor(text.length);
    if (!native) return this.exec(text) !== null;
    native.lastIndex = 0;
    return native.test(text);
  }

  /** Returns the first match at or after `from`. */
  exec(text: string, from = 0): Match | null {
    if (from > text.length) return null;
    const native = this.#nativeFor(text.length - from);
    if (!native) return this.#search(text, from, true);
    native.lastIndex = from;
    const found = native.exec(text);
    if (!found) return null;
    // With the `u` flag, a search inside a surrogate pair may start one position earlier.
    if (!this.#sameMatch || found.index < from || this.groups > 0)
      return this.#search(text, Math.max(from, found.index), false);
    const end = found.index + found[0].length;
    return { index: found.index, end, groups: [found[0]], spans: [[found.index, end]] };
  }

  #run(text: string, from: number, preference: Preference, search: boolean): number[] | null {
    const program = this.#program;
    const slots = program.needsBacktracking
      ? runBacktracking(program, text, from, search)
      : runPikeVm(program, text, from, preference, search);
    if (slots === 'too-costly') throw new TooCostlyError(`more than ${MAX_EFFORT} steps`);
    return slots;
  }

  #search(text: string, earliest: number, search: boolean): Match | null {
    const slots = this.#run(text, earliest, this.#longest ? 'longest' : 'preferred', search);
    if (!slots) return null;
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

  /** Yields every match in order. An empty match directly after the previous match is skipped. */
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

  /** Returns the end of the shortest or longest match at the start of the text, or null. */
  prefix(text: string, length: 'shortest' | 'longest'): number | null {
    return this.#run(text, 0, length, false)?.[1] ?? null;
  }
}

/**
 * Counts 1 for the start position and 1 for each repetition without a small bound. Nested repetitions give infinity.
 */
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

/** Counts the points at which a match can branch. */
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
