/** When the user stops at a moment, a picture that scrolls shows where the story happens. While time plays, it holds still. */
import { type RefObject, useEffect } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { onTick } from '../../state/ui-tick.ts';
import type { Layout } from './layout/layout.ts';

/** Most telling first. */
const SIGNS = [
  '.overview-decision',
  '.overview-flight[data-layer="managers"]:not(:empty, .cross)',
  '.overview-badge[data-verdict="chosen"]',
  '.overview-badge[data-drawing="node-heartbeat"]',
  '.overview-tile:is([data-look="starting"], [data-look="pending"])',
  '.overview-card[data-tone="candidate"]',
];

export function useActionInSight(root: RefObject<HTMLElement | null>, layout: Layout): void {
  useEffect(() => {
    if (layout.rows.length < 2 || layout.model.following) return;
    let shownAt: Micros | null = null;
    const show = (): void => {
      const { snapshot, time } = useCluster.getState();
      const { story, now = 0 } = snapshot ?? {};
      if (time.playing || !story || story.phase.is === 'recap' || shownAt === now || !root.current) return;
      shownAt = now;
      showRow(root.current, layout, [...SIGNS, ...story.nodes.map((name) => `[data-node="${CSS.escape(name)}"]`)]);
    };
    show();
    return onTick(show);
  }, [root, layout]);
}

function showRow(picture: HTMLElement, { rows }: Layout, signs: readonly string[]): void {
  const sign = signs.map((selector) => picture.querySelector(selector)).find(Boolean);
  if (!sign) return;
  const y = sign.getBoundingClientRect().top - picture.getBoundingClientRect().top;
  const { laneTop, bottom } = rows.findLast((row) => row.laneTop <= y + 1) ?? rows[0]!;
  scrollWithin(picture, laneTop, bottom);
}

/** Brings the picture's part from `top` to `bottom` into sight. Only the picture scrolls, never the page or its host. */
export function scrollWithin(picture: HTMLElement, top: number, bottom: number): void {
  const scroller = picture.closest<HTMLElement>('.overflow-y-auto');
  if (!scroller) return;
  const inSight = scroller.clientHeight - (Number.parseFloat(scroller.style.scrollPaddingBottom) || 0);
  scroller.scrollTop = Math.min(top, Math.max(scroller.scrollTop, bottom - inSight));
}
