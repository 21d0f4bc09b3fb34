/** The followed request as the view shows it. While time plays, its steps follow each other at a reading pace. */
import { useEffect } from 'react';
import type { RequestHop } from '../../../protocol/connection-view.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { showStep, useFollowing } from './follow-request.ts';

export interface Walk {
  readonly flow: number;
  readonly hops: readonly RequestHop[];
  readonly step: number;
  readonly isVote: boolean;
}

const STEP_MS = 3500;

/** Returns null if no request is followed, or if the moment shown lies before it. */
export function useWalk(): Walk | null {
  const walking = useFollowing(({ following }) => (following?.phase === 'walking' ? following : null));
  const hops = useCluster(({ snapshot }) => snapshot?.network?.traces.find(({ flow }) => flow === walking?.flow)?.hops);
  const isPlaying = useCluster(({ time }) => time.playing);
  const next = walking?.isAuto && isPlaying && walking.step + 1 < (hops?.length ?? 0) ? walking.step + 1 : null;
  useEffect(() => {
    if (next === null) return;
    const timer = setTimeout(() => showStep(next, true), STEP_MS);
    return () => clearTimeout(timer);
  }, [next]);
  if (!walking || !hops?.length) return null;
  return { flow: walking.flow, hops, step: Math.min(walking.step, hops.length - 1), isVote: walking.isVote };
}

/** Returns the whole path of the user's latest request, if the drawing of requests is asked for. */
export function useTrail(): Walk | null {
  const isAsked = useDrawings(({ requests }) => requests !== undefined);
  const trace = useCluster(({ snapshot }) => (isAsked ? snapshot?.network?.traces.at(-1) : undefined));
  return trace?.hops.length ? { ...trace, step: trace.hops.length - 1, isVote: false } : null;
}
