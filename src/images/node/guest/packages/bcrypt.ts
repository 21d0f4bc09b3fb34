/** `bcrypt` and `bcryptjs`, with the hashes of the real `bcryptjs`, which the host computes. */

import { call, native } from '../core/host.ts';
import { gap } from '../gaps.ts';
import { type Operation, withCallback, withPromise } from '../modules/callbacks.ts';

const STANDARD = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const DIGITS = `./${STANDARD.slice(0, -2)}`;
const SALT = /^\$2[aby]?\$(0[4-9]|[12]\d|3[01])\$[./A-Za-z\d]{22}/;
const HASH_LENGTH = 60;
const HIGHEST_COST = 14;

/** How a package refuses its arguments. Each function returns the message, or nothing. */
export interface Refusals {
  rounds(rounds: unknown): string;
  hash(password: unknown, salt: unknown): string | undefined;
  compare(password: unknown, hash: unknown): string | undefined;
  salt: string;
}

function refuse(message: string | undefined): void {
  if (message !== undefined) throw new Error(message);
}

export function bcryptWith(refusals: Refusals): object {
  function genSaltSync(rounds?: unknown): string {
    const given = rounds || 10;
    if (typeof given !== 'number') throw new Error(refusals.rounds(given));
    const random = Uint8Array.fromHex(call('randomBytes', 16)).toBase64({ omitPadding: true });
    const cost = String(Math.min(31, Math.max(4, Math.trunc(given)))).padStart(2, '0');
    return `$2b$${cost}$${random.replace(/./g, (digit) => DIGITS[STANDARD.indexOf(digit)]!)}`;
  }
  function hashed(password: unknown, salt: string): string {
    const [start, cost] = SALT.exec(salt) ?? [];
    if (!start) throw new Error(refusals.salt);
    if (Number(cost) > HIGHEST_COST) gap(`bcrypt with a cost above ${HIGHEST_COST}`);
    return native.bcrypt(String(password), start);
  }
  function hashSync(password: unknown, salt: unknown): string {
    refuse(refusals.hash(password, salt));
    return hashed(password, typeof salt === 'string' ? salt : genSaltSync(salt));
  }
  function compareSync(password: unknown, hash: string): boolean {
    refuse(refusals.compare(password, hash));
    return hash.length === HASH_LENGTH && SALT.test(hash) && hashed(password, hash) === hash;
  }
  const eitherWay =
    (operation: Operation) =>
    (...args: never[]): unknown =>
      (typeof args.at(-1) === 'function' ? withCallback : withPromise)(operation)(...args);
  return {
    ...{ genSaltSync, hashSync, compareSync },
    genSalt: eitherWay(genSaltSync),
    hash: eitherWay(hashSync as Operation),
    compare: eitherWay(compareSync as Operation),
    getRounds: (hash: string): number => Number(hash.split('$')[2]),
  };
}

const isData = (value: unknown): boolean => typeof value === 'string' || Buffer.isBuffer(value);

export default bcryptWith({
  rounds: () => 'rounds must be a number',
  hash(password, salt) {
    if (password == null || salt == null) return 'data and salt arguments required';
    if (isData(password) && /^(string|number)$/.test(typeof salt)) return undefined;
    return 'data must be a string or Buffer and salt must either be a salt string or a number of rounds';
  },
  compare(password, hash) {
    if (password == null || hash == null) return 'data and hash arguments required';
    return isData(password) && typeof hash === 'string' ? undefined : 'data and hash must be strings';
  },
  salt: 'Invalid salt. Salt must be in the form of: $Vers$log2(NumRounds)$saltvalue',
});
