/**
 * When the first picture of a world has been painted. What that picture does without (pointer, terminals, inspector, lanes) is fetched
 * and made after it.
 */
import { useEffect, useState } from 'react';
import { useCluster } from './cluster-store.ts';

let resolveViewMounted: () => void = () => {};
const viewMounted = new Promise<void>((resolve) => {
  resolveViewMounted = resolve;
});

/** The stage is on the page. */
export function markViewMounted(): void {
  resolveViewMounted();
}

export const nextFrame = (): Promise<void> => new Promise((resolve) => requestAnimationFrame(() => resolve()));

/** Waits until the store satisfies a condition. */
export function storeUntil(condition: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (condition()) {
      resolve();
      return;
    }
    const stop = useCluster.subscribe(() => {
      if (!condition()) return;
      stop();
      resolve();
    });
  });
}

/** Resolves after the frame with the first picture. */
export const firstPaint: Promise<void> = (async () => {
  await storeUntil(() => useCluster.getState().snapshot !== null);
  await viewMounted;
  // The picture is painted in the next frame; that frame is on the screen when the one after it begins.
  for (let count = 0; count < 2; count++) await nextFrame();
})();

/** Whether the first picture has been painted. */
export function useAfterFirstPaint(): boolean {
  const [painted, setPainted] = useState(false);
  useEffect(() => {
    let current = true;
    void firstPaint.then(() => current && setPainted(true));
    return () => {
      current = false;
    };
  }, []);
  return painted;
}
