/** Shows the number of moves made in a Raft puzzle beside the best known number, or the rule that was broken. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { type Step, solutionOf } from '../../../course/format/lesson.ts';
import { violationText } from '../../../course/format/puzzle-rules.ts';
import { useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { DeadEndNote } from './dead-end-note.tsx';

export function MoveCount({ step, className }: { step: Step; className: string }): JSX.Element {
  // `foul` is the rule of the puzzle that the learner has broken, if any.
  const { moves = 0, foul } = useLesson((state) => state.watched);
  const { isDone, solvedIn, hasRunSolution } = useLesson(visitOf);
  const isShowingSolution = useLesson((state) => state.busy === 'showing');
  const solution = solutionOf(step);
  const best = solution.length;
  // While Show me plays the solution, its next move is named in place of the best number.
  const next = isShowingSolution && hasRunSolution ? solution[moves] : undefined;
  const move = next?.kind === 'fault' && next.words;
  return (
    <div role="status" className={`flex-none pt-1.5 text-small ${className}`}>
      {foul && !isDone ? (
        <DeadEndNote action={t`Restart the step`}>
          <p>{violationText(foul)}</p>
        </DeadEndNote>
      ) : (
        <p className="flex flex-wrap justify-between gap-x-2">
          {isDone && solvedIn !== undefined && (
            <b className="text-accent">{plural(solvedIn, { one: 'Solved in # move', other: 'Solved in # moves' })}</b>
          )}
          {!isDone && <b>{t`Moves: ${moves}`}</b>}{' '}
          <span className="text-t2">{move ? t`Next: ${move}` : t`Best known: ${best}`}</span>
        </p>
      )}
    </div>
  );
}
