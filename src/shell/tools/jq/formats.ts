/** `@csv`, `@sh` and the like: values as text for other languages. Source: jq(1), "Format strings and escaping". */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../../lib/base64.ts';
import { compactJson, textOf, wellFormed } from './json-writer.ts';
import { describe } from './paths.ts';
import { isArray, isObject, type Json, raise } from './values.ts';

/** A value in a format; throws `JqError` for formats that do not exist and values that do not fit. */
export function formatted(name: string, value: Json): string {
  const format = Object.hasOwn(formats, name) ? formats[name] : undefined;
  return format ? format(value) : raise(`${name} is not a valid format`);
}

const formats: Readonly<Record<string, (value: Json) => string>> = {
  text: textOf,
  json: compactJson,
  csv: (value) => row(value, 'csv', ',', (text) => `"${text.replaceAll('"', '""')}"`),
  tsv: (value) => row(value, 'tsv', '\t', escapeTabs),
  html: (value) => textOf(value).replace(/[<>&'"]/g, (char) => entities[char]!),
  uri: (value) => encodeURIComponent(wellFormed(textOf(value))),
  sh: (value) => (isArray(value) ? value.map(shellWord).join(' ') : shellWord(value)),
  base64: (value) => encodeBase64(utf8Bytes(textOf(value))),
  base64d: (value) => decoded(value),
};

const entities: Readonly<Record<string, string>> = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&apos;',
  '"': '&quot;',
};

function escapeTabs(text: string): string {
  const escapes: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' };
  return text.replace(/[\t\n\r\\]/g, (char) => escapes[char]!);
}

function row(value: Json, name: string, separator: string, quote: (text: string) => string): string {
  if (!isArray(value)) return raise(`${describe(value)} cannot be ${name}-formatted, only array`);
  const cell = (each: Json): string => {
    if (isArray(each) || isObject(each)) return raise(`${describe(each)} is not valid in a csv row`);
    if (each === null) return '';
    return typeof each === 'string' ? quote(each) : compactJson(each);
  };
  return value.map(cell).join(separator);
}

function shellWord(value: Json): string {
  if (isArray(value) || isObject(value)) return raise(`${describe(value)} can not be escaped for shell`);
  return typeof value === 'string' ? `'${value.replaceAll("'", "'\\''")}'` : compactJson(value);
}

function decoded(value: Json): string {
  const digits = textOf(value).replace(/=+$/, '');
  if (!/^[A-Za-z0-9+/]*$/.test(digits)) return raise(`${describe(value)} is not valid base64 data`);
  if (digits.length % 4 === 1) return raise(`${describe(value)} trailing base64 byte found`);
  return decodeBase64Text(digits);
}
