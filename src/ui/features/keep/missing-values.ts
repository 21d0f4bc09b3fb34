/** A lesson that fails because of a placeholder must not be handed out. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { SharedItem } from '../../../protocol/import.ts';
import type { Lecture, LectureDifference } from '../../../protocol/kept-lecture.ts';
import { labelOf } from '../../components/value-label.ts';
import type { Verdict } from './verdict.ts';

/** Lists the lecture's values. Those of a command that fails in the lesson are needed too. */
export function valuesOf(lecture: Lecture | null, difference: LectureDifference | null | undefined): SharedItem[] {
  const failed: readonly string[] = (difference?.is === 'fails' && difference.move.match(/placeholder\d+/g)) || [];
  return (lecture?.contents ?? []).map((item) =>
    failed.includes(item.placeholder ?? '') ? { ...item, isNeeded: true } : item,
  );
}

/** Returns a verdict that names the values, or null if the replay's difference has another cause. */
export function missingValuesVerdict(
  lecture: Lecture | null,
  difference: LectureDifference | null | undefined,
): Verdict | null {
  if (!difference) return null;
  const missing = valuesOf(lecture, difference).filter(({ is, isNeeded }) => is === 'replaced' && isNeeded);
  if (missing.length === 0) return null;
  const names = shortList([...new Set(missing.map(labelOf))]);
  return {
    is: 'broken',
    text: t`The lesson fails with placeholders. Include these values, or untick their chapters: ${names}`,
  };
}
