/**
 * Pixels of an element's own, where the page is shown larger (CSS `zoom`, for a room): what is drawn in it is laid out in these, and the pointer
 * comes in the page's.
 */

/** Width and height of an element in its own pixels, and how many of the page's pixels one of them is. */
export function unzoomedSize(element: HTMLElement): { width: number; height: number; scale: number } {
  const box = element.getBoundingClientRect();
  const scale = element.offsetWidth > 0 ? box.width / element.offsetWidth : 1;
  // Without zoom the exact size, which need not be whole pixels.
  return Math.abs(scale - 1) < 0.01
    ? { width: box.width, height: box.height, scale: 1 }
    : { width: box.width / scale, height: box.height / scale, scale };
}

/** A point of the page in the element's own pixels. */
export function unzoomedPoint(
  element: HTMLElement,
  { clientX, clientY }: { clientX: number; clientY: number },
): { x: number; y: number } {
  const box = element.getBoundingClientRect();
  const { scale } = unzoomedSize(element);
  return { x: (clientX - box.left) / scale, y: (clientY - box.top) / scale };
}
