import type { RequestHop } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { startOfStep, stepAt } from '../canvas/stepping.ts';
import { useFollowing } from './follow-request.ts';

export interface Walk {
  readonly flow: number;
  readonly hops: readonly RequestHop[];
  readonly step: number;
  /** When this step began. A trail has no such time. */
  readonly since?: Micros;
  readonly isVote: boolean;
}

/** Returns null if no request is followed, or if the moment shown lies before it. */
export function useWalk(): Walk | null {
  const walking = useFollowing(({ following }) => (following?.phase === 'walking' ? following : null));
  const hops = useCluster(({ snapshot }) => snapshot?.network?.traces.find(({ flow }) => flow === walking?.flow)?.hops);
  const step = useCluster(({ snapshot }) =>
    snapshot && walking && hops ? stepAt(walking.stepping, snapshot.now, hops.length) : 0,
  );
  if (!walking || !hops?.length) return null;
  return { flow: walking.flow, hops, step, since: startOfStep(walking.stepping, step), isVote: walking.isVote };
}

/** Returns the whole path of the user's latest request, if the drawing of requests is asked for. */
export function useTrail(): Walk | null {
  const isAsked = useDrawings(({ requests }) => requests !== undefined);
  const trace = useCluster(({ snapshot }) => (isAsked ? snapshot?.network?.traces.at(-1) : undefined));
  return trace?.hops.length ? { ...trace, step: trace.hops.length - 1, isVote: false } : null;
}
