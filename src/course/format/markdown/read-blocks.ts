/** Turns Markdown tokens into the visible blocks of a step. */
import { t } from '@lingui/core/macro';
import { Lexer, type MarkedToken, type Tokens } from 'marked';
import { suggestSpellings } from '../../../lib/spelling-suggestions.ts';
import { isTermId } from '../../glossary/glossary.ts';
import { type Block, FIGURES, textsOf } from '../blocks.ts';
import { isMove, parseMove } from '../move.ts';
import { checkLines, checkProse, isComment } from './check-support.ts';
import { type ImageData, readImage, separateImages } from './images.ts';
import { LessonMistake } from './mistake.ts';
import { readInline } from './read-inline.ts';
import { readYaml } from './read-yaml.ts';
import { managersSchema } from './schemas.ts';

/** A top-level token and the line on which it begins. */
export interface Located<Token = MarkedToken> {
  token: Token;
  line: number;
}

/** The host names that actions may use, or null if they are not known before the lesson runs. */
export type KnownHosts = ReadonlySet<string> | null;

export const lineCount = (text: string): number => text.split('\n').length - 1;

/** Splits Markdown into its top-level tokens, without blank lines and comments. */
export function locateTokens(source: string, firstLine: number, imageData: ImageData = new Map()): Located[] {
  checkLines(source, firstLine);
  let line = firstLine;
  const tokens = (new Lexer().blockTokens(source, []) as MarkedToken[]).flatMap((token) => {
    const located = { token, line };
    line += lineCount(token.raw);
    if (token.type === 'code') checkFence(token, located.line);
    return token.type === 'space' || isComment(token, located.line) ? [] : [located];
  });
  return separateImages(tokens, imageData);
}

/** Throws for a code block that is not closed, which would swallow the text up to the end of the next one. */
function checkFence({ raw, text }: Tokens.Code, line: number): void {
  const fence = /^ {0,3}(`{3,}|~{3,})/.exec(raw)?.[1];
  if (fence === undefined) return;
  const isClosed = lineCount(raw.trimEnd()) > 0 && raw.trimEnd().endsWith(fence);
  if (!isClosed || text.split('\n').some((inner) => inner.startsWith(fence)))
    throw new LessonMistake(line, t`This block is not closed. End it with a line of three backquotes.`);
}

/** The first word after the opening fence, or an empty string. */
export const fenceName = (token: MarkedToken): string => (token.type === 'code' && token.lang?.split(/\s/)[0]) || '';

/** Reads a block of actions, one per line. A line that ends with a backslash continues, and so does `>`. */
export function readMoves(block: Located<Tokens.Code>, hosts: KnownHosts): string[] {
  return locateMoves(block, hosts).map(({ token }) => token);
}

/** An action's line with its continuations, and the further lines of a command, which begin as the shell's do. */
const ACTION = /((?:\\\n|[^\n])*)((?:\n>[^\n]*)*)(?:\n|$)/g;

export function locateMoves({ token, line }: Located<Tokens.Code>, hosts: KnownHosts): Located<string>[] {
  let next = line + 1;
  return [...token.text.matchAll(ACTION)].flatMap(([written, first = '', further = '']) => {
    const at = next;
    next += lineCount(written);
    const beginning = first.replace(/\s*\\\n\s*/g, ' ').trim();
    const text = beginning + further.replace(/\n> ?/g, '\n');
    if (text === '' || (text.startsWith('#') && !further)) return [];
    const shown = text.slice(0, 80);
    if (!isMove(text))
      throw new LessonMistake(
        at,
        t`“${shown}” is not an action. Write “node1: docker node ls”, “!power-off node1”, “wait 30” or “clients 2”.`,
      );
    const move = parseMove(text);
    if ('host' in move && hosts && !hosts.has(move.host) && !move.host.startsWith('{{')) {
      const { host } = move;
      throw new LessonMistake(at, t`This lesson has no host named ${host}.`);
    }
    return [{ token: text, line: at }];
  });
}

/** Converts one token to a block. Throws `LessonMistake`. */
export function readBlock({ token, line }: Located, hosts: KnownHosts): Block {
  if (token.type === 'image') return readImage({ token, line });
  const block = token.type === 'code' ? readFenced({ token, line }, hosts) : readProse({ token, line });
  for (const inline of textsOf(block).flat()) {
    if (inline.kind !== 'term' || isTermId(inline.term)) continue;
    const { term } = inline;
    const at = line + lineCount(token.raw.slice(0, Math.max(0, token.raw.indexOf(`(#${term})`))));
    throw new LessonMistake(at, t`The glossary has no term “${term}”.`);
  }
  return block;
}

function readProse({ token, line }: Located): Block {
  checkProse(token, line);
  switch (token.type) {
    case 'paragraph':
      return { kind: 'paragraph', text: readInline(token.text) };
    case 'blockquote':
      return { kind: 'note', text: readInline(token.text) };
    case 'list':
      return { kind: 'list', ordered: token.ordered, items: token.items.map(({ text }) => readInline(text)) };
    case 'table': {
      const cells = (row: Tokens.TableCell[]) => row.map(({ text }) => readInline(text));
      return { kind: 'table', head: cells(token.header), rows: token.rows.map(cells) };
    }
    case 'heading':
      throw new LessonMistake(line, t`Only “## Title”, which begins a step, can be used as a heading.`);
    default:
      throw new LessonMistake(
        line,
        t`A lesson can contain paragraphs, lists, quotes, tables, images and fenced blocks only.`,
      );
  }
}

/** The fence names that the lesson format defines. Any other name is the language of code that is only shown. */
const RESERVED = [
  'setup',
  'step',
  'do',
  'run',
  'predict',
  'goals',
  'hints',
  'solution',
  'alternative',
  'wrong',
  'figure',
];
/** Real languages that are one letter away from a reserved name. */
const LOOKALIKES = ['dot', 'dos', 'ron', 'rune', 'stp'];

/** Throws for a misspelt reserved name. Shown as code, the block would lose its goals or give away the solution. */
function checkLanguage(language: string, line: number): void {
  const word = language.toLowerCase();
  if (LOOKALIKES.includes(word)) return;
  const suggestion =
    RESERVED.find((name) => word === name || (name.length > 3 && word.startsWith(name))) ??
    suggestSpellings(word, RESERVED)[0];
  if (suggestion === language)
    throw new LessonMistake(line, t`“${language}” is not a known kind of block here. Use “text” to show it as it is.`);
  if (suggestion !== undefined)
    throw new LessonMistake(
      line,
      t`“${language}” is not a known kind of block. Write “${suggestion}”, or “text” to show it as it is.`,
    );
}

function readFenced({ token, line }: Located<Tokens.Code>, hosts: KnownHosts): Block {
  const language = fenceName(token);
  if (language === 'do') return { kind: 'buttons', moves: readMoves({ token, line }, hosts).map(parseMove) };
  if (language === 'figure') {
    if (/^\s*- /m.test(token.text))
      return { kind: 'managers', managers: readYaml(managersSchema, token.text, line + 1) };
    const name = FIGURES.find((figure) => figure === token.text.trim());
    const names = FIGURES.join(', ');
    if (!name) throw new LessonMistake(line + 1, t`There is no such figure. The figures are: ${names}.`);
    return { kind: 'figure', name };
  }
  checkLanguage(language, line);
  const file = /(?:^|\s)file=(\S+)/.exec(token.lang ?? '')?.[1];
  const highlighted = readLineNumbers(
    /(?:^|\s)lines=(\S+)/.exec(token.lang ?? '')?.[1],
    lineCount(token.text) + 1,
    line,
  );
  return { kind: 'code', text: token.text, language, highlighted, ...(file && { file }) };
}

/** Expands ranges such as `2,5-7` to line numbers. */
function readLineNumbers(ranges: string | undefined, last: number, line: number): number[] {
  return (ranges?.split(',') ?? []).flatMap((range) => {
    const [, first, end = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    const from = Number(first);
    const to = Number(end);
    if (!(from >= 1 && from <= to && to <= last))
      throw new LessonMistake(line, t`“${range}” is not a range within lines 1 to ${last} of this block.`);
    return Array.from({ length: to - from + 1 }, (_, index) => from + index);
  });
}
