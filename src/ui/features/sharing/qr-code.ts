/** Encodes a link as a QR code. */
import { encode } from 'uqr';

/** The capacity in bytes of the largest code (version 40, error correction level L). */
const MAX_BYTES = 2953;

/**
 * Returns the rows of modules (true is dark) of the smallest code that holds `text`, without a quiet zone. Space that is
 * left over goes to error correction. Returns null if the text is too long for any code.
 */
export function qrCode(text: string): boolean[][] | null {
  const bytes = [...new TextEncoder().encode(text)];
  return bytes.length > MAX_BYTES ? null : encode(bytes, { ecc: 'L', boostEcc: true, border: 0 }).data;
}
