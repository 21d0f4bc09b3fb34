/**
 * Lays out the tiles (task boxes) of a node's card that is too full for `tiles.ts`. Tasks become numbered squares under
 * their service's name or, if even those do not fit, counts such as "web ×12". Boxes are in diagram pixels.
 */
import { plural, t } from '@lingui/core/macro';
import { groupBy } from '../../../../lib/group-by.ts';
import type { Box } from '../../../state/geometry.ts';
import { fitting, rulerOf } from '../../canvas/fit-words.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { SMALL_TYPE, TARGET, TILE_SIZES } from '../sizes.ts';
import type { Tile } from '../tile.ts';
import { lineWidth, squareFace, squareWidth, type TileFace, tileFace } from '../tile-face.ts';
import type { PlacedTile, TileRoom } from './tiles.ts';

/** The text before a group of squares. `tile` is the first of them. */
export interface Heading {
  text: string;
  tile: Tile;
  box: Box;
}

type Room = Pick<TileRoom, 'box' | 'measure'>;
type IsKept = (tile: Tile) => boolean;
/** An item for `flowIntoRows`. `opensRow` forces a line break before it. */
type Flowing = { w: number; h?: number; opensRow?: boolean };
type Unplaced = Omit<PlacedTile, 'box'> & Flowing;
type UnplacedHeading = Omit<Heading, 'box'> & Flowing;

const { height: HEIGHT, gap: GAP } = TILE_SIZES.square;
/** The height of a heading that has a row of its own. */
const HEADING = 13;
/** Arrangements, best first. `place` positions a group's heading, and `naming` builds a lone task's tile. */
const ARRANGEMENTS = [
  { place: 'above', naming: named },
  { place: 'before', naming: named },
  { place: 'above', naming: namedWithoutIcon },
  { place: 'before', naming: namedWithoutIcon },
  { place: 'above', naming: brieflyNamed },
  { place: 'before', naming: brieflyNamed },
  { place: 'anywhere', naming: brieflyNamed },
] as const;
const TWO_LINES = 34;

/** Returns a service's name, from the label of one of its tasks. */
export const serviceLabelOf = ({ label }: Tile): string => label.replace(/\.\d+( → .*)?$/, '');

/** Returns true if another task has taken its slot. Such tasks are grouped apart from the replicas. */
const isOld = ({ look }: Tile): boolean => look === 'stranded' || look === 'ended';

/** Returns the wordings of the state that these tasks share, longest first. */
function sharedState(tiles: readonly Tile[]): string[] {
  const [{ look, generation, states }] = tiles as [Tile];
  if (look === 'running' || tiles.some((tile) => tile.look !== look)) return [];
  if (look === 'stranded') return [tiles.length > 1 ? t`old copies` : t`old copy`, t`old`];
  return look === 'ended' && generation === 'old' ? [t`Replaced`, t`old`] : states.slice(-1);
}

/** Lays out a named tile for each task, in rows without network lines. Returns null if they do not fit. */
export function namedRows(tiles: readonly Tile[], room: Room): PlacedTile[] | null {
  const all = tiles.map((tile) => named(tile, room));
  const placed = flowed(all, room.box);
  return placed.length === tiles.length && all.every(({ face }) => face.size === 'line') ? placed : null;
}

/**
 * Lays out squares grouped by service, or returns null if they do not fit. A service's only task shows its name, and so
 * do those that `keepsName` selects if there is space.
 */
export function squareTiles(
  tiles: readonly Tile[],
  room: Room,
  isKept: IsKept,
): { tiles: PlacedTile[]; headings: Heading[] } | null {
  if (tiles.length * HEIGHT ** 2 > room.box.w * room.box.h) return null;
  for (const standsAlone of tiles.some(isKept) ? [isKept, () => false] : [isKept]) {
    const keyOf = (tile: Tile): string =>
      standsAlone(tile) || !tile.initial ? tile.ref : `${serviceLabelOf(tile)} ${tile.hueIndex} ${isOld(tile)}`;
    const runs = [...groupBy(tiles, keyOf).values()].sort(
      (a, b) =>
        Number(a.length > 1) - Number(b.length > 1) ||
        Number(isOld(a[0]!)) - Number(isOld(b[0]!)) ||
        a[0]!.hueIndex - b[0]!.hueIndex,
    );
    for (const arrangement of ARRANGEMENTS) {
      const all = runs.flatMap((run) =>
        run.length > 1 ? headed(run, arrangement, room) : arrangement.naming(run[0]!, room),
      );
      const placed = flowed(all, room.box);
      if (placed.length === all.length)
        return { tiles: placed.filter((one) => 'face' in one), headings: placed.filter((one) => 'text' in one) };
    }
  }
  // The tasks of a single service are not mistaken for others, so they give up their heading before their Kill buttons.
  const bare = flowed(
    tiles.map((tile) => square(tile, room.measure)),
    room.box,
  );
  const isOneRun = tiles.every((tile) => tile.initial && !isOld(tile) && tile.serviceId === tiles[0]!.serviceId);
  return isOneRun && bare.length === tiles.length ? { tiles: bare, headings: [] } : null;
}

/** Returns a group's heading and its squares. The heading is left out if even its shortest text is too wide. */
function headed(
  run: readonly Tile[],
  { place, naming }: (typeof ARRANGEMENTS)[number],
  { box, measure }: Room,
): (Unplaced | UnplacedHeading)[] {
  const tile = run[0]!;
  const [name, states] = [serviceLabelOf(tile), sharedState(run)];
  const [isAbove, opensRow] = [place === 'above', place !== 'anywhere'];
  const both = (naming === brieflyNamed && !isAbove ? [] : states).map((state) => `${name} · ${state}`);
  const ruler = rulerOf(measure, SMALL_TYPE, 600);
  const text = fitting([...both, ...(isOld(tile) ? states : []), name], box.w, ruler);
  const squares = run.map((one, index) => ({ ...square(one, measure), opensRow: opensRow && !text && index === 0 }));
  if (!text) return squares;
  // A heading takes the width of whole squares, so that those after it stay in their columns.
  const w = Math.min(box.w, Math.ceil((ruler(text) + GAP) / (HEIGHT + GAP)) * (HEIGHT + GAP) - GAP);
  return [{ text, tile, opensRow, ...(isAbove ? { w: box.w, h: HEADING } : { w }) }, ...squares];
}

const plain = (tile: Tile): Tile => ({ ...tile, details: undefined });

const square = (tile: Tile, measure: Measure): Unplaced => ({
  tile: plain(tile),
  face: squareFace(tile),
  w: squareWidth(tile, measure),
});

/** Returns a tile of one line that is as wide as its name, its state and its button. */
function named(tile: Tile, room: Room, saved = 0): Unplaced {
  const label = [tile.label, ...sharedState([tile]).slice(0, 1)].join(' · ');
  const w = Math.min(room.box.w, lineWidth({ label }, room.measure) + TARGET - 4 - saved);
  const face = tileFace(plain(tile), 'line', w, room.measure);
  return face ? { tile: plain(tile), face, w } : brieflyNamed(tile, room);
}

/** Returns a narrower tile that drops the icon but keeps the kill button, which a square shows only on hover. */
function namedWithoutIcon(tile: Tile, room: Room): Unplaced {
  return named(tile, room, TILE_SIZES.line.icon + TILE_SIZES.line.spacing);
}

/** Returns a square that is as wide as its name, or else an ordinary one. */
function brieflyNamed(tile: Tile, room: Room): Unplaced {
  const name = tile.initial ? tile.label : serviceLabelOf(tile);
  const wordings = [...(isOld(tile) ? [`${name} · ${sharedState([tile]).at(-1)}`] : []), name];
  return widened(tile, wordings, room) ?? square(tile, room.measure);
}

function widened(tile: Tile, wordings: readonly string[], { box, measure }: Room): Unplaced | null {
  const ruler = rulerOf(measure, SMALL_TYPE, 700);
  const text = fitting(wordings, box.w - 4, ruler);
  if (!text) return null;
  const w = Math.min(box.w, Math.max(HEIGHT, Math.ceil(ruler(text)) + 10));
  return { tile: plain(tile), face: { ...squareFace(tile), lines: [text], icon: null }, w };
}

const groupOf = (tile: Tile): string => `${serviceLabelOf(tile)} ${tile.hueIndex} ${tile.look} ${tile.outdated}`;

/**
 * Lays out one count per service and state. Tasks that `keepsName` selects come first and are never counted, then
 * groups with a problem, then the largest. If space runs out, the last groups lose their names, and finally merge into
 * one total.
 */
export function countedTiles(tiles: readonly Tile[], room: Room, isKept: IsKept): PlacedTile[] {
  const rankOf = (tile: Tile): number => (isKept(tile) ? 0 : tile.look === 'running' || isOld(tile) ? 2 : 1);
  const groups = [...groupBy(tiles, (tile) => (isKept(tile) ? tile.ref : groupOf(tile))).values()].sort(
    (a, b) => rankOf(a[0]!) - rankOf(b[0]!) || b.length - a.length,
  );
  const forms = groups.map((group) => (group.length > 1 ? countForms(group, room) : taskForms(group[0]!, room)));
  const withNames = (count: number): Unplaced[] => forms.map((form, index) => (index < count ? form.brief : form.bare));
  for (const kind of ['whole', 'lean'] as const) {
    const placed = flowed(
      forms.map((form) => form[kind]),
      room.box,
    );
    if (placed.length === forms.length) return placed;
  }
  const kept = tiles.filter(isKept).length;
  for (let names = forms.length; names >= kept; names--) {
    const placed = flowed(withNames(names), room.box);
    if (placed.length === forms.length) return placed;
  }
  for (const names of [kept, 0]) {
    const all = withNames(names);
    for (let shown = flowed(all, room.box).length; shown >= names; shown--) {
      const rest = groups.slice(shown).flat();
      const sum = rest.length > 0 ? [sumOf(rest, shown > 0, room)] : [];
      const placed = flowed([...all.slice(0, shown), ...sum], room.box);
      if (placed.length === shown + sum.length) return placed;
    }
  }
  return [];
}

/** A tile with all that fits (`whole`), without icon (`lean`), with only its name (`brief`) or without (`bare`). */
type Forms = Record<'whole' | 'lean' | 'brief' | 'bare', Unplaced>;

const taskForms = (tile: Tile, room: Room): Forms => ({
  whole: named(tile, room),
  lean: namedWithoutIcon(tile, room),
  brief: brieflyNamed(tile, room),
  bare: square({ ...tile, initial: '' }, room.measure),
});

function countForms(counted: Tile[], room: Room): Forms {
  const { box, measure } = room;
  const tile = counted[0]!;
  const [service, figure] = [serviceLabelOf(tile), `×${counted.length}`];
  const name = `${service} ${figure}`;
  const states = tile.version && !isOld(tile) ? [tile.version] : tile.look === 'pending' ? [] : sharedState(counted);
  const withState = states.map((state) => `${name} · ${state}`);
  const withIcon = (texts: readonly string[]): Unplaced | null => {
    const label = fitting(texts, box.w, (label) => lineWidth({ label }, measure));
    if (!label) return null;
    const icon = tile.look === 'running' || withState.includes(label) ? 'kind' : 'state';
    const face: TileFace = { size: 'line', lines: [label], type: SMALL_TYPE, icon, state: '' };
    return { tile, face, w: lineWidth({ label }, measure) };
  };
  const inTwoLines = (wordings: string[][]): Unplaced | null => {
    const lines = wordings.find((some) => some.every((line) => measure(line, SMALL_TYPE, 700) <= box.w - 4));
    return lines ? { tile, face: { ...squareFace(tile), lines, icon: null }, w: box.w, h: TWO_LINES } : null;
  };
  const bare = withIcon([figure]) ?? widened(tile, [figure], room) ?? square(tile, measure);
  const brief = widened(tile, [...(isOld(tile) ? withState.slice(-1) : []), name], room);
  const old = isOld(tile) ? (withIcon(withState) ?? inTwoLines(states.map((state) => [name, state]))) : null;
  const whole = old ?? withIcon([...withState, name]) ?? brief ?? inTwoLines([[service, figure]]) ?? bare;
  return {
    whole: { ...whole, counted },
    lean: { ...(old ?? brief ?? whole), counted },
    brief: { ...(brief ?? bare), counted },
    bare: { ...bare, counted },
  };
}

/** Returns a neutral tile for mixed tasks: "+7 more" if `isRest`, and else "7 tasks". */
function sumOf(counted: Tile[], isRest: boolean, room: Room): Unplaced {
  const [first, count] = [counted[0]!, counted.length];
  const look = counted.every((tile) => tile.look === first.look) ? first.look : 'running';
  const tile = { ...first, serviceId: null, hueIndex: -1, outdated: false, look };
  const texts = isRest
    ? [t`+${count} more`, `+${count}`]
    : [plural(count, { one: '# task', other: '# tasks' }), `${count}`];
  return { ...(widened(tile, texts, room) ?? square(tile, room.measure)), counted };
}

/** Positions the items from left to right with wrapping, and stops at the first that does not fit. */
function flowed<Item extends Flowing>(items: readonly Item[], room: Box): (Item & { box: Box })[] {
  const placed: (Item & { box: Box })[] = [];
  let { x, y } = room;
  for (const item of items) {
    const { w, h = HEIGHT, opensRow } = item;
    if (x > room.x && (opensRow || x + w > room.x + room.w)) [x, y] = [room.x, y + placed.at(-1)!.box.h + GAP];
    if (y + h > room.y + room.h || w > room.w) break;
    placed.push({ ...item, box: { x, y, w, h } });
    x += w + GAP;
  }
  return placed;
}
