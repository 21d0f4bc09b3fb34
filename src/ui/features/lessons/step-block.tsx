/** One block of a step: its question, a row of buttons, or something to read. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Block } from '../../../course/format/blocks.ts';
import type { Prediction, Step } from '../../../course/format/lesson.ts';
import { askedQuestion, submitAnswer } from '../../player/play/lesson-record.ts';
import { shownAnswerOrder } from '../../player/store/lesson-lookup.ts';
import { awaitsAnswer, isAnswerRevealed, stepOf, useLesson, workOf } from '../../player/store/lesson-store.ts';
import { ContentBlock } from '../../player/text/content-block.tsx';
import { MoveButton } from './move-button.tsx';
import { QuestionCard } from './question-card.tsx';

/** `position` is the block's index in its step. */
export function StepBlock({
  block,
  position,
  step,
}: {
  block: Block;
  position: number;
  step: Step;
}): JSX.Element | null {
  switch (block.kind) {
    case 'buttons':
      return (
        <div className="space-y-1.5">
          {[...block.moves.entries()].map(([index, move]) => (
            <MoveButton key={index} move={move} position={`${position}.${index}`} />
          ))}
        </div>
      );
    case 'question':
      return step.predict ? <StepQuestion predict={step.predict} /> : null;
    default:
      return <ContentBlock block={block} />;
  }
}

/** Connects the current step's question to the lesson store. The answer is marked once the result has been seen. */
function StepQuestion({ predict }: { predict: Prediction }): JSX.Element {
  const hasVerdict = useLesson(isAnswerRevealed);
  const { answer } = useLesson(workOf);
  const isOpen = useLesson(awaitsAnswer);
  const hasGoals = useLesson((state) => stepOf(state)?.goals !== undefined);
  const order = useLesson(useShallow((state) => shownAnswerOrder(state.lesson, predict, askedQuestion(state))));
  const closedPhase = hasVerdict ? 'judged' : 'answered';
  return (
    <QuestionCard
      label={hasGoals || predict.verdict ? t`Predict` : t`Question`}
      predict={predict}
      order={order}
      answer={answer}
      phase={isOpen ? 'open' : closedPhase}
      onAnswer={submitAnswer}
    />
  );
}
