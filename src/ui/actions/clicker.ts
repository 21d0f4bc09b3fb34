/**
 * Turns the keys of a presentation remote (a "clicker") into `next` and `back`, and offers each such "click" to the
 * parts of the page that can step. The keys are Page Down and Up, and also the arrows and Space in a talk, inside a slide deck,
 * and with Step by step in Presentation mode.
 */
import { useGuide } from '../state/guide.ts';
import { useSettings } from '../state/settings.ts';
import { useStories } from '../state/stories.ts';
import { isIn, TEXT_FIELDS } from './typing.ts';

export type ClickerDirection = 'next' | 'back';

/** Returns true if it handled the click. */
export type ClickHandler = (direction: ClickerDirection) => boolean;

/** The parts that can handle a click, in order of priority. */
const RECEIVERS = ['scene', 'story', 'presentation', 'lesson'] as const;
type Receiver = (typeof RECEIVERS)[number];

const handlers = new Map<Receiver, ClickHandler>();

/** Registers the receiver's handler. Returns a function that removes it. */
export function onClicker(receiver: Receiver, handler: ClickHandler): () => void {
  handlers.set(receiver, handler);
  updateListener();
  return () => {
    handlers.delete(receiver);
    updateListener();
  };
}

/** Handles the keys instead of the receivers. An embedded page uses it to share them with its parent page. */
interface Router {
  handle: ClickHandler;
  takesArrows: boolean;
}

let router: Router | null = null;

export function routeClicker(next: Router | null): void {
  router = next;
  updateListener();
}

let fallbackHandler: ((direction: ClickerDirection) => void) | null = null;

/** Handles the clicks that no receiver or focused element needs. Returns a function that stops listening. */
export function onUnhandledClick(handler: (direction: ClickerDirection) => void): () => void {
  fallbackHandler = handler;
  updateListener();
  return () => {
    fallbackHandler = null;
    updateListener();
  };
}

/** Returns true if Page Up and Page Down scroll or move something while this element has the focus. */
function usesPageKeys(target: EventTarget | null): boolean {
  if (!(target instanceof Element)) return false;
  if (target.matches('[data-own-page-keys], input, [role=separator], [role=tree], [role=grid], [role=listbox]'))
    return true;
  const scrolls =
    target.scrollHeight > target.clientHeight + 1 && /auto|scroll/.test(getComputedStyle(target).overflowY);
  return (scrolls && !target.closest('.xterm')) || usesPageKeys(target.parentElement);
}

function updateListener(): void {
  // The terminal would take the keys in the bubbling phase.
  if (handlers.size > 0 || router || fallbackHandler) addEventListener('keydown', onClickerKey, true);
  else removeEventListener('keydown', onClickerKey, true);
}

/** Offers a click to each receiver in turn. Returns false if none handles it. */
export function dispatchClick(direction: ClickerDirection): boolean {
  return RECEIVERS.some((receiver) => handlers.get(receiver)?.(direction));
}

/** Handles a key of this window, or of the window with the speaker notes. */
export function onClickerKey(event: KeyboardEvent): void {
  if (event.key === 'Tab') noteTab(event.view);
  const direction = directionOf(event);
  if (direction === null || event.defaultPrevented) return;
  // A dialog takes only the keys of its own window.
  if ((event.view ?? window).document.querySelector('dialog[open], [role=dialog], [role=menu]')) return;
  const handle = router?.handle ?? dispatchClick;
  if (!handle(direction)) {
    if (!fallbackHandler || usesPageKeys(event.target)) return;
    fallbackHandler(direction);
  }
  event.preventDefault();
  event.stopPropagation();
}

const ARROW_CONTROLS = 'input, [role=tablist], [role=slider]';
const LISTS = '[role=tree], [role=grid], [role=listbox]';
const SPACE_CONTROLS = 'button, summary, input, [role=button]';

/** True if Tab has set the focus. Space presses such a button, but not one on which a click has left the focus. */
let isTabbing = false;

function noteTab(view: Window | null): void {
  isTabbing = true;
  view?.addEventListener('pointerdown', endTabbing, { capture: true, once: true });
}

function endTabbing(): void {
  isTabbing = false;
}

function directionOf(event: KeyboardEvent): ClickerDirection | null {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
  if (ctrlKey || metaKey || altKey || (shiftKey && key !== ' ')) return null;
  if (key === 'PageDown' || key === 'PageUp') {
    if (isIn(event, TEXT_FIELDS) && !isIn(event, '.xterm')) return null;
    return key === 'PageDown' ? 'next' : 'back';
  }
  const hasSteps = useGuide.getState().stage !== null || useStories.getState().stepByStep;
  const takesArrows = (useSettings.getState().presentationMode && hasSteps) || router?.takesArrows;
  if (!takesArrows || isIn(event, TEXT_FIELDS)) return null;
  if (key === ' ' && isTabbing && isIn(event, SPACE_CONTROLS)) return null;
  if (key === ' ') return shiftKey ? 'back' : 'next';
  if (isIn(event, ARROW_CONTROLS) || (isTabbing && isIn(event, LISTS))) return null;
  if (key === 'ArrowRight' || key === 'ArrowDown') return 'next';
  return key === 'ArrowLeft' || key === 'ArrowUp' ? 'back' : null;
}
