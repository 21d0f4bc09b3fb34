/** Finds packages in the trees of `Dependencies`. */
import satisfies from 'semver/functions/satisfies.js';
import validRange from 'semver/ranges/valid.js';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import type { Dependencies, Package } from '../../../protocol/dependencies.ts';
import { placesFor } from './places.ts';

export interface Choice {
  /** An index of `trees`. */
  readonly tree: number;
  /** The wanted packages that it has, or has left out for their size. */
  readonly names: readonly string[];
}

export function packageAt({ packages, trees }: Dependencies, tree: number, place: string): Package | undefined {
  return packages[ownValue(trees[tree]?.places ?? {}, place) ?? -1];
}

/**
 * Returns the tree that has most of these packages in a fitting version, or null if none has any. A build does not say
 * which folder it has come from, and the same name and version mean the same package.
 */
export function treeFor(dependencies: Dependencies, wanted: Readonly<Record<string, string>>): Choice | null {
  const choices = dependencies.trees.map(({ tooLarge }, tree) => ({
    tree,
    names: Object.entries(wanted).flatMap(([name, range]) => {
      const found = packageAt(dependencies, tree, name);
      const fits = found ? validRange(range) === null || satisfies(found.version, range) : tooLarge.includes(name);
      return fits ? name : [];
    }),
  }));
  const [best] = choices.sort((a, b) => b.names.length - a.names.length);
  return best?.names.length ? best : null;
}

/** Returns the chosen packages and all that they need, by place. */
export function installedBy(dependencies: Dependencies, { tree, names }: Choice): Map<string, Package> {
  const installed = new Map<string, Package>();
  const add = (name: string, from: string): void => {
    const place = placesFor(name, from).find((one) => packageAt(dependencies, tree, one));
    if (place !== undefined) installed.set(place, packageAt(dependencies, tree, place)!);
  };
  for (const name of names) add(name, '');
  for (const [place, { needs }] of installed) for (const name of needs) add(name, place);
  return installed;
}
