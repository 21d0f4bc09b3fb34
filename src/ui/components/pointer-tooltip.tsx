/**
 * One tooltip for all elements of a view. Lines are too thin to hover, and moving dots are drawn outside React, so it
 * asks `find` what is near the pointer once that rests. A tap and the keyboard's focus show it too.
 */
import { type JSX, Suspense, useEffect, useId, useState } from 'react';
import { FixedAnchor, type WindowBox } from './fixed-anchor.tsx';
import { TooltipOverlay } from './lazy-overlays.ts';
import { isPointerLeftAlone } from './resting-pointer.ts';
import { HOVER_DELAY_MS } from './tooltip.tsx';

/** Returns the tooltip's text, if any. `at` is in the window's pixels, and null for the keyboard's focus. */
export type HintFinder = (target: Element, at: DOMPoint | null) => string | undefined | Promise<string | undefined>;

interface Hint {
  text: string;
  box: WindowBox;
}

/** A hand at rest still moves the pointer by this many pixels. */
const JITTER_PX = 6;
/** A hint checks this often that its element is still there. */
const RECHECK_MS = 200;

export function PointerTooltip({ find, theme }: { find: HintFinder; theme?: 'dark' }): JSX.Element | null {
  const id = useId();
  const [hint, setHint] = useState<Hint | null>(null);
  useEffect(() => listen(find, setHint), [find]);
  return (
    hint && (
      <FixedAnchor key={`${hint.box.x} ${hint.box.y}`} box={hint.box}>
        {(anchor) => (
          <Suspense fallback={null}>
            <TooltipOverlay id={id} anchor={anchor} theme={theme} onClose={() => setHint(null)}>
              {hint.text}
            </TooltipOverlay>
          </Suspense>
        )}
      </FixedAnchor>
    )
  );
}

const isNear = (point: { x: number; y: number } | null, x: number, y: number): boolean =>
  point !== null && Math.hypot(x - point.x, y - point.y) <= JITTER_PX;

/** Calls `onHint` with the hint to show, or with null to hide it. Returns a function that stops listening. */
function listen(find: HintFinder, onHint: (hint: Hint | null) => void): () => void {
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true, passive: true };
  let timer: ReturnType<typeof setTimeout> | undefined;
  let shownAt: DOMPoint | null = null;
  let pressedAt: DOMPoint | null = null;
  /** An answer of `find` is outdated if the hint has been hidden since the question. */
  let hidings = 0;
  const hide = (): void => {
    hidings++;
    clearTimeout(timer);
    shownAt = null;
    onHint(null);
  };
  const show = async (target: Element | null, at: DOMPoint | null): Promise<void> => {
    if (!target || target.closest('[data-has-tooltip]')) return;
    const askedAt = hidings;
    // A tap moves the focus while the answer is on its way, which must not hide the hint.
    shownAt = at ?? shownAt;
    const text = await find(target, at);
    if (askedAt !== hidings || !(text || at)) return;
    shownAt = text ? at : null;
    if (!text) return;
    onHint({
      text,
      box: at ? { x: at.x, y: at.y - JITTER_PX, height: 2 * JITTER_PX } : target.getBoundingClientRect(),
    });
    const owner = target.closest('[data-hint]');
    if (owner) hideOnceMoved(owner, owner.getBoundingClientRect());
  };
  const hideOnceMoved = (owner: Element, { x, y }: DOMRect): void => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      const box = owner.getBoundingClientRect();
      if (!owner.isConnected || !isNear(box, x, y)) hide();
      else hideOnceMoved(owner, new DOMRect(x, y));
    }, RECHECK_MS);
  };
  const onMove = ({ pointerType, buttons, clientX: x, clientY: y }: PointerEvent): void => {
    // A press has answered what the hint would say, until the pointer moves on.
    if (isNear(shownAt, x, y) || isNear(pressedAt, x, y) || isPointerLeftAlone()) return;
    pressedAt = null;
    hide();
    if (pointerType !== 'touch' && buttons === 0)
      timer = setTimeout(() => show(document.elementFromPoint(x, y), new DOMPoint(x, y)), HOVER_DELAY_MS);
  };
  const onPress = ({ clientX, clientY }: PointerEvent): void => {
    pressedAt = new DOMPoint(clientX, clientY);
  };
  const onTap = ({ pointerType, target, clientX, clientY }: PointerEvent): void => {
    if (pointerType === 'touch' && target instanceof Element && !target.closest('button, [data-ref], [data-action]'))
      void show(target, new DOMPoint(clientX, clientY));
  };
  const onFocus = ({ target }: FocusEvent): void => {
    if (target instanceof Element && target.matches(':focus-visible')) void show(target, null);
  };
  document.addEventListener('pointermove', onMove, options);
  document.addEventListener('pointerdown', onPress, options);
  document.addEventListener('pointerup', onTap, options);
  document.addEventListener('focusin', onFocus, options);
  document.addEventListener('focusout', () => shownAt || hide(), options);
  for (const type of ['pointerdown', 'keydown', 'wheel']) document.addEventListener(type, hide, options);
  document.documentElement.addEventListener('mouseleave', hide, { signal: listening.signal });
  return () => {
    listening.abort();
    clearTimeout(timer);
  };
}
