/**
 * Whether a real swarm is looked at (`npm run watch`) instead of a simulated one, and what the page may do there: it shows what a manager tells, and has
 * no hand on machines, cables, time or packets.
 */
import type { Start } from '../../protocol/start.ts';
import { useCluster } from './cluster-store.ts';

/** What is watched; undefined: the world is simulated. */
export const useWatched = (): Start['watched'] => useCluster((state) => state.start?.watched);

/** The same, asked once. */
export const watchedNow = (): Start['watched'] => useCluster.getState().start?.watched;
