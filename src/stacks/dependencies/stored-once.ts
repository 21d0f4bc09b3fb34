/** Puts trees of packages together. */
import type { Dependencies, Package } from '../../protocol/dependencies.ts';

/** Returns undefined if the trees are empty. */
export function storedOnce(
  given: readonly { places: readonly (readonly [string, Package])[]; tooLarge: readonly string[] }[],
): Dependencies | undefined {
  const packages: Package[] = [];
  const indexOf = (wanted: Package): number => {
    const index = packages.findIndex(({ archive, isOwn }) => archive === wanted.archive && isOwn === wanted.isOwn);
    return index < 0 ? packages.push(wanted) - 1 : index;
  };
  const trees = given
    .filter(({ places, tooLarge }) => places.length + tooLarge.length > 0)
    .map(({ places, tooLarge }) => ({
      places: Object.fromEntries(places.map(([place, one]) => [place, indexOf(one)])),
      tooLarge,
    }));
  return trees.length > 0 ? { packages, trees } : undefined;
}
