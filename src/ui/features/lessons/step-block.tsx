/** One block of a step: its question, a row of buttons, or something to read. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Block } from '../../../course/format/blocks.ts';
import { blocksOf, type Prediction, type Step } from '../../../course/format/lesson.ts';
import type { Move } from '../../../course/format/move.ts';
import { lineOfButton } from '../../player/play/chapters.ts';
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
      return <Buttons moves={block.moves} position={position} step={step} />;
    case 'question':
      return step.predict ? <StepQuestion predict={step.predict} /> : null;
    default:
      return <ContentBlock block={block} />;
  }
}

/** In a lecture's chapter, a button plays the recording through its line and the waits after it. */
function Buttons({ moves, position, step }: { moves: readonly Move[]; position: number; step: Step }): JSX.Element {
  const before = blocksOf(step).slice(0, position);
  const earlier = before.flatMap((block) => (block.kind === 'buttons' ? block.moves : [])).length;
  const firstLine = useLesson((state) => lineOfButton(state, earlier));
  return (
    <div className="space-y-1.5">
      {[...moves.entries()].map(
        ([index, move]) =>
          (firstLine === null || move.kind !== 'wait') && (
            <MoveButton
              key={index}
              move={move}
              position={`${position}.${index}`}
              line={firstLine === null ? null : firstLine + index}
            />
          ),
      )}
    </div>
  );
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
