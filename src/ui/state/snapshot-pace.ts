/** Decides how few snapshots the page can do with. Each costs it a frame, and a calm cluster has little to tell. */
import type { SnapshotPace } from '../../protocol/worker-messages.ts';
import { useCluster } from './cluster-store.ts';

/** The clients' requests bring the time every 500 ms, so the clock needs a snapshot of its own only if they stop. */
const CALM: SnapshotPace = { routineMs: 100, clockMs: 600 };
const HIDDEN: SnapshotPace = { routineMs: 2000, clockMs: 2000 };

let selfMovingViews = 0;

/** For a view that moves by browser animations and asks for the ticks that it needs. Returns a function that ends it. */
export function allowFewerSnapshots(): () => void {
  selfMovingViews++;
  return () => void selfMovingViews--;
}

/** Undefined: the page wants every change, as in slow motion. */
export function snapshotPace(): SnapshotPace | undefined {
  if (document.hidden) return HIDDEN;
  return selfMovingViews > 0 && useCluster.getState().time.rate >= 1 ? CALM : undefined;
}
