/**
 * Lays out the tiles (task boxes) of a node's card at a size that shows their names. They form up to three tracks:
 * columns, or rows in a sideways diagram. Beside each track run the rails, the lines that link tiles to their networks.
 * Boxes are in diagram pixels.
 */
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../shared/geometry.ts';
import { LINE_HEIGHT, QUEUE, TILE_SIZES } from '../sizes.ts';
import type { Tile } from '../tile.ts';
import { lineTileWidth, type TileFace, tileFace, withoutIcon } from '../tile-face.ts';

export interface PlacedTile {
  tile: Tile;
  box: Box;
  face: TileFace;
  /** The box for its queue of waiting requests, relative to the tile's corner: below it, or else to its left. */
  queue?: Box;
  /** Set if it stands for several tasks. `tile` is then the first of them. */
  counted?: Tile[];
}

export interface TileArea {
  box: Box;
  /** The thickness of the rails beside each track. `box` includes them. */
  rails: number;
  isSideways: boolean;
  measure: Measure;
  /** The picture is magnified, so tiles may be lower than a click target. */
  isProjected?: boolean;
}

/**
 * The sizes to try for a single track, best first. Several tracks try them in reverse: one-line tiles look calmer
 * there, so large ones are used only for names that wrap.
 */
const SIZES = ['large', 'line'] as const;
const MAX_TRACKS = 3;
/** A narrower tile of two lines would be mostly empty. */
const MIN_WIDTH = { large: 96, line: 0 } as const;
/** Narrower columns side by side would be a wall of text. */
const MIN_SIDE_BY_SIDE_WIDTH = 116;
const MAX_SIDEWAYS_WIDTH = 168;
const TIGHT_LINE = { height: 22, gap: 2 } as const;

/** Yields layout functions to try, best first. Showing detail lines and queues is worth a smaller tile size. */
export function* namedLayouts(tiles: readonly Tile[]): Generator<(area: TileArea) => PlacedTile[] | null> {
  const hasExtras = tiles.some(({ details, load }) => details || load === 'server');
  for (const withExtras of hasExtras ? [true, false] : [false]) {
    for (let tracks = 1; tracks <= Math.min(MAX_TRACKS, Math.max(1, tiles.length)); tracks++)
      for (const size of tracks === 1 ? SIZES : SIZES.toReversed())
        yield (area) => layOutInTracks(tiles, size, tracks, withExtras, area);
    if (withExtras) yield (area) => withQueuesInFront(layOutInTracks(tiles, 'line', 1, false, area), area);
  }
  // A name that needs two lines gets them even in a narrow tile.
  yield (area) => layOutInTracks(tiles, 'large', 1, false, area, 0);
}

/**
 * Lays out the tiles in a grid of `tracks`, or returns null if they or their names do not fit. `withExtras` adds their
 * detail lines and request queues.
 */
function layOutInTracks(
  all: readonly Tile[],
  size: 'large' | 'line',
  tracks: number,
  withExtras: boolean,
  { box, rails, isSideways, measure }: TileArea,
  minWidth = tracks > 1 && !isSideways ? MIN_SIDE_BY_SIDE_WIDTH : MIN_WIDTH[size],
  { height, gap }: { height: number; gap: number } = TILE_SIZES[size],
): PlacedTile[] | null {
  const perTrack = Math.ceil(all.length / tracks);
  const [columns, rows] = isSideways ? [perTrack, tracks] : [tracks, perTrack];
  const [columnGap, rowGap] = isSideways ? [gap, rails + gap] : [rails + gap, gap];
  const w = Math.floor(Math.min(isSideways ? MAX_SIDEWAYS_WIDTH : box.w, (box.w + gap) / columns - columnGap));
  if (w < minWidth || rows * (height + rowGap) - gap > box.h) return null;
  const tiles = withExtras ? all : all.map((tile) => (tile.details ? { ...tile, details: undefined } : tile));
  const cells = tiles.map((tile, index) => {
    const [track, indexInTrack] = [Math.floor(index / perTrack), index % perTrack];
    const h = height + (tile.details ? tile.details.length * LINE_HEIGHT + 2 : 0);
    return { tile, h, row: isSideways ? track : indexInTrack, column: isSideways ? indexInTrack : track };
  });
  const gridRows = [...Map.groupBy(cells, ({ row }) => row).values()].map((line) => ({
    h: Math.max(...line.map(({ h }) => h)),
    hasQueue: withExtras && line.some(({ tile }) => tile.load === 'server'),
  }));
  // The height that the rows leave is shared among the queues, each of which goes below its row.
  const freeHeight = gridRows.reduce((left, { h }) => left - h - rowGap, box.h + gap);
  const queueRowCount = gridRows.filter(({ hasQueue }) => hasQueue).length;
  const queueHeight = queueRowCount > 0 ? Math.min(QUEUE.most, Math.floor(freeHeight / queueRowCount) - 2) : 0;
  if (freeHeight < 0 || (queueRowCount > 0 && queueHeight < QUEUE.least)) return null;
  const tops = [box.y];
  for (const { h, hasQueue } of gridRows) tops.push(tops.at(-1)! + h + rowGap + (hasQueue ? queueHeight + 2 : 0));
  const placed: PlacedTile[] = [];
  for (const { tile, row, column } of cells) {
    const face = tileFace(tile, size, w, measure);
    if (!face) return null;
    const queue = { x: 0, y: gridRows[row]!.h + 2, w: w - (isSideways ? 20 : 0), h: queueHeight };
    placed.push({
      tile,
      face,
      box: { x: box.x + column * (w + columnGap), y: tops[row]!, w, h: gridRows[row]!.h },
      ...(queueHeight > 0 && tile.load === 'server' && { queue }),
    });
  }
  return withEvenIcons(placed);
}

/** Lays out one column of named tiles without rails, which is better than squares. Returns null if it does not fit. */
export const namedColumn = (tiles: readonly Tile[], area: TileArea): PlacedTile[] | null =>
  layOutInTracks(tiles, 'line', 1, false, { ...area, rails: 0 }) ??
  (area.isProjected ? layOutInTracks(tiles, 'line', 1, false, { ...area, rails: 0 }, 0, TIGHT_LINE) : null);

/** If one task has no space for its icon, the others of its service go without theirs. */
function withEvenIcons(tiles: PlacedTile[]): PlacedTile[] {
  const plainServices = new Set(tiles.flatMap(({ tile, face }) => (face.icon ? [] : (tile.serviceId ?? []))));
  return tiles.map((placed) =>
    plainServices.has(placed.tile.serviceId ?? '')
      ? { ...placed, face: withoutIcon(placed.face, placed.tile) }
      : placed,
  );
}

/** Narrows each tile that serves requests to its name, and puts its queue to its left. Returns null without space. */
function withQueuesInFront(tiles: PlacedTile[] | null, { measure }: TileArea): PlacedTile[] | null {
  const servers = tiles?.filter(({ tile }) => tile.load === 'server') ?? [];
  const w = Math.max(...servers.map(({ tile }) => lineTileWidth(tile, measure))) - 3;
  const queueWidth = (servers[0]?.box.w ?? 0) - w;
  if (!tiles || servers.length === 0 || queueWidth < QUEUE.leastWidth) return null;
  return tiles.map((placed) => {
    const { tile, box } = placed;
    const face = tile.load === 'server' && tileFace(tile, 'line', w, measure);
    const queue = { x: -queueWidth, y: 2, w: queueWidth - 2, h: box.h - 4 };
    return face ? { tile, face, queue, box: { ...box, x: box.x + queueWidth, w } } : placed;
  });
}

/** Returns the box below `tiles` for one shared queue, or null if none serves requests or there is no space. */
export function sharedQueue(tiles: readonly PlacedTile[], area: Box): Box | null {
  const y = Math.max(area.y, ...tiles.map(({ box }) => box.y + box.h)) + 6;
  const h = Math.min(QUEUE.most, area.y + area.h - y);
  const serves = tiles.some(({ tile }) => tile.load === 'server');
  return serves && h >= QUEUE.least && area.w >= QUEUE.leastWidth ? { x: area.x, y, w: area.w, h } : null;
}
