/**
 * The bar that replaces the collapsed lesson panel on a phone. It shows the next goal, a hint or a warning, and a tap
 * reopens the panel. In the lesson store, `reached` is the furthest step, `watched` is the state of that step's goals,
 * and `watched.foul` is a puzzle's rule that the learner has broken.
 */

import { t } from '@lingui/core/macro';
import { ChevronUp } from 'lucide-react';
import type { JSX } from 'react';
import { plainText } from '../../../course/format/blocks.ts';
import { readInline } from '../../../course/format/markdown/read-inline.ts';
import { violationText } from '../../../course/format/puzzle-rules.ts';
import { carriedQuestion } from '../../../course/steps/prediction-timing.ts';
import { Button } from '../../components/button.tsx';
import { nextStep } from '../../player/play/lesson-controller.ts';
import { useObstacle } from '../../player/play/obstacle-store.ts';
import {
  awaitsAnswer,
  canContinue,
  type LessonState,
  stepOf,
  useLesson,
  visitOf,
} from '../../player/store/lesson-store.ts';
import { showGuide } from '../../state/dock.ts';
import { useGuide } from '../../state/guide.ts';
import { endTitle } from './end-title.ts';
import { ObstacleTitle } from './obstacle-notice.tsx';
import { finishAndSaveCopy, useSavesCopy } from './save-copy.ts';

export default function LessonBar(): JSX.Element {
  const step = useLesson(stepOf);
  const isEditing = useGuide((state) => state.editingLesson);
  const title = useLesson(titleOf);
  const goal = useLesson(nextGoalText);
  const mistakeHint = useLesson(({ watched }) => (goal && !watched.foul ? watched.hint : undefined));
  const hasViolation = useLesson(({ watched }) => Boolean(watched.foul));
  const isCurrent = useLesson((state) => state.stepIndex === state.reached);
  const obstacle = useObstacle((state) => (isCurrent ? state.obstacle : null));
  const moves = useLesson(({ watched }) => (step?.puzzle && isCurrent && !watched.foul ? watched.moves : undefined));
  const isDone = useLesson(canContinue) && step?.goals !== undefined;
  const hasFeedback = useLesson(({ lesson, stepIndex }) =>
    Boolean(step?.predict ?? (lesson && carriedQuestion(lesson, stepIndex))),
  );
  const savesCopy = useSavesCopy();
  const open = (): void => showGuide();
  const calmBackground = mistakeHint ? 'bg-accent-soft' : 'bg-card';
  return (
    <div
      className={`mx-2 flex min-h-11 flex-none items-stretch rounded-card shadow-card ${obstacle ? 'bg-danger-soft' : calmBackground}`}
    >
      <button type="button" onClick={open} className="flex min-w-0 flex-1 items-center gap-2 px-3.5 py-1 text-left">
        <ChevronUp size={16} aria-hidden="true" className="flex-none" />
        <span className="min-w-0">
          <span className="block font-[650]">{isEditing ? t`Lesson editor` : title}</span>
          {obstacle && <ObstacleTitle isCertain={obstacle.isCertain} />}
          {goal && !obstacle && (
            <span className="block text-small text-t2">
              {!hasViolation && <b>{mistakeHint ? t`Hint:` : `${t`Goal`}:`} </b>}
              {plainText(readInline(mistakeHint || goal))}
            </span>
          )}
        </span>
        {moves !== undefined && <b className="ml-auto flex-none text-small">{t`Moves: ${moves}`}</b>}
      </button>
      {/* The feedback on a prediction must not be skipped. */}
      {isDone && (
        <Button
          variant="primary"
          size="large"
          onClick={hasFeedback ? open : savesCopy ? finishAndSaveCopy : nextStep}
          className="h-auto! rounded-card!"
        >
          {hasFeedback ? t`See the answer` : savesCopy ? t`Finish and save a copy` : t`Next`}
        </Button>
      )}
    </div>
  );
}

function titleOf(state: LessonState): string {
  if (!state.lesson) return t`Loading`;
  return stepOf(state)?.title ?? endTitle(state.lesson, state);
}

function nextGoalText(state: LessonState): string | undefined {
  if (visitOf(state).isDone || awaitsAnswer(state)) return undefined;
  if (state.watched.foul) return violationText(state.watched.foul);
  return stepOf(state)?.goals?.find((_, index) => !state.watched.goals[index])?.say;
}
