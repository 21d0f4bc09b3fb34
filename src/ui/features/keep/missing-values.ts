/** Finds the placeholders that the teacher must know of: those that fail the lesson, or stand in its words or goals. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { SharedItem } from '../../../protocol/import.ts';
import type { Lecture, LectureDifference } from '../../../protocol/kept-lecture.ts';
import { labelOf } from '../../components/value-label.ts';
import type { Replayed } from './keep-state.ts';
import type { WordChoices } from './masked-draft.ts';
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

/** The teacher's words leave neither changed nor with a private value until the teacher has chosen. */
export function undecidedWordsVerdict(repeated: readonly SharedItem[], choices: WordChoices): Verdict | null {
  const undecided = repeated.filter(({ id }) => choices[id] === undefined);
  if (undecided.length === 0) return null;
  const names = shortList([...new Set(undecided.map(labelOf))]);
  return { is: 'broken', text: t`Your words repeat private values. Choose whether these stay there: ${names}` };
}

/** Lists the values that the goals of exercises ask for. A goal must agree with its solution, so they are included in both or neither. */
export function valuesInGoals(lecture: Lecture | null, replayed: Replayed | null): SharedItem[] {
  const said = [...(replayed?.chapters.values() ?? [])].flatMap(
    ({ tried }) => tried?.goals.map(({ say }) => say) ?? [],
  );
  const placeholders: readonly string[] = said.join('\n').match(/placeholder\d+/g) ?? [];
  return (lecture?.contents ?? []).filter(({ is, text, placeholder = '' }) =>
    is === 'kept' ? said.some((say) => say.includes(text)) : placeholders.includes(placeholder),
  );
}
