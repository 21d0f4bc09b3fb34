/** Checks that an image has the user and groups that a process is to run as. */
import { isNumericId } from '../../lib/accounts.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Image } from './container.ts';
import type { ImageLibrary } from './image-library.ts';

const LARGEST_ID = 2 ** 31 - 1;

/** Returns an error if the image lacks `USER[:GROUP]` or one of the additional groups, or null. */
export function validateUser(
  library: ImageLibrary,
  image: Image,
  earlier: EarlierRules,
  text: string,
  groups: readonly string[] = [],
): string | null {
  if (text.split(':').some((id) => isNumericId(id) && Number(id) > LARGEST_ID))
    return `uids and gids must be in range 0-${LARGEST_ID}`;
  const isUnknown = (name: string): boolean =>
    name !== '' && !isNumericId(name) && library.lacksAccount(image, name, earlier);
  const [user = '', group = ''] = text.split(':');
  if (isUnknown(user)) return `unable to find user ${user}: no matching entries in passwd file`;
  if (isUnknown(group)) return `unable to find group ${group}: no matching entries in group file`;
  const further = groups.find(isUnknown);
  return further === undefined ? null : `unable to find group ${further}: no matching entries in group file`;
}
