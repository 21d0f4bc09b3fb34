/** Gives the inspector the snapshot a few times a second, which is enough for text. */
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useThrottled } from '../../state/hooks.ts';
import { withoutStaleLeader } from './last-known.ts';

const REFRESH_MS = 200;
const read = (): Snapshot | null => useCluster.getState().snapshot;

export function useThrottledSnapshot(): Snapshot | null {
  useThrottled(useCluster.subscribe, read, REFRESH_MS);
  // A render for another reason, such as a new selection, must not see an older snapshot.
  const snapshot = read();
  return snapshot && withoutStaleLeader(snapshot);
}
