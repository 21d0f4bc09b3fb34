/** Checks of a rendered layout that any test can apply to any part of the page: overlap, cut-off text, small text and small targets. */
import { expect, type Locator } from '@playwright/test';

/** The window sizes at which every view must be complete. */
export const laptopSizes = [
  { width: 1280, height: 600 },
  { width: 1366, height: 650 },
  { width: 1536, height: 730 },
  { width: 1920, height: 950 },
] as const;
export const phoneSize = { width: 390, height: 844 } as const;

export interface LayoutRules {
  /** Content may be reached by scrolling vertically. By default everything must be in sight. */
  mayScroll?: boolean;
  /** Smallest width and height of a control, in pixels. */
  smallestTarget?: number;
  /** Selector of further elements to skip. */
  ignore?: string;
}

/** Lists the layout faults of the DOM and SVG content of `region`, one sentence each. Text on a canvas is not seen. */
export function layoutProblems(region: Locator, rules: LayoutRules = {}): Promise<string[]> {
  return region.evaluate((root, { mayScroll = false, smallestTarget = 24, ignore }) => {
    type Rect = { left: number; top: number; right: number; bottom: number };
    type Item = { element: Element; name: string; rect: Rect; isControl: boolean };
    const SLACK = 1;
    // A square's Kill button is a small circle on its corner. At full size it would cover the neighbours.
    const cornerKill = '[data-size="square"] > .task-kill';
    const skipped = ['[data-transient]', '.sr-only', '[inert]', '.xterm', cornerKill, ignore].filter(Boolean).join(',');
    const isShown = (element: Element): boolean =>
      !element.closest(skipped) &&
      // This is `sr-only` at some widths only.
      getComputedStyle(element).clipPath !== 'inset(50%)' &&
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    const problems = new Set<string>();
    const items: Item[] = [];

    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement;
      const text = node.textContent?.trim();
      if (!element || !text || !isShown(element)) continue;
      const size = Number.parseFloat(getComputedStyle(element).fontSize);
      const range = document.createRange();
      range.selectNodeContents(node);
      for (const { left, top, right, bottom, width, height } of range.getClientRects()) {
        if (width === 0) continue;
        if (size < 11.95) problems.add(`"${text}" is set in ${size} px`);
        // A line's box is taller than its glyphs.
        const leading = height * 0.15;
        const rect = { left, right, top: top + leading, bottom: bottom - leading };
        items.push({ element, name: `"${text}"`, rect, isControl: false });
      }
    }

    for (const element of root.querySelectorAll('button, select, input, textarea, [role="button"], [role="tab"]')) {
      const rect = element.getBoundingClientRect();
      if (!isShown(element) || rect.width <= 1) continue;
      const name = `control "${element.getAttribute('aria-label') ?? element.textContent?.trim()}"`;
      const isInline = getComputedStyle(element).display === 'inline' || element.matches('p *, label input');
      if (!isInline && Math.min(rect.width, rect.height) < smallestTarget - 0.5)
        problems.add(`${name} measures ${Math.round(rect.width)}x${Math.round(rect.height)} px`);
      items.push({ element, name, rect, isControl: true });
    }

    /** Reports an item that its ancestors or the window clip, and returns the part of it that is in sight. */
    const clip = ({ element, name, rect }: Item): Rect => {
      let seen: Rect = rect;
      let scrolls = false;
      const clipTo = (box: Rect): void => {
        const cutAcross = rect.left < box.left - SLACK || rect.right > box.right + SLACK;
        const cutDown = rect.top < box.top - SLACK || rect.bottom > box.bottom + SLACK;
        if (cutAcross || (cutDown && !scrolls)) problems.add(`${name} is cut off`);
        seen = {
          left: Math.max(seen.left, box.left),
          right: Math.min(seen.right, box.right),
          top: Math.max(seen.top, box.top),
          bottom: Math.min(seen.bottom, box.bottom),
        };
      };
      for (let parent: Element | null = element; parent; parent = parent.parentElement) {
        const { overflowX, overflowY } = getComputedStyle(parent);
        if (overflowX === 'visible' && overflowY === 'visible') continue;
        scrolls ||= mayScroll && (overflowY === 'auto' || overflowY === 'scroll');
        clipTo(parent.getBoundingClientRect());
      }
      clipTo({ left: 0, top: 0, right: innerWidth, bottom: innerHeight });
      return seen;
    };
    const inSight = items.map(clip);
    const scrollers = items.map(({ element }) => scroller(element));
    const sticks = items.map(({ element }) => mayScroll && element.closest('.sticky') !== null);

    // The tags on a round node's rim belong to its button, although they stand beside it in the DOM.
    const owns = ({ isControl, element }: Item, other: Item): boolean =>
      isControl && (element.closest('.node[data-round]') ?? element).contains(other.element);

    items.forEach((a, index) => {
      for (let other = index + 1; other < items.length; other++) {
        const b = items[other]!;
        if (owns(a, b) || owns(b, a)) continue;
        // Content passes under a sticky bar when it scrolls.
        if (sticks[index] !== sticks[other]) continue;
        // Content that is scrolled out of sight can only collide with its own neighbours.
        const [p, q] = scrollers[index] === scrollers[other] ? [a.rect, b.rect] : [inSight[index]!, inSight[other]!];
        const across = Math.min(p.right, q.right) - Math.max(p.left, q.left);
        const down = Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top);
        if (across > SLACK && down > SLACK) problems.add(`${a.name} overlaps ${b.name}`);
      }
    });
    return [...problems];

    function scroller(element: Element): Element | null {
      let parent = element.parentElement;
      while (parent && parent.scrollHeight <= parent.clientHeight + SLACK) parent = parent.parentElement;
      return parent;
    }
  }, rules);
}

/** Asserts that nothing in `region` overlaps, is cut off or is too small. `situation` names the case in the failure message. */
export async function expectCleanLayout(region: Locator, situation: string, rules: LayoutRules = {}): Promise<void> {
  await expect.poll(() => layoutProblems(region, rules), { message: situation, timeout: 8000 }).toEqual([]);
}
