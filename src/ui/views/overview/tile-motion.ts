/** Animates tiles from one layout to the next, so that a replacement is seen to come from the task that it replaces. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import type { PlacedTile } from './card-layout.ts';
import type { Layout } from './layout.ts';

const SHIFT_MS = 200;
const APPEAR_MS = 300;
const TRAVEL_MS = 1000;
/** Tiles travel nearly one after the other, because their ways cross. */
const STAGGER_MS = 750;

interface Located extends PlacedTile {
  /** Null in the Pending tray. */
  node: string | null;
}

function tilesOf({ cards, tray }: Layout): Located[] {
  return [
    ...[...cards.values()].flatMap(({ tiles, node }) => tiles.map((placed) => ({ ...placed, node: node.name }))),
    ...(tray?.tiles.map((placed) => ({ ...placed, node: null })) ?? []),
  ];
}

export function useTileMotion(root: RefObject<HTMLElement | null>, layout: Layout, reducedMotion: boolean): void {
  const last = useRef<{ tiles: Located[]; width: number; cluster: number } | null>(null);
  useLayoutEffect(() => {
    const { time, sessionNumber } = useCluster.getState();
    const before = last.current;
    const tiles = tilesOf(layout);
    last.current = { tiles, width: layout.width, cluster: sessionNumber };
    if (reducedMotion || !time.playing || before?.cluster !== sessionNumber || before.width !== layout.width) return;
    const byRef = new Map(before.tiles.map((one) => [one.tile.ref, one]));
    const onCards = before.tiles.filter(({ node }) => node !== null);
    let travellers = 0;
    for (const { tile, box, node } of tiles) {
      const own = byRef.get(tile.ref);
      // A replacement passes through the Pending tray for an instant; its way is told from the task that it replaces.
      const replaced = node === null || own?.node ? undefined : onCards.findLast((one) => one.tile.slot === tile.slot);
      const from = replaced ?? own;
      if (from && from.box.x === box.x && from.box.y === box.y) continue;
      const element = root.current?.querySelector(`[data-ref="${tile.ref}"]`);
      if (!from) {
        element?.animate({ scale: [0.6, 1], opacity: [0, 1] }, { duration: APPEAR_MS, easing: 'ease-out' });
        continue;
      }
      const [dx, dy] = [from.box.x - box.x, from.box.y - box.y];
      // Adding to a running animation keeps a tile from jumping when its destination shifts on the way.
      const timing = { easing: 'ease-in-out', composite: 'add' } as const;
      if (from.node === node) {
        element?.animate({ translate: [`${dx}px ${dy}px`, '0 0'] }, { ...timing, duration: SHIFT_MS });
        continue;
      }
      // It swings below the tiles that it passes, and stays in front of them.
      const dip = box.h + 8;
      const way = [
        [1, 0],
        [0.85, dip],
        [0.15, dip],
        [0, 0],
      ] as const;
      const translate = way.map(([share, down]) => `${dx * share}px ${dy * share + down}px`);
      const travel = { duration: TRAVEL_MS, delay: Math.min(travellers++, 3) * STAGGER_MS, fill: 'backwards' } as const;
      element?.animate({ translate, offset: [0, 0.2, 0.8, 1] }, { ...timing, ...travel });
      // It fades in on the way; otherwise it looks as if the old node were starting it.
      element?.animate({ zIndex: [4, 4], opacity: [0, 1] }, travel);
    }
  }, [root, layout, reducedMotion]);
}
