/** Hooks for media queries, the window's size and throttled values. */
import { useEffect, useState, useSyncExternalStore } from 'react';
import { isComparisonFrame } from './is-comparison-frame.ts';
import { throttled } from './throttle.ts';

/** In a comparison's iframe the outer window decides, so that both sides get the same layout. */
const mediaList = (query: string): MediaQueryList => (isComparisonFrame() ? window.parent : window).matchMedia(query);

/** Returns whether a media query matches, and renders again when that changes. */
export function useMedia(query: string): boolean {
  const [matches, setMatches] = useState(() => mediaList(query).matches);
  useEffect(() => {
    const list = mediaList(query);
    const update = () => setMatches(list.matches);
    update();
    list.addEventListener('change', update);
    return () => list.removeEventListener('change', update);
  }, [query]);
  return matches;
}

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener);
  return () => removeEventListener('resize', listener);
}

export function useWindowHeight(): number {
  return useSyncExternalStore(onResize, () => innerHeight);
}

export function useWindowWidth(): number {
  return useSyncExternalStore(onResize, () => innerWidth);
}

/** Reads a fast-changing value at most every `intervalMs`, so that lists are not laid out for every snapshot. */
export function useThrottled<Value>(
  subscribe: (listener: () => void) => () => void,
  read: () => Value,
  intervalMs: number,
): Value {
  const [value, setValue] = useState(read);
  useEffect(() => {
    const later = throttled(() => setValue(read), intervalMs);
    setValue(read);
    const stop = subscribe(() => later(undefined));
    return () => {
      stop();
      later.cancel();
    };
  }, [subscribe, read, intervalMs]);
  return value;
}

/** Returns the largest zoom at which the layout fits the window, and at least 1. */
export const useZoom = ({ width, height }: { width: number; height: number }): number =>
  useSyncExternalStore(onResize, () => Math.max(1, Math.min(innerWidth / width, innerHeight / height)));
