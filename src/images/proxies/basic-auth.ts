/** HTTP basic authentication. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { AppRequest } from '../../engine/runtime/sockets.ts';
import { decodeBase64Text } from '../../lib/base64.ts';
import { headerOf } from '../../lib/header-of.ts';
import { CRYPT_KINDS, type HashKind, isRightPassword, uncheckedNote } from '../../lib/passwords/check-password.ts';
import { isImitated } from '../../lib/passwords/imitated-hashes.ts';

/** The hashes that each proxy knows. Source: their manuals on basic authentication. */
const KINDS = {
  nginx: ['plain', 'apr1', 'sha1', 'saltedSha1', ...CRYPT_KINDS],
  haproxy: ['plain', ...CRYPT_KINDS],
  traefik: ['apr1', 'md5', 'sha1', 'bcrypt'],
} satisfies Record<string, HashKind[]>;

export interface Login {
  readonly user: string;
  readonly password: string;
}

export function loginOf({ headers }: AppRequest): Login | null {
  const [, encoded = ''] = /^basic +(\S+)/i.exec(headerOf(headers, 'Authorization') ?? '') ?? [];
  const [, user, password = ''] = /^([^:]*):(.*)$/s.exec(decodeBase64Text(encoded)) ?? [];
  return user === undefined ? null : { user, password };
}

/** Checks a request against `user:hash` entries. The hash of a plain password is `{PLAIN}` and the password. */
export function isLoggedIn(
  context: ProgramContext,
  proxy: keyof typeof KINDS,
  request: AppRequest,
  entries: readonly string[],
): boolean {
  const login = loginOf(request);
  const entry = login && entries.find((one) => one.startsWith(`${login.user}:`))?.trimEnd();
  if (!entry) return false;
  const { user, password } = login;
  const rest = entry.slice(user.length + 1);
  const isLenient = context.earlier.includes('uncheckedHashesAndNames');
  if (isLenient && !isImitated(rest) && /^(\$\w+\$[^$]|\{S?SHA\}|[\w./]{13}$)/.test(rest)) {
    context.log('stderr', `swarmscope: the password hash of "${user}" is not modelled, so any password is accepted`);
    return true;
  }
  // Only nginx allows a comment after the hash.
  const hash = proxy === 'nginx' ? rest.split(':')[0]! : rest;
  const kinds = KINDS[isLenient ? 'nginx' : proxy];
  const note = uncheckedNote(user, hash, kinds);
  if (note !== null) context.log('stderr', note);
  return isRightPassword(hash, password, kinds);
}
