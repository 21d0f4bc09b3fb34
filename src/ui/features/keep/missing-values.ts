/** A lesson that fails because of a placeholder must not be handed out. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { Lecture, LectureDifference } from '../../../protocol/kept-lecture.ts';
import { labelOf } from '../../components/value-label.ts';
import type { Verdict } from './verdict.ts';

/** Returns a verdict that names the values, or null if the replay's difference has another cause. */
export function missingValuesVerdict(
  lecture: Lecture | null,
  difference: LectureDifference | null | undefined,
): Verdict | null {
  if (!difference) return null;
  const failed: readonly string[] = (difference.is === 'fails' && difference.move.match(/placeholder\d+/g)) || [];
  const missing = (lecture?.contents ?? []).filter(
    ({ is, isNeeded, placeholder = '' }) => is === 'replaced' && (isNeeded || failed.includes(placeholder)),
  );
  if (missing.length === 0) return null;
  const names = shortList([...new Set(missing.map(labelOf))]);
  return {
    is: 'broken',
    text: t`The lesson fails with placeholders. Include these values, or untick their chapters: ${names}`,
  };
}
