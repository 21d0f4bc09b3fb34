/**
 * Lays out the Application view: a pure function of the graph and the container's size. Networks are areas where those fit with
 * whole names, and marks on the boxes of a dependency graph otherwise. If neither fits, the one that overflows less scrolls.
 */
import { layOutAreas, showsWholeNames } from './area-layout.ts';
import { layOutGraph } from './graph-layout.ts';
import { overflowOf } from './overflow.ts';
import type { GraphGroup, Layout, PlacedGroup, Size } from './types.ts';

/** Pass the same `groups` while only the size changes, so that their ranks are computed once. */
export function layOut(groups: readonly GraphGroup[], size: Size, mayUseAreas: boolean): Layout {
  const areas = mayUseAreas ? layOutAreas(groups, size) : null;
  if (!areas?.groups.every((placed, index) => showsWholeNames(groups[index]!, placed)))
    return layOutGraph(groups, size);
  if (overflowOf(areas, size) === 0 && areas.groups.every(isClear)) return areas;
  const graph = layOutGraph(groups, size);
  return overflowOf(areas, size) < overflowOf(graph, size) ? areas : graph;
}

/** Returns true if each network is one area, and each arrow has its label. */
function isClear({ areas, arrows }: PlacedGroup): boolean {
  return new Set(areas.map(({ network }) => network)).size === areas.length && arrows.every(({ label }) => label);
}
