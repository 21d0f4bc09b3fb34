/** The layer of the messages that travel on the ring. A click on one opens its card. */
import { type JSX, type MouseEvent, useCallback, useRef } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box, Point } from '../../state/geometry.ts';
import { CENTRED_CLASSES } from '../shared/marks/dot.ts';
import { useMarkLayer } from '../shared/marks/mark-layer.ts';
import type { FrameInput } from '../shared/marks/sprite.ts';
import { useMeasure } from '../shared/measure.ts';
import { raftMessages } from './kept-messages.ts';
import { openMessages } from './message-card.tsx';
import { type RingContext, ringFrame } from './ring-frame.ts';

export function RingMessages({ centers, layout, bubbles }: Omit<RingContext, 'measure'>): JSX.Element {
  const sprites = useRef<HTMLDivElement>(null);
  const trails = useRef<SVGSVGElement>(null);
  const anchor = useRef<HTMLDivElement>(null);
  const measure = useMeasure();
  // Memoises on the JSON, because `bubbles` is a new array in every render.
  const bubblesJson = JSON.stringify(bubbles);
  const compose = useCallback(
    (input: FrameInput) => ringFrame({ centers, layout, bubbles: JSON.parse(bubblesJson) as Box[], measure }, input),
    [centers, layout, bubblesJson, measure],
  );
  useMarkLayer(compose, sprites, trails);
  const open = ({ target }: MouseEvent): void => {
    const sprite = target as HTMLElement;
    // The card has an anchor of its own, because the message may arrive before time has stopped.
    anchor.current!.style.transform = getComputedStyle(sprite).transform;
    const messages = raftMessages(useCluster.getState().snapshot);
    openMessages(
      anchor.current!,
      messages.filter(({ id }) => String(id) === sprite.dataset.id),
    );
  };
  return (
    <div
      aria-hidden="true"
      className="pointer-events-none absolute inset-0 isolate overflow-hidden"
      // Captures the pointer, so that the click still hits a message that has moved on before the release.
      onPointerDown={({ target, pointerId }) => (target as HTMLElement).setPointerCapture(pointerId)}
      onClick={open}
    >
      <svg ref={trails} aria-hidden="true" className="absolute inset-0 size-full" />
      <div ref={sprites} data-marks translate="no" />
      <div ref={anchor} className={`${CENTRED_CLASSES} size-6`} />
    </div>
  );
}

/** A message moves about this far while the user clicks. */
const NEAR_MISS_DISTANCE = 110;

/** Opens the message that a click has just missed. Heartbeats are always near, and do not count. */
export function openMessageNear({ x, y }: Point): boolean {
  const distanceOf = (sprite: Element): number => {
    const { left, top, width, height } = sprite.getBoundingClientRect();
    return Math.hypot(left + width / 2 - x, top + height / 2 - y);
  };
  const [nearest] = [...document.querySelectorAll<HTMLElement>('[data-message]:not([data-message^="heartbeat"])')]
    .filter((sprite) => distanceOf(sprite) < NEAR_MISS_DISTANCE)
    .sort((a, b) => distanceOf(a) - distanceOf(b));
  nearest?.click();
  return nearest !== undefined;
}
