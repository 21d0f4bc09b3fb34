/**
 * HTTP basic authentication.
 * Simplified: only plain passwords and the hashes of the simulated `htpasswd` can be checked. Any other hash accepts
 * every password, and the proxy's log says so.
 */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { AppRequest } from '../../engine/runtime/sockets.ts';
import { decodeBase64Text } from '../../lib/base64.ts';
import { headerOf } from '../../lib/header-of.ts';
import { htpasswdLine } from '../../lib/htpasswd.ts';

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
export function isLoggedIn(context: ProgramContext, request: AppRequest, entries: readonly string[]): boolean {
  const login = loginOf(request);
  const entry = login && entries.find((one) => one.startsWith(`${login.user}:`))?.trimEnd();
  if (!entry) return false;
  const { user, password } = login;
  const hash = entry.slice(user.length + 1);
  if (hash.startsWith('{PLAIN}')) return hash === `{PLAIN}${password}`;
  const simulated = [true, false].map((isBcrypt) => htpasswdLine(user, password, isBcrypt));
  const beforeDigest = user.length + ':$apr1$simulate'.length;
  if (simulated.some((line) => line.startsWith(entry.slice(0, beforeDigest)))) return simulated.includes(entry);
  // A password that is not hashed, or whose dollar signs were taken for variables, never matches.
  if (!/^(\$\w+\$[^$]|\{S?SHA\}|[\w./]{13}$)/.test(hash)) return false;
  context.log('stderr', `swarmscope: the password hash of "${user}" is not modelled, so any password is accepted`);
  return true;
}
