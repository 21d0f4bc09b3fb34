/**
 * Apache's `htpasswd` and its files.
 * Simplified: the hashes only look like bcrypt and MD5. A real bcrypt hash cannot be checked, so it accepts any password.
 */
import { encodeBase64 } from './base64.ts';

const BCRYPT = /^\$2[aby]\$/;
const OWN_SALT = 'simulatedsimulatedsalt';

/** Not a cryptographic hash: FNV-1a, continued for as many characters as are wanted. */
function scramble(password: string, length: number): string {
  let state = 0x811c9dc5;
  const bytes = Array.from({ length }, (_, round) => {
    for (const character of `${round}${password}`) state = Math.imul(state ^ character.codePointAt(0)!, 0x01000193);
    return state >>> 24;
  });
  return encodeBase64(bytes).replaceAll('+', '.').slice(0, length);
}

export function htpasswdLine(user: string, password: string, isBcrypt: boolean): string {
  return `${user}:${isBcrypt ? `$2y$05$${OWN_SALT}${scramble(password, 31)}` : `$apr1$simulate$${scramble(password, 22)}`}`;
}

/** Checks a login as the registry does, which accepts only bcrypt. */
export function acceptsLogin(file: string, user: string, password: string): boolean {
  const line = file.split(/\r?\n/).findLast((one) => one.startsWith(`${user}:`)) ?? '';
  const hash = line.slice(user.length + 1);
  return BCRYPT.test(hash) && (!hash.includes(OWN_SALT) || line === htpasswdLine(user, password, true));
}

interface PasswordFiles {
  read(path: string): string | null;
  /** Returns false if the file cannot be written. */
  write(path: string, text: string): boolean;
}

const USAGE = `Usage:
\thtpasswd -b[cmB] [-C cost] passwordfile username password
\thtpasswd -nb[mB] [-C cost] username password
\thtpasswd -i[cnmB] [-C cost] [passwordfile] username
htpasswd: asking for a password is not modelled here; use -b or -i
`;

export function htpasswd(
  args: readonly string[],
  stdin: string,
  files: PasswordFiles,
): { code: number; out: string; err: string } {
  const flags = args.filter((word) => word.startsWith('-')).join('');
  const operands = args.filter((word, index) => !word.startsWith('-') && !/^-\w*C$/.test(args[index - 1] ?? ''));
  const path = flags.includes('n') ? null : (operands.shift() ?? '');
  const [user, password = flags.includes('i') ? stdin.split('\n')[0] : undefined] = operands;
  if (user === undefined || password === undefined || !/[bi]/.test(flags)) return { code: 2, out: '', err: USAGE };
  const line = htpasswdLine(user, password, flags.includes('B'));
  if (path === null) return { code: 0, out: `${line}\n\n`, err: '' };
  const before = flags.includes('c') ? '' : files.read(path);
  if (before === null)
    return { code: 1, out: '', err: `htpasswd: cannot modify file ${path}; use '-c' to create it\n` };
  const lines = before.split('\n').filter((one) => one !== '');
  const others = lines.filter((one) => !one.startsWith(`${user}:`));
  if (!files.write(path, `${[...others, line].join('\n')}\n`))
    return { code: 1, out: '', err: `htpasswd: cannot create file ${path}\n` };
  return {
    code: 0,
    out: '',
    err: `${others.length < lines.length ? 'Updating' : 'Adding'} password for user ${user}\n`,
  };
}
