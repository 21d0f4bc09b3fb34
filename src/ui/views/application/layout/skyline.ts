/** Packs rectangles in their order into a strip of a given width. Each goes as far up, and then as far left, as it can. */
import type { Point, Rect, Size } from './types.ts';

export interface Packing extends Size {
  /** In the order of the items. */
  readonly positions: readonly Point[];
}

export interface PackedItem extends Size {
  /** It goes below everything before it, and so do the items after it. */
  readonly startsRow?: boolean;
}

/** An item that is wider than the strip goes to the left edge, and widens the result. */
export function packSkyline(items: readonly PackedItem[], width: number, gap: Point): Packing {
  const placed: Rect[] = [];
  /** The rectangles that reach below the latest one's top. No later item goes higher than that, which keeps the reading order. */
  let skyline: Rect[] = [];
  let floor = 0;
  const below = (rects: readonly Rect[]): number =>
    Math.max(floor, ...rects.map(({ y, height }) => y + height + gap.y));
  for (const item of items) {
    if (item.startsRow) floor = below(skyline);
    const lefts = [0, ...skyline.map((rect) => rect.x + rect.width + gap.x).filter((x) => x + item.width <= width)];
    const spots = lefts.map((x) => ({
      x,
      y: below(skyline.filter((rect) => rect.x < x + item.width + gap.x && x < rect.x + rect.width + gap.x)),
    }));
    const spot = spots.sort((a, b) => a.y - b.y || a.x - b.x)[0]!;
    const rect = { ...spot, width: item.width, height: item.height };
    placed.push(rect);
    floor = spot.y;
    skyline = [...skyline.filter(({ y, height }) => y + height + gap.y > floor), rect];
  }
  return {
    width: Math.max(0, ...placed.map((rect) => rect.x + rect.width)),
    height: Math.max(0, ...placed.map((rect) => rect.y + rect.height)),
    positions: placed.map(({ x, y }) => ({ x, y })),
  };
}
