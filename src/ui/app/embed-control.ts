/** Connects an embedded page to its parent: time passes only while it is visible, and a slide deck can step it. */
import { type ClickerDirection, routeClicker } from '../actions/clicker.ts';
import { setHidden } from '../actions/time-control.ts';
import { type DeckMessage, onDeckMessage, sendToParent } from './embed-messages.ts';
import { loadSteps, playStep, rewindFinishedTalk } from './embed-steps.ts';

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
