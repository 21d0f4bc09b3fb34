/** Apache's `htpasswd` and its files. */
import { isRightPassword } from './passwords/check-password.ts';
import { imitatedHash, isImitated } from './passwords/imitated-hashes.ts';

export const htpasswdLine = (user: string, password: string, isBcrypt: boolean): string =>
  `${user}:${imitatedHash(password, isBcrypt)}`;

/** Returns each user's hash as the registry reads it: the last line counts. */
export function hashesIn(file: string): Map<string, string> {
  return new Map([...file.matchAll(/^[ \t]*([^#:\n][^:\n]*):(.*)$/gm)].map(([, user, hash]) => [user!, hash!.trim()]));
}

/** Checks a login as the registry does, which accepts only bcrypt. With `trustsRealHashes`, those take any password. */
export function acceptsLogin(file: string, user: string, password: string, trustsRealHashes: boolean): boolean {
  const hash = hashesIn(file).get(user) ?? '';
  return trustsRealHashes && !isImitated(hash) ? /^\$2[aby]\$/.test(hash) : isRightPassword(hash, password, ['bcrypt']);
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
