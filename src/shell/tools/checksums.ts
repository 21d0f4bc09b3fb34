/** `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`, `cksum`: print and check sums. Source: RFC 1321, FIPS 180-4, POSIX `cksum`. */

import { md5 as md5Bytes, sha1 as sha1Bytes } from '@noble/hashes/legacy.js';
import { sha256 as sha256Bytes, sha512 as sha512Bytes } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { bytesOf } from '../../lib/text/bytes.ts';
import { splitLines } from '../../lib/text-tools/tool.ts';
import type { HostTool } from './tool-input.ts';

/** Adapts a hash function to take a text and return hex digits. */
function hexDigest(hash: (bytes: Uint8Array) => Uint8Array): (text: string) => string {
  return (text) => bytesToHex(hash(Uint8Array.from(bytesOf(text))));
}

export const md5 = hexDigest(md5Bytes);
export const sha1 = hexDigest(sha1Bytes);
export const sha256 = hexDigest(sha256Bytes);
export const sha512 = hexDigest(sha512Bytes);

/** The check sum of POSIX `cksum`: a CRC of the bytes and their number. */
function crc(bytes: readonly number[]): number {
  let sum = 0;
  const add = (byte: number): void => {
    sum ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) sum = sum & 0x80000000 ? (sum << 1) ^ 0x04c11db7 : sum << 1;
  };
  for (const byte of bytes) add(byte);
  for (let length = bytes.length; length > 0; length = Math.floor(length / 256)) add(length & 255);
  return ~sum >>> 0;
}

export const cksum: HostTool = async (process) => {
  for (const input of process.inputs(process.args)) {
    const bytes = bytesOf(await input.text());
    process.stdout.write(`${crc(bytes)} ${bytes.length}${input.name === '-' ? '' : ` ${input.name}`}\n`);
  }
  return process.status;
};

function sumTool(sum: (text: string) => string): HostTool {
  return async (process) => {
    const options = process.parseOptions({
      short: 'cbtqswTz',
      long: { check: 'c', binary: 'b', text: 't', quiet: 'q', status: 's', warn: 'w', tag: 'T', zero: 'z' },
    });
    const inputs = process.inputs(options.operands);
    let failures = 0;
    for (const input of inputs) {
      const text = await input.text();
      if (!options.has('c')) {
        const label = process.name.replace('sum', '').toUpperCase();
        const line = options.has('T')
          ? `${label} (${input.name}) = ${sum(text)}`
          : `${sum(text)} ${options.has('b') ? '*' : ' '}${input.name}`;
        process.stdout.write(line + (options.has('z') ? '\0' : '\n'));
        continue;
      }
      const listed = splitLines(text).flatMap((line) => {
        const untagged = line.replace(/^\w+ \((.+)\) = (\w+)$/, '$2  $1');
        const [, wanted, name] = /^([0-9a-f]{32,}) [ *](.+)$/.exec(untagged) ?? [];
        return wanted === undefined || name === undefined ? [] : [{ wanted, name }];
      });
      if (listed.length === 0) process.complain(`${input.name}: no properly formatted checksum lines found`);
      for (const { wanted, name } of listed) {
        const content = process.files.read(name);
        const isRight = content !== null && sum(content) === wanted;
        if (!isRight) failures++;
        if (!options.has('s') && !(isRight && options.has('q')))
          process.stdout.write(`${name}: ${isRight ? 'OK' : 'FAILED'}\n`);
      }
    }
    if (failures > 0)
      process.complain(`WARNING: ${failures} computed checksum${failures > 1 ? 's' : ''} did NOT match`);
    return process.status;
  };
}

export const md5sum = sumTool(md5);
export const sha1sum = sumTool(sha1);
export const sha256sum = sumTool(sha256);
export const sha512sum = sumTool(sha512);
