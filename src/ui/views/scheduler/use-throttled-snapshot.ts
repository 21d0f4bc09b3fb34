/**
 * Follows the snapshot, but only a few times a second in a cluster with many tasks, whose tiles take long to lay out.
 */
import { useEffect, useState } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { throttled } from '../../state/throttle.ts';

const BUSY = { tasks: 120, intervalMs: 250 } as const;

export function useThrottledSnapshot(): Snapshot | null {
  const [paced, setPaced] = useState(useCluster.getState().snapshot);
  useEffect(() => {
    setPaced(useCluster.getState().snapshot);
    const setSoon = throttled(setPaced, BUSY.intervalMs);
    const stop = useCluster.subscribe(({ snapshot, sessionNumber }, before) => {
      if (snapshot === before.snapshot) return;
      if (sessionNumber === before.sessionNumber && (snapshot?.tasks.length ?? 0) > BUSY.tasks)
        return setSoon(snapshot);
      setSoon.cancel();
      setPaced(snapshot);
    });
    return () => {
      stop();
      setSoon.cancel();
    };
  }, []);
  return paced;
}
