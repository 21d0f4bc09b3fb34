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
