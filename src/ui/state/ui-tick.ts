/**
 * A shared timer for the controls that show the virtual clock and update outside React. They subscribe with `onTick`. A
 * tick normally comes with a snapshot, so that the page is laid out once for both. `tickWithin` and `tickAfter` ask for
 * one in between. Ticks stop while time is paused and nothing changes.
 */
import type { Micros } from '../../protocol/events.ts';
import { useCluster } from './cluster-store.ts';

/**
 * The gap between ticks. About ten a second suffice for digits and marks. Without snapshots, one comes after `most`.
 */
export const TICK_MS = { least: 60, usual: 120, most: 600 } as const;
/** Throttled and lazy parts render some time after the change that they show, so the tick outlasts it. */
const SETTLE_MS = 1000;

const callbacks = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;
let dueAt = Number.POSITIVE_INFINITY;
let tickedAt = 0;
let changedAt = 0;

/** Asks for one tick, at the latest after this time. */
export function tickWithin(ms: number = TICK_MS.usual): void {
  const at = performance.now() + ms;
  if (at >= dueAt || callbacks.size === 0) return;
  dueAt = at;
  clearTimeout(timer);
  timer = setTimeout(tick, ms);
}

/** Asks for a tick after this much virtual time, or a little later if it can then come with a snapshot. */
export function tickAfter(span: Micros): void {
  const { playing, rate } = useCluster.getState().time;
  if (playing) tickWithin(Math.min(TICK_MS.most, span / 1000 / rate + TICK_MS.usual));
}

/** Runs the callbacks before the frame, because an animation that starts or ends within one costs a second frame. */
function tick(): void {
  clearTimeout(timer);
  if (document.hidden) return document.addEventListener('visibilitychange', tick, { once: true });
  dueAt = Number.POSITIVE_INFINITY;
  tickedAt = performance.now();
  tickNow();
  if (useCluster.getState().time.playing) tickWithin(TICK_MS.most);
  else if (tickedAt - changedAt < SETTLE_MS) tickWithin();
}

useCluster.subscribe(({ snapshot, time }, before) => {
  changedAt = performance.now();
  // While the playhead is dragged, the clock and the timers must show the same moment as the picture.
  const mayTick = !time.playing || changedAt - tickedAt >= TICK_MS.least;
  const isDue = callbacks.size > 0 && snapshot !== before.snapshot && mayTick;
  if (isDue) queueMicrotask(tick);
  else tickWithin(TICK_MS.least);
});

/** Runs the callbacks now instead of at the next tick. */
export function tickNow(): void {
  for (const callback of callbacks) callback();
}

/** Calls the callback on every tick. Returns a function that unsubscribes. */
export function onTick(callback: () => void): () => void {
  callbacks.add(callback);
  changedAt = performance.now();
  tickWithin();
  return () => void callbacks.delete(callback);
}
