/** Lets time pass for a scene or a lecture's recording, in which it otherwise stands still. */
import { create } from 'zustand';
import type { Micros } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { call, send } from '../../state/worker-client.ts';

export interface TimeSignals {
  abandon: AbortSignal;
  /** Fast-forwards the rest of the run. */
  skip: AbortSignal;
}

/** `isPaused` is true while the user has stopped time that is meant to run. */
export const useScriptedTime = create(() => ({ isPaused: false }));

export const now = async (): Promise<Micros> => (await call({ call: 'moment' })).now;

/** Lets time pass exactly up to `until`, at the pace of the captions unless it is skipped. */
export async function watchUntil(until: Micros, { abandon, skip }: TimeSignals): Promise<void> {
  if (until > (await now())) await playUntil(until, AbortSignal.any([abandon, skip]));
  // A pause lets the worker finish its frame, and an advance waits for that. Only then does the clock stand still.
  await call({ call: 'advance', seconds: 0 });
  // A breakpoint ends an advance early.
  for (let remaining = until - (await now()); remaining > 0 && !abandon.aborted; remaining = until - (await now()))
    await call({ call: 'advance', seconds: remaining / 1e6 });
}

let timeDriver: ((until: Micros) => Promise<void>) | undefined;

/** Replaces the way in which waits are played. An export advances frame by frame, while time stays paused. */
export function setTimeDriver(step: typeof timeDriver): void {
  timeDriver = step;
}

function playUntil(until: Micros, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  if (timeDriver) return timeDriver(until);
  send({ type: 'time', pauseAt: until, playing: true });
  return new Promise((resolve) => {
    const end = (): void => {
      stopWatching();
      useScriptedTime.setState({ isPaused: false });
      signal.removeEventListener('abort', end);
      send({ type: 'time', pauseAt: null, playing: false });
      resolve();
    };
    const stopWatching = useCluster.subscribe(({ snapshot, time }, before) => {
      if ((snapshot?.now ?? 0) >= until) end();
      else if (time.playing !== before.time.playing) useScriptedTime.setState({ isPaused: !time.playing });
    });
    signal.addEventListener('abort', end);
  });
}
