/** Rejects Markdown that a lesson cannot show, so that nothing an author wrote is dropped without a message. */
import { t } from '@lingui/core/macro';
import { Lexer, type MarkedToken, type Token, type Tokens, walkTokens } from 'marked';
import { LessonMistake } from './mistake.ts';

/** The Markdown lexer is recursive and not linear, so its input is bounded. */
export const MAX_PROSE = 4000;
export const MAX_LINE = 4000;
const MAX_NESTING = 8;
/** Matches a line that begins with `MAX_NESTING` or more markers of quotes and lists, such as `> - 1. `. */
export const DEEP_NESTING = new RegExp(String.raw`^(?:[ \t]*(?:>|(?:[-+*]|\d{1,9}[.)])[ \t])){${MAX_NESTING}}`);

/** Checks the text below the front matter before it is split into tokens. */
export function checkLines(source: string, firstLine: number): void {
  for (const [index, text] of source.split('\n').entries()) {
    if (text.length > MAX_LINE) throw new LessonMistake(firstLine + index, t`This line is too long.`);
    if (DEEP_NESTING.test(text)) throw nestingMistake(firstLine + index);
  }
}

/** Checks a paragraph, list, quote or table that begins on `line`. */
export function checkProse(token: MarkedToken, line: number): void {
  if (token.raw.length > MAX_PROSE) throw new LessonMistake(line, t`This text is too long. Split it into paragraphs.`);
  const lineOf = ({ raw }: Token): number => {
    const before = token.raw.slice(0, Math.max(0, token.raw.indexOf(raw.trim().split('\n')[0]!)));
    return line + before.split('\n').length - 1;
  };
  if (token.type === 'table') checkCells(token, line);
  const nested = childrenOf(token).find(({ type }) => !['text', 'paragraph', 'space'].includes(type));
  if (nested) throw nestingMistake(lineOf(nested));
  walkTokens(Lexer.lex(token.raw), (inner) => {
    if (inner.type === 'image')
      throw new LessonMistake(lineOf(inner), t`Put an image on a line of its own, with an empty line before it.`);
    if (inner.type === 'link' && inner.raw.startsWith('[') && !/^(#|https:\/\/)/.test(inner.href))
      throw new LessonMistake(lineOf(inner), t`A link must lead to a glossary term (#task) or begin with https://.`);
  });
}

function childrenOf(token: MarkedToken): readonly Token[] {
  if (token.type === 'list') return token.items.flatMap(({ tokens }) => tokens);
  return token.type === 'blockquote' ? token.tokens : [];
}

function nestingMistake(line: number): LessonMistake {
  return new LessonMistake(line, t`A list or a quote can contain only text. Put this after it, without indentation.`);
}

/** Throws for a row with more cells than the table has columns, which Markdown would drop. */
function checkCells({ raw, header }: Tokens.Table, line: number): void {
  // Masks escaped characters such as `\|`, and drops the outer bars before splitting.
  const cellCount = (row: string): number =>
    row
      .trim()
      .replace(/\\./g, 'x')
      .replace(/^\||\|$/g, '')
      .split('|').length;
  const index = raw.split('\n').findIndex((row) => cellCount(row) > header.length);
  if (index >= 0)
    throw new LessonMistake(
      line + index,
      t`This row has more cells than the table has columns. Write a backslash before a | that is text.`,
    );
}

/** Returns true for a comment. A comment that is not closed, or has text after it, would hide that text. */
export function isComment(token: MarkedToken, line: number): boolean {
  if (token.type !== 'html' || !token.raw.trimStart().startsWith('<!--')) return false;
  if (token.raw.indexOf('-->') === token.raw.trimEnd().length - '-->'.length) return true;
  throw new LessonMistake(line, t`A comment must end with “-->” at the end of a line.`);
}
