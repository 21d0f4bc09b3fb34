/**
 * Lays out the tiles (task boxes) of a node's card at a size that shows their names. They form up to three tracks:
 * columns, or rows in a sideways diagram. Beside each track run the rails, the lines that link tiles to their networks.
 * Boxes are in diagram pixels.
 */
import { groupBy } from '../../../../lib/group-by.ts';
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { LINE, QUEUE, TILE_SIZES } from '../sizes.ts';
import type { Tile } from '../tile.ts';
import { lineWidth, type TileFace, tileFace } from '../tile-face.ts';

export interface PlacedTile {
  tile: Tile;
  box: Box;
  face: TileFace;
  /** The box for its queue of waiting requests, relative to the tile's corner: below it, or else to its left. */
  queue?: Box;
  /** Set if it stands for several tasks. `tile` is then the first of them. */
  counted?: Tile[];
}

export interface TileRoom {
  box: Box;
  /** The thickness of the rails beside each track. `box` includes them. */
  rails: number;
  isSideways: boolean;
  measure: Measure;
}

/** With several tracks, the order is reversed: one-line tiles look calmer, so large ones serve only names that wrap. */
const SIZES = ['large', 'line'] as const;
const MOST_FILES = 3;
/** A narrower tile of two lines would be mostly empty. */
const LARGE_FROM = 96;
/** Narrower columns side by side would be a wall of text. */
const BESIDE_FROM = 116;
const WIDEST_IN_ROW = 168;

/** Yields layout functions to try, best first. Showing detail lines and queues is worth a smaller tile size. */
export function* namedLayouts(tiles: readonly Tile[]): Generator<(room: TileRoom) => PlacedTile[] | null> {
  const hasExtras = tiles.some(({ details, load }) => details || load === 'server');
  for (const withExtras of hasExtras ? [true, false] : [false]) {
    for (let files = 1; files <= Math.min(MOST_FILES, Math.max(1, tiles.length)); files++)
      for (const size of files === 1 ? SIZES : SIZES.toReversed())
        yield (room) => inFiles(tiles, size, files, withExtras, room);
    if (withExtras) yield (room) => behindQueues(inFiles(tiles, 'line', 1, false, room), room);
  }
  // A name that needs two lines gets them even in a narrow tile.
  yield (room) => inFiles(tiles, 'large', 1, false, room, 0);
}

function inFiles(
  all: readonly Tile[],
  size: 'large' | 'line',
  files: number,
  withExtras: boolean,
  { box, rails, isSideways, measure }: TileRoom,
  leastWidth = files > 1 && !isSideways ? BESIDE_FROM : size === 'large' ? LARGE_FROM : 0,
): PlacedTile[] | null {
  const { height, gap } = TILE_SIZES[size];
  const perFile = Math.ceil(all.length / files);
  const [columns, rows] = isSideways ? [perFile, files] : [files, perFile];
  const [besideEach, belowEach] = isSideways ? [gap, rails + gap] : [rails + gap, gap];
  const w = Math.floor(Math.min(isSideways ? WIDEST_IN_ROW : box.w, (box.w + gap) / columns - besideEach));
  if (w < leastWidth || rows * (height + belowEach) - gap > box.h) return null;
  const tiles = withExtras ? all : all.map((tile) => (tile.details ? { ...tile, details: undefined } : tile));
  const cells = tiles.map((tile, index) => {
    const [file, place] = [Math.floor(index / perFile), index % perFile];
    const h = height + (tile.details ? tile.details.length * LINE + 2 : 0);
    return { tile, h, row: isSideways ? file : place, column: isSideways ? place : file };
  });
  const lines = [...groupBy(cells, ({ row }) => row).values()].map((line) => ({
    h: Math.max(...line.map(({ h }) => h)),
    hasQueue: withExtras && line.some(({ tile }) => tile.load === 'server'),
  }));
  const free = lines.reduce((left, { h }) => left - h - belowEach, box.h + gap);
  const queues = lines.filter(({ hasQueue }) => hasQueue).length;
  const queue = queues > 0 ? Math.min(QUEUE.most, Math.floor(free / queues) - 2) : 0;
  if (free < 0 || (queues > 0 && queue < QUEUE.least)) return null;
  const tops = [box.y];
  for (const { h, hasQueue } of lines) tops.push(tops.at(-1)! + h + belowEach + (hasQueue ? queue + 2 : 0));
  const placed: PlacedTile[] = [];
  for (const { tile, row, column } of cells) {
    const face = tileFace(tile, size, w, measure);
    if (!face) return null;
    placed.push({
      tile,
      face,
      box: { x: box.x + column * (w + besideEach), y: tops[row]!, w, h: lines[row]!.h },
      ...(queue > 0 &&
        tile.load === 'server' && { queue: { x: 0, y: lines[row]!.h + 2, w: w - (isSideways ? 20 : 0), h: queue } }),
    });
  }
  return placed;
}

/** Narrows each tile that serves requests to its name, and puts its queue to its left. Returns null without space. */
function behindQueues(tiles: PlacedTile[] | null, { measure }: TileRoom): PlacedTile[] | null {
  const servers = tiles?.filter(({ tile }) => tile.load === 'server') ?? [];
  const w = Math.max(...servers.map(({ tile }) => lineWidth(tile, measure))) - 3;
  const before = (servers[0]?.box.w ?? 0) - w;
  if (!tiles || servers.length === 0 || before < QUEUE.leastWidth) return null;
  return tiles.map((placed) => {
    const { tile, box } = placed;
    const face = tile.load === 'server' && tileFace(tile, 'line', w, measure);
    const queue = { x: -before, y: 2, w: before - 2, h: box.h - 4 };
    return face ? { tile, face, queue, box: { ...box, x: box.x + before, w } } : placed;
  });
}

/** Returns the box below `tiles` for one shared queue, or null if none serves requests or there is no space. */
export function sharedQueue(tiles: readonly PlacedTile[], room: Box): Box | null {
  const y = Math.max(room.y, ...tiles.map(({ box }) => box.y + box.h)) + 6;
  const h = Math.min(QUEUE.most, room.y + room.h - y);
  const serves = tiles.some(({ tile }) => tile.load === 'server');
  return serves && h >= QUEUE.least && room.w >= QUEUE.leastWidth ? { x: room.x, y, w: room.w, h } : null;
}
