/** Keeps what the user does to the still picture, and repeats it on the page that replaces it. */

const TARGETS = 'button, [tabindex], [data-ref], #terminal';
const SCROLLERS = '[data-overview], [data-overview] > *';

const nameOf = (element: Element): string =>
  element.tagName + (element.id || element.getAttribute('aria-label') || element.textContent);

const targetOf = (target: EventTarget | null): Element | null =>
  target instanceof Element ? target.closest(TARGETS) : null;

/** Finds the control that has replaced `element`. */
function successorOf(element: Element | null): HTMLElement | undefined {
  if (!element) return undefined;
  return [...document.querySelectorAll<HTMLElement>(TARGETS)].find((other) => nameOf(other) === nameOf(element));
}

/** Runs `replace`, which creates all elements anew, and keeps the focus and the scroll positions. */
export function keepingPlace(replace: () => void): void {
  const focused = targetOf(document.activeElement);
  const scrolled = [...document.querySelectorAll(SCROLLERS)].map(({ scrollTop }) => scrollTop);
  replace();
  for (const [index, scroller] of document.querySelectorAll(SCROLLERS).entries())
    if (scrolled[index]) scroller.scrollTop = scrolled[index];
  successorOf(focused)?.focus({ preventScroll: true });
}

function repeatClick(target: HTMLElement | undefined, type: string, event: MouseEvent): void {
  if (target?.id === 'terminal') return void document.dispatchEvent(new Event('swarmscope:focus-terminal'));
  if (event.detail > 0 && target?.matches('button')) target.dispatchEvent(new PointerEvent('pointerdown', event));
  if (target?.role === 'slider')
    for (const phase of ['pointerdown', 'pointerup', 'lostpointercapture'])
      target.dispatchEvent(new PointerEvent(phase, event));
  target?.focus({ preventScroll: true, focusVisible: false });
  target?.dispatchEvent(new MouseEvent(type, event));
}

/** A browser reports no click if the element was replaced while it was held down. */
function completePress(pressed: Element | null): void {
  const complete = (event: MouseEvent): void => {
    if (!pressed || pressed.isConnected) return;
    const successor = successorOf(pressed);
    if (successor === targetOf(event.target)) repeatClick(successor, 'click', event);
  };
  addEventListener('mouseup', complete, { once: true });
}

interface Input {
  target: Element | null;
  repeat(successor: HTMLElement | undefined): void;
}

/** Listens until `signal` aborts. Returns the function that repeats everything in order. */
export function keepInput(signal: AbortSignal): () => Promise<void> {
  let kept: Input[] = [];
  const listen = <Type extends keyof WindowEventMap>(type: Type, keep: (event: WindowEventMap[Type]) => void): void =>
    addEventListener(type, keep, { signal });
  const blur = (): void => (document.activeElement as HTMLElement | null)?.blur();
  const beginText = (): void => {
    blur();
    // Typing closes a menu. One that the user has never seen must not get the keys.
    kept = kept.filter(({ target }) => !target?.matches('[aria-haspopup][aria-expanded]'));
  };
  const keepKey = (key: KeyboardEventInit): void =>
    void kept.push({
      target: targetOf(document.activeElement),
      repeat(successor) {
        successor?.focus({ preventScroll: true });
        document.activeElement?.dispatchEvent(
          new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true }),
        );
      },
    });

  listen('mousedown', ({ button, target }) => button === 0 && completePress(targetOf(target)));
  for (const type of ['click', 'contextmenu'] as const)
    listen(type, (event) => {
      const target = targetOf(event.target);
      if (!target || (type === 'contextmenu' && !target.closest('[data-ref]'))) return;
      event.preventDefault();
      kept.push({ target, repeat: (successor) => repeatClick(successor, type, event) });
      if (target.id !== 'terminal') target.toggleAttribute('data-input-kept', true);
      // The next keys are meant for whatever the click opens, and must not press the button again.
      blur();
    });
  listen('keydown', (event) => {
    const { key, code, ctrlKey, metaKey, altKey, shiftKey } = event;
    const isAltGraph = event.getModifierState('AltGraph');
    // Ctrl+K opens the page's search. The other keys with Ctrl are the browser's.
    const isBrowsers = (ctrlKey || metaKey) && !isAltGraph && key !== 'k';
    if (key.length === 1 && key !== ' ' && !isBrowsers) {
      event.preventDefault();
      beginText();
    }
    keepKey({ key, code, shiftKey, ...(!isAltGraph && { ctrlKey, metaKey, altKey }) });
  });
  listen('paste', ({ clipboardData }) => {
    // An event's data cannot be read later.
    const text = clipboardData?.getData('text');
    const paste = Object.assign(new Event('paste'), { clipboardData: { getData: () => text } });
    beginText();
    kept.push({ target: null, repeat: () => dispatchEvent(paste) });
  });

  return async () => {
    const focused = targetOf(document.activeElement);
    // Another view comes last, because every click was aimed at the Overview.
    const isTab = ({ target }: Input): number => Number(target?.role === 'tab');
    for (const { target, repeat } of kept.sort((a, b) => isTab(a) - isTab(b))) {
      repeat(successorOf(target));
      // React renders in a microtask. No new input can come between those.
      await Promise.resolve();
    }
    successorOf(focused)?.focus({ preventScroll: true });
  };
}
