/** Scrolls a part of a picture into sight. Unlike `scrollIntoView`, this never scrolls a page that embeds the view. */

/** Leaves room for a packet's number and the scroll cue. */
const MARGIN = 20;

/** Shows the first area, and as many of the others as fit beside it. They are relative to the window. */
export function scrollIntoContainer(scroller: HTMLElement, areas: readonly DOMRect[]): void {
  const { clientWidth: width, clientHeight } = scroller;
  // A bar can cover the lower edge.
  const height = clientHeight - (Number.parseFloat(scroller.style.scrollPaddingBottom) || 0);
  const shown = areas.reduce((kept, area) => {
    const both = unionOf(kept, area);
    return both.width <= width && both.height + 2 * MARGIN <= height ? both : kept;
  });
  const frame = scroller.getBoundingClientRect();
  scroller.scrollBy(
    scrollDelta(shown.left - frame.left, shown.width, width),
    scrollDelta(shown.top - frame.top, shown.height, height),
  );
}

/** Returns how far to scroll along one axis to show a span. If the span is too long, its start is shown. */
function scrollDelta(start: number, length: number, viewportLength: number): number {
  const margin = Math.max(0, Math.min(MARGIN, (viewportLength - length) / 2));
  return Math.min(start - margin, Math.max(0, start + length + margin - viewportLength));
}

function unionOf(a: DOMRect, b: DOMRect): DOMRect {
  const [left, top] = [Math.min(a.left, b.left), Math.min(a.top, b.top)];
  return new DOMRect(left, top, Math.max(a.right, b.right) - left, Math.max(a.bottom, b.bottom) - top);
}
