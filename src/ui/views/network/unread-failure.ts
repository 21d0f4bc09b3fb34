/** Keeps a request that has just failed on screen, although newer ones have followed. */
import { useEffect, useState } from 'react';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { hasFailed } from '../shared/backends/balanced-requests.ts';
import { screenToVirtualTime } from '../shared/marks/mark.ts';
import { useNetworkView } from './view-state.ts';

const READING_MS = 4000;

/**
 * Returns the newest failed request, for `READING_MS` of screen time after its end. It looks among the user's own
 * requests if `isTraced`, and else in the background traffic.
 */
export function recentFailure({ now, network }: Snapshot, speed: number, isTraced: boolean): FlowView | null {
  const flows = isTraced ? network?.flows : [network?.failedSample];
  const failure = flows?.findLast((flow) => flow?.within === null && hasFailed(flow));
  if (!failure) return null;
  const failedAt = failure.endedAt ?? failure.hops.at(-1)?.at ?? failure.openedAt;
  return now < failedAt + screenToVirtualTime(READING_MS, speed) ? failure : null;
}

export function useUnreadFailure(isTraced: boolean): FlowView | null {
  const failure = useCluster(({ snapshot, time }) => snapshot && recentFailure(snapshot, time.speed, isTraced));
  const key = failure && `${failure.id} ${failure.openedAt}`;
  const [read, setRead] = useState<string | null>(null);
  useEffect(() => {
    // Whoever sends or picks another request here has finished reading.
    return useNetworkView.subscribe(({ sentTo, picked }, before) => {
      if (sentTo !== before.sentTo || picked !== before.picked) setRead(key);
    });
  }, [key]);
  return key === read ? null : failure;
}
