/** Keeps a keyboard user's place when the focused control disappears: at its neighbour, or at its dialog's opener. */

const FOCUSABLE = 'button, a[href], input, select, summary, [tabindex]';
/** These never get the focus: a repeated key must not kill anything, and the terminal would trap the Tab key. */
const UNSUITABLE = ':disabled, [tabindex="-1"], .sr-only, .xterm *, [data-control="faults"], [data-control="faults"] *';

/** A presenter's clicker sends these. They count as clicks, because a new focus would open its tooltip over the scene. */
const CLICKER_KEYS = ['PageDown', 'PageUp'];

/** One ancestor of the focused element, and the position among its children of the child that contains it. */
interface DomPosition {
  parent: Element;
  index: number;
}

/** Listens on the whole page. Returns a function that stops it. */
export function keepFocus(): () => void {
  let focused: Element | null = null;
  let positions: DomPosition[] = [];
  /** The control that had the focus last outside dialogs and menus. */
  let pageControl: HTMLElement | null = null;
  // After a click, the space bar has to pause time and not press a button that the user never chose.
  let usesKeyboard = false;
  const observer = new MutationObserver(() => {
    if (focused?.isConnected !== false) return;
    observer.disconnect();
    const lastPositions = positions;
    const opener = focused.closest('dialog')?.isConnected === false ? pageControl : null;
    // A menu that closes returns the focus itself, within a frame.
    requestAnimationFrame(() =>
      setTimeout(() => {
        if (usesKeyboard && document.activeElement === document.body)
          (opener && isSuitable(opener) ? opener : neighbourAt(lastPositions))?.focus({ preventScroll: true });
      }),
    );
  });
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const onFocus = ({ target }: Event): void => {
    observer.disconnect();
    focused = target instanceof Element ? target : null;
    if (focused instanceof HTMLElement && !focused.closest('dialog, [data-overlay]')) pageControl = focused;
    positions = positionsOf(focused);
    for (const { parent } of positions) observer.observe(parent, { childList: true });
  };
  const onInput = (event: Event): void => {
    usesKeyboard = event instanceof KeyboardEvent && !CLICKER_KEYS.includes(event.key);
  };
  document.addEventListener('focusin', onFocus, options);
  // The clicker stops its keys at the window, so they never reach the document.
  for (const type of ['keydown', 'pointerdown']) window.addEventListener(type, onInput, options);
  return () => {
    listening.abort();
    observer.disconnect();
  };
}

const isSuitable = (control: HTMLElement): boolean =>
  !control.matches(UNSUITABLE) && control.checkVisibility({ visibilityProperty: true });

function positionsOf(element: Element | null): DomPosition[] {
  const parent = element?.parentElement;
  return element && parent ? [{ parent, index: [...parent.children].indexOf(element) }, ...positionsOf(parent)] : [];
}

/** Returns the control after the removed one, or else before it, in the innermost ancestor that has one. */
function neighbourAt(positions: readonly DomPosition[]): HTMLElement | undefined {
  for (const { parent, index } of positions) {
    if (!parent.isConnected) continue;
    const controls = [...parent.querySelectorAll<HTMLElement>(FOCUSABLE)].filter(isSuitable);
    const following = [...parent.children].slice(index);
    const neighbour = controls.find((control) => following.some((child) => child.contains(control))) ?? controls.at(-1);
    if (neighbour) return neighbour;
  }
  return undefined;
}
