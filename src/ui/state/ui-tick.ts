/**
 * A shared tick for the controls that follow the virtual clock. Ten updates a second are enough for digits and marks.
 * They all run in one frame, so the page is laid out once for them and the view has the other frames to itself.
 */

const TICK_MS = 100;

const callbacks = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;
let frame = 0;

function wait(): void {
  timer = setTimeout(() => {
    frame = requestAnimationFrame(tick);
  }, TICK_MS - 10);
}

function tick(): void {
  for (const callback of callbacks) callback();
  wait();
}

/** Runs the callbacks now instead of at the next tick. */
export function tickNow(): void {
  for (const callback of callbacks) callback();
}

/** Calls the callback on every tick. Returns a function that unsubscribes. */
export function onTick(callback: () => void): () => void {
  if (callbacks.size === 0) wait();
  callbacks.add(callback);
  return () => {
    callbacks.delete(callback);
    if (callbacks.size > 0) return;
    clearTimeout(timer);
    cancelAnimationFrame(frame);
  };
}
