/** The two heights of the dock: the one at which it rests below the stage, and the one to which it rises over it. */
import type { DockState } from '../state/dock.ts';

export const TABS_HEIGHT = 36;
const ROW = 17;
const rows = (count: number, textSize = 1): number => TABS_HEIGHT + count * Math.ceil(ROW * textSize) + 4;

/** The top bar, the caption and the time bar together. They are tighter in a window below 520 px, by the classes `low:`. */
const barsHeight = (pageHeight: number): number => (pageHeight < 520 ? 36 + 52 + 40 : 48 + 60 + 48);

/** No view can be read in less. */
export const LEAST_PICTURE = 180;
/** A raised dock leaves this much of the stage in sight, so that there is something to click on. */
const LEAST_UNCOVERED = 48;
/** The command, a listing's header, ten of its rows and the prompt. */
const LISTING_ROWS = 13;

/** The height of a page that scrolls. At 200 % zoom, the caption and the picture about fill the window. */
export const SCROLLING_PAGE = 540;

export interface DockSituation {
  pageHeight: number;
  /** The height chosen with the divider. */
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
  const ofWindow = Math.max(3, Math.min(8, Math.floor((pageHeight - 425) / 65)));
  const resting = Math.min(most, chosen ?? rows(Math.max(ofWindow, stepRows ?? 0), textSize));
  const listing = Math.max(rows(LISTING_ROWS, textSize), Math.round(pageHeight * 0.42));
  const needed = rows(outputRows ?? Number.POSITIVE_INFINITY, textSize);
  return { resting, raised: Math.max(resting, Math.min(needed, listing, room - LEAST_UNCOVERED)), most };
}

/** Returns the most that a phone's terminal needs. Its tabs are taller, and outside a lesson they have a row of suggestions. */
export function phoneDockHeight({ tab, step, outputRows }: DockState): number | undefined {
  if (tab !== 'terminal' || outputRows === Number.POSITIVE_INFINITY) return undefined;
  return rows(Math.max(outputRows ?? 0, step?.rows ?? (step ? 5 : 4)) + (step ? 3 : 5));
}
