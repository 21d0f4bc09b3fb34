/** Splits a group into the parts that its arrows connect, and the boxes that lie on no path. */
import type { GraphArrow, GraphBox, GraphGroup } from './types.ts';

export interface Paths {
  readonly boxes: readonly GraphBox[];
  readonly arrows: readonly GraphArrow[];
}

export interface LoneBox {
  readonly box: GraphBox;
  /** The arrow from the clients, if it is drawn as a short stub before the box. */
  readonly stub: GraphArrow | undefined;
}

/**
 * `usesStubs`: a box that only the clients call counts as on no path. Stacks often publish a dozen ports, and arrows to all of
 * them would make one tall column.
 */
export function splitPaths(group: GraphGroup, usesStubs: boolean): { paths: Paths[]; lone: LoneBox[] } {
  const boxes = group.boxes.filter(({ markedWidths }) => markedWidths);
  const clients = boxes.find(({ role, isNarrow }) => role === 'caller' && isNarrow);
  const degree = (id: string): number => group.arrows.filter(({ from, to }) => from === id || to === id).length;
  const leaves = group.arrows.filter(({ from, to }) => from === clients?.id && degree(to) === 1);
  const stubs = usesStubs && leaves.length > 1 ? leaves : [];
  const arrows = group.arrows.filter((arrow) => !stubs.includes(arrow));

  const partOf = new Map(boxes.map(({ id }) => [id, new Set([id])]));
  for (const { from, to } of arrows) {
    const part = partOf.get(from)!;
    for (const id of partOf.get(to)!) partOf.set(id, part.add(id));
  }
  const paths = [...new Set(partOf.values())]
    .filter(({ size }) => size > 1)
    .sort((a, b) => b.size - a.size)
    .map((part) => ({
      boxes: boxes.filter(({ id }) => part.has(id)),
      arrows: arrows.filter(({ from }) => part.has(from)),
    }));
  const lone = boxes
    .filter(({ id }) => partOf.get(id)!.size === 1)
    .sort((a, b) => Number(b === clients) - Number(a === clients))
    .map((box) => ({ box, stub: stubs.find(({ to }) => to === box.id) }));
  return { paths, lone };
}
