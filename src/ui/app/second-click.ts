/**
 * Keeps a second click from hitting the wrong control when the first has rearranged the page under the pointer. The
 * click is passed to the first control if that has only moved, and blocked if it has gone or now does something else.
 *
 * A destructive button that has come under a resting mouse misses one click however late that is, because the user may
 * have been looking elsewhere. It works as soon as the mouse has moved, or if the user clicks it again after a pause.
 */

const CONTROL =
  'button, a[href], input, select, summary, label, [role="slider"], [role="separator"], [role^="menuitem"], [data-ref]';
/** Mark a button with `data-destructive` if it stops, removes or discards something. Faults count without that. */
const DESTRUCTIVE = '[data-destructive], [data-control="faults"]:not([data-start])';
/** After this time, the user has seen what is under the pointer now. */
const REPEAT_MS = 1000;
/** A list that scrolls later than this after a click was scrolled by the user, and not by the click. */
const CLICK_SCROLL_MS = 150;
/** A pointer that stays within this many pixels has not been aimed anew. */
const SLOP = { mouse: 4, touch: 16 } as const;

interface Press {
  event: PointerEvent;
  control: Element | null;
  name: string | undefined;
  /** How far the elements around the control are scrolled. */
  scrolled: number;
  /** All controls at the time of the press. One that is under the pointer later has moved there or was uncovered. */
  controls: Set<Element | string>;
  /** A later click on a destructive button at this position has been blocked already. */
  hasBlockedLateClick?: true;
}

/** Listens on the whole page. Returns a function that stops it. */
export function guardSecondClicks(): () => void {
  // `first` is the last click that counted, while the pointer rests there. `current` is the press in progress.
  let first: Press | null = null;
  let current: Press | null = null;
  let isMisdirected = false;
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const blockMisdirected = (event: MouseEvent): void => {
    if (!isMisdirected || !event.isTrusted) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  const onPointerDown = (event: PointerEvent): void => {
    current = event.button === 0 ? pressOf(event) : null;
    // Moving the pointer or scrolling means that the user has aimed anew.
    if (first && !isNear(first.event, event)) first = null;
    if (first?.control?.isConnected && first.scrolled !== scrollAround(first.control)) first = null;
    const isHazard = first !== null && current !== null && isNewHazard(first, current);
    if (first && event.timeStamp - first.event.timeStamp > REPEAT_MS) {
      // A finger does not rest on the screen, so a late tap has been aimed anew.
      if (isHazard && !first.hasBlockedLateClick && event.pointerType === 'mouse')
        first = { ...first, event, hasBlockedLateClick: true };
      else first = null;
    }
    isMisdirected = first !== null && current !== null && (isHazard || hasShifted(first, current));
    blockMisdirected(event);
  };
  const onClick = (event: MouseEvent): void => {
    // A key or a script has pressed the control.
    if (!event.isTrusted || event.detail === 0 || !current) return;
    // `detail` counts the clicks in a row, so this is the second half of a double click.
    isMisdirected ||= event.detail > 1 && first !== null && isReplaced(first, current);
    blockMisdirected(event);
    // A blocked click is passed on to the first control, if that has only moved.
    if (!isMisdirected) first = current;
    else if (first?.control?.isConnected && hasMovedFromPointer(first) && nameOf(first.control) === first.name) {
      first.event = current.event;
      first.control.dispatchEvent(new MouseEvent('click', event));
    }
  };
  const forget = (): void => {
    first = null;
  };
  addEventListener('pointerdown', onPointerDown, options);
  addEventListener('click', onClick, options);
  for (const type of ['pointerup', 'dblclick'] as const) addEventListener(type, blockMisdirected, options);
  addEventListener('pointermove', (event) => first && !isNear(first.event, event) && forget(), options);
  for (const type of ['wheel', 'keydown']) addEventListener(type, forget, { ...options, passive: true });
  const onScroll = ({ timeStamp }: Event): void => {
    if (first && timeStamp - first.event.timeStamp <= CLICK_SCROLL_MS) first.scrolled = scrollAround(first.control);
  };
  addEventListener('scroll', onScroll, options);
  return () => listening.abort();
}

function pressOf(event: PointerEvent): Press {
  const control = event.target instanceof Element ? event.target.closest(CONTROL) : null;
  return {
    event,
    control,
    name: nameOf(control),
    scrolled: scrollAround(control),
    controls: new Set([...document.querySelectorAll(CONTROL)].map(keyOf)),
  };
}

const scrollAround = (element: Element | null): number =>
  element ? element.scrollTop + scrollAround(element.parentElement) : 0;

/** Identifies a control by its object or label where possible, because a new layout may replace its element. */
const keyOf = (control: Element): Element | string => control.getAttribute('data-ref') ?? control.ariaLabel ?? control;

const nameOf = (control: Element | null): string | undefined =>
  control?.getAttribute('data-ref') ??
  control?.ariaLabel ??
  (control instanceof HTMLElement ? control.innerText : undefined);

const isNear = (a: PointerEvent, b: PointerEvent): boolean =>
  Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) <= (b.pointerType === 'mouse' ? SLOP.mouse : SLOP.touch);

/** Returns true if the first press's control has moved or gone, so that the second would hit something else. */
function hasShifted(first: Press, { control }: Press): boolean {
  if (!first.control || (control && keyOf(control) === keyOf(first.control))) return false;
  if (first.control.isConnected && !first.control.matches(':disabled, [aria-disabled="true"]'))
    return hasMovedFromPointer(first);
  // A new control may succeed a used one, as Start succeeds Kill. Only a double click is blocked on that one.
  return control !== null && first.controls.has(keyOf(control));
}

/** Returns true if the second press is on a destructive button that the first was not meant for. */
function isNewHazard(first: Press, { control, name }: Press): boolean {
  if (!control?.matches(DESTRUCTIVE) || control === first.control || name === first.name) return false;
  // A new button that takes the place of a fault button is expected, as when Start turns into Kill.
  return !first.control?.matches('[data-control="faults"]') || first.controls.has(keyOf(control));
}

/** Returns true if the second press is on another control. A new element with the same name counts as the same. */
const isReplaced = (first: Press, { control, name }: Press): boolean =>
  control !== null && control !== first.control && name !== first.name;

function hasMovedFromPointer({ control, event: { clientX: x, clientY: y } }: Press): boolean {
  const box = control?.getBoundingClientRect();
  return box !== undefined && (x < box.left || x > box.right || y < box.top || y > box.bottom);
}
