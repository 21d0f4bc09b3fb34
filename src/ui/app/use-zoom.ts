/** Scales a layout that is made for one size to fill a larger window. */
import { useSyncExternalStore } from 'react';

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener);
  return () => removeEventListener('resize', listener);
}

/** Returns the largest zoom at which the layout fits the window, and at least 1. */
export const useZoom = ({ width, height }: { width: number; height: number }): number =>
  useSyncExternalStore(onResize, () => Math.max(1, Math.min(innerWidth / width, innerHeight / height)));
