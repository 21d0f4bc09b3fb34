/** Fills a node's card with its tasks. They take the largest of three sizes that fits, and at last are counted by service. */
import { groupBy } from '../../../../lib/group-by.ts';
import type { Box } from '../../../state/geometry.ts';
import { fitting, rulerOf } from '../../canvas/fit-words.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { LINE, QUEUE, SMALL_TYPE, TARGET, TILE_SIZES } from '../../parts/sizes.ts';
import type { Tile } from '../../parts/tile.ts';
import { lineWidth, squareFace, squareWidth, type TileFace, tileFace } from '../../parts/tile-face.ts';

export interface PlacedTile {
  tile: Tile;
  box: Box;
  face: TileFace;
  /** The room for the requests that wait, from the tile's corner: below it, or else before it. */
  queue?: Box;
  /** If it counts tasks: all of them. `tile` is the first. */
  counted?: Tile[];
}

export interface TileRoom {
  /** It includes the rails. */
  box: Box;
  /** The room that the rails take beside each column of tiles, or below each row if the picture is on its side. */
  rails: number;
  isSideways: boolean;
  measure: Measure;
}

/** In several files, lines look calmer than large tiles, which then serve only names that have to wrap. */
const SIZES = ['large', 'line'] as const;
/** A file is a column of tiles, or a row if the picture is on its side. */
const MOST_FILES = 3;
/** A narrower tile of two lines would be mostly empty. */
const LARGE_FROM = 96;
/** Narrower columns side by side would be a wall of text. */
const BESIDE_FROM = 116;
const WIDEST_IN_ROW = 168;

/** The ways to give every task its name, best first. The lines of a drawing and the queues are worth a smaller size. */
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

/** Shortens each tile that serves requests to its name, so that its queue can stand before it. */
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

type Unplaced = Omit<PlacedTile, 'box'> & { w: number };

/** Squares, or else counts. A tile that `isKept` is never counted. It keeps its name if it can, and so does the only task of a service. */
export function compactTiles(
  tiles: readonly Tile[],
  { box, measure }: TileRoom,
  isKept: (tile: Tile) => boolean,
  mayNameAll = false,
): PlacedTile[] {
  const single = (whole: Tile, isNamed = isKept(whole)): Unplaced => {
    const tile = { ...whole, details: undefined };
    const w = Math.min(box.w, lineWidth(tile, measure) + TARGET - 4);
    const face = isNamed && tileFace(tile, 'line', w, measure);
    return face ? { tile, face, w } : { tile, face: squareFace(tile), w: squareWidth(tile, measure) };
  };
  const namings = [
    ...(mayNameAll ? [() => true] : []),
    ({ initial }: Tile) => !initial,
    ({ initial, look }: Tile) => !initial && look !== 'running',
    () => false,
  ];
  for (const isNamed of namings) {
    const all = tiles
      .map((tile) => single(tile, isKept(tile) || isNamed(tile)))
      .sort((a, b) => Number(isSquare(a)) - Number(isSquare(b)) || a.tile.hueIndex - b.tile.hueIndex);
    // Squares begin a row of their own if they can, so that their numbers are not read as part of a name.
    const squares = [all.find(isSquare), undefined].map((first) => flowed(all, box, first));
    const whole = squares.find(({ length }) => length === tiles.length);
    if (whole) return whole;
  }
  // Tasks that are not running come first, so that they are the last to be merged into a count.
  const groups = [...groupBy(tiles, (tile) => (isKept(tile) ? tile.ref : groupOf(tile))).values()].sort(
    ([a], [b]) =>
      Number(isKept(b!)) - Number(isKept(a!)) || Number(a!.look === 'running') - Number(b!.look === 'running'),
  );
  for (const [isNamed, namesKept] of [
    [true, true],
    [false, true],
    [false, false],
  ] as const) {
    const all = groups.map(([first, ...more]) =>
      more.length > 0
        ? countOf([first!, ...more], isNamed, box.w, measure)
        : single(first!, isNamed || (namesKept && isKept(first!))),
    );
    const placed = flowed(all, box);
    if (placed.length === all.length) return placed;
    if (isNamed) continue;
    for (let shown = placed.length; shown >= (namesKept ? Math.max(1, tiles.filter(isKept).length) : 0); shown--) {
      const withSum = flowed(
        [...all.slice(0, shown), sumOf(groups.slice(shown).flat(), shown > 0, box.w, measure)],
        box,
      );
      if (withSum.length > shown) return withSum;
    }
  }
  return [];
}

/** Returns the room below `tiles` for one queue that all of them share, or null if none serves requests or there is no room. */
export function sharedQueue(tiles: readonly PlacedTile[], room: Box): Box | null {
  const y = Math.max(room.y, ...tiles.map(({ box }) => box.y + box.h)) + 6;
  const h = Math.min(QUEUE.most, room.y + room.h - y);
  const serves = tiles.some(({ tile }) => tile.load === 'server');
  return serves && h >= QUEUE.least && room.w >= QUEUE.leastWidth ? { x: room.x, y, w: room.w, h } : null;
}

const isSquare = ({ face }: Unplaced): boolean => face.size === 'square';

const groupOf = ({ serviceId, hueIndex, look, outdated }: Tile): string =>
  `${serviceId} ${hueIndex} ${look} ${outdated}`;

/** Returns a service's name, from the label of one of its tasks. */
export const serviceLabelOf = ({ label }: Tile): string => label.replace(/\.\d+( → .*)?$/, '');

function countOf(counted: Tile[], isNamed: boolean, room: number, measure: Measure): Unplaced {
  const tile = counted[0]!;
  const figure = `×${counted.length}`;
  const named = tile.serviceId === null ? figure : `${serviceLabelOf(tile)} ${figure}`;
  const state = tile.version ?? (tile.look === 'running' || tile.look === 'pending' ? '' : tile.states.at(-1));
  const texts = [
    ...(isNamed ? [named, figure].flatMap((text) => (state ? `${text} · ${state}` : [])) : []),
    ...(isNamed ? [named] : []),
    figure,
  ];
  const label = fitting(texts, room, (text) => lineWidth({ label: text }, measure));
  const isTold = tile.look === 'running' || label?.includes(' · ');
  if (!label) return { ...sumOf(counted, false, room, measure), tile };
  const face: TileFace = { size: 'line', lines: [label], type: SMALL_TYPE, icon: isTold ? 'kind' : 'state', state: '' };
  return { tile, counted, face, w: lineWidth({ label }, measure) };
}

/** Tasks of several kinds in one figure, which has no service's colour. */
function sumOf(counted: Tile[], isRest: boolean, room: number, measure: Measure): Unplaced {
  const text = `${isRest ? '+' : '×'}${counted.length}`;
  const w = Math.min(room, Math.max(TARGET, Math.ceil(rulerOf(measure, SMALL_TYPE, 700)(text)) + 6));
  const [first] = counted as [Tile];
  const isMixed = counted.some((tile) => groupOf(tile) !== groupOf(first));
  const look = counted.every((tile) => tile.look === first.look) ? first.look : 'running';
  const tile = isMixed ? { ...first, serviceId: null, hueIndex: -1, outdated: false, look } : first;
  return { tile, counted, face: { size: 'square', lines: [text], type: SMALL_TYPE, icon: null, state: '' }, w };
}

/** Places as many as fit, row by row. `opener` begins a new row. */
function flowed(items: readonly Unplaced[], room: Box, opener?: Unplaced): PlacedTile[] {
  const { height: h, gap } = TILE_SIZES.square;
  const placed: PlacedTile[] = [];
  let { x, y } = room;
  for (const one of items) {
    const { w, ...item } = one;
    if (x + w > room.x + room.w || (one === opener && x > room.x)) [x, y] = [room.x, y + h + gap];
    if (y + h > room.y + room.h || w > room.w) break;
    placed.push({ ...item, box: { x, y, w, h } });
    x += w + gap;
  }
  return placed;
}
