/** Divides a card by its size on screen. As it shrinks it drops the tiles' words, then its notes, its role and its name. */
import type { Box, Point } from '../../../state/geometry.ts';
import type { Note } from '../model/node-status.ts';
import type { MapNode } from './map-model.ts';
import { gridOf } from './node-positions.ts';
import { wholeTile } from './steady-tile.ts';

export const LINE_HEIGHT = 15;

export interface CardPlan {
  /** The first line of text. Null if there is no room for one. */
  header: Box | null;
  /** The centre of the crown or election timer. */
  sign: Point;
  hasRoleLine: boolean;
  /** The lines under the name and role. */
  notes: Note[];
  /** The first tile. The others follow it in rows. */
  first: Box;
  gap: number;
  columns: number;
}

/** Tiles with a name and a state, and with a name alone. `padding` is added to the width of the longest name. */
const NAMED_TILES = [
  { h: 40, least: 128, padding: 16, gap: 4 },
  { h: 40, least: 76, padding: 16, gap: 4 },
  { h: 20, least: 40, padding: 10, gap: 2 },
] as const;
const LETTER_WIDTH = 7.2;
const LARGEST_CELL = 28;

export function planCard({ tiles, notes, meters, isManager }: MapNode, box: Box): CardPlan {
  const hasHeader = box.w >= 54 && box.h >= (isManager ? 22 : 30);
  const pad = box.h >= 90 && box.w >= 110 ? 8 : hasHeader ? 4 : Math.min(2, box.h / 5, box.w / 5);
  const inset = box.w >= 84 && isManager ? Math.max(6, pad) : pad;
  const inner = { x: box.x + inset, y: box.y + pad, w: box.w - 2 * inset, h: box.h - 2 * pad };
  const room = hasHeader && box.w >= 84 ? Math.max(0, Math.floor((inner.h * 0.7) / LINE_HEIGHT) - 1) : 0;
  const hasRoleLine = room >= 3;
  const lines = [...notes, ...meters.map(({ label }): Note => ({ text: label, tone: 'plain' }))]
    .filter(({ tone, icon }) => hasRoleLine || tone !== 'plain' || (isManager && icon === 'label'))
    // Cut short, a countdown would read as if it had run out.
    .filter(({ text, countdown }) => !countdown || text.length * LETTER_WIDTH <= box.w)
    .slice(0, room - Number(hasRoleLine));
  const used = hasHeader ? (1 + Number(hasRoleLine) + lines.length) * LINE_HEIGHT + pad / 4 : 0;
  const line = inner.y + LINE_HEIGHT / 2;
  const beside = hasHeader ? { x: inner.x + inner.w - 7, y: line } : { x: box.x + box.w / 2, y: box.y + box.h / 2 };
  return {
    header: hasHeader ? { ...inner, h: LINE_HEIGHT } : null,
    sign: hasRoleLine ? { x: inner.x + 7, y: line + LINE_HEIGHT } : beside,
    hasRoleLine,
    notes: lines,
    ...planTiles(tiles, { ...inner, y: inner.y + used, h: Math.max(1, inner.h - used) }),
  };
}

function planTiles(tiles: MapNode['tiles'], { x, y, w, h }: Box): Pick<CardPlan, 'first' | 'gap' | 'columns'> {
  for (const { h: high, least, padding, gap } of NAMED_TILES) {
    if (high > h || least * high * tiles.length > w * h) continue;
    const letters = Math.max(0, ...tiles.map((tile) => wholeTile(tile).label.length));
    const wide = Math.max(least, Math.ceil(letters * LETTER_WIDTH) + padding);
    const columns = Math.floor((w + gap) / (wide + gap));
    if (columns > 0 && Math.ceil(tiles.length / columns) * (high + gap) - gap <= h)
      return { first: { x, y, w: wide, h: high }, gap, columns };
  }
  const size = Math.min(LARGEST_CELL, gridOf(Math.max(1, tiles.length), w, h, 1).size);
  const pitch = size >= 4 ? Math.floor(size) : size;
  const gap = pitch >= 12 ? 2 : pitch >= 4 ? 1 : 0;
  return { first: { x, y, w: pitch - gap, h: pitch - gap }, gap, columns: Math.max(1, Math.floor(w / pitch + 1e-6)) };
}

export function tileBox({ first: { x, y, w, h }, gap, columns }: CardPlan, index: number): Box {
  return { x: x + (index % columns) * (w + gap), y: y + Math.floor(index / columns) * (h + gap), w, h };
}
