/** The prediction of a step, and the feedback on the learner's answer. */
import { t } from '@lingui/core/macro';
import { CircleCheck, CircleX } from 'lucide-react';
import { type JSX, useId } from 'react';
import { type Prediction, rightAnswers } from '../../../content/lessons/lesson.ts';
import { readInline } from '../../../content/lessons/markdown/read-inline.ts';
import { answerWith } from './lesson-record.ts';
import { awaitsAnswer, stepOf, useLesson, visitOf } from './lesson-store.ts';
import { InlineText, LessonText } from './lesson-text.tsx';

/** Once it is answered, only the chosen answer remains, and the correct one joins it when the step is done. */
export function Question({ predict }: { predict: Prediction }): JSX.Element {
  const { answer, isDone } = useLesson(visitOf);
  const isOpen = useLesson(awaitsAnswer);
  const hasGoals = useLesson((state) => stepOf(state)?.goals !== undefined);
  const question = useId();
  const isJudged = isDone && !isOpen;
  return (
    <fieldset
      aria-labelledby={question}
      className="min-w-0 space-y-1.5 rounded-card border border-line bg-stage px-3 pt-2 pb-2.5"
    >
      <p id={question} className="text-lens font-semibold">
        <span className="block text-small text-accent">{hasGoals ? t`Predict` : t`Question`}</span>{' '}
        <InlineText text={predict.question} />
      </p>
      {[...predict.answers.entries()].map(([index, text]) => {
        const [isChosen, isRight] = [index === answer, rightAnswers(predict).includes(index)];
        if (!isOpen && !isChosen && !(isJudged && isRight)) return null;
        const Icon = isRight ? CircleCheck : CircleX;
        const settled = isJudged && !isRight ? 'border-danger bg-danger-soft' : 'border-accent bg-accent-soft';
        return (
          <button
            key={index}
            type="button"
            aria-pressed={isChosen}
            aria-disabled={!isOpen}
            onClick={() => isOpen && answerWith(index)}
            className={`flex w-full items-center gap-2 rounded-control border px-2.5 py-[5px] text-left text-body phone:min-h-11 ${isOpen ? 'border-line2 hover:border-accent hover:bg-accent-soft' : `cursor-default ${settled}`}`}
          >
            <span className="min-w-0 flex-1">
              <Answer text={text} />
            </span>
            {isJudged && (
              <Icon
                size={16}
                role="img"
                aria-label={isRight ? t`Correct answer` : t`Wrong answer`}
                className={`flex-none ${isRight ? 'text-accent' : 'text-danger'}`}
              />
            )}
          </button>
        );
      })}
    </fieldset>
  );
}

/** A button cannot contain other controls, so names, terms and links are plain text in an answer. */
function Answer({ text }: { text: string }): JSX.Element {
  const inert = readInline(text).map((inline) =>
    inline.kind === 'code' ? inline : ({ kind: 'text', text: inline.text } as const),
  );
  return <LessonText text={inert} />;
}

export function AnswerFeedback({ predict, answer }: { predict: Prediction; answer: number | null }): JSX.Element {
  const explanation = (answer === null ? undefined : predict.feedback?.[answer]) ?? predict.because;
  return (
    <>
      {answer !== null && <b>{rightAnswers(predict).includes(answer) ? t`Correct.` : t`Not quite.`} </b>}
      <InlineText text={explanation} />
    </>
  );
}
