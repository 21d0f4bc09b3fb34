/** Gives a box of fixed size the largest font size at which its text fits. As a last resort, the box scrolls. */
import { type RefObject, useLayoutEffect, useRef } from 'react';

/** Sets the size. The box and its content must have no transition, even an instant one, or the old size is measured. */
function fitFontSize(box: HTMLElement, sizes: readonly number[]): void {
  const overflows = (): boolean => box.scrollHeight > box.clientHeight;
  const fitsAt = (size: number): boolean => {
    box.style.fontSize = `${size}px`;
    return !overflows();
  };
  // If no size fits, all are tried again with `data-tight` set, inside which content may abbreviate itself.
  for (const isTight of [false, true]) {
    box.toggleAttribute('data-tight', isTight);
    if (sizes.some(fitsAt)) break;
  }
  // A box that scrolls must be reachable by keyboard.
  if (overflows()) box.tabIndex = 0;
  else box.removeAttribute('tabindex');
}

/** `sizes` descend, in pixels. The box is measured again whenever `content` changes. */
export function useFittedFontSize(sizes: readonly number[], content: unknown): RefObject<HTMLDivElement | null> {
  const box = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text has to be measured again
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const refit = (): void => fitFontSize(element, sizes);
    refit();
    const observer = new ResizeObserver(refit);
    observer.observe(element);
    // The browser's translator replaces the text later, often with a longer one.
    const rewrites = new MutationObserver(refit);
    rewrites.observe(element, { subtree: true, childList: true });
    document.fonts.addEventListener('loadingdone', refit);
    // An image takes its space only once it has loaded.
    element.addEventListener('load', refit, true);
    return () => {
      observer.disconnect();
      rewrites.disconnect();
      document.fonts.removeEventListener('loadingdone', refit);
      element.removeEventListener('load', refit, true);
    };
  }, [sizes, content]);
  return box;
}
