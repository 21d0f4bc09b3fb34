/** Encodes a link as a QR code. */
import { encode } from 'uqr';

/** The capacities in bytes of the largest code (version 40) at each level of error correction. */
const MAX_BYTES = { L: 2953, M: 2331 };

/**
 * Returns the rows of modules (true is dark) of the smallest code that holds `text`, without a quiet zone. Error
 * correction is at level M if that needs no larger code, and at L otherwise. Returns null if the text is too long.
 */
export function qrCode(text: string): boolean[][] | null {
  const bytes = [...new TextEncoder().encode(text)];
  if (bytes.length > MAX_BYTES.L) return null;
  const low = encode(bytes, { ecc: 'L', border: 0 });
  const medium = bytes.length > MAX_BYTES.M ? null : encode(bytes, { ecc: 'M', border: 0 });
  return (medium?.version === low.version ? medium : low).data;
}

/**
 * An estimate: a projected code is 1.5 m high, and a phone at 10 m needs modules of 1.5 cm. That makes 100 modules,
 * with the quiet zone.
 */
const MAX_MODULES_FOR_A_ROOM = 92;

/** Returns true if the code cannot be scanned from the back of a room. */
export const isDense = (rows: readonly (readonly boolean[])[]): boolean => rows.length > MAX_MODULES_FOR_A_ROOM;

/** Draws the code as one path, with the quiet zone of four modules that scanners need. `label` is HTML. */
export function qrSvg(rows: readonly (readonly boolean[])[], label = ''): string {
  const size = rows.length + 8;
  const path = rows
    .flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x + 4} ${y + 4}h1v1h-1z`] : [])))
    .join('');
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size} ${size}" shape-rendering="crispEdges" role="img" aria-label="${label}">` +
    `<rect width="${size}" height="${size}" fill="#fff"/><path fill="#000" d="${path}"/></svg>`
  );
}

/** Returns the code as the address of an image, or null if the text is too long. */
export function qrAddress(text: string): string | null {
  const code = qrCode(text);
  return code && `data:image/svg+xml,${encodeURIComponent(qrSvg(code))}`;
}
