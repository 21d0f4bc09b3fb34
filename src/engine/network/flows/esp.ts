/**
 * Computes the IPsec security association of a packet on an encrypted overlay.
 * Source: `moby: daemon/libnetwork/drivers/overlay/encryption.go buildSPI`: FNV-1a over source, key tag and
 * destination.
 */
import { hex32 } from '../../kernel/ids.ts';

/** Returns the security parameter index for traffic from `src` to `dst` with this key, as eight hex digits. */
export function espSpi(src: string, keyTag: number, dst: string): string {
  let hash = 0x811c9dc5;
  for (const byte of [...mapped(src), ...bytesOf(keyTag), ...mapped(dst)])
    hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
  return hex32(hash);
}

/** Returns the bytes of an IPv4-mapped IPv6 address: `::ffff:192.168.99.101`. */
function mapped(address: string): number[] {
  return [...Array<number>(10).fill(0), 0xff, 0xff, ...address.split('.').map(Number)];
}

/** Big-endian, 32 bits. */
function bytesOf(value: number): number[] {
  return [24, 16, 8, 0].map((shift) => (value >>> shift) & 0xff);
}
