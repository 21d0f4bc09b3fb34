/** A source file cannot run without those that it imports. Knowing that spares a replay for each module of an application. */
import { certainImportsOf, filesMeantBy } from '../../images/node/imports.ts';
import { cached } from '../../lib/cached.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import { mapPlaces } from '../../stacks/masking/json-places.ts';

const SOURCE = /\.[cm]?[jt]s$/;

/**
 * Returns a function that adds to some values the sources that they import, directly or not. Each of `parts` has a folder
 * of its own, as a build has.
 */
export function importedSources(parts: readonly unknown[]): (values: Iterable<string>) => Set<string> {
  const imported = new Map<string, string[]>();
  for (const part of parts) {
    const files = new Map<string, string>();
    mapPlaces(part, (text, { kind, key = '' }) => {
      if (kind === 'file') files.set(resolvePath('/', key), text.trim());
      return text;
    });
    for (const [path, text] of files)
      for (const specifier of SOURCE.test(path) ? certainImportsOf(text) : []) {
        const meant = specifier.startsWith('.') ? filesMeantBy(resolvePath(parentOf(path), specifier)) : [];
        const file = meant.find((one) => files.has(one));
        if (file && SOURCE.test(file)) cached(imported, text, () => []).push(files.get(file)!);
      }
  }
  return (values) => {
    const all = new Set(values);
    for (const value of all) for (const text of imported.get(value) ?? []) all.add(text);
    return all;
  };
}
