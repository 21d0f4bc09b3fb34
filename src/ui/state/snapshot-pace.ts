/** Decides how rarely the worker may send snapshots. Each costs the page a frame, and a calm cluster changes little. */
import type { SnapshotPace } from '../../protocol/worker-messages.ts';
import { useCluster } from './cluster-store.ts';

/** The clients' requests bring the time every 500 ms, so the clock needs a snapshot of its own only if they stop. */
const CALM: SnapshotPace = { routineMs: 100, clockMs: 600 };
/** Nothing travels in the picture, so heartbeats and requests change nothing in it. */
const STILL: SnapshotPace = { routineMs: 1000, clockMs: 1000 };
const HIDDEN: SnapshotPace = { routineMs: 2000, clockMs: 2000 };

let viewPace: SnapshotPace | undefined;

/** Registers a view that animates itself and so needs fewer snapshots. Returns a function that unregisters it. */
export function allowFewerSnapshots(hasTraffic: boolean): () => void {
  viewPace = hasTraffic ? CALM : STILL;
  return () => {
    viewPace = undefined;
  };
}

/** Returns the intervals between snapshots, or undefined if the page wants every change, as in slow motion. */
export function snapshotPace(): SnapshotPace | undefined {
  if (document.hidden) return HIDDEN;
  return useCluster.getState().time.rate >= 1 ? viewPace : undefined;
}
