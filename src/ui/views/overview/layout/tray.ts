/** Lays out the tray of tasks that have no node. */
import { t } from '@lingui/core/macro';
import type { Box } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import type { Tile } from '../model/tiles.ts';
import { fitName, type PlacedTile, tileWidthOf } from './card-layout.ts';
import { type Density, trayDensity } from './density.ts';

export interface Tray {
  box: Box;
  title: string;
  tiles: PlacedTile[];
  /** Tasks for which there is no room. */
  more: number;
  density: Density;
}

const MORE_WIDTH = 36;

/** Lines up the tasks from `startX` on, or else at the right end of `room`. The title is shortened before a task is left out. */
export function placeTray(
  pending: readonly Tile[],
  room: Box,
  measure: Measure,
  startX = Number.POSITIVE_INFINITY,
): Tray | null {
  if (pending.length === 0) return null;
  const density = trayDensity;
  const widthOf = (title: string): number => measure(title, density.label, 600) + 16;
  const moreAfter = (count: number): number => (count < pending.length ? MORE_WIDTH : 0);
  const explained = t`Pending: no suitable node`;
  const hasRoom = widthOf(explained) + tileWidthOf(pending[0]!, density, measure) + moreAfter(1) <= room.w;
  const states = [...new Set(pending.map((tile) => tile.states.at(-1)))];
  const state = states.length === 1 ? states[0]! : t`New tasks`;
  const title = hasRoom && pending.every(({ unplaceable }) => unplaceable) ? explained : state;
  const tiles: PlacedTile[] = [];
  let used = widthOf(title);
  for (const tile of pending) {
    const free = Math.floor(room.w - used - moreAfter(tiles.length + 1));
    const whole = tileWidthOf(tile, density, measure);
    // Only the first name may wrap, so that the tray names at least one task.
    if (whole > free && tiles.length > 0) break;
    const w = Math.min(whole, free);
    const { height, ...name } = fitName(tile, w, density, measure);
    if (height > room.h) break;
    tiles.push({
      tile,
      box: { x: used, y: room.y + (room.h - height) / 2, w, h: height },
      ...name,
      state: '',
      image: '',
    });
    used += w + density.tileGap;
  }
  const w = Math.ceil(used + moreAfter(tiles.length));
  const x = Math.min(startX, room.x + room.w - w);
  for (const { box } of tiles) box.x += x;
  return { box: { ...room, x, w }, title, tiles, more: pending.length - tiles.length, density };
}
