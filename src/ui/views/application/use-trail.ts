import type { RequestHop } from '../../../protocol/connection-view.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';

const NONE: readonly RequestHop[] = [];

/** Returns the hops of the user's latest request, if the drawing of requests is asked for. A followed request replaces them. */
export function useTrail(): readonly RequestHop[] {
  const isAsked = useDrawings(({ requests }) => requests !== undefined);
  return useCluster(
    ({ snapshot }) => (isAsked && !snapshot?.followed && snapshot?.network?.traces.at(-1)?.hops) || NONE,
  );
}
