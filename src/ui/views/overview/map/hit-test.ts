/** Finds the map's object at a point, and an object's box, in screen pixels. `view` is the pan and zoom. */

import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Box, Point, ViewTransform } from '../../../state/geometry.ts';
import { nodeWithId, splitRef, taskWithId } from '../../../state/rows.ts';
import { distanceTo } from '../../shared/geometry.ts';
import { planCard, tileBox } from './card-plan.ts';
import { cardBox, type Scene } from './scene.ts';
import type { MapTile } from './steady-tile.ts';

/** Nobody can aim at a smaller tile, so a click on it means its node. */
export const MIN_CLICKABLE_TILE = 8;

/**
 * Returns the task or node at `point`, or within `tolerance` pixels of it. A tile that counts several pending tasks
 * gives their service or, if they belong to several, the first task.
 */
export function objectAt(scene: Scene, view: ViewTransform, point: Point, tolerance: number): ObjectRef | null {
  const nearest = <Item>(items: readonly Item[], boxAt: (item: Item, index: number) => Box): Item | undefined => {
    const distances = items.map((item, index) => distanceTo(boxAt(item, index), point));
    const shortest = distances.reduce((least, one) => Math.min(least, one), tolerance);
    return items[distances.indexOf(shortest)];
  };

  const pendingTile = nearest(scene.tray?.tiles ?? [], ({ box }) => box);
  if (pendingTile)
    return pendingTile.counted && pendingTile.tile.serviceId
      ? `service:${pendingTile.tile.serviceId}`
      : pendingTile.tile.ref;
  const node = nearest(scene.nodes, ({ name }) => cardBox(scene, name, view));
  if (!node) return null;
  const plan = planCard(scene, node, view);
  const tiles = plan.first.h >= MIN_CLICKABLE_TILE ? node.tiles : [];
  return nearest(tiles, (_, index) => tileBox(plan, index))?.ref ?? `machine:${node.name}`;
}

/**
 * Returns an object's box, or null if it is not on the map. A node has its host's card, a container its task's tile.
 */
export function objectBoxOf(scene: Scene, view: ViewTransform, ref: ObjectRef): Box | null {
  const { kind, id } = splitRef(ref);
  if (kind === 'machine' || kind === 'node') {
    const name = kind === 'node' ? nodeWithId(scene.shown, id)?.machine : id;
    return name && scene.positions.places.has(name) ? cardBox(scene, name, view) : null;
  }
  if (kind !== 'task' && kind !== 'container') return null;
  const matches = (tile: MapTile): boolean => tile.ref === ref || tile.container === id;
  const host = taskWithId(scene.shown, id)?.machine;
  for (const node of scene.nodes) {
    const index = kind === 'container' || node.name === host ? node.tiles.findIndex(matches) : -1;
    if (index >= 0) return tileBox(planCard(scene, node, view), index);
  }
  return scene.tray?.tiles.find(({ tile, counted = [tile] }) => counted.some(matches))?.box ?? null;
}
