import type { ComparisonHost } from './comparison.ts';

const NAME = 'swarmscope-beside';

/** Returns the name by which an iframe knows what it shows: a run of What if, by its index, or else the right side. */
export const frameName = (run?: number): string => `${NAME}${run ?? ''}`;

/** Returns true if this page is an iframe that shows the right side of a comparison, or a run of What if. */
export const isComparisonFrame = (): boolean => window.parent !== window && window.name.startsWith(NAME);

export const isWatchedRun = (): boolean => isComparisonFrame() && window.name !== NAME;

/** Returns what the outer page has prepared for this iframe. */
export function frameHost(): ComparisonHost | undefined {
  if (!isComparisonFrame()) return undefined;
  const { swarmscopeWatched, swarmscopeBeside } = window.parent;
  return isWatchedRun() ? swarmscopeWatched?.[Number(window.name.slice(NAME.length))] : swarmscopeBeside;
}
