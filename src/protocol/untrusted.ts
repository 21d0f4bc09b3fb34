/**
 * Reading what a daemon says without trusting it: every value is looked at before it is used, text is cut at a length that a page can carry, lists
 * at a number. What is missing or of another type becomes the fallback; nothing here throws.
 */

/** An object from outside. Its keys are only read by name. */
export type Fields = Readonly<Record<string, unknown>>;

/** Longer texts (names, messages, labels) end here. */
export const MAX_TEXT = 400;
/** Longer lists end here: labels of a node, ports of a service. */
export const MAX_LIST = 200;

const nothing: Fields = Object.freeze({});

/** The value as an object; anything else is one without fields. */
export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : nothing;
}

/** A field of an object that is an object itself. */
export const inner = (fields: Fields, key: string): Fields => fieldsOf(own(fields, key));

/** A field as text; control characters, which could move a reader's cursor, are gone. */
export function text(fields: Fields, key: string, fallback = ''): string {
  const value = own(fields, key);
  return typeof value === 'string' ? cleanText(value) : fallback;
}

/** One of these words, or the first. */
export function word<Word extends string>(fields: Fields, key: string, words: readonly [Word, ...Word[]]): Word {
  const value = own(fields, key);
  return words.find((one) => one === value) ?? words[0];
}

/** A field as a finite number. */
export function number(fields: Fields, key: string, fallback = 0): number {
  const value = own(fields, key);
  return typeof value === 'number' && Number.isFinite(value) ? value : fallback;
}

export function flag(fields: Fields, key: string): boolean {
  return own(fields, key) === true;
}

/** A field as a list of objects. */
export function list(fields: Fields, key: string): Fields[] {
  const value = own(fields, key);
  return Array.isArray(value) ? value.slice(0, MAX_LIST).map(fieldsOf) : [];
}

/** A field as a list of texts; other items are skipped. */
export function texts(fields: Fields, key: string): string[] {
  const value = own(fields, key);
  const items: unknown[] = Array.isArray(value) ? value.slice(0, MAX_LIST) : [];
  return items.filter((item) => typeof item === 'string').map(cleanText);
}

/** A field as labels: text by text. */
export function labels(fields: Fields, key: string): Record<string, string> {
  const entries = Object.entries(inner(fields, key))
    .filter((entry): entry is [string, string] => typeof entry[1] === 'string')
    .slice(0, MAX_LIST)
    .map(([name, value]) => [cleanText(name), cleanText(value)]);
  return Object.fromEntries(entries) as Record<string, string>;
}

/** An RFC 3339 time in milliseconds since the Unix epoch; null: none, or Go's zero time. */
export function time(fields: Fields, key: string): number | null {
  const value = own(fields, key);
  const ms = typeof value === 'string' && value.length < 64 ? Date.parse(value) : Number.NaN;
  return Number.isNaN(ms) || ms < 0 ? null : ms;
}

/** An id as Docker gives them; null: it is none, and what has it is left out. */
export function idOf(fields: Fields, key = 'ID'): string | null {
  const value = own(fields, key);
  return typeof value === 'string' && /^[a-z0-9]{1,64}$/i.test(value) ? value : null;
}

export function cleanText(value: string): string {
  const clean = value.slice(0, MAX_TEXT + 1).replace(/[\u0000-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g, ' ');
  return clean.length > MAX_TEXT ? `${clean.slice(0, MAX_TEXT)}…` : clean;
}

function own(fields: Fields, key: string): unknown {
  return Object.hasOwn(fields, key) ? fields[key] : undefined;
}
