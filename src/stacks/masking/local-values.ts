/** A variable that is filled into a host name, an address or a path stays private, so names lose it too. */
import { type Edit, withEdits } from './place.ts';
import type { Placed } from './places-inside.ts';

/** The start of a path stays, so that it is still one. */
export const rootOf = (value: string): string => /^[.~]*\//.exec(value)?.[0] ?? '';

const isAlphanumeric = (character = ''): boolean => /[\p{L}\p{N}]/u.test(character);

/** Returns where a name has the value as a part of its own. */
function spansOf(name: string, value: string): Omit<Edit, 'text'>[] {
  const part = value.slice(rootOf(value).length).replace(/\/$/, '');
  const spans = [];
  for (let from = part ? name.indexOf(part) : -1; from >= 0; from = name.indexOf(part, from + 1))
    if (!isAlphanumeric(name[from - 1]) && !isAlphanumeric(name[from + part.length]))
      spans.push({ from, to: from + part.length });
  return spans;
}

export const holds = (name: string, value: string): boolean => spansOf(name, value).length > 0;

export const withoutLocals = (name: string, values: readonly string[], standIn: (value: string) => string): string =>
  withEdits(
    name,
    values.flatMap((value) => spansOf(name, value).map((span) => ({ ...span, text: standIn(value) }))),
  );

/** Lists such values, except those that leave anyway in an object's name, an image, a project's path or the `written` names. */
export function localValuesIn(places: readonly Placed[], written: Iterable<string>): string[] {
  const values = places.flatMap(([text, { kind, isLocal, pieces }]) =>
    kind === 'value' && isLocal && !pieces ? text.trim() : [],
  );
  if (values.length === 0) return [];
  const names = places.flatMap(([text, { kind, key = '', isLocal, isFilledIn }]) => {
    if (kind === 'file') return key.startsWith('/') && !key.startsWith('/home/docker/') ? [] : key;
    return !isLocal && (kind === 'own-name' || kind === 'image' || isFilledIn) ? text : [];
  });
  const all = [...names, ...written];
  return [...new Set(values)].filter((value) => !all.some((name) => holds(name, value)));
}
