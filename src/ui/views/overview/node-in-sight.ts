/** Scrolls a diagram that is too tall to the node that the caption, or the current step of a request, is about. */
import { type RefObject, useEffect } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { followedIn } from '../../state/followed.ts';
import type { Layout } from './layout/layout.ts';

export function useNodeInSight(root: RefObject<HTMLElement | null>, { cards }: Layout): void {
  const node = useCluster((state) => {
    const place = followedIn(state)?.step.way.findLast((one) => 'machine' in one);
    return place?.machine ?? state.snapshot?.story?.nodes.at(-1);
  });
  const box = cards.get(node ?? '')?.box;
  const [top, bottom] = box ? [box.y - 4, box.y + box.h + 4] : [];
  useEffect(() => {
    // Only the picture scrolls, never the page or its host.
    const scroller = root.current?.closest<HTMLElement>('.overflow-y-auto');
    if (!scroller || top === undefined || bottom === undefined) return;
    const visibleHeight = scroller.clientHeight - (Number.parseFloat(scroller.style.scrollPaddingBottom) || 0);
    if (root.current!.offsetHeight > visibleHeight + 8)
      scroller.scrollTop = Math.min(top, Math.max(scroller.scrollTop, bottom - visibleHeight));
  }, [root, top, bottom]);
}
