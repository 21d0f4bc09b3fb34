/** Moves the keyboard focus to a step's Next button when the step is done. */
import { type RefObject, useEffect, useRef } from 'react';

/**
 * Returns the ref for the button. It takes the focus if the focused button has disappeared, or if the learner's last
 * key pressed a button in the cluster view, which is dozens of Tab stops away.
 */
export function useNextFocus(isReady: boolean): RefObject<HTMLButtonElement | null> {
  const next = useRef<HTMLButtonElement>(null);
  const pressedKeyInView = useRef(false);
  useEffect(() => {
    const controller = new AbortController();
    const trackInput = (event: Event): void => {
      const isPress = event instanceof KeyboardEvent && (event.key === 'Enter' || event.key === ' ');
      pressedKeyInView.current = isPress && event.target instanceof Element && event.target.matches('main button');
    };
    for (const type of ['keydown', 'pointerdown'])
      addEventListener(type, trackInput, { capture: true, signal: controller.signal });
    return () => controller.abort();
  }, []);
  useEffect(() => {
    const focused = document.activeElement;
    if (isReady && (focused === document.body || (pressedKeyInView.current && focused?.matches('main button'))))
      next.current?.focus();
  }, [isReady]);
  return next;
}
