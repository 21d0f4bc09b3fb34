/** Lays out the tray: the row of tiles for tasks without a node, at the right end of the diagram's first line. */
import { t } from '@lingui/core/macro';
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../shared/geometry.ts';
import { SMALL_FONT_SIZE, TILE_SIZES } from '../sizes.ts';
import type { Tile } from '../tile.ts';
import { lineTileWidth } from '../tile-face.ts';
import { countedTiles } from './crowded-tiles.ts';
import type { PlacedTile } from './tiles.ts';

export interface Tray {
  box: Box;
  title: string;
  tiles: PlacedTile[];
}

/** The room before and after the title together. A task’s halo reaches into it. */
const PADDING = 21;
/** With more tasks than this, the tray shows counts instead of names. */
const MAX_NAMED = 3;

/** Right-aligns the tray in `area`. Its title is shortened before a task loses its name. */
export function placeTray(pending: readonly Tile[], area: Box, measure: Measure): Tray | null {
  if (pending.length === 0) return null;
  const { gap, height: h } = TILE_SIZES.square;
  const widthOf = (title: string): number => (title ? Math.ceil(measure(title, SMALL_FONT_SIZE, 600)) + PADDING : 0);
  const states = [...new Set(pending.map((tile) => tile.states.at(-1)))];
  const titles = [
    ...(pending.every(({ unplaceable }) => unplaceable) ? [t`Pending: no suitable node`] : []),
    states.length === 1 ? states[0]! : t`New tasks`,
  ];
  // The tiles are laid out from x = 0, and moved to the right end once their width is known.
  let x = 0;
  const named = pending.slice(0, MAX_NAMED + 1).map((tile): PlacedTile => {
    const w = lineTileWidth(tile, measure);
    x += w + gap;
    const face = {
      size: 'line',
      lines: [tile.label],
      type: SMALL_FONT_SIZE,
      icon: 'kind',
      state: '',
    } as PlacedTile['face'];
    return { tile, face, box: { x: x - w - gap, y: 0, w, h } };
  });
  const titleBesideNames =
    pending.length > MAX_NAMED ? undefined : titles.find((title) => widthOf(title) + x <= area.w);
  const title = titleBesideNames ?? titles.find((one) => widthOf(one) + 90 <= area.w) ?? '';
  const box = { x: 0, y: 0, w: Math.min(220, area.w - widthOf(title)), h };
  const tiles = titleBesideNames ? named : countedTiles(pending, { box, measure }, () => false);
  const tilesWidth = Math.max(0, ...tiles.map((one) => one.box.x + one.box.w));
  const start = area.x + area.w - tilesWidth;
  return {
    box: { x: start - widthOf(title), y: area.y, w: tilesWidth + widthOf(title), h },
    title,
    tiles: tiles.map((one) => ({ ...one, box: { ...one.box, x: start + one.box.x, y: area.y } })),
  };
}
