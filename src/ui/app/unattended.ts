/** Pauses the simulation after 30 minutes without input, because reopening a cluster replays all of its time. */
import { embeddedPartsIn } from '../actions/requested-view.ts';
import { setPlaying } from '../actions/time-control.ts';
import { onNewSession, requestedPlayback, useCluster } from '../state/cluster-store.ts';
import { setUnattended, useOpening } from '../state/opening.ts';
import { hasOwnWorker } from '../state/worker-client.ts';

const UNATTENDED_MINUTES = 30;
/** Checks once a minute, because a hidden tab runs its timers no more often than that. */
const CHECK_MS = 60_000;
const USER_INPUT_EVENTS = ['pointerdown', 'pointermove', 'keydown', 'wheel'] as const;

let isScripted = false;

/** Disables the pause once a script drives the page, because it may wait any length of time without input. */
export function noteScript(): void {
  isScripted = true;
}

/** Starts the idle check, except for a shared or real cluster, or `?embed=stage`, which is meant for a wall. */
export function pauseWhenUnattended(): void {
  if (!hasOwnWorker() || embeddedPartsIn(location.search)?.length === 0) return;
  // Checks are counted and not timed, so that a laptop that has slept is not paused on waking.
  let idleChecks = 0;
  const resetIdleChecks = (): void => {
    idleChecks = 0;
  };
  for (const type of USER_INPUT_EVENTS) addEventListener(type, resetIdleChecks, { capture: true, passive: true });
  onNewSession(resetIdleChecks);
  useCluster.subscribe(({ time }, before) => {
    if (!time.playing || before.time.playing) return;
    resetIdleChecks();
    if (useOpening.getState().wasUnattended) setUnattended(false);
  });
  setInterval(() => {
    if (isScripted || !requestedPlayback(useCluster.getState()).playing) return;
    if (++idleChecks * CHECK_MS < UNATTENDED_MINUTES * 60_000) return;
    setPlaying(false);
    setUnattended(true);
  }, CHECK_MS);
}
