/** Brace expansion: `a{b,c}` and `{1..3}` stand for several words, before anything else is expanded. Source: bash(1), Brace Expansion. */
import type { Word } from 'unbash';
import { parse } from 'unbash';

/** The limit on the number of resulting words. Bash would run out of memory instead. */
const MAX_WORDS = 200_000;

/** Expands a word's braces. The results are printed and parsed again. Returns null if there would be too many. */
export function expandBraces(word: Word): Word[] | null {
  if (!word.parts?.some((part) => part.type === 'BraceExpansion')) return [word];
  return alternativesOf(word, { left: MAX_WORDS })?.map(wordOf) ?? null;
}

/** Turns a result back into a word. One with special characters is parsed, as the argument of a dummy command `_`. */
function wordOf(text: string): Word {
  if (/^[\w.,:/@%+=-]+$/.test(text)) return { type: 'Word', text, value: text, pos: 0, end: text.length };
  const command = parse(`_ ${text}`).commands[0]?.command;
  const parsed = command?.type === 'Command' ? command.args[0] : undefined;
  return parsed?.type === 'Word' ? parsed : { type: 'Word', text: '', value: '', pos: 0, end: 0, parts: [] };
}

/** Returns null if there would be too many words. */
function alternativesOf(word: Word, counter: { left: number }): string[] | null {
  let texts = [''];
  for (const part of word.parts ?? []) {
    const tails = part.type === 'BraceExpansion' ? braceAlternatives(part.text, counter) : [part.text];
    if (tails === null || texts.length * tails.length > MAX_WORDS) return null;
    texts = texts.flatMap((head) => tails.map((tail) => head + tail));
  }
  return texts;
}

function braceAlternatives(text: string, counter: { left: number }): string[] | null {
  const inside = text.slice(1, -1);
  const range = /^(-?\d+|[A-Za-z])\.\.(-?\d+|[A-Za-z])(?:\.\.(-?\d+))?$/.exec(inside);
  if (range) return braceRange(range[1]!, range[2]!, Math.abs(Number(range[3] ?? 1)) || 1);
  const result: string[] = [];
  for (const alternative of splitAtCommas(inside)) {
    const nested = alternative.includes('{') ? nestedAlternatives(alternative, counter) : [alternative];
    if (nested === null || result.length + nested.length > MAX_WORDS) return null;
    result.push(...nested);
    counter.left -= nested.length;
    if (counter.left < 0) return null;
  }
  return result;
}

/** Expands an alternative that has braces of its own. It is parsed behind a dummy `x`, which is then cut off again. */
function nestedAlternatives(text: string, counter: { left: number }): string[] | null {
  const command = parse(`_ x${text}`).commands[0]?.command;
  const parsed = command?.type === 'Command' && command.args.length === 1 ? command.args[0] : undefined;
  if (parsed?.type !== 'Word' || !parsed.parts) return [text];
  const found = alternativesOf(parsed, counter);
  return found?.map((each) => each.slice(1)) ?? null;
}

function splitAtCommas(inside: string): string[] {
  const alternatives: string[] = [];
  let depth = 0;
  let quote = '';
  let start = 0;
  for (let i = 0; i < inside.length; i++) {
    const char = inside[i]!;
    if (char === '\\') i++;
    else if (quote !== '') quote = char === quote ? '' : quote;
    else if (char === '"' || char === "'") quote = char;
    else if (char === '{') depth++;
    else if (char === '}') depth--;
    else if (char === ',' && depth === 0) {
      alternatives.push(inside.slice(start, i));
      start = i + 1;
    }
  }
  return [...alternatives, inside.slice(start)];
}

/** Returns null if the range is too long. */
function braceRange(from: string, to: string, step: number): string[] | null {
  const letters = !/\d/.test(from);
  const first = letters ? from.charCodeAt(0) : Number(from);
  const last = letters ? to.charCodeAt(0) : Number(to);
  const width = /^-?0\d/.test(from) || /^-?0\d/.test(to) ? Math.max(from.length, to.length) : 0;
  const count = Math.floor(Math.abs(last - first) / step) + 1;
  if (!(count <= MAX_WORDS)) return null;
  return Array.from({ length: count }, (_, i) => {
    const value = first + Math.sign(last - first) * step * i;
    if (letters) return String.fromCharCode(value);
    return value < 0 ? `-${String(-value).padStart(width - 1, '0')}` : String(value).padStart(width, '0');
  });
}
