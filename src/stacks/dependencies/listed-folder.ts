import { splitAtPlace } from '../../images/node/dependencies/places.ts';
import type { PackageFolder } from './read-dependencies.ts';

/** Returns a `node_modules` whose files are all known, by their paths in it. A browser's folder picker lists them so. */
export function listedFolder(files: ReadonlyMap<string, Blob>): PackageFolder {
  let byPlace: Map<string, string[]> | undefined;
  const places = (): Map<string, string[]> => (byPlace ??= Map.groupBy(files.keys(), (path) => splitAtPlace(path)[0]));
  return {
    names: async () => [...places().keys()].map((place) => place.split('/')[0]!),
    file: async (path) => files.get(path) ?? null,
    filesOf: async (place) =>
      (places().get(place) ?? []).map((path) => ({
        path: path.slice(place.length + 1),
        open: async () => files.get(path)!,
      })),
  };
}
