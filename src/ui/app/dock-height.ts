/** Divides the page's height between the picture and the area below it. When room runs out, that area gives way. */
import { type DockState, type Layout, SHORT_WINDOW, WATCH_ROWS } from '../state/dock.ts';

export const TABS_HEIGHT = 32;
const ROW = 17;
const rows = (count: number, textSize = 1): number => TABS_HEIGHT + count * Math.ceil(ROW * textSize) + 4;

const TOP_BAR = { full: 44, low: 36 } as const;
const TIME_BAR = { full: 53, compact: 37 } as const;
const CAPTION = { full: 56, compact: 52 } as const;
/** Below this height, the classes `low:` apply, and even Watch has no room for the full caption and time bar. */
const TINY_WINDOW = 520;
/** No view can be read in less. */
export const LEAST_PICTURE = 180;

/** The height of a page that scrolls. At 200 % zoom, the caption and the picture about fill the window. */
export const SCROLLING_PAGE = 540;
/** The second rows of the caption and the time bar. */
const WRAPPED_BARS = 80;

export interface DockSituation {
  layout: Layout;
  pageHeight: number;
  /** The height chosen with the divider. */
  chosen: number | null;
  /** The rows that the output or a lesson's step needs. They come between the heights of Watch and Work. */
  neededRows?: number | null;
  hasWrappedBars?: boolean;
  /** A request is followed, so only the prompt stays in sight. */
  isYielding?: boolean;
  /** The factor of the terminal's text size. */
  textSize?: number;
}

export const hasCompactCaption = (layout: Layout, pageHeight: number): boolean =>
  pageHeight < (layout === 'work' ? SHORT_WINDOW : TINY_WINDOW);

/** Returns the height of the tabs and their content, in pixels. */
export function dockHeight(situation: DockSituation): number {
  const { layout, pageHeight, chosen, neededRows, textSize } = situation;
  if (situation.isYielding) return rows(2, textSize);
  const usual = {
    work: Math.max(rows(14, textSize), pageHeight * 0.42),
    watch: Math.max(92, rows(3, textSize), pageHeight * 0.2 - 20),
  };
  const wanted = neededRows ? Math.min(usual.work, Math.max(usual.watch, rows(neededRows, textSize))) : usual[layout];
  const share = Math.min(340, pageHeight * (layout === 'work' ? 0.36 : 0.55));
  // The divider may take more from the picture than a layout does.
  const picture = chosen === null ? Math.max(LEAST_PICTURE + 10, share) : LEAST_PICTURE;
  return Math.round(Math.max(rows(2), Math.min(chosen ?? wanted, roomBelowCaption(situation) - picture)));
}

/** Returns the most that a phone's terminal needs. Its tabs are taller, and outside a lesson they have a row of suggestions. */
export function phoneDockHeight({ tab, layout, height, step, rows: needed }: DockState): number | undefined {
  if (tab !== 'terminal' || height !== null || (layout === 'work' && needed === null)) return undefined;
  return rows((needed ?? WATCH_ROWS) + (step ? 3 : 5));
}

/** Returns the range of the divider, and the height from which its position counts as Work. */
export function dividerRange(pageHeight: number): { min: number; max: number; work: number } {
  const heightOf = (layout: Layout, chosen: number | null): number => dockHeight({ layout, pageHeight, chosen });
  const work = (heightOf('watch', null) + heightOf('work', null)) / 2;
  return { min: rows(2), max: heightOf('work', pageHeight), work };
}

function roomBelowCaption({ layout, pageHeight, hasWrappedBars }: DockSituation): number {
  const size = hasCompactCaption(layout, pageHeight) ? 'compact' : 'full';
  const topBar = pageHeight < TINY_WINDOW ? TOP_BAR.low : TOP_BAR.full;
  const bars = topBar + TIME_BAR[size] + CAPTION[size] + (hasWrappedBars ? WRAPPED_BARS : 0);
  return pageHeight - bars;
}
