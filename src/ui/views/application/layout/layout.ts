/**
 * Lays out the Application view: a pure function of the graph and the container's size. Networks are areas where those fit with
 * whole names, and marks on the boxes of a dependency graph otherwise. If neither fits, the one that overflows less scrolls.
 */
import { cached } from '../../../../lib/cached.ts';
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

/**
 * Pass the same `groups` while only the size changes, so that their ranks are computed once.
 * `isLarge`: the groups have too many boxes for areas, and are listed one below the other.
 */
export function layOut(groups: readonly GraphGroup[], size: Size, isLarge: boolean): Layout {
  if (isLarge) return layOutGraph(groups, size, true);
  // Only a graph has a legend.
  if (groups.some(({ lineLegendWidth }) => lineLegendWidth)) return layOutGraph(groups, size);
  const areas = layOutAreas(groups, size);
  const every = (check: (group: GraphGroup, placed: PlacedGroup) => boolean): boolean =>
    areas.groups.every((placed, index) => check(groups[index]!, placed));
  if (areas.width > size.width || !every(showsWholeNames)) return layOutGraph(groups, size);
  if (overflowOf(areas, size) === 0 && every(isClear)) return areas;
  const graph = layOutGraph(groups, size);
  if (overflowOf(areas, size) >= overflowOf(graph, size)) return graph;
  // Arrows that can be followed are worth more than their ports, or than a single area.
  if (!every((_, placed) => placed.areas.length === 1 && isTangled(placed.arrows))) return areas;
  const bare = layOutGraph(groups.map(withoutInnerLabels), size);
  return overflowOf(bare, size) === 0 ? bare : areas;
}

const bareGroups = new WeakMap<GraphGroup, GraphGroup>();

/** Only the arrows from outside keep their labels. */
const withoutInnerLabels = (group: GraphGroup): GraphGroup =>
  cached(bareGroups, group, ({ boxes, arrows }) => ({
    ...group,
    arrows: arrows.map((arrow) =>
      boxes.some(({ id, role }) => id === arrow.from && role === 'caller') ? arrow : { ...arrow, labelWidth: 0 },
    ),
  }));

/**
 * Returns true if each network is one area and each arrow has its label. A single area says little, so it is not worth arrows
 * that cross or run backwards, or names in smaller type.
 */
function isClear(group: GraphGroup, { areas, arrows, boxes, density }: PlacedGroup): boolean {
  const isSplit = new Set(areas.map(({ network }) => network)).size < areas.length;
  if (isSplit || arrows.some(({ label }) => label === null)) return false;
  const wanted = new Map(group.boxes.map(({ id, markedWidths }) => [id, markedWidths?.[density] ?? 0]));
  return areas.length > 1 || (!isTangled(arrows) && boxes.every(({ id, rect }) => rect.width >= wanted.get(id)!));
}

/** The segments must be horizontal or vertical. */
function isTangled(arrows: readonly PlacedArrow[]): boolean {
  if (arrows.some(({ points }) => points.at(-1)!.x < points[0]!.x)) return true;
  const segments = arrows.flatMap(({ points }) => points.slice(1).map((to, index) => between(points[index]!, to)));
  return segments.some((a) => segments.some((b) => overlaps(a, b)));
}
