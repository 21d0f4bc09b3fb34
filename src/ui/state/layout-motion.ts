/** Eases an element into its place after a change of layout. A pause ends that at once, so a paused picture is still. */
import { useCluster } from './cluster-store.ts';
import type { Point } from './geometry.ts';

const SHIFT_MS = 200;
const APPEAR_MS = 300;

export function appear(element: Element): void {
  untilPause(element.animate({ scale: [0.6, 1], opacity: [0, 1] }, { duration: APPEAR_MS, easing: 'ease-out' }));
}

/** Takes the old place, counted from the new one. Shifts add up, so nothing jumps if its destination moves on the way. */
export function shiftFrom(element: Element, { x, y }: Point): void {
  const timing = { duration: SHIFT_MS, easing: 'ease-in-out', composite: 'add' } as const;
  untilPause(element.animate({ translate: [`${x}px ${y}px`, '0 0'] }, timing));
}

function untilPause(animation: Animation): void {
  const stop = useCluster.subscribe(({ time }) => time.playing || animation.finish());
  animation.onfinish = animation.oncancel = stop;
}
