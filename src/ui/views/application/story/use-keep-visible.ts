/** Scrolls a diagram that does not fit, so that a followed request's sender, receiver and packet stay visible. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { onStoryTime } from '../../../state/followed.ts';
import type { Box } from '../../../state/geometry.ts';
import { scrollIntoContainer } from '../../shared/reveal.ts';

type Ref = RefObject<HTMLElement | null>;

/**
 * `ends` are the sender's and receiver's boxes, relative to `layer`. The packet is revealed last, so it wins if not all
 * fit. Nothing scrolls while the packet rests, so that the user can scroll away.
 */
export function useKeepVisible(scroller: Ref, layer: Ref, step: number, ends: readonly Box[]): void {
  const revealed = useRef('');
  // It subscribes after each render, as the packet does, and so always runs after the packet has moved.
  useLayoutEffect(() => {
    const [outer, inner] = [scroller.current!, layer.current!];
    if (outer.scrollHeight <= outer.clientHeight && outer.scrollWidth <= outer.clientWidth) return;
    const packet = inner.querySelector<HTMLElement>('[data-followed-packet]');
    const scene = JSON.stringify([step, ends, outer.clientHeight]);
    return onStoryTime(() => {
      const state = `${scene} ${packet?.style.translate}`;
      if (state === revealed.current) return;
      revealed.current = state;
      for (const { x, y, w, h } of ends) {
        const { left, top } = inner.getBoundingClientRect();
        scrollIntoContainer(outer, [new DOMRect(left + x, top + y, w, h)]);
      }
      if (packet) scrollIntoContainer(outer, [packet.getBoundingClientRect()]);
    });
  });
}
