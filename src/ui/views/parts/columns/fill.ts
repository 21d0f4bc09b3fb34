/** Chooses the size of the tiles (task boxes) in each node's card, and keeps the sizes consistent between cards. */
import { groupBy } from '../../../../lib/group-by.ts';
import type { Tile } from '../tile.ts';
import { countedTiles, type Heading, namedRows, squareTiles } from './crowded-tiles.ts';
import { namedLayouts, type PlacedTile, type TileRoom } from './tiles.ts';

interface Content {
  tiles: readonly Tile[];
  /** Something else takes part of this card, so its small tiles do not shrink those of other cards. */
  isSqueezed?: boolean;
}

export interface FilledRoom {
  tiles: PlacedTile[];
  headings: Heading[];
  /** The tile size, as a value of `SIZE_STEP`. Higher is smaller. */
  step: number;
  /** The candidate area that was chosen. */
  room: TileRoom;
  /** The tiles are packed tightly, without the rails that link them to their networks. */
  isCrowded: boolean;
}

const STEP = { large: 0, line: 1, squares: 2, counts: 3 } as const;

/**
 * Returns true if `node` must not draw its tasks larger than `other` does. A fuller node must not look emptier, and a
 * service that is squares or a count on one node is so on all.
 */
function setsSize(other: Content, step: number, node: Content): boolean {
  const [count, more] = [node.tiles.length, other.tiles.length];
  if (count < 2 || other.isSqueezed) return false;
  if (step <= STEP.squares && more > count && more <= 3 * count) return true;
  const repeated = ({ tiles }: Content): (string | null)[] =>
    [...groupBy(tiles, ({ serviceId }) => serviceId)].flatMap(([id, all]) => (id && all.length > 1 ? id : []));
  return step >= STEP.squares && repeated(other).some((id) => repeated(node).includes(id));
}

/** Fills every card, and fills it again at a smaller size if another card sets that size. */
export function fillEvenly<Filled extends { step: number }>(
  cards: readonly Content[],
  fill: (index: number, leastStep: number) => Filled,
): Filled[] {
  const own = cards.map((_, index) => fill(index, 0));
  return cards.map((card, index) => {
    const least = Math.max(0, ...own.map(({ step }, at) => (setsSize(cards[at]!, step, card) ? step : 0)));
    return least > own[index]!.step ? fill(index, least) : own[index]!;
  });
}

/** Uses the first of `areas` that allows the largest tiles, or else the last. Tiles in `keptRefs` stay named. */
export function fillRoom(
  all: readonly Tile[],
  rooms: readonly TileRoom[],
  leastStep: number,
  kept: readonly string[],
): FilledRoom {
  for (const layOut of namedLayouts(all))
    for (const room of rooms) {
      const tiles = all.length > 0 ? layOut(room) : [];
      const step = tiles?.[0]?.face.size === 'line' ? STEP.line : STEP.large;
      if (tiles && step >= leastStep) return { tiles, headings: [], step, room, isCrowded: false };
    }
  const room = rooms.at(-1)!;
  const isKept = ({ ref }: Tile): boolean => kept.includes(ref);
  const rows = room.isSideways && leastStep <= STEP.line ? namedRows(all, room) : null;
  if (rows) return { tiles: rows, headings: [], step: STEP.line, room, isCrowded: true };
  const squares = leastStep <= STEP.squares ? squareTiles(all, room, isKept) : null;
  if (squares) return { ...squares, step: STEP.squares, room, isCrowded: true };
  return { tiles: countedTiles(all, room, isKept), headings: [], step: STEP.counts, room, isCrowded: true };
}
