import type { ComparisonHost } from './comparison.ts';

/** Returns true if this page is an iframe that shows the right side of a comparison, or a run of What if. */
export function isComparisonFrame(): boolean {
  return window.parent !== window && new URLSearchParams(location.search).has('beside');
}

/** `?beside=0` shows the first of the runs that What if plays. */
export const isWatchedRun = (): boolean => isComparisonFrame() && besideValue() !== '';

const besideValue = (): string | null => new URLSearchParams(location.search).get('beside');

/** Returns what the outer page has prepared for this iframe. */
export function frameHost(): ComparisonHost | undefined {
  if (!isComparisonFrame()) return undefined;
  return isWatchedRun() ? window.parent.swarmscopeWatched?.[Number(besideValue())] : window.parent.swarmscopeBeside;
}
