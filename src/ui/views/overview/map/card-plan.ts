/**
 * Lays out the inside of a node's card on the map, in screen pixels at the current zoom. As the card shrinks, it drops
 * its footer, the text on its tiles (task boxes), its status and finally its name.
 */

import type { Box, ViewTransform } from '../../../state/geometry.ts';
import { CARD_FORMS, LINE_HEIGHT, SMALL_FONT_SIZE, TILE_SIZES, type TileSize } from '../../parts/sizes.ts';
import { lineTileWidth, squareWidth } from '../../parts/tile-face.ts';
import type { Measure } from '../../shared/geometry.ts';
import type { MapNode } from './map-model.ts';
import { gridOf } from './node-positions.ts';
import { cardBox, type Scene } from './scene.ts';
import { fullTile } from './steady-tile.ts';

/** A part is absent if there is no room for it. */
interface Head {
  badge?: Box | undefined;
  name?: (Box & { type: number }) | undefined;
  status?: Box | undefined;
  body: Box;
}

export interface CardPlan extends Head {
  box: Box;
  /** The lines below the tiles: reservations, labels, volumes, secrets and configs. */
  foot: string[];
  /** The first tile. The others follow it in rows. */
  first: Box;
  size: TileSize;
  gap: number;
  columns: number;
}

/** The least size of a card whose name and status stand in two lines beside its badge. */
const LARGE_CARD = { w: 100, h: 70 } as const;
/** The room for a state beside a task's name. */
const STATE_WIDTH = 80;
const MIN_STATUS_WIDTH = 70;

export function planCard(scene: Scene, node: MapNode, view: ViewTransform): CardPlan {
  const box = cardBox(scene, node.name, view);
  const { badge, name, status, body } = planHead(node, box, scene.measure);
  const maxFootHeight = Math.min(body.h - TILE_SIZES.large.height, body.h / 2);
  const lines = body.w >= LARGE_CARD.w ? Math.floor(maxFootHeight / LINE_HEIGHT) : 0;
  const noteTexts = lines > 0 ? node.notes.flatMap(({ kind, text }) => (kind === 'plate' ? text : [])) : [];
  const foot = lines > 0 ? [...node.meters.map(({ label }) => label), ...noteTexts].slice(0, lines) : [];
  const tileArea = { ...body, h: Math.max(1, body.h - foot.length * LINE_HEIGHT) };
  const { first, size, gap, columns } = planTiles(node.tiles, tileArea, scene.measure);
  return { badge, name, status, body, box, foot, first, size, gap, columns };
}

/**
 * Lays out the header for the card's size: without a name if it is tiny, with name and status in two lines if it is
 * large, and otherwise with the status beside the name, below it, or left out.
 */
function planHead({ name, isManager, tone, conditions, line }: MapNode, box: Box, measure: Measure): Head {
  const isPlainWorker = !isManager && tone === 'member' && conditions.length === 0;
  const isLarge = box.w >= LARGE_CARD.w && box.h >= LARGE_CARD.h;
  const hasName = box.w >= 54 && box.h >= (isManager ? 25 : 30);
  const smallPad = hasName ? 4 : Math.min(2, box.h / 5, box.w / 5);
  const pad = isLarge ? 6 : smallPad;
  const { x, y, w, h } = { x: box.x + pad, y: box.y + pad, w: box.w - 2 * pad, h: box.h - 2 * pad };
  const areaBelow = (used: number): Box => ({ x, y: y + used, w, h: h - used });
  if (!hasName) {
    const badgeSize = Math.min(20, box.w - 2, box.h - 2);
    const badge = { x: x + (w - badgeSize) / 2, y: y + (h - badgeSize) / 2, w: badgeSize, h: badgeSize };
    return { badge: isPlainWorker || badgeSize < 12 ? undefined : badge, body: areaBelow(0) };
  }
  const isWide = w >= 170;
  const smallBadgeSize = isWide && h >= 48 ? 20 : LINE_HEIGHT;
  const badgeSize = isLarge ? CARD_FORMS.narrow.badge : smallBadgeSize;
  const hasBadge = isLarge || !isPlainWorker || w >= 72;
  const badge = hasBadge ? { x, y: y + Number(isLarge), w: badgeSize, h: badgeSize } : undefined;
  const left = badge ? badgeSize + (badgeSize > LINE_HEIGHT ? 6 : 3) : 0;
  const type = isLarge || isWide ? CARD_FORMS.narrow.type : SMALL_FONT_SIZE;
  const first = { x: x + left, y: y - Number(isLarge), w: w - left, h: isLarge ? LINE_HEIGHT : badgeSize };
  const head = { badge, name: { ...first, type } };
  if (isLarge)
    return { ...head, status: { ...first, y: y + LINE_HEIGHT - 2 }, body: areaBelow(CARD_FORMS.slim.head + 2) };
  const nameWidth = isWide ? measure(name, type, 700) + 8 : w;
  if (first.w - nameWidth >= MIN_STATUS_WIDTH)
    return {
      ...head,
      status: { ...first, x: first.x + nameWidth, w: first.w - nameWidth },
      body: areaBelow(badgeSize + 2),
    };
  // A plain status or "Leader" gets no line of its own, because the badge already shows the role.
  const hasStatus = h >= 2 * LINE_HEIGHT + 10 && line.tone !== 'plain' && tone !== 'leader';
  return hasStatus
    ? { ...head, status: { ...areaBelow(badgeSize), h: LINE_HEIGHT - 2 }, body: areaBelow(badgeSize + LINE_HEIGHT - 1) }
    : { ...head, body: areaBelow(badgeSize + 2) };
}

/** Chooses the largest tile size at which all labels fit, or else a grid of squares as small as necessary. */
function planTiles(
  tiles: MapNode['tiles'],
  tileArea: Box,
  measure: Measure,
): Pick<CardPlan, 'first' | 'size' | 'gap' | 'columns'> {
  const { x, y, w, h } = tileArea;
  for (const size of ['large', 'line', 'square'] as const) {
    const { height, gap, inset, icon, spacing } = TILE_SIZES[size];
    const rows = Math.floor((h + gap) / (height + gap));
    const columnsNeeded = Math.max(1, Math.ceil(tiles.length / rows));
    const maxWidth = Math.floor((w + gap) / columnsNeeded - gap);
    // Only tiles that may fit are worded and measured.
    if (rows < 1 || maxWidth < height) continue;
    const widthOf = size === 'square' ? squareWidth : lineTileWidth;
    const widest = Math.max(height, ...tiles.map((tile) => widthOf(fullTile(tile), measure)));
    const minWidth = widest + (size === 'large' ? inset + icon + spacing : 0) / 2;
    const tileWidth = size === 'square' ? minWidth : Math.min(maxWidth, minWidth + STATE_WIDTH);
    if (minWidth <= maxWidth)
      return {
        first: { x, y, w: tileWidth, h: height },
        size,
        gap,
        columns: Math.floor((w + gap) / (tileWidth + gap)),
      };
  }
  // No size with text fits, so the squares shrink until all of them do.
  const size = Math.min(TILE_SIZES.square.height, gridOf(Math.max(1, tiles.length), w, h, 1).size);
  const pitch = size >= 4 ? Math.floor(size) : size;
  const gap = pitch >= 12 ? 2 : pitch >= 4 ? 1 : 0;
  return {
    first: { x, y, w: pitch - gap, h: pitch - gap },
    size: 'square',
    gap,
    columns: Math.max(1, Math.floor(w / pitch + 1e-6)),
  };
}

export function tileBox({ first: { x, y, w, h }, gap, columns }: CardPlan, index: number): Box {
  return { x: x + (index % columns) * (w + gap), y: y + Math.floor(index / columns) * (h + gap), w, h };
}
