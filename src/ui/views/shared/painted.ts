/** Waits until the page shows everything that the engine has reported. */

import { flushSync } from 'react-dom';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { endCssTransitions } from '../../state/css-transitions.ts';
import { nextFrame, waitForClusterState } from '../../state/first-paint.ts';
import { fontsOrFallback } from '../../state/fonts.ts';
import { flushThrottled } from '../../state/throttle.ts';
import { tickNow } from '../../state/ui-tick.ts';
import { call } from '../../state/worker-client.ts';
import { finishTransitions } from './objects/view-shapes.ts';

/** Waits until the page's elements and canvases hold everything that the store holds now. */
export async function untilRendered(): Promise<void> {
  // A view's code may still be loading.
  while (document.querySelector('#stage [aria-busy="true"]')) await nextFrame();
  flushSync(() => {
    tickNow();
    flushThrottled();
  });
  endCssTransitions();
  finishTransitions();
  await nextFrame();
}

/** Resolves after the frame that shows the engine's current state. */
export async function untilPainted(): Promise<void> {
  const engine = await call<'moment'>({ call: 'moment' });
  const { sessionNumber, time } = useCluster.getState();
  await waitForClusterState(() => {
    const state = useCluster.getState();
    if (state.sessionNumber !== sessionNumber) return true;
    if (!state.snapshot) return false;
    const { storyMs, playing } = state.time;
    // A followed request has a clock of its own, `storyMs`. Any newer time from the worker also ends the wait.
    if (engine.storyMs !== undefined || storyMs !== undefined) {
      if (state.time !== time) return true;
      const areBothFollowing = engine.storyMs !== undefined && storyMs !== undefined;
      return playing ? areBothFollowing : engine.storyMs === storyMs;
    }
    // A paused view of the past must match exactly. Otherwise the page may already be further on.
    if (isPast(state) && !state.time.playing)
      return state.snapshot.now === engine.now && state.snapshot.eventCount === engine.eventCount;
    return state.snapshot.eventCount >= engine.eventCount && state.snapshot.now >= engine.now;
  });
  await fontsOrFallback();
  await nextFrame();
  await untilRendered();
  // A frame is painted when the next one begins.
  await nextFrame();
}
