/** Connects the current step's question to the lesson store. The answer is marked once the result has been seen. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Prediction } from '../../../course/format/lesson.ts';
import { askedQuestion, submitAnswer } from '../../player/play/lesson-record.ts';
import { shownAnswerOrder } from '../../player/store/lesson-lookup.ts';
import { awaitsAnswer, isAnswerRevealed, stepOf, useLesson, workOf } from '../../player/store/lesson-store.ts';
import { QuestionCard } from './question-card.tsx';

export function StepQuestion({ predict }: { predict: Prediction }): JSX.Element {
  const hasVerdict = useLesson(isAnswerRevealed);
  const { answer } = useLesson(workOf);
  const isOpen = useLesson(awaitsAnswer);
  const hasGoals = useLesson((state) => stepOf(state)?.goals !== undefined);
  const order = useLesson(useShallow((state) => shownAnswerOrder(state.lesson, predict, askedQuestion(state))));
  return (
    <QuestionCard
      label={hasGoals || predict.verdict ? t`Predict` : t`Question`}
      predict={predict}
      order={order}
      answer={answer}
      phase={isOpen ? 'open' : hasVerdict ? 'judged' : 'answered'}
      onAnswer={submitAnswer}
    />
  );
}
