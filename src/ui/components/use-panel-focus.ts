import { type RefObject, useEffect, useRef } from 'react';

/** Gives the focus to the first field of a panel that opens, and returns it when the panel closes. */
export function usePanelFocus(): RefObject<HTMLElement | null> {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    let before = document.activeElement;
    // A menu that opened the panel gives the focus back to its own button first.
    const timer = setTimeout(() => {
      if (panel.current?.contains(document.activeElement)) return;
      before = document.activeElement;
      panel.current?.querySelector('input')?.focus();
    }, 50);
    return () => {
      clearTimeout(timer);
      if (before instanceof HTMLElement) before.focus({ preventScroll: true });
    };
  }, []);
  return panel;
}
