/** A question and its answers on the projector. Answers have letters for a show of hands, and sizes are in em. */
import { t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import type { JSX } from 'react';
import { correctAnswers, type Prediction } from '../../../course/format/lesson.ts';
import { card } from '../../components/surfaces.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';

export const letterOf = (index: number): string => String.fromCharCode(65 + index);

const BADGE = 'grid size-[1.4em] flex-none place-items-center rounded-full leading-none font-bold';

/** `className` arranges the answers. */
export function OpenQuestion({ predict, className }: { predict: Prediction; className: string }): JSX.Element {
  return (
    <>
      <p className="font-bold">
        <span>
          <InlineText text={predict.question} />
        </span>
        {correctAnswers(predict).length > 1 && <span className="font-normal"> ({t`Choose all that apply`})</span>}
      </p>
      <ol aria-label={t`Answers`} className={`grid gap-[0.4em] text-[0.9em] ${className}`}>
        {[...predict.answers.entries()].map(([index, answer]) => (
          <li key={index} className={`${card} flex items-center gap-[0.4em] p-[0.3em]`}>
            <span className={`${BADGE} bg-inverse text-on-inverse`}>{letterOf(index)}</span>{' '}
            <span className="min-w-0">
              <InlineText text={answer} />
            </span>
          </li>
        ))}
      </ol>
    </>
  );
}

export function AnsweredQuestion({ predict }: { predict: Prediction }): JSX.Element {
  return (
    <>
      <p className="font-bold">
        <InlineText text={predict.question} />
      </p>
      <RightAnswer predict={predict} />
    </>
  );
}

export function RightAnswer({ predict }: { predict: Prediction }): JSX.Element {
  return (
    <>
      {correctAnswers(predict).map((index) => (
        <p key={index} className="flex items-center gap-[0.4em] font-bold text-accent">
          <span className="sr-only">{t`Right answer:`} </span>
          <span className={`${BADGE} bg-accent text-[0.9em] text-on-inverse`}>{letterOf(index)}</span>{' '}
          <span className="min-w-0">
            <InlineText text={predict.answers[index]!} />
          </span>
          <Check aria-hidden="true" strokeWidth={3} className="size-[1em] flex-none" />
        </p>
      ))}
      <p className="text-[0.9em]">
        <InlineText text={predict.because} />
      </p>
    </>
  );
}
