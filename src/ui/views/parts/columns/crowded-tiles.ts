/**
 * Lays out the tiles (task boxes) of a node's card that is too full for `tiles.ts`. Tasks become numbered squares under
 * their service's name or, if even those do not fit, counts such as "web ×12". Boxes are in diagram pixels.
 */
import { plural, t } from '@lingui/core/macro';
import type { Box } from '../../../state/geometry.ts';
import { firstThatFits, rulerOf } from '../../shared/fit-text.ts';
import type { Measure } from '../../shared/geometry.ts';
import { MIN_TARGET_SIZE, SMALL_FONT_SIZE, TILE_SIZES } from '../sizes.ts';
import type { Tile } from '../tile.ts';
import { lineTileWidth, squareFace, squareWidth, type TileFace, tagWidth, tileFace } from '../tile-face.ts';
import type { PlacedTile, TileArea } from './tiles.ts';

/** The text before a group of squares. `tile` is the first of them. */
export interface Heading {
  text: string;
  tile: Tile;
  box: Box;
}

type Area = Pick<TileArea, 'box' | 'measure'>;
type KeepsName = (tile: Tile) => boolean;
/** An item for `flowIntoRows`. `opensRow` forces a line break before it. */
type FlowItem = { w: number; h?: number; opensRow?: boolean };
type Unplaced = Omit<PlacedTile, 'box'> & FlowItem;
type UnplacedHeading = Omit<Heading, 'box'> & FlowItem;

const { height: HEIGHT, gap: GAP } = TILE_SIZES.square;
/** The height of a heading that has a row of its own. */
const HEADING_HEIGHT = 13;
/** Arrangements, best first. `place` positions a group's heading, and `naming` builds a lone task's tile. */
const ARRANGEMENTS = [
  { place: 'above', naming: namedTile },
  { place: 'before', naming: namedTile },
  { place: 'above', naming: namedTileWithoutIcon },
  { place: 'before', naming: namedTileWithoutIcon },
  { place: 'above', naming: nameOnlyTile },
  { place: 'before', naming: nameOnlyTile },
  { place: 'anywhere', naming: nameOnlyTile },
] as const;
const TWO_LINE_HEIGHT = 34;

/** Returns a service's name from its task's label: "web.3" and "web.3 → node2" both give "web". */
export const serviceLabelOf = ({ label }: Tile): string => label.replace(/\.\d+( → .*)?$/, '');

/** Returns true if another task has taken its slot. Such tasks are grouped apart from the replicas. */
const isReplaced = ({ look }: Tile): boolean => look === 'stranded' || look === 'ended';

/** Returns the wordings of the state that these tasks share, longest first. */
function sharedStateTexts(tiles: readonly Tile[]): string[] {
  const [{ look, generation, states }] = tiles as [Tile];
  if (look === 'running' || tiles.some((tile) => tile.look !== look)) return [];
  if (look === 'stranded') return [tiles.length > 1 ? t`old copies` : t`old copy`, t`old`];
  return look === 'ended' && generation === 'old' ? [t`Replaced`, t`old`] : states.slice(-1);
}

/** Lays out a named tile for each task, in rows without network lines. Returns null if they do not fit. */
export function namedRows(tiles: readonly Tile[], area: Area): PlacedTile[] | null {
  const all = tiles.map((tile) => namedTile(tile, area));
  const placed = flowIntoRows(all, area.box);
  return placed.length === tiles.length && all.every(({ face }) => face.size === 'line') ? placed : null;
}

/**
 * Lays out squares grouped by service, or returns null if they do not fit. A service's only task shows its name, and so
 * do those that `keepsName` selects if there is space.
 */
export function squareTiles(
  tiles: readonly Tile[],
  area: Area,
  keepsName: KeepsName,
): { tiles: PlacedTile[]; headings: Heading[] } | null {
  if (tiles.length * HEIGHT ** 2 > area.box.w * area.box.h) return null;
  // Try every arrangement with the kept tasks named, and then again with those among the squares.
  for (const standsAlone of tiles.some(keepsName) ? [keepsName, () => false] : [keepsName]) {
    const keyOf = (tile: Tile): string =>
      standsAlone(tile) || !tile.initial ? tile.ref : `${serviceLabelOf(tile)} ${tile.hueIndex} ${isReplaced(tile)}`;
    // Lone tasks come before groups, and replicas before replaced tasks.
    const groups = [...Map.groupBy(tiles, keyOf).values()].sort(
      (a, b) =>
        Number(a.length > 1) - Number(b.length > 1) ||
        Number(isReplaced(a[0]!)) - Number(isReplaced(b[0]!)) ||
        a[0]!.hueIndex - b[0]!.hueIndex,
    );
    for (const arrangement of ARRANGEMENTS) {
      const all = groups.flatMap((group) =>
        group.length > 1 ? squaresWithHeading(group, arrangement, area) : arrangement.naming(group[0]!, area),
      );
      const placed = flowIntoRows(all, area.box);
      if (placed.length === all.length)
        return { tiles: placed.filter((one) => 'face' in one), headings: placed.filter((one) => 'text' in one) };
    }
  }
  // Last, the squares of a single service may go without a heading. That is better than a count, which has no Kill
  // buttons, and they cannot be mistaken for another service's.
  const bare = flowIntoRows(
    tiles.map((tile) => squareTile(tile, area.measure)),
    area.box,
  );
  const isOneGroup = tiles.every((tile) => tile.initial && !isReplaced(tile) && tile.serviceId === tiles[0]!.serviceId);
  return isOneGroup && bare.length === tiles.length ? { tiles: bare, headings: [] } : null;
}

/** Returns a group's heading and its squares. The heading is left out if even its shortest text is too wide. */
function squaresWithHeading(
  group: readonly Tile[],
  { place, naming }: (typeof ARRANGEMENTS)[number],
  { box, measure }: Area,
): (Unplaced | UnplacedHeading)[] {
  const tile = group[0]!;
  const [name, states] = [serviceLabelOf(tile), sharedStateTexts(group)];
  const [isAbove, opensRow] = [place === 'above', place !== 'anywhere'];
  const both = (naming === nameOnlyTile && !isAbove ? [] : states).map((state) => `${name} · ${state}`);
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 700);
  const text = firstThatFits([...both, ...(isReplaced(tile) ? states : []), name], box.w, ruler);
  const squares = group.map((one, index) => ({
    ...squareTile(one, measure),
    opensRow: opensRow && !text && index === 0,
  }));
  if (!text) return squares;
  // A heading takes the width of whole squares, so that those after it stay in their columns.
  const w = Math.min(box.w, Math.ceil((ruler(text) + GAP) / (HEIGHT + GAP)) * (HEIGHT + GAP) - GAP);
  return [{ text, tile, opensRow, ...(isAbove ? { w: box.w, h: HEADING_HEIGHT } : { w }) }, ...squares];
}

const withoutDetails = (tile: Tile): Tile => ({ ...tile, details: undefined });

const squareTile = (tile: Tile, measure: Measure): Unplaced => ({
  tile: withoutDetails(tile),
  face: squareFace(tile),
  w: squareWidth(tile, measure),
});

/** Returns a tile of one line that is as wide as its name, its state and its button. */
function namedTile(tile: Tile, area: Area, savedWidth = 0): Unplaced {
  const label = [tile.label, ...sharedStateTexts([tile]).slice(0, 1)].join(' · ');
  const w = Math.min(
    area.box.w,
    lineTileWidth({ label }, area.measure) + Math.max(MIN_TARGET_SIZE - 4, tagWidth(tile, area.measure)) - savedWidth,
  );
  const face = tileFace(withoutDetails(tile), 'line', w, area.measure);
  return face ? { tile: withoutDetails(tile), face, w } : nameOnlyTile(tile, area);
}

/** Returns a narrower tile that drops the icon but keeps the kill button, which a square shows only on hover. */
function namedTileWithoutIcon(tile: Tile, area: Area): Unplaced {
  return namedTile(tile, area, TILE_SIZES.line.icon + TILE_SIZES.line.spacing);
}

/** Returns a square that is as wide as its name, or else an ordinary one. */
function nameOnlyTile(tile: Tile, area: Area): Unplaced {
  const name = [tile.initial ? tile.label : serviceLabelOf(tile), tile.tag].filter(Boolean).join(' ');
  const wordings = [...(isReplaced(tile) ? [`${name} · ${sharedStateTexts([tile]).at(-1)}`] : []), name];
  return textSquare(tile, wordings, area) ?? squareTile(tile, area.measure);
}

function textSquare(tile: Tile, wordings: readonly string[], { box, measure }: Area): Unplaced | null {
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 700);
  const text = firstThatFits(wordings, box.w - 4, ruler);
  if (!text) return null;
  const w = Math.min(box.w, Math.max(HEIGHT, Math.ceil(ruler(text)) + 10));
  return { tile: withoutDetails(tile), face: { ...squareFace(tile), lines: [text], icon: null }, w };
}

const countGroupKey = (tile: Tile): string => `${serviceLabelOf(tile)} ${tile.hueIndex} ${tile.look} ${tile.outdated}`;

/**
 * Lays out one count per service and state. Tasks that `keepsName` selects come first and are never counted, then
 * groups with a problem, then the largest. If space runs out, the last groups lose their names, and finally merge into
 * one total.
 */
export function countedTiles(tiles: readonly Tile[], area: Area, keepsName: KeepsName): PlacedTile[] {
  const rankOf = (tile: Tile): number => {
    if (keepsName(tile)) return 0;
    return tile.look === 'running' || isReplaced(tile) ? 2 : 1;
  };
  const groups = [...Map.groupBy(tiles, (tile) => (keepsName(tile) ? tile.ref : countGroupKey(tile))).values()].sort(
    (a, b) => rankOf(a[0]!) - rankOf(b[0]!) || b.length - a.length,
  );
  const variants = groups.map((group) =>
    group.length > 1 ? countVariants(group, area) : taskVariants(group[0]!, area),
  );
  const withNames = (count: number): Unplaced[] =>
    variants.map((variant, index) => (index < count ? variant.brief : variant.bare));
  // Return the first attempt that fits. 1: every group has its name, with its icon or else without.
  for (const kind of ['whole', 'lean'] as const) {
    const placed = flowIntoRows(
      variants.map((variant) => variant[kind]),
      area.box,
    );
    if (placed.length === variants.length) return placed;
  }
  // 2: ever fewer groups keep their names.
  const keptCount = tiles.filter(keepsName).length;
  for (let names = variants.length; names >= keptCount; names--) {
    const placed = flowIntoRows(withNames(names), area.box);
    if (placed.length === variants.length) return placed;
  }
  // 3: ever more of the last groups merge into one total.
  for (const names of [keptCount, 0]) {
    const all = withNames(names);
    for (let shown = flowIntoRows(all, area.box).length; shown >= names; shown--) {
      const merged = groups.slice(shown).flat();
      const sum = merged.length > 0 ? [totalTile(merged, shown > 0, area)] : [];
      const placed = flowIntoRows([...all.slice(0, shown), ...sum], area.box);
      if (placed.length === shown + sum.length) return placed;
    }
  }
  return [];
}

/** A tile with all that fits (`whole`), without icon (`lean`), with only its name (`brief`) or without (`bare`). */
type Variants = Record<'whole' | 'lean' | 'brief' | 'bare', Unplaced>;

const taskVariants = (tile: Tile, area: Area): Variants => ({
  whole: namedTile(tile, area),
  lean: namedTileWithoutIcon(tile, area),
  brief: nameOnlyTile(tile, area),
  bare: squareTile({ ...tile, initial: '' }, area.measure),
});

/** Builds the variants of a count such as "web ×12". Each `??` chain starts with the most informative form. */
function countVariants(counted: Tile[], area: Area): Variants {
  const { box, measure } = area;
  const tile = counted[0]!;
  const [service, countText] = [serviceLabelOf(tile), `×${counted.length}`];
  const name = `${service} ${countText}`;
  const statesUnlessPending = (): string[] => (tile.look === 'pending' ? [] : sharedStateTexts(counted));
  const states = tile.version && !isReplaced(tile) ? [tile.version] : statesUnlessPending();
  const withState = states.map((state) => `${name} · ${state}`);
  const withIcon = (texts: readonly string[]): Unplaced | null => {
    const label = firstThatFits(texts, box.w, (label) => lineTileWidth({ label }, measure));
    if (!label) return null;
    const icon = tile.look === 'running' || withState.includes(label) ? 'kind' : 'state';
    const face: TileFace = { size: 'line', lines: [label], type: SMALL_FONT_SIZE, icon, state: '' };
    return { tile, face, w: lineTileWidth({ label }, measure) };
  };
  const inTwoLines = (wordings: string[][]): Unplaced | null => {
    const lines = wordings.find((some) => some.every((line) => measure(line, SMALL_FONT_SIZE, 700) <= box.w - 4));
    return lines ? { tile, face: { ...squareFace(tile), lines, icon: null }, w: box.w, h: TWO_LINE_HEIGHT } : null;
  };
  const bare = withIcon([countText]) ?? textSquare(tile, [countText], area) ?? squareTile(tile, measure);
  const brief = textSquare(tile, [...(isReplaced(tile) || tile.tag ? withState.slice(-1) : []), name], area);
  const replacedTile = isReplaced(tile)
    ? (withIcon(withState) ?? inTwoLines(states.map((state) => [name, state])))
    : null;
  const whole = replacedTile ?? withIcon([...withState, name]) ?? brief ?? inTwoLines([[service, countText]]) ?? bare;
  return {
    whole: { ...whole, counted },
    lean: { ...(replacedTile ?? brief ?? whole), counted },
    brief: { ...(brief ?? bare), counted },
    bare: { ...bare, counted },
  };
}

/** Returns a neutral tile for mixed tasks: "+7 more" if `isRest`, and else "7 tasks" or "5 + 2 old". */
function totalTile(counted: Tile[], isRest: boolean, area: Area): Unplaced {
  const [first, count] = [counted[0]!, counted.length];
  const look = counted.every((tile) => tile.look === first.look) ? first.look : 'running';
  const tile = { ...first, serviceId: null, hueIndex: -1, outdated: false, look };
  const old = counted.filter(isReplaced).length;
  const split = old > 0 && old < count ? [`${count - old} + ${old} ${t`old`}`, `${count - old}+${old}`] : [];
  const texts = isRest
    ? [t`+${count} more`, `+${count}`]
    : [...split, plural(count, { one: '# task', other: '# tasks' }), `${count}`];
  return { ...(textSquare(tile, texts, area) ?? squareTile(tile, area.measure)), counted };
}

/** Positions the items from left to right with wrapping, and stops at the first that does not fit. */
function flowIntoRows<Item extends FlowItem>(items: readonly Item[], area: Box): (Item & { box: Box })[] {
  const placed: (Item & { box: Box })[] = [];
  let { x, y } = area;
  for (const item of items) {
    const { w, h = HEIGHT, opensRow } = item;
    if (x > area.x && (opensRow || x + w > area.x + area.w)) [x, y] = [area.x, y + placed.at(-1)!.box.h + GAP];
    if (y + h > area.y + area.h || w > area.w) break;
    placed.push({ ...item, box: { x, y, w, h } });
    x += w + GAP;
  }
  return placed;
}
