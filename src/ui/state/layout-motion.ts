/** Animates an element after a change of layout. Pausing time finishes the animation, so a paused view is still. */
import { useCluster } from './cluster-store.ts';
import type { Box, Point } from './geometry.ts';

const SHIFT_MS = 200;
const APPEAR_MS = 300;

export function appear(element: Element): void {
  finishOnPause(element.animate({ scale: [0.6, 1], opacity: [0, 1] }, { duration: APPEAR_MS, easing: 'ease-out' }));
}

/** Slides an element in from an offset. Shifts add up, so nothing jumps if its destination moves on the way. */
export function shiftFrom(element: Element, { x, y }: Point): void {
  const timing = { duration: SHIFT_MS, easing: 'ease-in-out', composite: 'add' } as const;
  finishOnPause(element.animate({ translate: [`${x}px ${y}px`, '0 0'] }, timing));
}

/** Eases an element's top edge and height from where they were. */
export function resizeFrom(element: Element, { y, h }: Box): void {
  const from = { offset: 0, top: `${y}px`, height: `${h}px` };
  finishOnPause(element.animate([from], { duration: SHIFT_MS, easing: 'ease-in-out' }));
}

function finishOnPause(animation: Animation): void {
  const stop = useCluster.subscribe(({ time }) => time.playing || animation.finish());
  animation.onfinish = animation.oncancel = stop;
}
