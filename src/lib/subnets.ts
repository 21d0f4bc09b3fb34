/** IPv4 addresses and subnets: the one parser for the engine, the command line, the images and the page. */
import { memoized } from './memoized.ts';

/** Four decimal numbers up to 255 without leading zeros, as Go's `net.ParseIP` requires. */
export function isIpv4(text: string): boolean {
  return IPV4.test(text);
}

const IPV4 = /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/;

/** Returns true for an address with a prefix length, such as `10.0.1.5/24`. */
export function isPrefixedAddress(text: string): boolean {
  const [, address = '', length] = /^(.*)\/(\d{1,2})$/.exec(text) ?? [];
  return isIpv4(address) && Number(length) <= 32;
}

/** A block of addresses. */
export interface Subnet {
  readonly base: number;
  readonly bits: number;
}

/** Converts a valid block, and drops its host part. Without a prefix length it is a single address. */
export function parseSubnet(text: string): Subnet {
  const [address, length = '32'] = text.split('/');
  const bits = Number(length);
  const size = 2 ** (32 - bits);
  return { base: Math.floor(addressNumber(address!) / size) * size, bits };
}

const ZERO = 48;

/** Converts a valid address, with or without a prefix length. It is on the path of every packet, so it checks nothing. */
export function addressNumber(text: string): number {
  let sum = 0;
  let part = 0;
  for (let i = 0; i < text.length && text[i] !== '/'; i++) {
    if (text[i] === '.') {
      sum = (sum + part) * 256;
      part = 0;
    } else part = part * 10 + text.charCodeAt(i) - ZERO;
  }
  return sum + part;
}

export function formatAddress(address: number): string {
  return `${address >>> 24}.${(address >>> 16) & 255}.${(address >>> 8) & 255}.${address & 255}`;
}

export function overlaps(a: Subnet, b: Subnet): boolean {
  return a.base < b.base + 2 ** (32 - b.bits) && b.base < a.base + 2 ** (32 - a.bits);
}

/** Returns true if an address lies in a block such as `10.0.1.0/24`. */
export function isWithin(address: string, block: string): boolean {
  if (block === '') return false;
  const { base, end } = rangeOf(block);
  const value = numberOf(address);
  return value >= base && value < end;
}

const numberOf = memoized(addressNumber);

const rangeOf = memoized((block) => {
  const { base, bits } = parseSubnet(block);
  return { base, end: base + 2 ** (32 - bits) };
});

/** Returns true if two subnets share an address. One without a prefix length is a single address. */
export function subnetsOverlap(a: string, b: string): boolean {
  return a !== '' && b !== '' && overlaps(parseSubnet(a), parseSubnet(b));
}

/** Strips the prefix length from `10.0.1.5/24`. */
export function withoutPrefix(address: string): string {
  const slash = address.indexOf('/');
  return slash < 0 ? address : address.slice(0, slash);
}

/** Returns the subnet of a host's main address. Every host is on a /24 network. */
export function lanOf(address: string): string {
  return address.replace(/\.\d+$/, '.0/24');
}
