/** Computes the heights of the dock (the terminal's panel): at rest below the view, and raised over it. */
import type { DockState } from '../state/dock.ts';

export const TABS_HEIGHT = 36;
const ROW_HEIGHT = 17;
const heightForRows = (count: number, textSize = 1): number =>
  TABS_HEIGHT + count * Math.ceil(ROW_HEIGHT * textSize) + 4;

/** Returns the height of the top bar, caption and time bar together. The `low:` classes shrink them below 520 px. */
const barsHeight = (pageHeight: number): number => (pageHeight < 520 ? 36 + 52 + 40 : 48 + 60 + 48);

/** No view is readable below this height. */
export const MIN_VIEW_HEIGHT = 180;
/** A raised dock leaves this much of the view in sight, so that there is something to click on. */
const MIN_UNCOVERED_HEIGHT = 48;
/** A typical listing needs rows for the command, a header, ten entries and the prompt. */
const LISTING_ROWS = 13;

/** The height of a page that scrolls. At 200 % zoom, the caption and the view about fill the window. */
export const SCROLLING_PAGE_HEIGHT = 540;

export interface DockInputs {
  pageHeight: number;
  /** The height that the user has chosen with the divider. */
  chosenHeight: number | null;
  /** The rows that the lesson's step asks for. */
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
  max: number;
}

/** The heights are those of the tabs with their content, in pixels. */
export function dockHeights({ pageHeight, chosenHeight, stepRows, outputRows, textSize }: DockInputs): DockHeights {
  const available = pageHeight - barsHeight(pageHeight);
  const max = available - MIN_VIEW_HEIGHT;
  // The dock has 3 rows, and one more for every 65 px by which the page is taller than 620 px, up to 8.
  const defaultRows = Math.max(3, Math.min(8, Math.floor((pageHeight - 425) / 65)));
  const resting = Math.min(max, chosenHeight ?? heightForRows(Math.max(defaultRows, stepRows ?? 0), textSize));
  const listing = Math.max(heightForRows(LISTING_ROWS, textSize), Math.round(pageHeight * 0.42));
  const needed = heightForRows(outputRows ?? Number.POSITIVE_INFINITY, textSize);
  return { resting, raised: Math.max(resting, Math.min(needed, listing, available - MIN_UNCOVERED_HEIGHT)), max };
}

/** Returns the maximum height of a phone's terminal, which has taller tabs and, outside a lesson, suggestions. */
export function phoneDockHeight({ tab, step, outputRows }: DockState): number | undefined {
  if (tab !== 'terminal' || outputRows === Number.POSITIVE_INFINITY) return undefined;
  const minRows = step?.rows ?? (step ? 5 : 4);
  const rowsForControls = step ? 3 : 5;
  return heightForRows(Math.max(outputRows ?? 0, minRows) + rowsForControls);
}
