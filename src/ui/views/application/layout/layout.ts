/**
 * Lays out the Application view: a pure function of the graph and the container's size. Networks are areas where those fit with
 * whole names, and marks on the boxes of a dependency graph otherwise. If neither fits, the one that overflows less scrolls.
 */
import { layOutAreas, showsWholeNames } from './area-layout.ts';
import { layOutGraph } from './graph-layout.ts';
import { overflowOf } from './overflow.ts';
import {
  between,
  type GraphGroup,
  type Layout,
  overlaps,
  type PlacedArrow,
  type PlacedGroup,
  type Size,
} from './types.ts';

/** Pass the same `groups` while only the size changes, so that their ranks are computed once. */
export function layOut(groups: readonly GraphGroup[], size: Size, mayUseAreas: boolean): Layout {
  const areas = mayUseAreas ? layOutAreas(groups, size) : null;
  if (!areas?.groups.every((placed, index) => showsWholeNames(groups[index]!, placed)))
    return layOutGraph(groups, size);
  if (overflowOf(areas, size) === 0 && areas.groups.every(isClear)) return areas;
  const graph = layOutGraph(groups, size);
  return overflowOf(areas, size) < overflowOf(graph, size) ? areas : graph;
}

/** Returns true if each network is one area and each arrow has its label. A single area is not worth arrows that cross. */
function isClear({ areas, arrows }: PlacedGroup): boolean {
  const isSplit = new Set(areas.map(({ network }) => network)).size < areas.length;
  return !isSplit && arrows.every(({ label }) => label) && (areas.length > 1 || !hasCrossing(arrows));
}

/** The segments must be horizontal or vertical. */
function hasCrossing(arrows: readonly PlacedArrow[]): boolean {
  const segments = arrows.flatMap(({ points }) => points.slice(1).map((to, index) => between(points[index]!, to)));
  return segments.some((a) => segments.some((b) => overlaps(a, b)));
}
