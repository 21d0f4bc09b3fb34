/** Checks a password against a hash that a real tool has made. */
/// <reference path="./unix-crypt-td-js.d.ts" />
import { sha1 } from '@noble/hashes/legacy.js';
import { compareSync } from 'bcryptjs';
import desCrypt from 'unix-crypt-td-js';
import { decodeBase64, encodeBase64 } from '../base64.ts';
import { bytesOf } from '../text/bytes.ts';
import { md5Crypt } from './md5-crypt.ts';
import { matchesShaCrypt } from './sha-crypt.ts';

const SHA1_BYTES = 20;

function matchesMd5(hash: string, password: string): boolean {
  const [, name, salt = ''] = hash.split('$');
  return md5Crypt(`$${name}$`, salt, password) === hash;
}

/** A salt follows the digest. */
function matchesSha1(hash: string, password: string): boolean {
  const stored = hash.slice(hash.indexOf('}') + 1);
  const salt = [...decodeBase64(stored)].slice(SHA1_BYTES);
  return encodeBase64([...sha1(Uint8Array.from([...bytesOf(password), ...salt])), ...salt]) === stored;
}

export const MATCHERS = {
  bcrypt: (hash: string, password: string): boolean => compareSync(password, hash),
  apr1: matchesMd5,
  md5: matchesMd5,
  sha1: matchesSha1,
  saltedSha1: matchesSha1,
  shaCrypt: matchesShaCrypt,
  des: (hash: string, password: string): boolean => desCrypt([...bytesOf(password)], hash.slice(0, 2)) === hash,
};
