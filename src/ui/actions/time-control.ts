/** Controls virtual time for the scrubber's buttons and the keyboard. */

import type { Micros, TraceEvent } from '../../protocol/events.ts';
import { MAX_SPEED, MIN_SPEED } from '../../protocol/speed.ts';
import type { LookTarget, Pace } from '../../protocol/worker-messages.ts';
import { requestedPlayback, useCluster } from '../state/cluster-store.ts';
import { readSetting, writeSetting } from '../state/settings.ts';
import { afterSetup } from '../state/setup-hold.ts';
import { call, hasOwnWorker, requestPlayback, send } from '../state/worker-client.ts';

export function setPlaying(playing: boolean): void {
  requestPlayback({ playing });
}

/** Suspends time while the page is hidden, keeping `playing`. A served cluster has other viewers, and runs on. */
export function setHidden(hidden: boolean): void {
  if (hasOwnWorker()) send({ type: 'time', hidden });
}

export function togglePlaying(): void {
  setPlaying(!requestedPlayback(useCluster.getState()).playing);
}

export function setSpeed(speed: number): void {
  requestPlayback({ speed: clampSpeed(speed) });
}

const AUTO_SPEED_OFF_KEY = 'swarmscope.pace-off';

/** Turns all automatic speed changes on or off, and remembers the choice. */
export function setAutoSpeed(on: boolean): void {
  const pace: Pace = { elections: on, scheduling: on, waiting: on };
  writeSetting(AUTO_SPEED_OFF_KEY, on ? '' : Object.keys(pace).join(' '));
  requestPlayback({ pace });
}

export function restoreAutoSpeed(): void {
  const off = (readSetting(AUTO_SPEED_OFF_KEY) ?? '').split(' ');
  if (off[0] === '') return;
  const { pace } = useCluster.getState().time;
  requestPlayback({
    pace: Object.fromEntries(Object.keys(pace).map((change) => [change, !off.includes(change)])) as Pace,
  });
}

export async function stepToNextEvent(): Promise<TraceEvent | null> {
  if (requestedPlayback(useCluster.getState()).playing) setPlaying(false);
  const { event } = await afterSetup(() => call({ call: 'step' }));
  return event;
}

/** Shows another time, paused. Acting there starts a branch of the history. */
export async function seekTo(target: LookTarget): Promise<Micros> {
  const { at } = await afterSetup(() => call({ call: 'look', target }));
  return at;
}

/** The latest scrub target, while an earlier one is still being computed. */
let scrubTarget: Micros | null = null;
let isScrubbing = false;

/** Follows the scrubber, skipping the positions that it passes while one is being computed. */
export async function scrubTo(at: Micros): Promise<void> {
  scrubTarget = Math.max(0, Math.round(at));
  if (isScrubbing) return;
  isScrubbing = true;
  try {
    while (scrubTarget !== null) {
      const next: Micros = scrubTarget;
      scrubTarget = null;
      await seekTo({ at: next });
    }
  } finally {
    isScrubbing = false;
  }
}

/** Shows the end of another branch. */
export async function showBranch(id: number): Promise<void> {
  await call({ call: 'branch', id });
}

/** Sets the conditions at which time stops. Throws the worker's message for an invalid one. */
export async function setBreakpoints(conditions: readonly string[]): Promise<void> {
  await call({ call: 'stop-at', conditions: [...conditions] });
  useCluster.getState().setStops(conditions);
}

/** The speeds that the [ and ] keys step through: 1, 2 and 5 in each decade. */
const SPEED_STEPS = [-3, -2, -1, 0, 1, 2]
  .flatMap((power) => [1, 2, 5].map((digit) => Number((digit * 10 ** power).toPrecision(1))))
  .concat(MAX_SPEED);

export function changeSpeed(direction: 1 | -1): void {
  setSpeed(neighbourSpeed(requestedPlayback(useCluster.getState()).speed, direction));
}

export function neighbourSpeed(speed: number, direction: 1 | -1): number {
  const tolerance = speed * 1e-6;
  return direction > 0
    ? (SPEED_STEPS.find((stop) => stop > speed + tolerance) ?? MAX_SPEED)
    : (SPEED_STEPS.findLast((stop) => stop < speed - tolerance) ?? MIN_SPEED);
}

function clampSpeed(speed: number): number {
  return Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed));
}

/** Pauses behind a screen that covers the page. Returns a function that lets time go on, if it was playing. */
export const pauseMeanwhile = (): (() => void) => setPlayingMeanwhile(false);

/** Plays or pauses. The returned function restores the state before, unless another cluster has been opened. */
export function setPlayingMeanwhile(wanted: boolean): () => void {
  const { playing } = requestedPlayback(useCluster.getState());
  const { sessionNumber } = useCluster.getState();
  if (playing !== wanted) setPlaying(wanted);
  return () => {
    if (playing !== wanted && useCluster.getState().sessionNumber === sessionNumber) setPlaying(playing);
  };
}
