/** Compares IPv4 addresses and subnets, for the engine, the shell's tools and the page. */

function numberOf(address: string): number {
  return withoutPrefix(address)
    .split('.')
    .reduce((sum, byte) => sum * 256 + Number(byte), 0);
}

/** Strips the prefix length from `10.0.1.5/24`. */
export function withoutPrefix(address: string): string {
  const slash = address.indexOf('/');
  return slash < 0 ? address : address.slice(0, slash);
}

/** Returns true if two subnets share an address. One without a prefix length is a single address. */
export function subnetsOverlap(a: string, b: string): boolean {
  if (a === '' || b === '') return false;
  const size = 2 ** (32 - Math.min(Number(a.split('/')[1] ?? 32), Number(b.split('/')[1] ?? 32)));
  return Math.floor(numberOf(a) / size) === Math.floor(numberOf(b) / size);
}

/** Returns true for an address with a prefix length, such as `10.0.1.5/24`. */
export function isPrefixedAddress(text: string): boolean {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})\/(\d{1,2})$/.exec(text);
  return match?.slice(1).every((part, index) => Number(part) <= (index < 4 ? 255 : 32)) ?? false;
}

/** Returns the subnet of a host's main address. Every host is on a /24 network. */
export function lanOf(address: string): string {
  return address.replace(/\.\d+$/, '.0/24');
}
