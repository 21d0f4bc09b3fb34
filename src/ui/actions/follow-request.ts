/** Follows one request through the cluster, by playing its way as a story: a captioned sequence in slow motion. */

import { t } from '@lingui/core/macro';
import { routesAt } from '../../diagnosis/requests/proxy-routes.ts';
import type { CallResult } from '../../protocol/network-call.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import type { ProxyRoute } from '../../protocol/proxy-route.ts';
import type { RequestRef } from '../../protocol/request-story.ts';
import { type OpenRequest, openRequest } from '../state/client-requests.ts';
import { historyKey, isPast, useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { waitForClusterState } from '../state/first-paint.ts';
import { isFollowing } from '../state/followed.ts';
import { isComparisonFrame } from '../state/is-comparison-frame.ts';
import { afterSetup } from '../state/setup-hold.ts';
import { printNote } from '../state/terminal-sessions.ts';
import { call } from '../state/worker-client.ts';
import { shownTerminal } from './effects.ts';

/** Time advances in these steps until the response arrives. After a POST, more passes for the work it causes. */
const STEP_SECONDS = 0.25;
export const AFTER_POST_SECONDS = 1.25;

/** Returns false in an incident exercise, whose fault a story would reveal, and in a comparison (one playhead). */
export function useCanFollow(): boolean {
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  return useComparison(({ active }) => active === null) && !isWithheld && !isComparisonFrame();
}

/** Plays the request's story, or pauses `ms` into it. On failure, prints the reason and returns false. */
export function followRequest(request: RequestRef, ms?: number): Promise<boolean> {
  return withFollowErrorReport(async () => {
    await waitForLatestSnapshot();
    const { isFound } = await afterSetup(() => call({ call: 'follow', request, ...(ms !== undefined && { ms }) }));
    if (!isFound) throw new Error(t`It is not in the history that leads to this time.`);
    const { view, setView, select } = useCluster.getState();
    if (view === 'raft' || view === 'orchestration') setView('cluster');
    select(null);
    return true;
  });
}

/**
 * Waits until the page shows the present. A lesson's goals see only the snapshots that the page receives, and those of
 * a story all precede the request's end.
 */
async function waitForLatestSnapshot(): Promise<void> {
  const before = useCluster.getState();
  const { eventCount } = await call({ call: 'moment' });
  await waitForClusterState(() => {
    const state = useCluster.getState();
    // The wait also ends if the page has moved to another history or time, where that snapshot never comes.
    const isElsewhere = historyKey(state) !== historyKey(before) || (isPast(state) && !isFollowing(state));
    const hasCaughtUp = (state.snapshot?.eventCount ?? 0) >= eventCount;
    const hasStoryMovedOn = isFollowing(state) && state.snapshot !== before.snapshot;
    return isElsewhere || hasCaughtUp || hasStoryMovedOn;
  });
}

/** Sends a request from outside the cluster, advances time until it ends, and follows it. A `form` is posted. */
export function sendAndFollow(host: string, port: number, form = '', route = firstRoute(port)): Promise<boolean> {
  printRequest(host, port, form, route);
  return withFollowErrorReport(async () => {
    await stopFollowing();
    const { now: sentAt } = await call({ call: 'moment' });
    const result = await sendAndWait(host, port, form, route);
    if (!result) return false;
    if (form) await call({ call: 'advance', seconds: AFTER_POST_SECONDS });
    return followRequest({ flow: result.flow, sentAt });
  });
}

/** Notes in the terminal which command a request from outside stands for. */
export function printRequest(host: string, port: number, form = '', route = firstRoute(port)): void {
  const options = [route?.isSecure && '-k', route?.host && `-H 'Host: ${route.host}'`, form && `-d ${form}`];
  const url = `${route?.isSecure ? 'https' : 'http'}://${host}:${port}${route?.path ?? '/'}`;
  const command = ['curl', ...options.filter(Boolean), url].join(' ');
  printNote(shownTerminal(), t`A client outside the cluster runs: ${command}`);
}

/** Returns the first site of the reverse proxy on this port, whose host name and path the request needs. */
function firstRoute(port: number): ProxyRoute | undefined {
  const { snapshot } = useCluster.getState();
  return snapshot ? routesAt(snapshot, port)[0] : undefined;
}

export function sendFromOutside(host: string, port: number, form = '', route = firstRoute(port)): OpenRequest {
  return openRequest(outsideCall(host, port, form, route));
}

/** Sends a request from outside the cluster, and advances time until it ends. Resolves to null if it is aborted. */
export function sendAndWait(host: string, port: number, form = '', route?: ProxyRoute): Promise<CallResult | null> {
  return advanceUntilSettled(sendFromOutside(host, port, form, route).result);
}

async function advanceUntilSettled<Result>(pending: Promise<Result>): Promise<Result> {
  let isSettled = false;
  const advance = async (): Promise<void> => {
    while (!isSettled) await call({ call: 'advance', seconds: STEP_SECONDS });
  };
  const settle = (): void => {
    isSettled = true;
  };
  const [result] = await Promise.all([pending.finally(settle), advance()]);
  return result;
}

let pendingFollowCount = 0;

/** Returns true from the call to follow a request until its story has begun. */
export const isOpeningStory = (): boolean => pendingFollowCount > 0;

async function withFollowErrorReport(follow: () => Promise<boolean>): Promise<boolean> {
  const { sessionNumber } = useCluster.getState();
  pendingFollowCount++;
  try {
    return await follow();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if (useCluster.getState().sessionNumber === sessionNumber)
      printNote(shownTerminal(), t`The request cannot be followed. ${reason}`);
    return false;
  } finally {
    pendingFollowCount--;
  }
}

/** Pauses `ms` into the story. */
export async function seekStory(ms: number): Promise<void> {
  await call({ call: 'seek-story', ms: Math.max(0, ms) });
}

/** Returns to the time from which the request was followed, and resumes playback if it was playing then. */
export async function stopFollowing(): Promise<void> {
  await call({ call: 'seek-story', ms: null });
}

/** Calls `stopFollowing`, and resolves when the page has left the story. */
export async function leaveStory(): Promise<void> {
  await stopFollowing();
  await waitForClusterState(() => !isFollowing(useCluster.getState()));
}
