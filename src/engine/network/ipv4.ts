/** Functions on IPv4 address strings: MAC addresses, reverse lookup names and allocation. */
import { memoized } from '../../lib/memoized.ts';
import { formatAddress, parseSubnet, withoutPrefix } from '../../lib/subnets.ts';

/** `moby: daemon/libnetwork/netutils/utils.go GenerateMACFromIP` */
export function macOf(address: string): string {
  return `02:42:${withoutPrefix(address).split('.').map(hexByte).join(':')}`;
}

const hexByte = memoized((decimal) => Number(decimal).toString(16).padStart(2, '0'));

/** Converts `5.1.0.10.in-addr.arpa` to an address. Returns null for other names. */
export function addressOfPointer(name: string): string | null {
  const match = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\.in-addr\.arpa\.?$/i.exec(name);
  return match ? `${match[4]}.${match[3]}.${match[2]}.${match[1]}` : null;
}

/**
 * Yields the free addresses of a block, or of `range` within it, in ascending order. The network and broadcast
 * addresses are excluded.
 */
export function* freeAddresses(block: string, taken: ReadonlySet<string>, range = ''): Generator<string, undefined> {
  if (block === '') return;
  const { base, bits } = parseSubnet(block);
  const part = range === '' ? { base, bits } : parseSubnet(range);
  const end = Math.min(base + 2 ** (32 - bits) - 1, part.base + 2 ** (32 - part.bits));
  for (let at = Math.max(base + 1, part.base); at < end; at++) {
    const address = formatAddress(at);
    if (!taken.has(address)) yield address;
  }
}
