/** The result type of parsers. */

/** A parsed value, or an error with Go's wording. */
export type ParseResult<T> = { ok: true; value: T } | { ok: false; message: string };

/** Returns a successful result. */
export function parsed<T>(value: T): ParseResult<T> {
  return { ok: true, value };
}

/** Returns a failed result. */
export function unparsable(message: string): { ok: false; message: string } {
  return { ok: false, message };
}
