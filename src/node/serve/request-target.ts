/** The path and query of a request line. */

const BASE = 'http://server';

/** Null: the target is malformed. Node.js lets targets such as `//` through, on which `new URL` throws. */
export function parseTarget(target = '/'): URL | null {
  return URL.canParse(target, BASE) ? new URL(target, BASE) : null;
}
