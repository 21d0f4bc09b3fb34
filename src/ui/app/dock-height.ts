/** Divides a window's height between the picture and the area below it. When room runs out, that area gives way. */
import { type Layout, SHORT_WINDOW, timelineHeight } from '../state/dock.ts';

export const TABS_HEIGHT = 32;
const ROW = 17;
const rows = (count: number): number => TABS_HEIGHT + count * ROW + 4;

const TOP_BAR = { full: 44, low: 36 } as const;
const TIME_BAR = { full: 53, compact: 37 } as const;
const CAPTION = { full: 56, compact: 52 } as const;
/** Below this height, the classes `low:` apply, and even Watch has no room for the full caption and time bar. */
const TINY_WINDOW = 520;
/** No view can be read in less. */
export const LEAST_PICTURE = 180;

export interface DockSituation {
  layout: Layout;
  windowHeight: number;
  /** The height chosen with the divider. */
  chosen: number | null;
  /** The rows that the output or a lesson's step needs. They come between the heights of Watch and Work. */
  neededRows?: number | null;
  timelineOpen: boolean;
}

export const hasCompactCaption = (layout: Layout, windowHeight: number): boolean =>
  windowHeight < (layout === 'work' ? SHORT_WINDOW : TINY_WINDOW);

/** Returns the height of the tabs and their content, in pixels. */
export function dockHeight(situation: DockSituation): number {
  const { layout, windowHeight, chosen, neededRows, timelineOpen } = situation;
  const usual = { work: Math.max(rows(14), windowHeight * 0.42), watch: Math.max(92, windowHeight * 0.2 - 20) };
  const wanted = neededRows ? Math.min(usual.work, Math.max(usual.watch, rows(neededRows))) : usual[layout];
  const share = Math.min(340, windowHeight * (layout === 'work' ? 0.36 : 0.55));
  // The divider may take more from the picture than a layout does.
  const picture = chosen === null || timelineOpen ? Math.max(LEAST_PICTURE + 10, share) : LEAST_PICTURE;
  return Math.round(Math.max(rows(2), Math.min(chosen ?? wanted, roomBelowCaption(situation) - picture)));
}

/** On a phone the tabs are taller, and the command wraps. */
export const phoneDockHeight = (neededRows: number): number => rows(neededRows + 3);

/** Returns the range of the divider, and the height from which its position counts as Work. */
export function dividerRange(windowHeight: number): { min: number; max: number; work: number } {
  const heightOf = (layout: Layout, chosen: number | null): number =>
    dockHeight({ layout, windowHeight, chosen, timelineOpen: false });
  const work = (heightOf('watch', null) + heightOf('work', null)) / 2;
  return { min: rows(2), max: heightOf('work', windowHeight), work };
}

function roomBelowCaption({ layout, windowHeight, timelineOpen }: DockSituation): number {
  const size = hasCompactCaption(layout, windowHeight) ? 'compact' : 'full';
  const topBar = windowHeight < TINY_WINDOW ? TOP_BAR.low : TOP_BAR.full;
  return windowHeight - topBar - TIME_BAR[size] - CAPTION[size] - (timelineOpen ? timelineHeight(windowHeight) : 0);
}
