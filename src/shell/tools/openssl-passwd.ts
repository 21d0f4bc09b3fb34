/** `openssl passwd -1` and `-apr1`. */

import { CRYPT_DIGITS } from '../../lib/passwords/crypt-parts.ts';
import { md5Crypt } from '../../lib/passwords/md5-crypt.ts';
import { splitLines } from '../../lib/text-tools/tool.ts';
import { readAll } from '../os/line-reader.ts';
import type { Process } from '../process.ts';
import { note } from './tool-input.ts';

const SALT_LENGTH = 8;

export async function passwd(process: Process, args: string[], random: (count: number) => number[]): Promise<number> {
  const at = args.indexOf('-salt');
  const salt = at < 0 ? undefined : args.splice(at, 2)[1]?.slice(0, SALT_LENGTH);
  const passwords = args.includes('-stdin')
    ? splitLines(await readAll(process.stdin, process.signal))
    : args.filter((word) => !word.startsWith('-'));
  if (passwords.length === 0)
    return note(process, 'openssl passwd does not prompt. Give the password as an argument.', 1);
  const newSalt = (): string => random(SALT_LENGTH).reduce((text, byte) => text + CRYPT_DIGITS[byte % 64], '');
  for (const password of passwords)
    process.stdout.write(`${md5Crypt(args.includes('-apr1') ? '$apr1$' : '$1$', salt ?? newSalt(), password)}\n`);
  return 0;
}
