/**
 * Tells whether the page shows a real swarm (`npm run watch`). There it has only what a manager reports, and no control
 * over hosts, links, time or packets.
 */
import type { Start } from '../../protocol/start.ts';
import { useCluster } from './cluster-store.ts';

/** Returns the watched swarm's settings, or undefined for a simulated cluster. */
export const useWatched = (): Start['watched'] => useCluster((state) => state.start?.watched);

/** Like `useWatched`, for code outside React. */
export const watchedNow = (): Start['watched'] => useCluster.getState().start?.watched;
