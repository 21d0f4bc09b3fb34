/** Keeps the quotes, brackets, tags and comment marks around a value out of it, so that a masked file keeps its syntax. */
import type { Span } from './place.ts';

const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };
const REACH = 500;

const lineBefore = (text: string, at: number): string => text.slice(Math.max(0, at - REACH), at).replace(/^.*\n/s, '');
const lineAfter = (text: string, at: number): string => text.slice(at, at + REACH).replace(/\n.*/s, '');

/** Returns the closers that the text leaves due. */
function closersDue(text: string): string[] {
  const due: string[] = [];
  for (const character of text)
    if (character in CLOSERS) due.push(CLOSERS[character]!);
    else if (character === due.at(-1)) due.pop();
  return due;
}

/** True for the code between two strings, as in `input("Password: ") + str("a")`. */
export function isBetweenStrings(text: string, from: number): boolean {
  const before = lineBefore(text, from);
  const isClosing = before.split(before.at(-1)!).length % 2 === 1;
  return isClosing && /^[\s,;)\]}>/+]/.test(text.charAt(from));
}

/** Returns an unquoted value up to the bracket or tag that encloses it, or nothing if it begins a call or a list. */
export function unenclosed(text: string, from: number, to: number): string {
  const before = lineBefore(text, from);
  const outer = closersDue(before).at(-1);
  let value = text.slice(from, to);
  if (before.includes('<')) value = value.replace(/<\/.*|(\/|--|\?)>$/, '');
  const end = value
    .slice(0, REACH)
    .split('')
    .findIndex((one, at) => one === outer && closersDue(value.slice(0, at)).length === 0);
  if (end >= 0) value = value.slice(0, end);
  if (!/[([{]/.test(value)) value = value.replace(/[)\]}`]+$/, '');
  const [inner] = closersDue(value);
  return inner && (value.at(-1)! in CLOSERS || lineAfter(text, to).includes(inner)) ? '' : value;
}

/** Narrows a word of code to what is between its comment marks. */
export function withoutCommentMarks(text: string, { from, to }: Span): Span {
  const word = text.slice(from, to);
  return { from: from + /^(!--|[#*]*)/.exec(word)![0].length, to: from + word.replace(/(--|\*+)$/, '').length };
}
