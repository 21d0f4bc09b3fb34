/** Connects an embedded page to its parent: time passes only while it is visible, and a slide deck can step it. */

import { retrying } from '../../lib/retry.ts';
import { type ClickerDirection, dispatchClick, routeClicker } from '../actions/clicker.ts';
import { setHidden } from '../actions/time-control.ts';
import { isPresenting } from '../state/activity/activity.ts';
import { useCluster } from '../state/cluster-store.ts';
import { type DeckMessage, onDeckMessage, sendToParent } from './embed-messages.ts';

/** A frame that only touches the edge of the window, as the next slide may, is not visible. */
const VISIBLE_SHARE = 0.05;

/** Starts to watch the visibility and to listen to the deck. Returns a function that stops both. */
export function startEmbedControl(): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  let isInViewport = false;
  /** Null until a deck has sent a message. A deck may keep its other slides in the viewport, only transparent. */
  let isOnSlide: boolean | null = null;
  const update = (): void => setHidden(document.hidden || !isInViewport || isOnSlide === false);

  // Without a root, the observer measures against the top window's viewport, also across origins.
  const observer = new IntersectionObserver(
    (entries) => {
      isInViewport = entries.at(-1)!.intersectionRatio >= VISIBLE_SHARE;
      update();
    },
    { threshold: VISIBLE_SHARE },
  );
  observer.observe(document.documentElement);
  document.addEventListener('visibilitychange', update, { signal });
  update();

  const stepOrPass = (direction: ClickerDirection): true => {
    const outcome = playStep(direction);
    // Without an answer, the deck waits for a while and then goes on, so a scene that never loads cannot block it.
    if (outcome !== 'loading') sendToParent({ swarmscope: outcome, direction });
    return true;
  };
  const receive = (message: DeckMessage): void => {
    if (message.swarmscope === 'step') return void stepOrPass(message.direction);
    if (message.swarmscope === 'rewind') return rewindFinishedTalk();
    if (isOnSlide === null) {
      routeClicker({ handle: stepOrPass, takesArrows: true });
      // The deck may have started too late for the first `ready`.
      sendToParent({ swarmscope: 'ready' });
    }
    isOnSlide = message.swarmscope === 'show';
    update();
  };
  routeClicker({ handle: (direction) => playStep(direction) !== 'pass', takesArrows: false });
  loadSteps();
  onDeckMessage(receive, signal);
  sendToParent({ swarmscope: 'ready' });

  return () => {
    listening.abort();
    observer.disconnect();
    routeClicker(null);
    setHidden(false);
  };
}

let presenter: typeof import('../features/presenting/presenter-state.ts') | null = null;

/** Loads the presenter's code if the page shows a talk. */
function loadSteps(): void {
  if (!isPresenting()) return;
  retrying(() => import('../features/presenting/presenter-state.ts')).then(
    (loaded) => {
      presenter = loaded;
    },
    // The presenter's overlay needs the same code, and reports the failure to the user.
    (error) => console.debug('Loading the presenter failed:', error),
  );
}

/**
 * Plays one step of the talk, or else one caption in step-by-step mode. Returns `pass` if none is left in this
 * direction, so that the deck moves on.
 */
function playStep(direction: ClickerDirection): 'stepped' | 'pass' | 'loading' {
  if (useCluster.getState().crash) return 'pass';
  if (isPresenting()) {
    if (!presenter?.usePresenter.getState().on) return direction === 'next' ? 'loading' : 'pass';
    if (!presenter.hasStep(direction)) return 'pass';
  }
  return dispatchClick(direction) ? 'stepped' : 'pass';
}

/** Restarts a talk that has ended. One that was left halfway stays there, so that the speaker can go on. */
function rewindFinishedTalk(): void {
  if (!presenter || presenter.hasStep('next') || !presenter.hasStep('back')) return;
  presenter.restartTalk();
}
