/**
 * Computes the line of each step of a request on the map, in screen pixels. A `Place` is a stop on its route. Between
 * nodes, the line keeps to the gaps and to the corridor below the managers, so it crosses no other card.
 */

import type { Party, Place, RequestStep } from '../../../../protocol/request-story.ts';
import type { Box, Point, ViewTransform } from '../../../state/geometry.ts';
import type { TileSize } from '../../parts/sizes.ts';
import { isTileAt } from '../../parts/tile.ts';
import { lengthOf, type Polyline } from '../../shared/geometry.ts';
import { boxAround, defaultRestShare } from '../../shared/request/request-trail.ts';
import { planCard, tileBox } from './card-plan.ts';
import { partitionBorders, sessionDrop } from './routes.ts';
import { cardBox, onScreen, type Scene } from './scene.ts';
import type { MapTile } from './steady-tile.ts';

const EXTERNAL_BOX = { w: 68, h: 20 } as const;
/** From a card's lower edge to the line that passes below it. */
const GUTTER = 3;

/** Returns the tile of a container on the route (a `Party`), or null if the map has none for it. */
export function partyTile(
  scene: Scene,
  view: ViewTransform,
  party: Party,
): { tile: MapTile; box: Box; size: TileSize } | null {
  const node = scene.nodes.find(({ name }) => name === party.machine);
  const index = node?.tiles.findIndex((tile) => isTileAt(tile, party)) ?? -1;
  if (!node || index < 0) return null;
  const plan = planCard(scene, node, view);
  return { tile: node.tiles[index]!, box: tileBox(plan, index), size: plan.size };
}

/** Returns a stop's box; null on a deleted host. Ports, balancers and removed containers use their node's card. */
export function placeBox(scene: Scene, view: ViewTransform, place: Place): Box | null {
  const { places, sessionLine } = scene.positions;
  if (!('machine' in place)) {
    const corridor = onScreen({ x: 0, y: sessionLine, w: scene.width, h: 0 }, view);
    const x = corridor.x + (place.is === 'client' ? EXTERNAL_BOX.w / 2 + 2 : corridor.w - EXTERNAL_BOX.w / 2 - 2);
    return boxAround({ x, y: corridor.y - 3 }, EXTERNAL_BOX.w, EXTERNAL_BOX.h);
  }
  if (!places.has(place.machine)) return null;
  return (place.is === 'container' && partyTile(scene, view, place)?.box) || cardBox(scene, place.machine, view);
}

/** Returns the way from a place to the corridor below the managers. */
function pathToCorridor(scene: Scene, view: ViewTransform, place: Place): Point[] {
  const { positions } = scene;
  const box = placeBox(scene, view, place)!;
  const corridor = Math.round(positions.sessionLine * view.k + view.y);
  if (!('machine' in place)) return [{ x: box.x + (place.is === 'client' ? box.w : 0), y: corridor }];
  const position = positions.places.get(place.machine)!;
  const card = onScreen(position, view);
  const start = { x: box.x + box.w / 2, y: box.y + box.h };
  const y = card.y + card.h + GUTTER;
  const { x } = position.isManager ? start : sessionDrop(positions, view, position).at(-1)!;
  return [start, { x: start.x, y }, { x, y }, { x, y: corridor }];
}

export function stepLine(scene: Scene, view: ViewTransform, { way }: Pick<RequestStep, 'way'>): Polyline {
  const paths = way.filter((place) => placeBox(scene, view, place)).map((place) => pathToCorridor(scene, view, place));
  const points = paths.flatMap((to, index) => {
    const from = paths[index - 1];
    if (!from || isSame(from[0]!, to[0])) return to.slice(0, 1);
    // Places in one row or one column need not go by the corridor.
    const pointCount = from[1]?.y === to[1]?.y ? 2 : from[2]?.x === to[2]?.x ? 3 : 4;
    return [...from.slice(0, pointCount), ...to.slice(0, pointCount).reverse()];
  });
  return points.filter((point, index) => !isSame(point, points[index - 1]));
}

const isSame = (a: Point, b: Point | undefined): boolean => a.x === b?.x && a.y === b.y;

/** Returns the fraction of its line at which a packet stops. One that is lost to a partition stops at the border. */
export function packetRestFraction(scene: Scene, view: ViewTransform, step: RequestStep): number {
  if (!step.isLost || scene.islands.length === 0 || !step.way.every((place) => 'machine' in place))
    return defaultRestShare(step);
  const line = stepLine(scene, view, step);
  const borderXs = partitionBorders(scene.positions, view).map(([top]) => top!.x);
  for (const [index, to] of line.slice(1).entries()) {
    const from = line[index]!;
    const distances = borderXs.filter((x) => (x - from.x) * (x - to.x) < 0).map((x) => Math.abs(x - from.x));
    if (distances.length > 0) return (lengthOf(line.slice(0, index + 1)) + Math.min(...distances)) / lengthOf(line);
  }
  return defaultRestShare(step);
}
