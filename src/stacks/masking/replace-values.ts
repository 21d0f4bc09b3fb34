/**
 * Replaces many values in a text in one pass. The values never become a regular expression, whose size is limited and
 * whose error would print them all.
 */

export type Mask = (text: string) => string;

/** Shorter values occur all over ordinary text, and are not replaced. */
export const SHORTEST = 4;
/** Any piece of a value that is twice this long is recognised. */
const BLOCK = 12;
/** The engine and the client cut a line without an ellipsis, but never before this many characters. */
const EARLIEST_CUT = 200;

type Match = [from: number, to: number, value: string];

/** Unlike `toLowerCase`, it keeps the length. */
const lowerCase = (text: string): string => text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());

/** A short value inside a longer word is a coincidence, unless it follows `mysql -p` or an escaped line break. */
function standsAlone(text: string, from: number, to: number): boolean {
  if (to - from >= 8) return true;
  return (
    /(^|[^a-z\d]|\s-p|^-p|\\n)$/i.test(text.slice(Math.max(0, from - 3), from)) && !/[a-z\d]/i.test(text[to] ?? '')
  );
}

export function occursIn(text: string, value: string): boolean {
  for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1))
    if (standsAlone(text, at, at + value.length)) return true;
  return false;
}

/** For files and requests, which hold a value whole. */
export function replaceValues(replacements: ReadonlyMap<string, string>): Mask {
  const whole = wholeValues(replacements);
  return (text) => replaceMatches(text, replacements, (at) => whole(text, at));
}

/** For what programs print: there a value may be in another case, wrapped, or cut off. */
export function replaceInOutput(given: ReadonlyMap<string, string>): Mask {
  const replacements = new Map([...given].map(([value, name]) => [lowerCase(value), name]));
  const finders = [wholeValues(replacements), pieces([...replacements.keys()]), cutValues([...replacements.keys()])];
  return (original) => {
    const text = lowerCase(original);
    return replaceMatches(original, replacements, (at) =>
      finders.reduce<Match | null>((match, find) => match ?? find(text, at), null),
    );
  };
}

type Finder = (text: string, at: number) => Match | null;

function replaceMatches(text: string, names: ReadonlyMap<string, string>, find: (at: number) => Match | null): string {
  if (names.size === 0) return text;
  let [result, done] = ['', 0];
  for (let at = 0; at < text.length; at = Math.max(at + 1, done)) {
    const match = find(at);
    if (!match) continue;
    result += text.slice(done, match[0]) + names.get(match[2]);
    done = match[1];
  }
  return result + text.slice(done);
}

/** Groups the values by their first characters, the longest first. */
function byStart<Item>(values: Iterable<string>, itemOf: (value: string) => Item): Map<string, Set<Item>> {
  const groups = new Map<string, Set<Item>>();
  for (const value of [...values].filter(({ length }) => length >= SHORTEST).sort((a, b) => b.length - a.length)) {
    const start = value.slice(0, SHORTEST);
    groups.set(start, (groups.get(start) ?? new Set<Item>()).add(itemOf(value)));
  }
  return groups;
}

function wholeValues(values: ReadonlyMap<string, string>): Finder {
  const lengths = byStart(values.keys(), ({ length }) => length);
  return (text, at) => {
    for (const length of lengths.get(text.slice(at, at + SHORTEST)) ?? []) {
      const value = text.slice(at, at + length);
      if (values.has(value) && standsAlone(text, at, at + value.length)) return [at, at + value.length, value];
    }
    return null;
  };
}

/** Returns the position in `text` up to which it goes on as `value` does. */
function endOfCommon(text: string, at: number, value: string, offset: number): number {
  let to = at;
  while (to < text.length && text[to] === value[offset + to - at]) to++;
  return to;
}

function pieces(values: readonly string[]): Finder {
  const blocks = new Map<string, [value: string, offset: number]>();
  for (const value of values.filter(({ length }) => length > 2 * BLOCK))
    for (let offset = 0; offset + BLOCK <= value.length; offset += BLOCK) {
      const block = value.slice(offset, offset + BLOCK);
      if (!blocks.has(block)) blocks.set(block, [value, offset]);
    }
  return (text, at) => {
    const found = blocks.get(text.slice(at, at + BLOCK));
    if (!found) return null;
    const [value, offset] = found;
    let from = at;
    while (from > 0 && text[from - 1] === value[offset + from - at - 1]) from--;
    const to = endOfCommon(text, at, value, offset);
    return to - from >= 2 * BLOCK ? [from, to, value] : null;
  };
}

function cutValues(values: readonly string[]): Finder {
  const groups = byStart(values, (value) => value);
  return (text, at) => {
    for (const value of groups.get(text.slice(at, at + SHORTEST)) ?? []) {
      const to = endOfCommon(text, at, value, 0);
      if (text[to] === '…' || (to >= EARLIEST_CUT && /^[”“]?$/.test(text[to] ?? ''))) return [at, to, value];
    }
    return null;
  };
}
