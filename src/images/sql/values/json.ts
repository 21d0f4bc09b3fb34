/** Writes JSON as the servers do. */
import { NotSimulated } from '../errors.ts';

const MAX_DEPTH = 100;

/** Begins a string that stands for a number whose digits JavaScript would not keep. */
const DIGITS = '\0';

/** Reads valid JSON. `spell` returns how the server writes a number. */
export function parseJson(text: string, spell = (digits: string): string => digits): unknown {
  return JSON.parse(
    text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi, (token) => {
      if (token.startsWith('"\\u0000')) throw new NotSimulated('a null character in JSON');
      return token[0] === '"' || String(Number(token)) === token ? token : JSON.stringify(DIGITS + spell(token));
    }),
  );
}

/** Returns a string of `parseJson` as text. */
export const stringIn = (value: string): string => (value[0] === DIGITS ? value.slice(1) : value);

export const compactJson = (value: unknown): string => JSON.stringify(value).replace(/(?<!\\)"\\u0000([^"]*)"/g, '$1');

/** `jsonb` and MySQL's `JSON` order an object's keys by length. */
export function normalJson(value: unknown, depth = 0): string {
  if (typeof value !== 'object' || value === null) return compactJson(value);
  if (depth > MAX_DEPTH) throw new NotSimulated('JSON that is nested this deeply');
  if (Array.isArray(value)) return `[${value.map((item) => normalJson(item, depth + 1)).join(', ')}]`;
  const entries = Object.entries(value).sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}: ${normalJson(item, depth + 1)}`).join(', ')}}`;
}

/** Returns an object's field or an array's element. A negative index counts from the end. */
export function partOf(value: unknown, key: string | number): unknown {
  if (Array.isArray(value)) return typeof key === 'number' ? value.at(key) : undefined;
  const isField = typeof value === 'object' && value !== null && typeof key === 'string' && Object.hasOwn(value, key);
  return isField ? (value as Record<string, unknown>)[key] : undefined;
}
