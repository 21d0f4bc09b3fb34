/** Animates tiles (task boxes) between layouts. Tasks never change node, so a tile appears or shifts in its card. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import type { Point } from '../../../state/geometry.ts';
import { appear, resizeFrom, shiftFrom } from '../../../state/layout-motion.ts';
import type { Layout } from '../layout/layout.ts';

/** A position relative to the tile's card, or to the tray of pending tasks if `node` is null. */
interface TilePosition extends Point {
  node: string | null;
}

function tilePositions({ cards, tray }: Layout): Map<string, TilePosition> {
  const parents = [...cards.values(), ...(tray ? [{ ...tray, node: null }] : [])];
  return new Map(
    parents.flatMap(({ tiles, node, box: { x, y } }) =>
      tiles.map(({ tile, box }): [string, TilePosition] => [
        tile.ref,
        { node: node?.name ?? null, x: box.x - x, y: box.y - y },
      ]),
    ),
  );
}

export function useTileMotion(root: RefObject<HTMLElement | null>, layout: Layout, reducedMotion: boolean): void {
  const last = useRef<{ places: Map<string, TilePosition>; width: number; cluster: number } | null>(null);
  useLayoutEffect(() => {
    const { time, sessionNumber } = useCluster.getState();
    const before = last.current;
    const places = tilePositions(layout);
    last.current = { places, width: layout.width, cluster: sessionNumber };
    if (reducedMotion || !time.playing || before?.cluster !== sessionNumber || before.width !== layout.width) return;
    for (const [ref, { node, x, y }] of places) {
      const from = before.places.get(ref);
      if (from?.node === node && from.x === x && from.y === y) continue;
      const element = root.current?.querySelector(`[data-tile][data-ref="${ref}"]`);
      if (!element) continue;
      if (from?.node === node) shiftFrom(element, { x: from.x - x, y: from.y - y });
      else appear(element);
    }
  }, [root, layout, reducedMotion]);
}

/** Eases the cards to the height that a layer's coming or going leaves them. */
export function useCardMotion(root: RefObject<HTMLElement | null>, layout: Layout, reducedMotion: boolean): void {
  const last = useRef<Layout | null>(null);
  useLayoutEffect(() => {
    const before = last.current;
    last.current = layout;
    const [from, to] = [before?.boxes[0], layout.boxes[0]];
    // A stage that grows or shrinks does so gradually by itself.
    const isSameStage = before?.width === layout.width && before.height === layout.height;
    if (reducedMotion || !layout.model.isProjected || !isSameStage || !from || !to) return;
    if (from.y !== to.y || from.h !== to.h)
      for (const card of root.current?.querySelectorAll('.node') ?? []) resizeFrom(card, from);
  }, [root, layout, reducedMotion]);
}
