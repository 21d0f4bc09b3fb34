import { useCluster } from '../../../state/cluster-store.ts';

/** Returns true while a broken invariant brings the Tools button into the corner where a view has its controls. */
export const useHasToolsInCorner = (): boolean =>
  useCluster(({ snapshot }) => snapshot?.checks?.some(({ state }) => state === 'broken') ?? false);
