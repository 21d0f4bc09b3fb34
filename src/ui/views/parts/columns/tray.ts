/** Lays out the tray: the row of tiles for tasks without a node, at the right end of the diagram's first line. */
import { t } from '@lingui/core/macro';
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { SMALL_TYPE, TILE_SIZES } from '../sizes.ts';
import type { Tile } from '../tile.ts';
import { lineWidth } from '../tile-face.ts';
import { countedTiles } from './crowded-tiles.ts';
import type { PlacedTile } from './tiles.ts';

export interface Tray {
  box: Box;
  title: string;
  tiles: PlacedTile[];
}

const PADDING = 8;
/** With more tasks than this, the tray shows counts instead of names. */
const MOST_NAMED = 3;

/** Right-aligns the tray in `area`. Its title is shortened before a task loses its name. */
export function placeTray(pending: readonly Tile[], room: Box, measure: Measure): Tray | null {
  if (pending.length === 0) return null;
  const { gap, height: h } = TILE_SIZES.square;
  const widthOf = (title: string): number => (title ? Math.ceil(measure(title, SMALL_TYPE, 600)) + 2 * PADDING : 0);
  const states = [...new Set(pending.map((tile) => tile.states.at(-1)))];
  const titles = [
    ...(pending.every(({ unplaceable }) => unplaceable) ? [t`Pending: no suitable node`] : []),
    states.length === 1 ? states[0]! : t`New tasks`,
  ];
  let x = 0;
  const named = pending.slice(0, MOST_NAMED + 1).map((tile): PlacedTile => {
    const w = lineWidth(tile, measure);
    x += w + gap;
    const face = { size: 'line', lines: [tile.label], type: SMALL_TYPE, icon: 'kind', state: '' } as PlacedTile['face'];
    return { tile, face, box: { x: x - w - gap, y: 0, w, h } };
  });
  const besideNames = pending.length > MOST_NAMED ? undefined : titles.find((title) => widthOf(title) + x <= room.w);
  const title = besideNames ?? titles.find((one) => widthOf(one) + 90 <= room.w) ?? '';
  const box = { x: 0, y: 0, w: Math.min(220, room.w - widthOf(title)), h };
  const tiles = besideNames ? named : countedTiles(pending, { box, measure }, () => false);
  const used = Math.max(0, ...tiles.map((one) => one.box.x + one.box.w));
  const start = room.x + room.w - used;
  return {
    box: { x: start - widthOf(title), y: room.y, w: used + widthOf(title), h },
    title,
    tiles: tiles.map((one) => ({ ...one, box: { ...one.box, x: start + one.box.x, y: room.y } })),
  };
}
