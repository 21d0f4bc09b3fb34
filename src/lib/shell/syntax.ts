/**
 * Parses shell source into a syntax tree. For invalid source it does what bash does: it asks for more lines (an open
 * quote, a missing `fi`, an unterminated here document) or names the unexpected token.
 */
import type { ParsedScript, ParseError, SyntaxNode } from 'unbash';
import { forEachChild, parse } from 'unbash';

export type SyntaxProblem = {
  /** In bash's words. */
  message: string;
  /** The source up to here is whole lines that are valid by themselves. */
  intactUpTo: number;
} /** `closer` is the quote, bracket or reserved word that is missing, if any. */ & (
  | { kind: 'incomplete'; closer: string }
  /** `token` stands at the index `at`. */
  | { kind: 'syntax'; token: string; at: number }
);

export type Parsed = { ok: true; script: ParsedScript } | { ok: false; error: SyntaxProblem };

const END_OF_FILE = 'syntax error: unexpected end of file';

/** Parses a command line or a whole script. */
export function parseShell(source: string): Parsed {
  const script = parse(source);
  const errors = script.errors ?? [];
  const [first] = errors;
  const isOpen = endsInOpenBackslash(source, errors);
  if (!first && !isOpen && !(source.includes('<<') && hasOpenHereDocument(script))) return { ok: true, script };
  const intactUpTo = intactLength(source, script, first?.pos ?? source.length);
  if (!first || isOpen)
    return { ok: false, error: { kind: 'incomplete', message: END_OF_FILE, closer: '', intactUpTo } };
  const problem = wantsMore(first, errors, source) ? missingEnd(first, errors, source) : unexpected(source, first.pos);
  return { ok: false, error: { ...problem, intactUpTo } };
}

function intactLength(source: string, { commands }: ParsedScript, errorAt: number): number {
  const starts = [...commands.map(({ pos }) => pos).filter((pos) => pos < errorAt), errorAt];
  const lineStarts = new Set(starts.map((pos) => source.slice(0, pos).lastIndexOf('\n') + 1));
  const isIntact = (length: number): boolean => {
    const script = parse(source.slice(0, length));
    return !script.errors?.length && !hasOpenHereDocument(script) && !source.slice(0, length).endsWith('\\\n');
  };
  return [...lineStarts].findLast((length) => length < source.length && isIntact(length)) ?? 0;
}

function endsInOpenBackslash(source: string, errors: readonly ParseError[]): boolean {
  const backslashes = /\\+$/.exec(source)?.[0].length ?? 0;
  if (backslashes % 2 === 0) return false;
  // Within single quotes a backslash is only a backslash; the parser then reports the open quote itself.
  return !errors.some((error) => error.message.includes('single quote'));
}

/** Returns true if the source is only incomplete, so that more lines could make it valid. */
function wantsMore(first: ParseError, errors: readonly ParseError[], source: string): boolean {
  if (first.message.startsWith('unterminated')) return true;
  if (first.message === 'expected redirect target') return false;
  const end = source.trimEnd().length;
  if (first.pos >= end) return true;
  // For `f() {` and `(`, the parser reports the empty group first and the missing end second.
  return /^[({]$/.test(source.slice(first.pos, end)) && errors.some((error) => error.pos >= end);
}

function missingEnd(error: ParseError, errors: readonly ParseError[], source: string) {
  const kind = 'incomplete' as const;
  if (!error.message.startsWith('unterminated')) {
    const [closer = ''] = errors.flatMap(({ message }) => /^expected '(.+?)'/.exec(message)?.[1] ?? []);
    return { kind, closer, message: END_OF_FILE };
  }
  const closer = /double/.test(error.message)
    ? '"'
    : /single/.test(error.message)
      ? "'"
      : /backtick/.test(error.message)
        ? '`'
        : source.startsWith('${', error.pos)
          ? '}'
          : ')';
  return { kind, closer, message: `unexpected EOF while looking for matching \`${closer}'` };
}

/** Bash names the unexpected token. */
function unexpected(source: string, pos: number) {
  const [whole = '\n', token = '\n'] =
    /^\s*(\n|;;|&&|\|\||<<|>>|[|&;()<>]|[^\s|&;()<>]+)/.exec(source.slice(pos)) ?? [];
  const message = `syntax error near unexpected token \`${token === '\n' ? 'newline' : token}'`;
  return { kind: 'syntax' as const, token, at: pos + whole.length - token.length, message };
}

function hasOpenHereDocument(node: SyntaxNode): boolean {
  if (node.type === 'HereDoc') return node.closing === undefined;
  let open = false;
  forEachChild(node, (child) => {
    open ||= hasOpenHereDocument(child);
  });
  return open;
}
