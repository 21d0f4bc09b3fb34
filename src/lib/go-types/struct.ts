/**
 * A short notation for Go's structs: `struct('swarm.Version', { Index: goUint64 })`.
 * Fields stand in Go's order; `omit` is `omitempty`, `embed` an embedded struct, `keyed` another key in JSON.
 */

import { decodeBase64, decodeBase64Text } from '../base64.ts';
import { formatDuration } from '../go-template/go-duration.ts';
import {
  type GoField,
  type GoStruct,
  type GoType,
  goString,
  mapOf,
  pointerTo,
  sliceOf,
} from '../go-template/go-value.ts';

/** A type, optionally with its struct tag. */
type FieldNotation = GoType | { tagged: Omit<GoField, 'name'> };

/** A struct with these fields. */
export function struct(name: string, fields: Readonly<Record<string, FieldNotation>>): GoStruct {
  return {
    kind: 'struct',
    name,
    fields: Object.entries(fields).map(([field, notation]) =>
      'tagged' in notation ? { name: field, ...notation.tagged } : { name: field, type: notation },
    ),
  };
}

/** `json:",omitempty"`. */
export function omit(type: GoType): FieldNotation {
  return { tagged: { type, omitEmpty: true } };
}

/** An embedded struct. */
export function embed(type: GoType): FieldNotation {
  return { tagged: { type, embedded: true } };
}

/** `json:"key"`, optionally with `omitempty`. */
export function keyed(key: string, type: GoType, omitEmpty = false): FieldNotation {
  return { tagged: { type, key, omitEmpty } };
}

/** `time.Duration`: printed as `5s`, nanoseconds in JSON. */
export const goDuration: GoType = {
  kind: 'int',
  name: 'time.Duration',
  print: (value) => formatDuration(Number(value)),
};

/** `[]byte`: base64 in JSON, printed as a list of numbers. */
export const goBytes: GoType = {
  kind: 'string',
  name: '[]uint8',
  print: (value) => `[${decodeBase64(String(value)).join(' ')}]`,
  text: (value) => decodeBase64Text(String(value)),
};

/** A named string type, such as `swarm.NodeRole`. */
export function stringType(name: string): GoType {
  return { kind: 'string', name };
}

export const stringMap: GoType = mapOf(goString);
export const strings: GoType = sliceOf(goString);

/** A field that may be absent. */
export function optional(type: GoType): FieldNotation {
  return omit(pointerTo(type));
}
