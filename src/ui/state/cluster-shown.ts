/** Promises for the stages of a page load that follow its first paint. */
import { activityUntil } from './activity/activity.ts';
import { useCluster } from './cluster-store.ts';
import { firstPaint, storeUntil } from './first-paint.ts';

/** Waits for the activity that the page opens with, which hides its cluster until it is set up. */
export const clusterShown: Promise<void> = firstPaint.then(() => activityUntil(({ hidesCluster }) => !hidesCluster));

/** Resolves once the engine has taken over from a recorded snapshot. */
export const engineRuns: Promise<void> = clusterShown.then(() => storeUntil(() => !useCluster.getState().isRecorded));
