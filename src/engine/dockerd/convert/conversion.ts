/** The result of converting a request body: a spec, or Docker's error message (always status 400). */
export type Conversion<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly message: string };

export function converted<T>(value: T): Conversion<T> {
  return { ok: true, value };
}

/** Returns a failed conversion. */
export function invalid(message: string): { readonly ok: false; readonly message: string } {
  return { ok: false, message };
}
