/**
 * Divides the Raft view's pixels between the ring and the details (chart and log), so that all managers are visible.
 */
import { BUTTON_HEIGHT, fitRing } from './ring-layout.ts';

/** In a narrower view, such as beside a lesson on a projector, the details are narrow or stand below the ring. */
const TWO_COLUMNS_WIDTH = 820;
const NARROW = { view: 720, details: 320 };
/** The chart of seven managers needs this width, and so do three entries of the log on a projector. */
const MIN_DETAILS_WIDTH = 380;
/** The heights of the flattest rings of three and of seven managers. */
const FLAT_RING = { lowest: 156, highest: 188 };

const fits = (count: number, width: number, height: number): boolean =>
  fitRing(count, width, height, BUTTON_HEIGHT.desktop) !== null;

/** Returns the width of the details beside the ring, or null if they stand below it. `height` is the ring's. */
export function detailsWidthBeside(count: number, width: number, height: number): number | null {
  if (width < TWO_COLUMNS_WIDTH) {
    if (count > 5 || width < NARROW.view) return null;
    return [MIN_DETAILS_WIDTH, NARROW.details].find((details) => fits(count, width - details, height)) ?? null;
  }
  // The chart and the log read best from 500 px on.
  const best = Math.round(Math.max(0.48 * width, Math.min(500, 0.57 * width)));
  const ringWidth = smallestSufficient(width - best, width - MIN_DETAILS_WIDTH, (tried) =>
    fits(count, tried, Math.max(FLAT_RING.lowest, height)),
  );
  if (ringWidth !== null) return width - ringWidth;
  return fits(count, width, FLAT_RING.highest) ? null : best;
}

/** Returns the height that the ring keeps in a low view, which then scrolls. */
export const minRingHeight = (count: number, width: number): number =>
  smallestSufficient(FLAT_RING.lowest, FLAT_RING.highest, (height) => fits(count, width, height)) ?? FLAT_RING.lowest;

/** Returns the least size in the range that is enough, by binary search, or null if even the largest is not. */
function smallestSufficient(min: number, max: number, isEnough: (size: number) => boolean): number | null {
  if (isEnough(min)) return min;
  if (!isEnough(max)) return null;
  let [tooSmall, enough] = [min, max];
  while (enough - tooSmall > 1) {
    const middle = Math.floor((tooSmall + enough) / 2);
    if (isEnough(middle)) enough = middle;
    else tooSmall = middle;
  }
  return enough;
}
