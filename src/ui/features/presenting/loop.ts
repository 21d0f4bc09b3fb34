/** With `&loop`, an embedded scene or talk plays by itself, and begins again at its end. */
import { create } from 'zustand';
import { dispatchClick } from '../../actions/clicker.ts';
import { hasStep, restartTalk, usePresenter } from './presenter-state.ts';

/** The time for reading a question or an answer. */
const HOLD_MS = 4000;

type Loop = 'none' | 'running' | 'stopped';

function requestedLoop(): Loop {
  const parameters = new URLSearchParams(location.search);
  if (!parameters.has('embed') || !parameters.has('loop')) return 'none';
  return matchMedia('(prefers-reduced-motion: reduce)').matches ? 'stopped' : 'running';
}

export const useLoop = create<{ loop: Loop }>()(() => ({ loop: requestedLoop() }));

export const toggleLoop = (): void =>
  useLoop.setState(({ loop }) => ({ loop: loop === 'running' ? 'stopped' : 'running' }));

/** Returns a function that ends the loop. It waits for as long as the viewer is changing the cluster. */
export function startLoop(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const press = (): void => {
    if (hasStep('next')) dispatchClick('next');
    else restartTalk();
    // A step of a followed request changes nothing in the presenter's store.
    schedule();
  };
  const schedule = (): void => {
    clearTimeout(timer);
    const { talk, status, failure } = usePresenter.getState();
    const isWaiting = talk !== null && status === 'waiting' && failure === null;
    if (isWaiting && useLoop.getState().loop === 'running') timer = setTimeout(press, HOLD_MS);
  };
  const subscriptions = [usePresenter.subscribe(schedule), useLoop.subscribe(schedule)];
  schedule();
  return () => {
    clearTimeout(timer);
    for (const stop of subscriptions) stop();
  };
}
