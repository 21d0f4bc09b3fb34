/**
 * Turns the stack loader's error about an unknown key into a hint for the user, by looking the key up in the schema.
 * The hint is a `Misfit`: `word` is what the user wrote, and `form` is what would be valid. For example, `replicas`
 * directly under a service gives the form `services.NAME.deploy.replicas`.
 */

import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { Misfit } from '../../protocol/command-report.ts';
import { newestVersion, rulesFor } from './schema.ts';
import type { Rule } from './validate.ts';
import { type Mapping, valueAt } from './value.ts';

/** Returns null if the loader's error is not about an unknown key or version. */
export function keyMisfit(
  message: string,
  configs: readonly Mapping[],
  root = rulesFor(newestVersion)!,
): Misfit | null {
  const version = /^unsupported Compose file version: (\S+)/.exec(message)?.[1];
  if (version) return { is: 'value', word: version, form: NEWEST };
  const [, field, word] = /^(\S+) Additional property (\S+) is not allowed/.exec(message) ?? [];
  if (!field || !word) return null;
  const path = field === '(root)' ? [] : field.split('.');
  const keys = keysAt(root, path);
  // The newest schema allows the key here, so the file's version is too old.
  if (keys.includes(word)) return { is: 'newer-key', word, form: NEWEST };
  // A section that is indented too far is read as a service, and a service as a key of its neighbour.
  const [, owner = ''] = path;
  if (path.length === 2 && Object.hasOwn(root.properties ?? {}, owner))
    return { is: 'misplaced-key', word, form: `${owner}.${word}` };
  const isService = configs.some((config) => valueAt(config, ...path, word, 'image') !== undefined);
  if (isService) return { is: 'misplaced-key', word, form: `services.${word}` };
  const [similarKey] = suggestSpellings(word, keys);
  if (similarKey) return { is: 'key', word, form: similarKey, isSimilar: true };
  // Suggests another place only if a single one is nearest. Otherwise lists the keys allowed here, if they are few.
  const [place, another] = nearest(placesOf(word, root, []), path);
  if (place && !another) return { is: 'misplaced-key', word, form: [...place, word].join('.') };
  return { is: 'key', word, form: keys.length <= MAX_CHOICES ? keys.join('|') : '' };
}

const NEWEST = `version: "${newestVersion}"`;
const MAX_CHOICES = 10;
/** Stands in a path for a name that the user chooses, such as a service's. */
const ANY_NAME = 'NAME';

/** Returns the rules that may apply to the value at a path. */
export const rulesAt = (root: Rule, path: readonly string[]): Rule[] =>
  path.reduce((outer, key) => outer.flatMap((rule) => rulesUnder(rule, key)), [root]);

export const keysAt = (root: Rule, path: readonly string[]): string[] =>
  rulesAt(root, path).flatMap(({ properties = {} }) => Object.keys(properties));

function rulesUnder({ properties = {}, patterns = [], items }: Rule, key: string): Rule[] {
  const rule = Object.hasOwn(properties, key)
    ? properties[key]
    : (items ?? patterns.find(({ pattern }) => pattern.test(key))?.rule);
  return rule ? [rule, ...(rule.oneOf ?? [])] : [];
}

/** Returns the paths of the mappings that may have this key. */
function placesOf(key: string, rule: Rule, path: readonly string[]): (readonly string[])[] {
  const names = Object.keys(rule.properties ?? {});
  const inner = (rule.items ? [] : [...names, ANY_NAME]).flatMap((name) =>
    rulesUnder(rule, name).flatMap((one) => placesOf(key, one, [...path, name])),
  );
  return names.includes(key) ? [path, ...inner] : inner;
}

/** Keeps the places in the same section that are the fewest levels away. */
function nearest(places: readonly (readonly string[])[], path: readonly string[]): (readonly string[])[] {
  const distance = (place: readonly string[]): number => {
    const fork = place.findIndex((key, at) => at >= path.length || (key !== ANY_NAME && key !== path[at]));
    return place.length + path.length - 2 * (fork < 0 ? place.length : fork);
  };
  const inSameSection = places.filter((place) => place.length === 0 || place[0] === (path[0] ?? 'services'));
  const least = Math.min(...inSameSection.map(distance));
  return inSameSection.filter((place) => distance(place) === least);
}
