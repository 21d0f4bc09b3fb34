/** One block of a step: its question, a row of buttons, or something to read. */
import type { JSX } from 'react';
import type { Block } from '../../../course/format/blocks.ts';
import type { Step } from '../../../course/format/lesson.ts';
import { ContentBlock } from '../../player/text/content-block.tsx';
import { MoveButton } from './move-button.tsx';
import { StepQuestion } from './step-question.tsx';

export function StepBlock({ block, step }: { block: Block; step: Step }): JSX.Element | null {
  switch (block.kind) {
    case 'buttons':
      return (
        <div className="space-y-1.5">
          {[...block.moves.entries()].map(([index, move]) => (
            <MoveButton key={index} move={move} />
          ))}
        </div>
      );
    case 'question':
      return step.predict ? <StepQuestion predict={step.predict} /> : null;
    default:
      return <ContentBlock block={block} />;
  }
}
