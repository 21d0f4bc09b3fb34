/** Encodes one struct as Go does. Source: Go `encoding/json: encode.go`. */
import type { GoStruct, HasJson } from '../../lib/go-template/go-value.ts';

/**
 * Merges the parts, of which the later win, and returns the fields in the struct's order. It applies `omitempty`, so a
 * pointer to zero stays. The values themselves are taken as they are.
 */
export function encode<Json>(type: GoStruct & HasJson<Json>, ...parts: (Partial<NoInfer<Json>> | undefined)[]): Json {
  const json: Record<string, unknown> = {};
  for (const { name, key = name, type: fieldType, omitEmpty } of type.fields) {
    let value: unknown;
    for (const part of parts as (Record<string, unknown> | undefined)[]) if (part && key in part) value = part[key];
    const isOmitted = omitEmpty && (fieldType.kind === 'pointer' ? value === null : isEmpty(value));
    if (value !== undefined && !isOmitted) json[key] = value;
  }
  return json as Json;
}

function isEmpty(value: unknown): boolean {
  return !value || (typeof value === 'object' && Object.keys(value).length === 0);
}
