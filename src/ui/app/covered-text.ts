/** Marks the Overview's text that lies under a floating panel, so that no panel's edge cuts a word in two. */
import { type RefObject, useEffect } from 'react';
import { type Box, overlaps } from '../state/geometry.ts';

const PANELS = '[data-floating-panel], [data-dock=raised]';
/** The Overview changes many times a second, and measuring its text forces a layout. */
const THROTTLE_MS = 100;

const boxOf = ({ x, y, width, height }: DOMRect): Box => ({ x, y, w: width, h: height });

/** Returns the elements whose own text lies under a panel, wholly or in part. */
function coveredIn(overview: Element): Set<Element> {
  const panels = [...document.querySelectorAll(PANELS)].map((panel) => boxOf(panel.getBoundingClientRect()));
  const covered = new Set<Element>();
  const texts = document.createTreeWalker(overview, NodeFilter.SHOW_TEXT);
  const range = new Range();
  while (texts.nextNode()) {
    const { currentNode: text } = texts;
    if (!text.textContent?.trim()) continue;
    range.selectNode(text);
    const box = boxOf(range.getBoundingClientRect());
    if (panels.some((panel) => overlaps(panel, box))) covered.add(text.parentElement!);
  }
  return covered;
}

/**
 * Sets `data-covered` on covered text while `hasPanel`. `area` contains the view and the floating panel, and its style
 * changes with the dock's height.
 */
export function useCoveredText(area: RefObject<HTMLElement | null>, hasPanel: boolean): void {
  useEffect(() => {
    const root = area.current;
    if (!hasPanel || !root) return;
    let marked = new Set<Element>();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const mark = (covered: Set<Element>): void => {
      for (const element of [...marked, ...covered]) element.toggleAttribute('data-covered', covered.has(element));
      marked = covered;
    };
    const update = (): void => {
      timer = undefined;
      const overview = root.querySelector('[data-overview]');
      mark(overview ? coveredIn(overview) : new Set());
    };
    const schedule = (): void => {
      timer ??= setTimeout(update, THROTTLE_MS);
    };
    const observer = new MutationObserver(schedule);
    observer.observe(root, { subtree: true, childList: true, attributeFilter: ['style', 'open'] });
    root.addEventListener('scroll', schedule, true);
    update();
    return () => {
      observer.disconnect();
      root.removeEventListener('scroll', schedule, true);
      clearTimeout(timer);
      mark(new Set());
    };
  }, [area, hasPanel]);
}
