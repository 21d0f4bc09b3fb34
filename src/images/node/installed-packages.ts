/**
 * Shows a program the packages that its container has installed from the project's `node_modules`.
 * Simplified: they stay in the scenario, and are in no image. So only Node.js sees their files, and cannot change them.
 */
import { cached } from '../../lib/cached.ts';
import { decodeUtf8 } from '../../lib/decode-text.ts';
import type { Dependencies, Package } from '../../protocol/dependencies.ts';
import { type Unpacked, unpack } from './dependencies/archive.ts';
import { NESTED, splitAtPlace } from './dependencies/places.ts';
import { installedBy } from './dependencies/trees.ts';
import { choiceIn, type Place } from './packages.ts';

const installations = new WeakMap<Dependencies, Map<string, ReadonlyMap<string, Package>>>();
const archives = new WeakMap<Package, Unpacked>();

/** A folder has `names`. A file that is not text has neither those nor `text`. */
export type Entry = { size: number; names?: readonly string[]; text?: () => string };

/** One view lasts for one event. */
export class InstalledPackages {
  readonly #place: Place;
  readonly #byFolder = new Map<string, ReadonlyMap<string, Package>>();

  constructor(place: Place) {
    this.#place = place;
  }

  /** Returns the packages in the `node_modules` of a folder, by place. */
  #in(folder: string): ReadonlyMap<string, Package> {
    const { dependencies } = this.#place;
    if (!dependencies) return new Map();
    return cached(this.#byFolder, folder, () => {
      const choice = choiceIn(this.#place, folder);
      const known = cached(installations, dependencies, () => new Map());
      return choice ? cached(known, JSON.stringify(choice), () => installedBy(dependencies, choice)) : new Map();
    });
  }

  /** Returns the package that the code in a folder finds, with its path. */
  find(name: string, folder: string): (Package & { path: string }) | undefined {
    for (const above of foldersFrom(folder)) {
      const path = above + NESTED + name;
      const top = path.indexOf(NESTED);
      const found = this.#in(path.slice(0, top)).get(path.slice(top + NESTED.length));
      if (found) return { ...found, path };
    }
    return undefined;
  }

  /** Says whether a path is within one of the packages. */
  holds(path: string): boolean {
    const top = path.indexOf(NESTED);
    return top >= 0 && this.#in(path.slice(0, top)).has(splitAtPlace(path.slice(top + NESTED.length))[0]);
  }

  isTooLarge(name: string, folder: string): boolean {
    const trees = this.#place.dependencies?.trees;
    return foldersFrom(folder).some((above) =>
      trees?.[choiceIn(this.#place, above)?.tree ?? -1]?.tooLarge.includes(name),
    );
  }

  /** Returns null if the path's package has no such entry, and undefined if it is in none of these packages. */
  entryAt(path: string): Entry | null | undefined {
    const top = path.indexOf(NESTED);
    if (top < 0 || !this.#place.dependencies) return undefined;
    const packages = this.#in(path.slice(0, top));
    const [place, rest] = splitAtPlace(path.slice(top + NESTED.length));
    const found = packages.get(place);
    if (!found) return place.includes(NESTED) && packages.has(place.split(NESTED)[0]!) ? null : undefined;
    const { files, folders } = cached(archives, found, unpack);
    const [bytes, names] = [files.get(rest), folders.get(rest)];
    if (names) return { size: 0, names: [...names].sort() };
    if (bytes === undefined) return null;
    return bytes ? { size: bytes.length, text: () => decodeUtf8(bytes) } : { size: 0 };
  }
}

/** Takes an absolute path. The root comes last, as the empty path. */
function foldersFrom(folder: string): string[] {
  const names = folder.replace(/\/$/, '').split('/');
  return names.map((_, up) => names.slice(0, names.length - up).join('/'));
}
