/** Chooses the size of the tiles (task boxes) in each node's card, and keeps the sizes consistent between cards. */
import type { Tile } from '../tile.ts';
import { countedTiles, type Heading, namedRows, squareTiles } from './crowded-tiles.ts';
import { namedColumn, namedLayouts, type PlacedTile, type TileArea } from './tiles.ts';

interface CardContent {
  tiles: readonly Tile[];
  /** Something else takes part of this card, so its small tiles do not shrink those of other cards. */
  isSqueezed?: boolean;
}

export interface FilledArea {
  tiles: PlacedTile[];
  headings: Heading[];
  /** The tile size, as a value of `SIZE_STEP`. Higher is smaller. */
  step: number;
  /** The candidate area that was chosen. */
  room: TileArea;
  /** The tiles are packed tightly, without the rails that link them to their networks. */
  isCrowded: boolean;
}

const SIZE_STEP = { large: 0, line: 1, squares: 2, counts: 3 } as const;

/**
 * Returns true if `node` must not draw its tasks larger than `other` does. A fuller node must not look emptier, and a
 * service that is squares or a count on one node is so on all.
 */
function limitsSize(other: CardContent, step: number, node: CardContent): boolean {
  const [count, otherCount] = [node.tiles.length, other.tiles.length];
  if (count < 2 || other.isSqueezed) return false;
  const isOtherSomewhatFuller = otherCount > count && otherCount <= 3 * count;
  if (step <= SIZE_STEP.squares && isOtherSomewhatFuller) return true;
  const replicatedServices = ({ tiles }: CardContent): (string | null)[] =>
    [...Map.groupBy(tiles, ({ serviceId }) => serviceId)].flatMap(([id, all]) => (id && all.length > 1 ? id : []));
  return step >= SIZE_STEP.squares && replicatedServices(other).some((id) => replicatedServices(node).includes(id));
}

/** Fills every card, and fills it again at a smaller size if another card sets that size. */
export function fillEvenly<Filled extends { step: number }>(
  cards: readonly CardContent[],
  fill: (index: number, minStep: number) => Filled,
): Filled[] {
  const unconstrained = cards.map((_, index) => fill(index, 0));
  return cards.map((card, index) => {
    const requiredStep = Math.max(
      0,
      ...unconstrained.map(({ step }, at) => (limitsSize(cards[at]!, step, card) ? step : 0)),
    );
    return requiredStep > unconstrained[index]!.step ? fill(index, requiredStep) : unconstrained[index]!;
  });
}

/** Uses the first of `areas` that allows the largest tiles, or else the last. Tiles in `keptRefs` stay named. */
export function fillArea(
  all: readonly Tile[],
  areas: readonly TileArea[],
  minStep: number,
  keptRefs: readonly string[],
): FilledArea {
  for (const layOut of namedLayouts(all))
    for (const area of areas) {
      const tiles = all.length > 0 ? layOut(area) : [];
      const step = tiles?.[0]?.face.size === 'line' ? SIZE_STEP.line : SIZE_STEP.large;
      if (tiles && step >= minStep) return { tiles, headings: [], step, room: area, isCrowded: false };
    }
  const area = areas.at(-1)!;
  const isKept = ({ ref }: Tile): boolean => keptRefs.includes(ref);
  const named = minStep <= SIZE_STEP.line ? (area.isSideways ? namedRows : namedColumn)(all, area) : null;
  if (named) return { tiles: named, headings: [], step: SIZE_STEP.line, room: area, isCrowded: true };
  const squares = minStep <= SIZE_STEP.squares ? squareTiles(all, area, isKept) : null;
  if (squares) return { ...squares, step: SIZE_STEP.squares, room: area, isCrowded: true };
  return { tiles: countedTiles(all, area, isKept), headings: [], step: SIZE_STEP.counts, room: area, isCrowded: true };
}
