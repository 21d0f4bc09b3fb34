/** Says when withheld text keeps the lesson from leaving: it fails without that, or the teacher's words repeat it. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { Lecture, LectureDifference } from '../../../protocol/kept-lecture.ts';
import type { SharedItem } from '../../../protocol/own-text.ts';
import { labelOf } from '../../components/text-label.ts';
import type { WordChoices } from './masked-draft.ts';
import { differenceText, type Verdict } from './verdict.ts';

/** Returns null if the replay's difference has another cause. `isWhole` says that no chapter is unticked. */
export function missingTextVerdict(
  lecture: Lecture | null,
  difference: LectureDifference | null | undefined,
  isWhole: boolean,
): Verdict | null {
  if (!difference || !lecture?.lacksText) return null;
  const hasPlaceholder = difference.is === 'fails' && /placeholder\d/.test(difference.move);
  if (!isWhole && !hasPlaceholder) return null;
  const reason = differenceText(difference);
  const text = t`${reason} If that is for lack of your text, press Choose again and tick it.`;
  return { is: difference.is === 'fails' ? 'broken' : 'differs', text };
}

/** The teacher's words leave neither changed nor with a private value until the teacher has chosen. */
export function undecidedWordsVerdict(repeated: readonly SharedItem[], choices: WordChoices): Verdict | null {
  const undecided = repeated.filter(({ id }) => choices[id] === undefined);
  if (undecided.length === 0) return null;
  const names = shortList([...new Set(undecided.map((item) => labelOf(item)))]);
  return { is: 'broken', text: t`Your words repeat private values. Choose whether these stay there: ${names}` };
}
