/**
 * Checks a password against an entry of a password file, as a server does that knows certain kinds of hash.
 * Simplified: yescrypt and other rare kinds are not checked, nor hashes that would stall the page for seconds.
 */
import { imitatedHash, isImitated } from './imitated-hashes.ts';
import { realHashes } from './real-hashes.on-demand.ts';

/** The well-formed hashes of each kind. */
const FORMS = {
  plain: /^\{PLAIN\}/,
  bcrypt: /^\$2[aby]\$(0[4-9]|[12]\d|3[01])\$[./A-Za-z\d]{53}$/,
  apr1: /^\$apr1\$[^$]{0,8}\$[./\w]{22}$/,
  md5: /^\$1\$[^$]{0,8}\$[./\w]{22}$/,
  sha1: /^\{SHA\}[+/A-Za-z\d]{27}=$/,
  saltedSha1: /^\{SSHA\}([+/A-Za-z\d]{4}){6,}[+/A-Za-z\d]{2}[+/=A-Za-z\d]{2}$/,
  shaCrypt: /^\$[56]\$(rounds=\d+\$)?[^$]{0,16}\$[./\w]+$/,
  des: /^[./A-Za-z\d]{13}$/,
  rare: /^\$(g?y|7|2x|sha1|md5|3)[$,]/,
};

export type HashKind = keyof typeof FORMS;

/** The kinds of crypt(3) in libxcrypt. */
export const CRYPT_KINDS: readonly HashKind[] = ['bcrypt', 'md5', 'shaCrypt', 'des', 'rare'];

const MAX_BCRYPT_COST = 14;
const MAX_SHA_ROUNDS = 100_000;
/** crypt(3) refuses a longer one. */
const MAX_PASSWORD = 512;

const kindOf = (hash: string, kinds: readonly HashKind[]): HashKind | undefined =>
  kinds.find((kind) => FORMS[kind].test(hash));

/** Returns the log line for a hash that the real server could check and we cannot, or else null. */
export function uncheckedNote(user: string, hash: string, kinds: readonly HashKind[]): string | null {
  const kind = kindOf(hash, kinds);
  const isUnchecked =
    kind === 'rare' ||
    (kind === 'bcrypt' && Number(hash.slice(4, 6)) > MAX_BCRYPT_COST) ||
    (kind === 'shaCrypt' && Number(/rounds=(\d+)/.exec(hash)?.[1]) > MAX_SHA_ROUNDS);
  return isUnchecked
    ? `swarmscope: the password hash of "${user}" is not modelled, so no password is accepted. bcrypt is, up to cost ${MAX_BCRYPT_COST}.`
    : null;
}

/** These hashes are slow on purpose, and clients send the same login with every request. */
const verdicts = new Map<string, boolean>();
const MAX_VERDICTS = 1000;

export function isRightPassword(hash: string, password: string, kinds: readonly HashKind[]): boolean {
  const kind = kindOf(hash, kinds);
  if (kind === 'plain') return hash === `{PLAIN}${password}`;
  if (kind === undefined || kind === 'rare' || uncheckedNote('', hash, kinds) !== null) return false;
  if (isImitated(hash)) return hash === imitatedHash(password, kind === 'bcrypt');
  if (password.length > MAX_PASSWORD) return false;
  const key = `${hash}\n${password}`;
  const verdict = verdicts.get(key) ?? realHashes().MATCHERS[kind](hash, password);
  if (verdicts.size >= MAX_VERDICTS) verdicts.clear();
  verdicts.set(key, verdict);
  return verdict;
}
