/** Shows the number of moves made in a Raft puzzle beside the best known number, or the rule that was broken. */
import { plural, t } from '@lingui/core/macro';
import { RotateCcw } from 'lucide-react';
import type { JSX } from 'react';
import { type Step, solutionOf } from '../../../course/format/lesson.ts';
import { violationText } from '../../../course/format/puzzle-rules.ts';
import { Button } from '../../components/button.tsx';
import { singlePress } from '../../components/single-press.ts';
import { dangerNote } from '../../components/surfaces.ts';
import { restartStep } from '../../player/play/lesson-controller.ts';
import { useLesson, visitOf } from '../../player/store/lesson-store.ts';

export function MoveCount({ step, className }: { step: Step; className: string }): JSX.Element {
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
        <div data-obstacle="" className={`space-y-1 ${dangerNote}`}>
          <p>{violationText(foul)}</p>
          <Button data-destructive size="small" icon={RotateCcw} {...singlePress} onClick={() => void restartStep()}>
            {t`Restart the step`}
          </Button>
        </div>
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
