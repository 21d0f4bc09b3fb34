/** Pauses a cluster after a long time without input. Reopening replays all its time, so a night would take long. */
import { embeddedIn } from '../actions/requested-view.ts';
import { setPlaying } from '../actions/time-control.ts';
import { onNewSession, useCluster, wantedTime } from '../state/cluster-store.ts';
import { setUnattended, useOpening } from '../state/opening.ts';
import { hasOwnWorker } from '../state/worker-client.ts';

const UNATTENDED_MINUTES = 30;
/** A hidden tab gets its timers once a minute. */
const CHECK_MS = 60_000;
const SIGNS_OF_LIFE = ['pointerdown', 'pointermove', 'keydown', 'wheel'] as const;

let isScripted = false;

/** Turns the pause off, because a script may wait for time to pass for however long. */
export function noteScript(): void {
  isScripted = true;
}

/** Starts the idle check, except for a shared or real cluster, or `?embed=stage`, which is meant for a wall. */
export function pauseWhenUnattended(): void {
  if (!hasOwnWorker() || embeddedIn(location.search)?.length === 0) return;
  // Checks are counted and not timed, so that a laptop that has slept is not paused on waking.
  let checks = 0;
  const attend = (): void => {
    checks = 0;
  };
  for (const type of SIGNS_OF_LIFE) addEventListener(type, attend, { capture: true, passive: true });
  onNewSession(attend);
  useCluster.subscribe(({ time }, before) => {
    if (!time.playing || before.time.playing) return;
    attend();
    if (useOpening.getState().wasUnattended) setUnattended(false);
  });
  setInterval(() => {
    if (isScripted || !wantedTime(useCluster.getState()).playing) return;
    if (++checks * CHECK_MS < UNATTENDED_MINUTES * 60_000) return;
    setPlaying(false);
    setUnattended(true);
  }, CHECK_MS);
}
