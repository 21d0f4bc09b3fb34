/**
 * Encodes typed Go values (`GoValue`) as Go's JSON encoder does: fields in the order of the struct, empty `omitempty`
 * fields left out, and the keys of maps sorted.
 * Source: Go `encoding/json: encode.go`.
 */
import {
  elementsOf,
  entriesOf,
  fieldValue,
  type GoType,
  type GoValue,
  isNil,
  isTrue,
  type MaybeValue,
} from './go-value.ts';

/** `json.Marshal` without escaping of `<`, `>` and `&`. */
export function toJson(value: MaybeValue): string {
  if (!value) return 'null';
  const { type } = value;
  switch (type.kind) {
    case 'string':
      // Absent bytes are a nil slice.
      if (type.name === '[]uint8' && (value.value ?? '') === '') return 'null';
      return type.name === 'json.Number' ? String(value.value) : jsonString(String(value.value));
    case 'bool':
    case 'int':
    case 'uint':
    case 'float':
      return String(value.value);
    case 'slice':
      return isNil(value) ? 'null' : `[${elementsOf(value).map(toJson).join(',')}]`;
    case 'map':
      return isNil(value) ? 'null' : object(entriesOf(value));
    case 'pointer':
      return isNil(value) ? 'null' : toJson({ type: type.to, value: value.value });
    case 'interface':
      return plainJson(value.value);
    case 'struct':
      return type.json ? type.json(value.value) : object(structEntries(value));
  }
}

/** Returns JSON as Go's client would re-encode it after decoding, with absent fields set to their zero values. */
export function decodeJson<T>(type: GoType, json: unknown): T {
  return toPlain({ type, value: json }) as T;
}

/** Returns the result of `toJson` as a value, which avoids serializing and reparsing long lists. */
function toPlain(value: GoValue): unknown {
  const { type } = value;
  switch (type.kind) {
    case 'slice':
      return isNil(value) ? null : elementsOf(value).map(toPlain);
    case 'map':
      return isNil(value) ? null : plainObject(entriesOf(value));
    case 'pointer':
      return isNil(value) ? null : toPlain({ type: type.to, value: value.value });
    case 'struct':
      return type.json ? JSON.parse(type.json(value.value)) : plainObject(structEntries(value));
    case 'bool':
    case 'int':
    case 'uint':
    case 'float':
      return value.value;
    case 'string':
      // Byte slices and `json.Number` have their own encodings.
      return type.name === '[]uint8' || type.name === 'json.Number' ? JSON.parse(toJson(value)) : String(value.value);
    case 'interface':
      return JSON.parse(toJson(value));
  }
}

/** Keys such as `__proto__` are keys like any other. */
function plainObject(entries: readonly { key: string; value: GoValue }[]): unknown {
  return Object.fromEntries(entries.map(({ key, value }) => [key, toPlain(value)]));
}

/** Encodes a JSON string. With `escaped`, it also escapes `<`, `>` and `&`, as Go does by default. */
export function jsonString(text: string, escaped = false): string {
  const json = JSON.stringify(text).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');
  return escaped ? escapeHtml(json) : json;
}

/** JSON with `<`, `>` and `&` as `\\u003c` and so on. */
export function escapeHtml(json: string): string {
  return json.replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
}

/** Encodes untyped JSON, with sorted keys. */
function plainJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(plainJson).join(',')}]`;
  if (typeof value === 'string') return jsonString(value);
  if (value === null || typeof value !== 'object') return JSON.stringify(value ?? null);
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${jsonString(key)}:${plainJson((value as Record<string, unknown>)[key])}`).join(',')}}`;
}

function object(entries: readonly { key: string; value: GoValue }[]): string {
  return `{${entries.map((entry) => `${jsonString(entry.key)}:${toJson(entry.value)}`).join(',')}}`;
}

function structEntries(value: GoValue): { key: string; value: GoValue }[] {
  if (value.type.kind !== 'struct') return [];
  return value.type.fields.flatMap((field) => {
    const inner = fieldValue(value, field);
    if (field.embedded) return structEntries(inner);
    // `omitempty` omits the values that a template takes as false.
    return field.omitEmpty && !isTrue(inner) ? [] : [{ key: field.key ?? field.name, value: inner }];
  });
}
