/** Finds what a stack file refers to outside itself: paths on the user's disk, and variables. */
import { parseMountSpec } from './mount-spec.ts';
import { readYaml } from './read-yaml.ts';
import { type Lookup, substitute } from './substitute.ts';
import { isMapping, type Mapping, type Value } from './value.ts';

export interface NamedPath {
  is: 'env_file' | 'secret' | 'config' | 'bind';
  /** As the file spells it, with its variables filled in. */
  path: string;
}

/** An invalid file names nothing. The import reports it in Docker's words. */
export function namedPaths(text: string, lookup: Lookup): NamedPath[] {
  const stack = outlineOf(text);
  const filled = (value: Value | undefined): string[] => {
    const result = typeof value === 'string' ? substitute(value, lookup) : null;
    return result?.ok ? [result.value] : [];
  };
  const bindSource = (volume: Value | undefined): string[] => {
    if (isMapping(volume)) return volume.get('type') === 'bind' ? filled(volume.get('source')) : [];
    const mount = parseMountSpec(filled(volume)[0] ?? '');
    return mount.ok && mount.value.get('type') === 'bind' ? [String(mount.value.get('source'))] : [];
  };
  const envFile = (entry: Value | undefined): string[] => filled(isMapping(entry) ? entry.get('path') : entry);
  const named = (is: NamedPath['is'], paths: string[]): NamedPath[] => paths.map((path) => ({ is, path }));
  return [
    ...named('env_file', valuesOf(stack, 'services', 'env_file').flatMap(envFile)),
    ...named('config', valuesOf(stack, 'configs', 'file').flatMap(filled)),
    ...named('secret', valuesOf(stack, 'secrets', 'file').flatMap(filled)),
    ...named('bind', valuesOf(stack, 'services', 'volumes').flatMap(bindSource)),
  ];
}

/** A name occurs once for each of its uses. */
export const substitutedVariables = (text: string): string[] =>
  [...text.matchAll(/\$(?:\$|\{?([A-Za-z_]\w*))/g)].flatMap(([, name]) => name ?? []);

/** The variables that are substituted, and those that `environment` passes on by name alone. */
export function namedVariables(text: string): string[] {
  const passed = valuesOf(outlineOf(text), 'services', 'environment').flatMap((entry) => {
    if (isMapping(entry)) return [...entry.keys()].filter((name) => entry.get(name) === null);
    return typeof entry === 'string' ? [entry] : [];
  });
  return [...substitutedVariables(text), ...passed.filter((name) => /^\w+$/.test(name))];
}

let latest: { text: string; outline: Mapping } | undefined;

/** Empty for an invalid file. Several readers ask in a row and a large file takes a second, so they share the result. */
export function outlineOf(text: string): ReadonlyMap<string, Value> {
  if (latest?.text !== text) {
    const yaml = readYaml(text);
    latest = { text, outline: yaml.ok && isMapping(yaml.value) ? yaml.value : new Map() };
  }
  return latest.outline;
}

/** The values of `SECTION.*.KEY`, with lists flattened. */
function valuesOf(stack: ReadonlyMap<string, Value>, section: string, key: string): (Value | undefined)[] {
  const entries = stack.get(section);
  return isMapping(entries) ? [...entries.values()].filter(isMapping).flatMap((entry) => entry.get(key)) : [];
}
