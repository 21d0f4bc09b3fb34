/**
 * Converts between page pixels and an element's own pixels, which differ under CSS `zoom` (presentation mode). Drawing
 * uses the element's pixels, while pointer events arrive in the page's.
 */

/** Returns an element's size in its own pixels, and the number of page pixels per own pixel. */
export function unzoomedSize(element: HTMLElement): { width: number; height: number; scale: number } {
  const box = element.getBoundingClientRect();
  const scale = element.offsetWidth > 0 ? box.width / element.offsetWidth : 1;
  // Without zoom, the exact and possibly fractional size is used.
  return Math.abs(scale - 1) < 0.01
    ? { width: box.width, height: box.height, scale: 1 }
    : { width: box.width / scale, height: box.height / scale, scale };
}

/** Converts a point on the page to the element's own pixels. */
export function unzoomedPoint(
  element: HTMLElement,
  { clientX, clientY }: { clientX: number; clientY: number },
): { x: number; y: number } {
  const box = element.getBoundingClientRect();
  const { scale } = unzoomedSize(element);
  return { x: (clientX - box.left) / scale, y: (clientY - box.top) / scale };
}
