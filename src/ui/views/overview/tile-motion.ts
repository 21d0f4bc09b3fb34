/** Animates tiles from one layout to the next. A task never changes its node, so a tile only appears, or shifts within its card. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import type { Point } from '../../state/geometry.ts';
import type { Layout } from './layout.ts';

const SHIFT_MS = 200;
const APPEAR_MS = 300;

/** Counted from the corner of its card, or of the tray, where `node` is null. */
interface Place extends Point {
  node: string | null;
}

function placesOf({ cards, tray }: Layout): Map<string, Place> {
  const holders = [...cards.values(), ...(tray ? [{ ...tray, node: null }] : [])];
  return new Map(
    holders.flatMap(({ tiles, node, box: { x, y } }) =>
      tiles.map(({ tile, box }): [string, Place] => [
        tile.ref,
        { node: node?.name ?? null, x: box.x - x, y: box.y - y },
      ]),
    ),
  );
}

export function useTileMotion(root: RefObject<HTMLElement | null>, layout: Layout, reducedMotion: boolean): void {
  const last = useRef<{ places: Map<string, Place>; width: number; cluster: number } | null>(null);
  useLayoutEffect(() => {
    const { time, sessionNumber } = useCluster.getState();
    const before = last.current;
    const places = placesOf(layout);
    last.current = { places, width: layout.width, cluster: sessionNumber };
    if (reducedMotion || !time.playing || before?.cluster !== sessionNumber || before.width !== layout.width) return;
    for (const [ref, { node, x, y }] of places) {
      const from = before.places.get(ref);
      const element = () => root.current?.querySelector(`[data-ref="${ref}"]`);
      if (!from || from.node !== node)
        element()?.animate({ scale: [0.6, 1], opacity: [0, 1] }, { duration: APPEAR_MS, easing: 'ease-out' });
      else if (from.x !== x || from.y !== y)
        // Adding to a running animation keeps a tile from jumping when its destination shifts on the way.
        element()?.animate(
          { translate: [`${from.x - x}px ${from.y - y}px`, '0 0'] },
          { duration: SHIFT_MS, easing: 'ease-in-out', composite: 'add' },
        );
    }
  }, [root, layout, reducedMotion]);
}
