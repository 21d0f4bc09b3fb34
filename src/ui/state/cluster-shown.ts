/** Promises for the stages of a page load that follow its first paint. */
import { waitForActivity } from './activity/activity.ts';
import { useCluster } from './cluster-store.ts';
import { firstPaint, waitForClusterState } from './first-paint.ts';

/** Waits for the activity that the page opens with, which hides its cluster until it is set up. */
export const clusterShown: Promise<void> = firstPaint.then(() => waitForActivity(({ hidesCluster }) => !hidesCluster));

/** Resolves once the engine has taken over from a recorded snapshot. */
export const engineRuns: Promise<void> = clusterShown.then(() =>
  waitForClusterState(() => !useCluster.getState().isRecorded),
);
