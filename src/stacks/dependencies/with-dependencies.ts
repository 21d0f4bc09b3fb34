/** Adds to a scenario the packages that its files can install. */
import { treeFor } from '../../images/node/dependencies/trees.ts';
import type { Dependencies } from '../../protocol/dependencies.ts';
import type { Start } from '../../protocol/start.ts';
import { storedOnce } from './stored-once.ts';
import { nodeProjectsIn } from './wanted-packages.ts';

/** Leaves out the trees of the projects that the import has not kept. */
export function withDependencies(start: Start, given: Dependencies | undefined): Start {
  if (!given) return start;
  const used = new Set(
    nodeProjectsIn(start.files ?? {}).map(({ candidates, ranges }) => {
      const unlisted = Object.fromEntries(candidates.map(({ name }) => [name, 'latest']));
      return (treeFor(given, ranges) ?? treeFor(given, { ...unlisted, ...ranges }))?.tree;
    }),
  );
  const dependencies = storedOnce(
    given.trees
      .filter((_, tree) => used.has(tree))
      .map(({ places, tooLarge }) => ({
        places: Object.entries(places).map(([place, index]) => [place, given.packages[index]!] as const),
        tooLarge,
      })),
  );
  return dependencies ? { ...start, provisions: { ...start.provisions, dependencies } } : start;
}
