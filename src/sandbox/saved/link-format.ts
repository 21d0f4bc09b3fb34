/**
 * The format of a share link, which follows `#s=` in the URL: a format prefix, then the saved session as JSON, deflated and
 * encoded as base64url. Packing 2 stores the inputs in columns.
 */

export const LINK_PREFIX = '2.';
/** Packing 1 has no columns. It is still read. */
export const LINK_PREFIX_V1 = '1.';

/**
 * Inputs by column. A waiting command repeats the same three requests five times a second. In columns they compress to almost nothing, so a
 * link stays short enough for a chat or a QR code.
 */
export interface InputColumns {
  /** The distinct inputs, without their times and ids. */
  what: Record<string, unknown>[];
  /** For each input, its index in `what`. */
  of: number[];
  /** `at`, `after` and `id` hold differences from the previous input. `id` is null for an input without one. */
  at: number[];
  after: number[];
  id: (number | null)[];
}
