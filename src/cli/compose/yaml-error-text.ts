/**
 * Translates errors of the `yaml` package into the messages of Go's parser. Go reports the line itself for scanner
 * errors, the line before for parser errors, and no number for the first line.
 * Source: `gopkg.in/yaml.v3: scannerc.go, parserc.go`, `decode.go` (`fail`); checked against the real client.
 * Simplified: with several errors in one spot the message may differ, because the two parsers read in different orders.
 */
import type { YAMLError } from 'yaml';

/** Returns Go's message for the first error, such as `line 4: could not find expected ':'`. */
export function yamlErrorText(text: string, errors: readonly YAMLError[]): string {
  const locator = new ErrorLocator(text);
  const error = errors[0]!;
  const [from, to] = error.pos;
  const tab = locator.tabIndent(to);
  if (tab !== null) return tab;
  switch (error.code) {
    case 'TAB_AS_INDENT':
    case 'BAD_SCALAR_START':
      return scanner(locator.line(from), 'found character that cannot start any token');
    case 'BAD_DQ_ESCAPE':
      return scanner(locator.line(from), badEscape(error.message));
    case 'BLOCK_AS_IMPLICIT_KEY':
      if (error.message.startsWith('A block sequence')) return locator.parser(to, 'did not find expected key');
      return scanner(locator.line(lastEnd(errors)), 'mapping values are not allowed in this context');
    case 'MULTILINE_IMPLICIT_KEY':
      // A missing colon can be detected only once a mapping has begun.
      if (locator.isFirstInBlock(from)) {
        return scanner(locator.line(lastEnd(errors)), 'mapping values are not allowed in this context');
      }
      return scanner(locator.line(from), "could not find expected ':'");
    case 'MULTIPLE_ANCHORS':
    case 'MULTIPLE_TAGS':
      return locator.parser(from, 'did not find expected key');
    case 'BAD_ALIAS':
      return scanner(locator.line(from), 'did not find expected alphabetic or numeric character');
    case 'BAD_DIRECTIVE':
      return scanner(locator.line(from), 'found unknown directive name');
    case 'TAG_RESOLVE_FAILED':
      return scanner(locator.line(from), 'found undefined tag handle');
    case 'MISSING_CHAR':
      return missing(locator, error);
    default:
      return unexpected(locator, error);
  }
}

function missing(locator: ErrorLocator, error: YAMLError): string {
  const [from] = error.pos;
  if (/^Missing closing ["']/.test(error.message)) {
    const start = locator.openQuote(from);
    return scanner(start > 1 ? start : locator.lastLine(), 'found unexpected end of stream');
  }
  return locator.flow(from) ?? scanner(locator.line(from), "could not find expected ':'");
}

function unexpected(locator: ErrorLocator, error: YAMLError): string {
  const [from] = error.pos;
  if (/^Unexpected , in flow/.test(error.message)) return locator.parser(from, 'did not find expected node content', 1);
  const inFlow = locator.flow(from);
  if (inFlow !== null) return inFlow;
  if (!locator.isInSequence(from)) return locator.parser(from, 'did not find expected key');
  // A word in key position must be a key.
  return locator.isWord(from)
    ? scanner(locator.line(from), "could not find expected ':'")
    : locator.parser(from, "did not find expected '-' indicator");
}

function badEscape(message: string): string {
  return /\\[xuU]/.test(message) ? 'did not find expected hexdecimal number' : 'found unknown escape character';
}

function lastEnd(errors: readonly YAMLError[]): number {
  const multiline = errors.find((error) => error.code === 'MULTILINE_IMPLICIT_KEY');
  return multiline ? multiline.pos[1] - 1 : errors[0]!.pos[0];
}

/** Formats an error as Go's scanner does: with the line number, unless it is line 1. */
export function scanner(line: number, problem: string): string {
  return line > 1 ? `line ${line}: ${problem}` : problem;
}

/** Inspects the source text around an error. */
class ErrorLocator {
  readonly #text: string;
  readonly #lines: string[];

  constructor(text: string) {
    this.#text = text;
    this.#lines = text.split('\n');
  }

  /** The line, from 1, of a position. */
  line(at: number): number {
    return this.#text.slice(0, at).split('\n').length;
  }

  lastLine(): number {
    return this.line(this.#text.length);
  }

  /** Returns Go's error for the first tab-indented line before `to`, or null. */
  tabIndent(to: number): string | null {
    const last = this.line(to);
    const at = this.#lines.slice(0, last).findIndex((line) => /^ *\t\s*[^\s#]/.test(line));
    if (at < 0 || this.#scan(this.#offset(at)).brackets.length > 0) return null;
    // Go's message differs if the previous line ends in an unquoted value, which this line could continue.
    const before = this.#lines.slice(0, at).findLastIndex((line) => line.trim() !== '');
    const endsInPlainScalar = /(?:^|: +|- +)[^\s#"'[\]{}|>&*!%@`][^#]*[^:\s]$/.test(
      this.#lines[before]?.trimEnd() ?? '',
    );
    if (endsInPlainScalar) return scanner(before + 1, 'found a tab character that violates indentation');
    return scanner(at + 1, 'found character that cannot start any token');
  }

  /** A parser error names the line before the one on which its collection starts, or else the line before the problem. */
  parser(at: number, problem: string, start = this.#startOfBlock(at)): string {
    const line = (start > 1 ? start : this.line(at)) - 1;
    return line > 0 ? `line ${line}: ${problem}` : problem;
  }

  /** Returns the error for the flow collection that is open at a position, or null if none is. */
  flow(at: number): string | null {
    const bracket = this.#scan(at).brackets.at(-1);
    if (bracket === undefined) return null;
    return this.parser(
      at,
      `did not find expected ',' or '${this.#text[bracket] === '[' ? ']' : '}'}'`,
      this.line(bracket),
    );
  }

  /** The line of the quote that is open at a position. */
  openQuote(at: number): number {
    return this.line(this.#scan(at).lastQuote);
  }

  /** Finds where the brackets that are open at a position and the last quoted text before it begin, comments aside. */
  #scan(at: number): { brackets: number[]; lastQuote: number } {
    const brackets: number[] = [];
    let lastQuote = 0;
    let quoteSign = '';
    for (let index = 0; index < Math.min(at, this.#text.length); index++) {
      const sign = this.#text[index]!;
      const before = this.#text[index - 1] ?? ' ';
      if (quoteSign !== '') {
        if (quoteSign === '"' && sign === '\\') index++;
        else if (sign === quoteSign) quoteSign = '';
      } else if ((sign === '"' || sign === "'") && /[\s[{,]/.test(before)) [quoteSign, lastQuote] = [sign, index];
      else if (sign === '#' && /\s/.test(before)) index = this.#endOfLine(index);
      else if ((sign === '[' || sign === '{') && (brackets.length > 0 || /\s/.test(before))) brackets.push(index);
      else if (sign === ']' || sign === '}') brackets.pop();
    }
    return { brackets, lastQuote };
  }

  /** Returns true if this is the first line of its block. */
  isFirstInBlock(at: number): boolean {
    const line = this.line(at) - 1;
    const indent = this.#indent(line);
    const before = this.#lines.slice(0, line).filter((text) => !/^\s*(#|$)/.test(text));
    const sibling = before.findLast((text) => /^ */.exec(text)![0].length <= indent);
    return sibling === undefined || /^ */.exec(sibling)![0].length < indent;
  }

  /** Returns true if the rest of the line has no colon. */
  isWord(at: number): boolean {
    return !/:(\s|$)/.test(this.#text.slice(at, this.#endOfLine(at)));
  }

  /** Returns true if the error is inside a block sequence. */
  isInSequence(at: number): boolean {
    const line = this.line(at);
    const indent = this.#indent(line - 1);
    const start = this.#startOfBlock(at);
    return this.#indent(start - 1) <= indent && /^ *-(\s|$)/.test(this.#lines[start - 1] ?? '');
  }

  /**
   * Returns the first line of the block that contains the error: its own line if text precedes it there, otherwise the
   * line with the same or the next smaller indentation.
   */
  #startOfBlock(position: number): number {
    const line = this.line(position);
    const indent = this.#indent(line - 1);
    const hasTextBefore = position - this.#offset(line - 1) > indent;
    let start = line;
    // Infinity means that the block's indentation is not known yet.
    let blockIndent = hasTextBefore ? indent : Number.POSITIVE_INFINITY;
    for (let at = line - 2; at >= 0; at--) {
      if (/^\s*(#|$)/.test(this.#lines[at]!)) continue;
      const lineIndent = this.#indent(at);
      if (lineIndent > indent && blockIndent === Number.POSITIVE_INFINITY) continue;
      if (blockIndent === Number.POSITIVE_INFINITY) blockIndent = lineIndent;
      if (lineIndent < blockIndent) break;
      if (lineIndent === blockIndent) start = at + 1;
    }
    return start;
  }

  #indent(at: number): number {
    return /^ */.exec(this.#lines[at] ?? '')![0].length;
  }

  #endOfLine(at: number): number {
    const end = this.#text.indexOf('\n', at);
    return end < 0 ? this.#text.length : end;
  }

  #offset(line: number): number {
    return this.#lines.slice(0, line).reduce((sum, text) => sum + text.length + 1, 0);
  }
}
