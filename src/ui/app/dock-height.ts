/** Computes the heights of the dock (the terminal's panel): at rest below the view, and raised over it. */
import type { DockState } from '../state/dock.ts';

export const TABS_HEIGHT = 36;
const ROW = 17;
const rows = (count: number, textSize = 1): number => TABS_HEIGHT + count * Math.ceil(ROW * textSize) + 4;

/** Returns the height of the top bar, caption and time bar together. The `low:` classes shrink them below 520 px. */
const barsHeight = (pageHeight: number): number => (pageHeight < 520 ? 36 + 52 + 40 : 48 + 60 + 48);

/** No view is readable below this height. */
export const LEAST_PICTURE = 180;
/** A raised dock leaves this much of the view in sight, so that there is something to click on. */
const LEAST_UNCOVERED = 48;
/** A typical listing needs rows for the command, a header, ten entries and the prompt. */
const LISTING_ROWS = 13;

/** The height of a page that scrolls. At 200 % zoom, the caption and the view about fill the window. */
export const SCROLLING_PAGE = 540;

export interface DockSituation {
  pageHeight: number;
  /** The height that the user has chosen with the divider. */
  chosen: number | null;
  stepRows: number | null;
  /** The rows of the output for which the dock rises. Null if it rises as far as it can. */
  outputRows: number | null;
  /** The factor of the terminal's text size. */
  textSize: number;
}

export interface DockHeights {
  resting: number;
  raised: number;
  /** The highest that the divider can go. */
  most: number;
}

/** The heights are those of the tabs with their content, in pixels. */
export function dockHeights({ pageHeight, chosen, stepRows, outputRows, textSize }: DockSituation): DockHeights {
  const room = pageHeight - barsHeight(pageHeight);
  const most = room - LEAST_PICTURE;
  // The dock has 3 rows, and one more for every 65 px by which the page is taller than 620 px, up to 8.
  const ofWindow = Math.max(3, Math.min(8, Math.floor((pageHeight - 425) / 65)));
  const resting = Math.min(most, chosen ?? rows(Math.max(ofWindow, stepRows ?? 0), textSize));
  const listing = Math.max(rows(LISTING_ROWS, textSize), Math.round(pageHeight * 0.42));
  const needed = rows(outputRows ?? Number.POSITIVE_INFINITY, textSize);
  return { resting, raised: Math.max(resting, Math.min(needed, listing, room - LEAST_UNCOVERED)), most };
}

/** Returns the maximum height of a phone's terminal, which has taller tabs and, outside a lesson, suggestions. */
export function phoneDockHeight({ tab, step, outputRows }: DockState): number | undefined {
  if (tab !== 'terminal' || outputRows === Number.POSITIVE_INFINITY) return undefined;
  return rows(Math.max(outputRows ?? 0, step?.rows ?? (step ? 5 : 4)) + (step ? 3 : 5));
}
