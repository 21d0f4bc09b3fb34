/** Signals the first paint of a cluster. Pointer input, terminals, the inspector and the History load after it. */

import { useEffect, useState } from 'react';
import { unlessAborted } from './abortable.ts';
import { useCluster } from './cluster-store.ts';

let resolveViewMounted: () => void = () => {};
const viewMounted = new Promise<void>((resolve) => {
  resolveViewMounted = resolve;
});

export function markViewMounted(): void {
  resolveViewMounted();
}

export const nextFrame = (): Promise<void> => new Promise((resolve) => requestAnimationFrame(() => resolve()));

/** Waits until the store satisfies a condition. Rejects if the signal has been aborted. */
export function waitForClusterState(condition: () => boolean, signal?: AbortSignal): Promise<void> {
  if (signal) {
    const metOrAborted = waitForClusterState(() => signal.aborted || condition());
    return unlessAborted(signal, metOrAborted);
  }
  return new Promise((resolve) => {
    if (condition()) return resolve();
    const stop = useCluster.subscribe(() => {
      if (!condition()) return;
      stop();
      resolve();
    });
  });
}

/** Resolves after the first frame that shows a cluster. */
export const firstPaint: Promise<void> = (async () => {
  await waitForClusterState(() => useCluster.getState().snapshot !== null);
  await viewMounted;
  // The cluster is painted in the next frame, which is on screen when the one after it begins.
  for (let count = 0; count < 2; count++) await nextFrame();
})();

export function useAfterFirstPaint(): boolean {
  const [painted, setPainted] = useState(false);
  useEffect(() => {
    let isMounted = true;
    void firstPaint.then(() => isMounted && setPainted(true));
    return () => {
      isMounted = false;
    };
  }, []);
  return painted;
}
