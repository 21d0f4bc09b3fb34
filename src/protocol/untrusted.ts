/**
 * Lenient readers for JSON from a real daemon or from a user. A value that is missing or has the wrong type becomes a fallback, and
 * long texts and lists are truncated. Nothing here throws. This file imports valibot, so the first picture must not import it.
 */
import * as v from 'valibot';
import { type Fields, fieldsOf } from './fields-of.ts';
import { isRecord } from './is-record.ts';

/** Longer texts (names, messages, labels) are truncated. */
export const MAX_TEXT = 400;
/** Longer lists (a node's labels, a service's ports) are truncated. */
export const MAX_LIST = 200;

/** Valibot's own object schemas also accept arrays. */
export const jsonObject = v.custom<Fields>(isRecord);

const anyText = v.string();
const finite = v.pipe(v.number(), v.finite());
const timeText = v.pipe(anyText, v.maxLength(63));
const objectId = v.pipe(anyText, v.regex(/^[a-z0-9]{1,64}$/i));
const label = v.tuple([anyText, anyText]);

/** Reads a nested object. */
export const inner = (fields: Fields, key: string): Fields => fieldsOf(own(fields, key));

/** Reads a text, cleaned by `cleanText`. */
export function text(fields: Fields, key: string, fallback = ''): string {
  const value = read(anyText, fields, key);
  return value === null ? fallback : cleanText(value);
}

/** Reads one of `words`. The first is the fallback. */
export function word<Word extends string>(fields: Fields, key: string, words: readonly [Word, ...Word[]]): Word {
  return read<Word>(v.picklist(words), fields, key) ?? words[0];
}

/** Reads a finite number. */
export function number(fields: Fields, key: string, fallback = 0): number {
  return read(finite, fields, key) ?? fallback;
}

export function flag(fields: Fields, key: string): boolean {
  return own(fields, key) === true;
}

/** Reads a list of objects. */
export function list(fields: Fields, key: string): Fields[] {
  return items(fields, key).map(fieldsOf);
}

/** Reads a list of texts, and skips other items. */
export function texts(fields: Fields, key: string): string[] {
  return items(fields, key)
    .filter((item) => v.is(anyText, item))
    .map(cleanText);
}

/** Reads labels, and skips those whose value is not a text. */
export function labels(fields: Fields, key: string): Record<string, string> {
  const entries = Object.entries(inner(fields, key))
    .filter((entry) => v.is(label, entry))
    .slice(0, MAX_LIST)
    .map(([name, value]) => [cleanText(name), cleanText(value)]);
  return Object.fromEntries(entries) as Record<string, string>;
}

/** Reads an RFC 3339 time as Unix milliseconds. Returns null if it is invalid or Go's zero time. */
export function time(fields: Fields, key: string): number | null {
  const ms = Date.parse(read(timeText, fields, key) ?? '');
  return Number.isNaN(ms) || ms < 0 ? null : ms;
}

/** Reads a Docker object id. Returns null if it is invalid; callers skip that object. */
export function idOf(fields: Fields, key = 'ID'): string | null {
  return read(objectId, fields, key);
}

/** Truncates a text and blanks control characters, which could move a terminal's cursor. */
function cleanText(value: string): string {
  const clean = value.slice(0, MAX_TEXT + 1).replace(/[\u0000-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g, ' ');
  return clean.length > MAX_TEXT ? `${clean.slice(0, MAX_TEXT)}…` : clean;
}

function own(fields: Fields, key: string): unknown {
  return Object.hasOwn(fields, key) ? fields[key] : undefined;
}

function read<Value>(schema: v.GenericSchema<Value>, fields: Fields, key: string): Value | null {
  const value = own(fields, key);
  return v.is(schema, value) ? value : null;
}

/** Truncates before validating, so that a huge list costs no time. */
function items(fields: Fields, key: string): unknown[] {
  const value = own(fields, key);
  return Array.isArray(value) ? value.slice(0, MAX_LIST) : [];
}
