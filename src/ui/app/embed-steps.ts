/** Steps an embedded page for a slide deck: through its talk, or else through the captions in step-by-step mode. */

import { retrying } from '../../lib/retry.ts';
import { type ClickerDirection, dispatchClick } from '../actions/clicker.ts';
import { isPresenting } from '../state/activity/activity.ts';
import { useCluster } from '../state/cluster-store.ts';

let presenter: typeof import('../features/presenting/presenter-state.ts') | null = null;

/** Loads the presenter's code if the page shows a talk. */
export function loadSteps(): void {
  if (!isPresenting()) return;
  retrying(() => import('../features/presenting/presenter-state.ts')).then(
    (loaded) => {
      presenter = loaded;
    },
    // The presenter's overlay needs the same code, and reports the failure to the user.
    (error) => console.debug('Loading the presenter failed:', error),
  );
}

/** Plays one step. Returns `pass` if none is left in this direction, so that the deck moves on. */
export function playStep(direction: ClickerDirection): 'stepped' | 'pass' | 'loading' {
  if (useCluster.getState().crash) return 'pass';
  if (isPresenting()) {
    if (!presenter?.usePresenter.getState().on) return direction === 'next' ? 'loading' : 'pass';
    if (!presenter.hasStep(direction)) return 'pass';
  }
  return dispatchClick(direction) ? 'stepped' : 'pass';
}

/** Restarts a talk that has ended. One that was left halfway stays there, so that the speaker can go on. */
export function rewindFinishedTalk(): void {
  if (!presenter || presenter.hasStep('next') || !presenter.hasStep('back')) return;
  presenter.restartTalk();
}
