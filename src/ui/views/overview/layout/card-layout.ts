/** Lays out the inside of one node card: how its header wraps, and the grid of its tiles. */

import { t } from '@lingui/core/macro';
import { hueMark } from '../../../look/identity.ts';
import type { Box } from '../../../state/geometry.ts';
import { heldText } from '../../../state/held-data.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { wordsOf, wrapName } from '../../canvas/short-names.ts';
import { type Holdings, namesRole, VOLUMES_NAMED } from '../model/holdings.ts';
import type { NodeModel } from '../model/model.ts';
import type { Tile, TileShape } from '../model/tiles.ts';
import { CAPACITY_LINES, type CapacityPlan, planCapacity } from './capacity-layout.ts';
import { type Density, sharesWires } from './density.ts';
import { planQueue, type QueuePlan } from './queue-layout.ts';

interface FittedName {
  /** The tile's whole label, line by line. */
  lines: string[];
  /** The name leaves room for the kill button. */
  hasButtonRoom: boolean;
}

export interface PlacedTile extends FittedName {
  tile: Tile;
  box: Box;
  /** The wording of its state that fits; empty if none does. */
  state: string;
  /** Empty if there is no room for it. */
  image: string;
  hasProbeRoom?: boolean;
  /** Set if the meter of its load has a line of its own. Otherwise that lies on the lower edge. */
  meterWidth?: number;
  queue?: QueuePlan;
}

/** Where the power button has room for its word, seen from its icon. */
export type ButtonLabel = 'beside' | 'below' | 'none';

/** Font size of a word below the icon. */
export const LABEL_BELOW = 12;

/** Below the icon there is room only for a translation's shortest word. */
export function powerWord(power: boolean, label: ButtonLabel): string {
  if (label !== 'below') return power ? t`Kill` : t`Start`;
  return power ? t({ message: 'Kill', context: 'node button' }) : t({ message: 'Start', context: 'node button' });
}

export interface VolumePlan {
  /** The volume takes two lines. */
  isLarge: boolean;
  /** For each volume, the wordings that fit. The state is empty if none does. */
  texts: { name: string; state: string }[];
}

export interface CardPlan {
  node: NodeModel;
  /** The node's name, or its short name if only that fits. */
  title: string;
  buttonLabel: ButtonLabel;
  isRoleBeside: boolean;
  /** The header has room for a second button. */
  hasButtonRoom: boolean;
  capacity: CapacityPlan | null;
  volumes: VolumePlan;
  statusLines: number;
  /** The most tiles in one row. */
  columns: number;
  /** The height of each row of tiles. */
  rows: number[];
  /** The height of the queues below each row. */
  queues: number[];
  spots: Spot[];
  /** The distance between the wires that run down beside stacked tiles; 0 if the tiles are not stacked. */
  wirePitch: number;
}

/** A tile's place in its card. `x` counts from the card's padding. */
interface Spot {
  row: number;
  x: number;
  width: number;
  name: FittedName;
}

/** Distance between two wires in a gutter. */
export const WIRE_PITCH = 4;
const SQUEEZED_WIRE_PITCH = 2;
/** Horizontal padding of a tile's text. */
export const tileInset = ({ padding }: Density): number => Math.min(12, padding);
/** A longer name wraps, so that one name cannot push the whole cluster out of the cards. */
const LONGEST_NAME_EM = 13;
/** A longer word breaks before a node leaves its row. */
const LONGEST_WORD_EM = { usual: 7.5, packed: 6 } as const;
/** The width of a `hueMark` at a tile's left edge. */
export const MARK_WIDTH = 6;
/** The width of a tile's state icon, which takes the place of a missing button. */
const ICON_WIDTH = 16;
/** The width of the health checks' marks, with the space before them. */
const PROBES_WIDTH = 60;
/** On a tile of two lines, they reach about this far to both sides of its lower edge. */
export const PROBES_OVERHANG = 8;
/** Enough for "1000 queued". */
const HELD_WIDTH = 76;
const DIGIT_EM = 0.62;
/** The width of a detail's icon and margins. */
const DETAIL_FRAME = 24;

/** Returns null if the node's name, its button or one of its tiles does not fit into `width`. */
export function planCard(node: NodeModel, width: number, density: Density, measure: Measure): CardPlan | null {
  const inner = width - 2 * density.padding;
  const header = planHeader(node, inner, density, measure);
  if (!header) return null;
  for (const other of node.room?.headers ?? []) {
    const lines = planHeader({ ...node, ...other }, inner, density, measure)!.statusLines;
    header.statusLines = Math.max(header.statusLines, lines);
  }
  const grid = density.isPacked
    ? packTiles(node.tiles, inner, density, measure)
    : planGrid(seatsOf(node), inner, density, measure);
  return grid && { node, ...header, ...grid };
}

/** A place in the grid, with the tile that has it now, and all tiles that it must be able to hold. */
interface Seat {
  tile: TileShape | undefined;
  shapes: TileShape[];
}

const seatOf = (tile: TileShape): Seat => ({ tile, shapes: [tile] });

function seatsOf({ tiles, room }: NodeModel): Seat[] {
  if (!room) return tiles.map(seatOf);
  return room.seats.map((shapes, index) => {
    const tile = tiles[room.taken.indexOf(index)];
    return { tile, shapes: tile ? [tile, ...shapes] : shapes };
  });
}

type Header = Omit<CardPlan, 'node' | keyof Grid>;

function planHeader(node: NodeModel, inner: number, density: Density, measure: Measure): Header | null {
  const { nodeName, status, powerButton, hasLowHeader, squeezesNames, isNarrow } = density;
  const title = [node.name, ...(squeezesNames ? [node.shortName] : [])].find(
    (name) => measure(name, nodeName, 700) + (isNarrow ? 0 : 4 + powerButton) <= inner,
  );
  if (title === undefined) return null;
  const word = (label: ButtonLabel, size: number): number =>
    Math.max(...[true, false].map((power) => measure(powerWord(power, label), size, 600)));
  const fitsBelow = powerButton >= 3 * LABEL_BELOW && word('below', LABEL_BELOW) <= powerButton - 2;

  const iconWidth = status + 5;
  const hasRoleIcon = !node.power || node.hasTimer || node.tone === 'leader' || node.tone === 'laptop';
  const roleIcon = hasRoleIcon && !isNarrow ? iconWidth : 0;
  const nameWidth = measure(title, nodeName, 700);
  // Every card allows for a manager's role, so that neighbours have equal buttons.
  const roleWidth =
    4 +
    Math.max(
      measure(node.role, status, node.tone === 'member' ? 400 : 600) + roleIcon,
      measure(t`Manager`, status, 400) + iconWidth,
    );
  const isRoleBeside = hasLowHeader === true && nameWidth + roleWidth + 4 + powerButton <= inner;
  const free = inner - nameWidth - (isRoleBeside ? roleWidth : 0);
  const withWord = word('beside', status) + status + 30;
  const hasWord = withWord <= (isNarrow ? inner : free);
  const noteLines = node.notes.reduce(
    (sum, note) =>
      sum + (note.icon ? 1 : lineCount(note.text, inner - (note.condition ? iconWidth : 0), status, measure)),
    Number(node.mayFillCores),
  );
  const roleLines = isRoleBeside ? 0 : lineCount(node.role, inner - roleIcon, status, measure);
  const capacity = node.capacity && planCapacity(node.capacity, inner, density.taskState, measure);
  const volumes = planVolumes(node.holdings, inner, density, measure);
  const { files, certificate } = node.holdings;
  const volumeLines = volumes.isLarge ? 2 : volumes.texts.length > VOLUMES_NAMED ? 1 : volumes.texts.length;
  const heldLines =
    volumeLines + files.length + node.details.length + (namesRole(certificate) ? 2 : Number(certificate !== null));
  return {
    title,
    volumes,
    buttonLabel: hasWord ? 'beside' : fitsBelow ? 'below' : 'none',
    isRoleBeside,
    hasButtonRoom: (hasWord ? withWord : powerButton + 4) + powerButton + 4 <= free,
    capacity,
    // One line is reserved for notes, so that tiles do not jump when a countdown appears.
    statusLines: roleLines + Math.max(hasLowHeader ? 0 : 1, noteLines + heldLines + (capacity ? CAPACITY_LINES : 0)),
  };
}

/** A volume takes a second line before it loses its state, and loses its stack's prefix before that. */
function planVolumes({ volumes }: Holdings, inner: number, density: Density, measure: Measure): VolumePlan {
  const { status, statusLine, task, isList } = density;
  const plan = (isLarge: boolean): VolumePlan => {
    const room = inner - (isLarge ? 2 * statusLine + 2 : status + 9);
    const texts = volumes.map(({ name: whole, states }) => {
      const short = whole.replace(/^[^_]+_(?=.)/, '');
      const fits = (name: string, state: string): boolean => {
        const [first, second] = [measure(name, status, 400), measure(state, status, 600)];
        return (isLarge ? Math.max(first, second) : first + second) <= room;
      };
      const state = states.find((one) => fits(isLarge ? '' : short, one)) ?? '';
      return { name: fits(whole, state) ? whole : short, state };
    });
    return { isLarge, texts };
  };
  const small = plan(false);
  if (volumes.length !== 1) return small;
  return task === 'tile' || isList || (volumes[0]!.isParted && !small.texts[0]!.state) ? plan(true) : small;
}

type Grid = Pick<CardPlan, 'columns' | 'rows' | 'spots' | 'wirePitch' | 'queues'>;

function planGrid(seats: readonly Seat[], inner: number, density: Density, measure: Measure): Grid | null {
  const { task, tileGap, taskName, isList } = density;
  const tiles = seats.flatMap(({ shapes }) => shapes);
  const widestOf = (widthOf: (tile: TileShape) => number): number => Math.max(1, ...tiles.map(widthOf));
  const narrowest = widestOf((tile) => tileWidthOf(tile, density, measure, LONGEST_NAME_EM));
  const columnsWith = (gutter: number): number =>
    Math.min(isList ? 1 : Number.POSITIVE_INFINITY, Math.floor((inner + tileGap) / (narrowest + gutter + tileGap)));
  const wires = sharesWires(density) ? 0 : new Set(tiles.flatMap(({ networks }) => networks)).size;
  const share = Math.max(narrowest, Math.min(taskName * 8, (inner + tileGap) / columnsWith(0) - tileGap));
  const isWide = ({ details = [] }: TileShape): boolean =>
    task !== 'cell' &&
    details.some(({ text }) => measure(text, density.taskState, 400) + tileInset(density) + DETAIL_FRAME > share);
  const hasGutter = seats.length > (tiles.some(isWide) ? 1 : columnsWith(0)) && wires > 0;
  const gutterWith = (pitch: number): number => (hasGutter ? wires * pitch + 3 : 0);
  const isSqueezed = columnsWith(gutterWith(WIRE_PITCH)) < 1;
  const wirePitch = !hasGutter ? 0 : isSqueezed ? SQUEEZED_WIRE_PITCH : WIRE_PITCH;
  const gutter = gutterWith(wirePitch);
  if (isSqueezed) {
    if (!density.squeezesNames) return null;
    if (widestOf((tile) => squeezedWidthOf(tile, density, measure)) + gutter > inner) return null;
  }
  const columns = Math.max(1, columnsWith(gutter));
  const whole = widestOf((tile) => tileWidthOf(tile, density, measure));
  const fillsColumn = isList || (density.isPinned && columns === 1);
  const widest = task === 'cell' ? narrowest : fillsColumn ? inner : Math.max(whole, taskName * 8);
  const tileWidth = Math.floor(Math.min(widest, (inner + tileGap) / columns - tileGap - gutter));
  let next = 0;
  const places = seats.map(({ shapes }) => {
    const takesRow = shapes.some(isWide);
    const index = takesRow ? Math.ceil(next / columns) * columns : next;
    next = index + (takesRow ? columns : 1);
    return {
      row: Math.floor(index / columns),
      x: gutter + (index % columns) * (gutter + tileWidth + tileGap),
      width: takesRow ? inner - gutter : tileWidth,
    };
  });
  // A store whose data shares a line with the kill button takes room that its row leaves free.
  for (const [index, place] of places.entries())
    if (task !== 'cell' && hasTallButton(density) && seats[index]!.tile?.holds && places[index + 1]?.row !== place.row)
      place.width = Math.min(inner - place.x, place.width + HELD_WIDTH);
  return { columns, wirePitch, ...fitNames(seats, places, density, measure) };
}

/** Puts each tile into the first row that has room for it, then widens the tiles of a row to fill it. */
function packTiles(tiles: readonly TileShape[], inner: number, density: Density, measure: Measure): Grid | null {
  const { tileGap } = density;
  if (tiles.some((tile) => squeezedWidthOf(tile, density, measure) > inner)) return null;
  const rows: { free: number; count: number }[] = [];
  const packed = tiles.map((tile) => {
    const width = Math.min(inner, twoLineWidthOf(tile, density, measure));
    let row = rows.findIndex(({ free }) => width <= free);
    if (row < 0) row = rows.push({ free: inner, count: 0 }) - 1;
    const filled = rows[row]!;
    const place = { row, width, x: inner - filled.free, column: filled.count++ };
    filled.free -= width + tileGap;
    return place;
  });
  const places = packed.map(({ row, x, width, column }) => {
    const extra = Math.floor((rows[row]!.free + tileGap) / rows[row]!.count);
    return { row, x: x + column * extra, width: width + extra };
  });
  const columns = Math.max(1, ...rows.map(({ count }) => count));
  return { columns, wirePitch: 0, ...fitNames(tiles.map(seatOf), places, density, measure) };
}

/** Wraps each name into its place. A row is as high as its highest tile. */
function fitNames(
  seats: readonly Seat[],
  places: readonly Omit<Spot, 'name'>[],
  density: Density,
  measure: Measure,
): Pick<Grid, 'rows' | 'spots' | 'queues'> {
  const rows: number[] = [];
  const queues: number[] = [];
  const spots = places.flatMap((place, index) => {
    const { tile, shapes } = seats[index]!;
    const names = shapes.map((shape) => fitName(shape, place.width, density, measure));
    rows[place.row] = Math.max(rows[place.row] ?? 0, ...names.map(({ height }) => height));
    queues[place.row] = Math.max(queues[place.row] ?? 0, ...shapes.map((shape) => queueHeightOf(shape, density)));
    if (!tile) return [];
    const { lines, hasButtonRoom } = names[shapes.indexOf(tile)]!;
    return { ...place, name: { lines, hasButtonRoom } };
  });
  return { rows, queues, spots };
}

const queueHeightOf = ({ load, probes }: TileShape, { queue, task }: Density): number =>
  load === 'server' ? queue + (probes && task === 'tile' ? PROBES_OVERHANG : 0) : 0;

const markWidthOf = ({ hueIndex }: TileShape): number => (hueMark(hueIndex) ? MARK_WIDTH : 0);

/** Returns the width of everything in a tile but its name. */
function frameOf(tile: TileShape, density: Density, hasButtonRoom = true): number {
  const end =
    hasButtonRoom || tile.load === 'server'
      ? density.killButton
      : tile.canBeKilled || density.isNarrow
        ? 2
        : ICON_WIDTH;
  // A chip has its version beside its name.
  const version = tile.version && density.task === 'chip' ? tile.version.length * density.taskState * DIGIT_EM + 8 : 0;
  return tileInset(density) + markWidthOf(tile) + version + end + 1;
}

/** Returns the narrowest width at which a tile shows its button, and its name on one line unless it exceeds `longestEm`. */
export function tileWidthOf(
  tile: TileShape,
  density: Density,
  measure: Measure,
  longestEm = Number.POSITIVE_INFINITY,
): number {
  const { task, taskName, tileHeight } = density;
  if (task === 'cell')
    return Math.max(tileHeight, Math.ceil(measure(tile.initial, taskName, 700)) + 4 + markWidthOf(tile));
  const name = Math.min(measure(tile.label, taskName, 700), longestEm * taskName);
  return Math.ceil(Math.max(name + frameOf(tile, density), task === 'tile' ? taskName * 5.4 : 0));
}

/** Only a chip gives up its button: a tile is for a finger, which has no right-click to reach the task's menu. */
const needsButton = ({ task }: Density): boolean => task !== 'chip';

/** Returns the narrowest width at which a tile shows its name without breaking a word of ordinary length. */
function squeezedWidthOf(tile: TileShape, density: Density, measure: Measure): number {
  if (density.task === 'cell') return tileWidthOf(tile, density, measure);
  const word = Math.max(...wordsOf(tile.label).map((one) => measure(one, density.taskName, 700)));
  const longest = LONGEST_WORD_EM[density.isPacked ? 'packed' : 'usual'] * density.taskName;
  return Math.ceil(Math.min(word, longest) + frameOf(tile, density, needsButton(density)));
}

/** Returns the narrowest width at which a tile without a button shows its name on two lines, broken between words. */
function twoLineWidthOf(tile: TileShape, density: Density, measure: Measure): number {
  const words = wordsOf(tile.label);
  const widthOf = (line: string[]): number => measure(line.join(''), density.taskName, 700);
  const name = Math.min(...words.map((_, at) => Math.max(widthOf(words.slice(0, at)), widthOf(words.slice(at)))));
  return Math.max(density.tileHeight, Math.ceil(name + frameOf(tile, density, false)));
}

/** Wraps a tile's name into `width`, and returns the height that the tile then needs. */
export function fitName(
  tile: TileShape,
  width: number,
  density: Density,
  measure: Measure,
): FittedName & { height: number } {
  const { task, taskName, tileHeight, squeezesNames, isPacked } = density;
  if (task === 'cell') return { lines: [tile.initial], hasButtonRoom: false, height: tileHeight };
  const fits = (hasButtonRoom: boolean) => (line: string) =>
    measure(line, taskName, 700) <= width - frameOf(tile, density, hasButtonRoom);
  const beside = wrapName(tile.label, fits(true));
  const isCramped = isPacked || beside.length > 2 || !wordsOf(tile.label).every(fits(true));
  const hasButtonRoom = !(isCramped && squeezesNames) || needsButton(density);
  const lines = hasButtonRoom ? beside : wrapName(tile.label, fits(false));
  const line = nameLineOf(density);
  const height =
    task === 'chip'
      ? Math.max(tileHeight, lines.length * line + (isPacked ? 0 : 2))
      : tileHeight + (lines.length - 1) * line + (tile.probes ? PROBES_OVERHANG : 0);
  return { lines, hasButtonRoom, height: height + (tile.details?.length ?? 0) * density.statusLine };
}

/** Returns the line height of a tile's name. */
export const nameLineOf = ({ task, taskName }: Density): number => (task === 'chip' ? taskName : taskName * 1.25);

/** Returns the height of a card's tiles, with a gap after each row. An empty card is as high as one with a task. */
export const gridHeightOf = ({ rows, queues }: CardPlan, { tileHeight, tileGap }: Density): number =>
  Math.max(
    tileHeight + tileGap,
    Math.ceil(rows.reduce((sum, height, row) => sum + height + queues[row]! + tileGap, 0)),
  );

/** Places the tiles row by row from the point `x`, `y`. */
export function placeTiles(plan: CardPlan, x: number, y: number, density: Density, measure: Measure): PlacedTile[] {
  const { rows, queues, spots } = plan;
  const tops = [y];
  for (const [row, height] of rows.entries()) tops.push(tops.at(-1)! + height + queues[row]! + density.tileGap);
  return plan.node.tiles.map((tile, index) => {
    const { row, x: offset, width, name } = spots[index]!;
    const box = { x: x + offset, y: tops[row]!, w: width, h: rows[row]! };
    const room = width - tileInset(density) - markWidthOf(tile);
    const hasLine = density.name === 'large' && !tile.version && !tile.details;
    const image = hasLine && measure(tile.image, density.taskState, 400) <= room - 3 ? tile.image : '';
    const isChip = density.task === 'chip';
    const hasProbeRoom =
      tile.probes &&
      !tile.details &&
      (isChip
        ? measure(tile.label, density.taskName, 700) + PROBES_WIDTH + density.killButton <= room
        : density.task === 'tile');
    const forProbes = isChip && hasProbeRoom ? PROBES_WIDTH + (tile.canBeKilled ? 0 : density.killButton) : 0;
    // A failing health check has its own marks, so the meter may take the place of "Healthy".
    const hasMeterLine =
      tile.load &&
      density.task === 'tile' &&
      !hasTallButton(density) &&
      tile.look === 'running' &&
      !tile.version &&
      !tile.holds;
    const below = queueHeightOf(tile, density);
    return {
      tile,
      box,
      ...name,
      state: hasMeterLine ? '' : stateThatFits(tile, name, room - forProbes, density, measure),
      image,
      hasProbeRoom,
      ...(hasMeterLine && { meterWidth: room - tileInset(density) }),
      ...(below > 0 && { queue: planQueue(box.h + below - density.queue, width, density, measure) }),
    };
  });
}

const hasTallButton = ({ killButton, tileHeight }: Density): boolean => killButton > tileHeight * 0.7;

function stateThatFits(tile: Tile, name: FittedName, width: number, density: Density, measure: Measure): string {
  const { task, taskName, taskState, killButton } = density;
  if (task === 'cell') return '';
  const isButtonBeside = tile.canBeKilled && name.hasButtonRoom && hasTallButton(density);
  const beside = task === 'chip' ? Math.max(...name.lines.map((line) => measure(line, taskName, 700))) + 6 : 0;
  const room = width - beside - (isButtonBeside ? killButton : 3);
  const { version, look, isPlain } = tile;
  // A chip has no room for the badge that tells a replacement from a task that has moved.
  const states = !isPlain ? tile.states : task === 'chip' && tile.generation === 'new' ? [t`new`] : [];
  // A task may have failed by its image's name, and not by its tag.
  const named = look === 'failed' ? tile.image : version;
  const withVersion = look === 'running' ? states : states.map((state) => `${named} ${state}`);
  // Where no state fits, the two tasks of one slot still say which is which.
  const isChanging = look === 'starting' || look === 'pending';
  const generation = isChanging && tile.generation ? [tile.generation === 'old' ? t`old` : t`new`] : [];
  const wordings = version ? [...withVersion, ...states, ...generation, version] : [...states, ...generation];
  return withHeldData(tile, wordings).find((state) => measure(state, taskState, 400) <= room) ?? '';
}

/** A store's contents say more than that it runs, but less than its version during an update. */
function withHeldData({ holds, look, version }: Tile, wordings: string[]): string[] {
  if (!holds || look !== 'running') return wordings;
  const held = heldText(holds);
  const both = wordings.map((state) => `${state}, ${held}`);
  return version ? [...both, ...wordings] : [...both, held, ...wordings];
}

/** Counts the lines of a text that wraps between words. */
function lineCount(text: string, width: number, size: number, measure: Measure): number {
  let lines = 1;
  let line = '';
  for (const word of text.split(' ')) {
    const longer = line ? `${line} ${word}` : word;
    const wraps = line !== '' && measure(longer, size, 600) > width;
    if (wraps) lines++;
    line = wraps ? word : longer;
    // A word that is wider than the card breaks too.
    if (text !== word || word.includes('-')) lines += Math.max(0, Math.ceil(measure(word, size, 400) / width) - 1);
  }
  return lines;
}
