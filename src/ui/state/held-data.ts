/** Formats the amount of data in a database or a queue, such as "3 rows". */
import { plural, t } from '@lingui/core/macro';
import type { HeldData } from '../../protocol/snapshot.ts';

export function heldDataText({ unit, count }: HeldData): string {
  if (unit === 'queued') return t`${count} queued`;
  if (unit === 'row') return plural(count, { one: '# row', other: '# rows' });
  if (unit === 'key') return plural(count, { one: '# key', other: '# keys' });
  return plural(count, { one: '# item', other: '# items' });
}
