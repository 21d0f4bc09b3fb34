/** Replaces a name that the typed request could not look up. */
import type { FindingOf } from '../../../protocol/finding.ts';
import type { Correction } from '../../../protocol/line-repair.ts';
import { replacing } from '../line-edits.ts';

export function corrections(
  { figures: { address, call, end } }: FindingOf<'request-failed'>,
  line: string,
): Correction[] {
  return !call && end.is === 'name-unknown'
    ? replacing(line, address.replace(/:\d+$/, ''), end.similar || undefined)
    : [];
}
