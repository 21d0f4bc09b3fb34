/**
 * Computes paths in a column diagram, in its pixels. A lane is a network's line through all node cards, and a rail
 * links a card's tiles (tasks) to a lane. `across` is a y coordinate, or x in a sideways diagram.
 */
import type { Point } from '../../../state/geometry.ts';
import type { Polyline } from '../../shared/geometry.ts';
import { swapIfSideways } from '../columns/frame.ts';
import type { PlacedTile } from '../columns/tiles.ts';
import { TILE_SIZES } from '../sizes.ts';
import type { Tile } from '../tile.ts';
import { portOf } from './port-boxes.ts';
import type { WiredCard, WiredLayout } from './wired-layout.ts';

/** Projects a point onto the line at `across`. */
export const projectOnto = (layout: WiredLayout, point: Point, across: number): Point =>
  swapIfSideways(layout, { x: swapIfSideways(layout, point).x, y: across });

/** Returns the point at a `fraction` of the card's edge that has the ports. */
export function pointOnPortEdge(layout: WiredLayout, { box }: WiredCard, fraction: number): Point {
  const { x, y, w, h } = swapIfSideways(layout, box);
  return swapIfSideways(layout, { x: Math.round(x + w * fraction), y: y + h });
}

/** Returns a port's position. One without a label is near the end of the edge, where it cannot be taken for another. */
export function portPoint(layout: WiredLayout, card: WiredCard, port: number | undefined): Point {
  const { x, y } = portOf(card.ports, port) ?? pointOnPortEdge(layout, card, card.ports.length > 0 ? 0.88 : 0.5);
  return { x, y };
}

/** Returns the path from a tile to the line at `across`: along the network's rail, or else close to the tiles. */
export function pathFromTile(
  layout: WiredLayout,
  card: WiredCard,
  placed: PlacedTile,
  across: number,
  network = '',
): Polyline {
  const { x, y, w, h } = swapIfSideways(layout, placed.box);
  const exitY = Math.round(
    layout.isSideways ? y + h - Math.min(13, h / 2) : y + Math.min(h, TILE_SIZES.large.height) / 2,
  );
  const rail = card.rails.indexOf(network) + 1;
  const railOffset = rail > 0 ? rail * card.railPitch : 1.5;
  // In a sideways card, the rail runs beyond a request queue that is below the tile.
  const queueOffset = layout.isSideways && placed.queue?.x === 0 ? placed.queue.h : 0;
  const railX = x + w + railOffset + queueOffset;
  return [
    { x: x + w, y: exitY },
    { x: railX, y: exitY },
    { x: railX, y: across },
  ].map((point) => swapIfSideways(layout, point));
}

/** Returns the way from a tile to a network's lane, or null if its container is not on that network. */
export function pathToNetwork(
  layout: WiredLayout,
  card: WiredCard,
  placed: PlacedTile,
  network: string | null,
): Polyline | null {
  const lane = layout.lanes.get(network ?? '');
  const isOnIt = (placed.counted ?? [placed.tile]).some(({ networks }) => networks.includes(network ?? ''));
  return lane !== undefined && isOnIt ? pathFromTile(layout, card, placed, lane, network!) : null;
}

/** Returns the way from the Clients box to the point of their line that is level with a port. */
export const clientRoute = (layout: WiredLayout, port: Point): Polyline => [
  ...layout.clientPath,
  projectOnto(layout, port, layout.clientLine),
];

/** Returns the tile that shows or counts a task. */
export const findPlacedTile = ({ tiles }: WiredCard, matches: (tile: Tile) => boolean): PlacedTile | undefined =>
  tiles.find(({ tile, counted = [tile] }) => counted.some(matches));
