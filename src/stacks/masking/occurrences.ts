/**
 * Finds where a text repeats any of many values, in one pass. The values never become a regular expression, whose size
 * is limited and whose error would print them all.
 */

/** A part of a text that spells a value. */
export interface Span<Value> {
  from: number;
  to: number;
  value: Value;
}

/** Shorter spellings occur all over ordinary text. */
const SHORTEST = 3;
/** Any piece of a value that is twice this long is recognised. */
const BLOCK = 12;
/** The engine and the client cut a line without an ellipsis, but never before this many characters. */
const EARLIEST_CUT = 200;

type Match = [from: number, to: number, spelling: string];
type Finder = (text: string, at: number) => Match | null;

/** Unlike `toLowerCase`, it keeps the length. */
const lowerCase = (text: string): string => text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());

/** A word or a short value inside a longer name is a coincidence, unless it follows `mysql -p` or an escape sequence. */
function standsAlone(text: string, from: number, to: number): boolean {
  const value = text.slice(from, to);
  if (value.length >= 8 && !/^([a-z]{1,10}|\d+)$/i.test(value)) return true;
  const before = text.slice(Math.max(0, from - 4), from);
  const isStart = !/(\w[.-]?|\/)$/.test(before) || /(\s-p|^-p|\\n|\[\d*[A-Za-z]|\w\/)$/.test(before);
  return isStart && !/^[.-]?\w/.test(text.slice(to, to + 2));
}

/** The ways in which JSON, YAML, `.env`, a shell, a terminal and a URL spell a value. */
export function spellingsOf(value: string): string[] {
  const json = JSON.stringify(value).slice(1, -1);
  const quoted = [value, json, ...["'\\''", "''", "\\'"].map((quote) => value.replaceAll("'", quote))];
  const dollars = quoted.flatMap((text) => ['$', '$$', '\\$'].map((dollar) => text.split('$').join(dollar)));
  const url = encodeURIComponent(value.replace(/\p{Cs}/gu, '\ufffd'));
  return [...new Set([...dollars, value.replaceAll('\n', '\r\n'), url, url.replaceAll('%20', '+')])];
}

export type FindOccurrences<Value> = (text: string) => Span<Value>[];

/** For files and requests, which hold a value whole. `values` has the value of each spelling. */
export function wholeOccurrences<Value>(values: ReadonlyMap<string, Value>): FindOccurrences<Value> {
  const whole = wholeValues(values);
  return (text) => spansOf(text, values, whole);
}

/** For what programs print: there a value may be in another case, wrapped, or cut off. */
export function printedOccurrences<Value>(given: ReadonlyMap<string, Value>): FindOccurrences<Value> {
  const values = new Map([...given].map(([spelling, value]) => [lowerCase(spelling), value]));
  const [whole, piece, cut] = [wholeValues(values), pieces([...values.keys()]), cutValues([...values.keys()])];
  const find: Finder = (text, at) => whole(text, at) ?? piece(text, at) ?? cut(text, at);
  return (text) => spansOf(lowerCase(text), values, find);
}

function spansOf<Value>(text: string, values: ReadonlyMap<string, Value>, find: Finder): Span<Value>[] {
  const spans: Span<Value>[] = [];
  if (values.size === 0) return spans;
  for (let at = 0; at < text.length; at++) {
    const match = find(text, at);
    if (!match) continue;
    spans.push({ from: match[0], to: match[1], value: values.get(match[2])! });
    at = Math.max(at, match[1] - 1);
  }
  return spans;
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

/** A number for the characters at a position. It rules out most positions without the cost of cutting the text. */
const startCode = (text: string, at: number): number =>
  ((text.charCodeAt(at) << 16) ^ (text.charCodeAt(at + 1) << 8) ^ text.charCodeAt(at + 2)) & 0xffffff;

function wholeValues(values: ReadonlyMap<string, unknown>): Finder {
  const lengths = byStart(values.keys(), ({ length }) => length);
  const starts = new Set([...lengths.keys()].map((start) => startCode(start, 0)));
  return (text, at) => {
    if (!starts.has(startCode(text, at))) return null;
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
