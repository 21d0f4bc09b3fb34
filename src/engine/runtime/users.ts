/**
 * Resolves a process's `USER[:GROUP]`, each a name or a number. `moby/sys: user/user.go GetExecUser`
 *
 * Simplified: distribution images and images with a simulated program have the usual accounts, plus one named after the
 * image. All other images accept any name.
 */
import type { Image } from './container.ts';
import { isPlainServer, metadataOf, repositoryOf } from './image-metadata.ts';

const NUMBERS: ReadonlyMap<string, string> = new Map([
  ['root', '0'],
  ['daemon', '2'],
  ['nobody', '65534'],
]);

/** Accounts that only one image has, so their numbers have no name elsewhere. */
const IMAGE_NUMBERS: ReadonlyMap<string, string> = new Map([
  ['haproxy', '99'],
  ['memcache', '11211'],
]);

/** Users and groups of Debian and Alpine, and those that official images add. */
const USUAL = new Set(
  [
    'root daemon bin sys sync games man lp mail news uucp proxy www-data backup nobody guest ftp sshd mysql app',
    'adm tty disk dialout cdrom sudo wheel audio video staff users nogroup shadow operator',
  ].flatMap((names) => names.split(' ')),
);

const LARGEST_ID = 2 ** 31 - 1;

const isNumber = (text: string): boolean => /^\d+$/.test(text);

/** A user or group. It has no name if the image has none for its number. */
export interface Account {
  readonly number: string;
  readonly name: string;
}

/** Resolves a user or group by name or number. Empty means root. */
export function accountOf(text: string): Account {
  const who = text || 'root';
  if (!isNumber(who)) return { number: NUMBERS.get(who) ?? IMAGE_NUMBERS.get(who) ?? '1000', name: who };
  return { number: who, name: [...NUMBERS].find(([, number]) => number === who)?.[0] ?? '' };
}

/** Returns the user and primary group. A user given only by number is in the root group. */
export function identityOf(text: string): { user: Account; group: Account } {
  const [user = '', group = isNumber(user) ? '0' : user] = text.split(':');
  return { user: accountOf(user), group: accountOf(group) };
}

/** Returns the home directory of `USER[:GROUP]`, or `/` for a user without an account. */
export function homeOf(text: string): string {
  const { name } = identityOf(text).user;
  if (name === 'root') return '/root';
  return name === '' || name === 'nobody' ? '/' : `/home/${name}`;
}

/** Returns an error if the image lacks `USER[:GROUP]` or one of the additional groups, or null. */
export function validateUser(image: Image, text: string, groups: readonly string[] = []): string | null {
  if (text.split(':').some((id) => isNumber(id) && Number(id) > LARGEST_ID))
    return `uids and gids must be in range 0-${LARGEST_ID}`;
  const repository = repositoryOf(image);
  if (image.history || !metadataOf(repository) || isPlainServer(repository)) return null;
  const isUnknown = (name: string): boolean =>
    name !== '' && !isNumber(name) && !USUAL.has(name) && name !== repository && name !== image.user;
  const [user = '', group = ''] = text.split(':');
  if (isUnknown(user)) return `unable to find user ${user}: no matching entries in passwd file`;
  if (isUnknown(group)) return `unable to find group ${group}: no matching entries in group file`;
  const further = groups.find(isUnknown);
  return further === undefined ? null : `Unable to find group ${further}: no matching entries in group file`;
}
