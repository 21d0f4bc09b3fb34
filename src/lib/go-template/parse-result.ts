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

/** A parser that has many steps throws this at its first error. Its entry point returns it as a failed result. */
export class ParseError extends Error {}

export function orThrow<T>(result: ParseResult<T>): T {
  if (!result.ok) throw new ParseError(result.message);
  return result.value;
}

/** Runs a parser that throws `ParseError`. */
export function tryParse<T>(parse: () => T): ParseResult<T> {
  try {
    return parsed(parse());
  } catch (error) {
    return failureOf(error);
  }
}

/** Converts a `ParseError` to a failed result, and rethrows any other error. */
export function failureOf(error: unknown): { ok: false; message: string } {
  if (error instanceof ParseError) return unparsable(error.message);
  throw error;
}
