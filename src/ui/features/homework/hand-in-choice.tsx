/** Lets a student choose which of their own text their result holds, and says what that earns. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { TEXT_CHOICE_WIDTH, TextChoice, type TextChoiceProps } from '../../actions/own-text/text-choice.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { homeworkProgress } from '../../player/homework/homework-items.ts';
import type { Homework } from '../../player/homework/homework-store.ts';
import { pointsText } from '../../player/homework/homework-texts.ts';
import { reviewedItems, textsInResult } from './result-values.ts';

interface Props extends Pick<TextChoiceProps, 'items' | 'onChosen'> {
  homework: Homework;
  onClose(): void;
}

export function HandInChoice({ homework, onClose, ...choice }: Props): JSX.Element {
  const outcome = async (ticks: string[]): Promise<string> => {
    const [{ grade }, whole] = [await reviewedItems(homework, ticks), homeworkProgress(homework).grade];
    const [points, allPoints] = [pointsText(grade), pointsText(whole)];
    return grade.points < whole.points
      ? t`The ticked text earns ${points}. With all your text, you have ${allPoints}.`
      : t`The ticked text earns ${points}.`;
  };
  return (
    <Dialog title={t`Your text in the result`} onClose={onClose} width={TEXT_CHOICE_WIDTH}>
      <TextChoice
        {...choice}
        exit="hand-in"
        intro={t`A result always holds your answers, and each cluster's names, images, ports and faults. You also wrote this:`}
        warning={t`Your teacher can read what the result holds.`}
        buttons={[t`Hand in without my text`, t`Hand in with the ticked text`]}
        preview={(ticks) => textsInResult(homework, ticks)}
        outcome={outcome}
      />
    </Dialog>
  );
}
