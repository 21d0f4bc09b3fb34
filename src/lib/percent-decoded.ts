/** Undoes percent-encoding. Null: the encoding is malformed. */
export function percentDecoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch (error) {
    if (error instanceof URIError) return null;
    throw error;
  }
}

/** A stray `%` stands for itself. */
export const decoded = (text: string): string => percentDecoded(text) ?? text;
