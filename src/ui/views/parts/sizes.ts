/** Pixel sizes of cards (node boxes) and tiles (task boxes), for layout, DOM and canvas. `type` is a font size. */

/** No text in a diagram is smaller. */
export const SMALL_FONT_SIZE = 13;
export const LINE_HEIGHT = 17;
/** The side of the smallest click target, such as a task's kill button. */
export const MIN_TARGET_SIZE = 24;

/** A task has two lines, one line, or only a square. */
export const TILE_SIZES = {
  large: { height: 42, gap: 4, radius: 10, inset: 6, icon: 24, spacing: 6, type: 15 },
  line: { height: 26, gap: 3, radius: 8, inset: 3, icon: 20, spacing: 4, type: SMALL_FONT_SIZE },
  square: {
    height: MIN_TARGET_SIZE,
    gap: 3,
    radius: 7,
    inset: 0,
    icon: MIN_TARGET_SIZE,
    spacing: 0,
    type: SMALL_FONT_SIZE,
  },
} as const;
export type TileSize = keyof typeof TILE_SIZES;

/** The height that the Clients bar takes under a picture. */
export const CLIENTS_HEIGHT = 50;

/** The width of the marks of a task's latest health checks. */
export const PROBES_WIDTH = 44;
/** A request queue's range of heights below a tile, its minimum width beside one, and the spacing of its dots. */
export const QUEUE = { least: 14, most: 42, leastWidth: 44, pitch: 7 } as const;

/**
 * A card is `wide` or `narrow` when the nodes are columns. When they are rows, it is a `row`, or `slim` with its tasks
 * beside its name. `badge` is the diameter of the role icon, and `head` the height of the name and status.
 */
export const CARD_FORMS = {
  wide: { radius: 14, padding: 10, badge: 36, type: 18, head: 64 },
  narrow: { radius: 12, padding: 5, badge: 28, type: 15, head: 56 },
  row: { radius: 12, padding: 6, badge: 30, type: 16, head: 28 },
  slim: { radius: 10, padding: 4, badge: 26, type: SMALL_FONT_SIZE, head: 32 },
} as const;
export type CardForm = keyof typeof CARD_FORMS;
