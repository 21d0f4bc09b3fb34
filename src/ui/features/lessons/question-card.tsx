/** A multiple-choice question and the feedback on an answer. Lesson steps and the review dialog share them. */

import { t } from '@lingui/core/macro';
import { CircleCheck, CircleX, Square, SquareCheck } from 'lucide-react';
import { type JSX, useId, useState } from 'react';
import { correctAnswers, type Prediction } from '../../../course/format/lesson.ts';
import { readInline } from '../../../course/format/markdown/read-inline.ts';
import { isRight } from '../../../course/grading/score.ts';
import { Button } from '../../components/button.tsx';
import { choice } from '../../components/control-classes.ts';
import { singlePress } from '../../components/single-press.ts';
import { well } from '../../components/surfaces.ts';
import { InlineText, LessonText } from '../../player/text/lesson-text.tsx';

export interface QuestionCardProps {
  label: string;
  predict: Prediction;
  /** The indexes of the answers, in the order in which they are shown. */
  order: readonly number[];
  answer: readonly number[] | undefined;
  /** An answered question shows only the chosen answers. The right ones join them when it is judged. */
  phase: 'open' | 'answered' | 'judged';
  onAnswer: (answer: readonly number[]) => void;
}

export function QuestionCard({ label, predict, order, answer, phase, onAnswer }: QuestionCardProps): JSX.Element {
  const question = useId();
  const [selected, setSelected] = useState<readonly number[]>([]);
  const correctIndexes = correctAnswers(predict);
  const isOpen = phase === 'open';
  const isJudged = phase === 'judged';
  const isMultiSelect = correctIndexes.length > 1;
  const choose = (index: number): void => {
    if (!isMultiSelect) onAnswer([index]);
    else setSelected(selected.includes(index) ? selected.filter((other) => other !== index) : [...selected, index]);
  };
  return (
    <fieldset
      {...singlePress}
      data-asking={isOpen || undefined}
      aria-labelledby={question}
      className={`${well} min-w-0 space-y-1.5 px-3 pt-2 pb-3`}
    >
      <p id={question} className="text-prominent font-semibold">
        <span className="block text-small font-medium text-t3">
          {isMultiSelect ? `${label} · ${t`Choose all that apply`}` : label}
        </span>{' '}
        <InlineText text={predict.question} />
      </p>
      {order.map((index) => {
        const isChosen = (answer ?? selected).includes(index);
        const isCorrect = correctIndexes.includes(index);
        if (!isOpen && !isChosen && !(isJudged && isCorrect)) return null;
        const CheckboxIcon = isChosen ? SquareCheck : Square;
        const VerdictIcon = isCorrect ? CircleCheck : CircleX;
        const background = isJudged && !isCorrect ? 'bg-danger-soft' : 'bg-accent-soft';
        const classes = isOpen && !isChosen ? choice : `w-full rounded-control text-left phone:min-h-11 ${background}`;
        return (
          <button
            key={index}
            type="button"
            data-answer={index}
            aria-pressed={isChosen}
            aria-disabled={!isOpen}
            onClick={() => isOpen && choose(index)}
            className={`flex items-center gap-2 px-2.5 py-1.5 text-body ${classes} ${isOpen ? '' : 'cursor-default'}`}
          >
            {isMultiSelect && <CheckboxIcon size={16} aria-hidden="true" className="flex-none text-t2" />}
            <span className="min-w-0 flex-1">
              <Answer text={predict.answers[index]!} />
            </span>
            {isJudged && (
              <VerdictIcon
                size={16}
                role="img"
                aria-label={isCorrect ? t`Correct answer` : t`Wrong answer`}
                className={`flex-none ${isCorrect ? 'text-accent' : 'text-danger'}`}
              />
            )}
          </button>
        );
      })}
      {isMultiSelect && isOpen && (
        <Button variant="primary" disabled={selected.length === 0} onClick={() => onAnswer(selected)}>
          {t`Submit answer`}
        </Button>
      )}
    </fieldset>
  );
}

/** A button cannot contain other controls, so names, terms and links are plain text in an answer. */
function Answer({ text }: { text: string }): JSX.Element {
  const plainInlines = readInline(text).map((inline) =>
    inline.kind === 'code' ? inline : ({ kind: 'text', text: inline.text } as const),
  );
  return <LessonText text={plainInlines} />;
}

/**
 * Shows the chosen answer's own feedback, or else the general explanation (`because`). A wrong answer to a question
 * with several right ones gets feedback on each choice that was missed or wrong.
 */
export function AnswerFeedback({ predict, answer }: Pick<QuestionCardProps, 'predict' | 'answer'>): JSX.Element {
  const { answers, feedback, because } = predict;
  const correctIndexes = correctAnswers(predict);
  if (!answer) return <InlineText text={because} />;
  const verdict = <b>{isRight(predict, answer) ? t`Correct.` : t`Not quite.`} </b>;
  if (correctIndexes.length === 1 || !feedback || isRight(predict, answer))
    return (
      <>
        {verdict}
        <InlineText text={(correctIndexes.length === 1 ? feedback?.[answer[0]!] : undefined) ?? because} />
      </>
    );
  const mistakes = [...answers.keys()].filter((index) => answer.includes(index) !== correctIndexes.includes(index));
  return (
    <>
      {verdict}
      {mistakes.map((index) => (
        <span key={index} className="mt-1 block">
          <span className="block text-small font-semibold">
            {correctIndexes.includes(index) ? t`Also correct:` : t`Not correct:`} <Answer text={answers[index]!} />
          </span>
          <InlineText text={feedback[index]!} />
        </span>
      ))}
    </>
  );
}
