/**
 * Renders one step of a lesson: its scrolling text, and below that its goals and buttons. On a small screen the goals
 * scroll with the text instead. The store's `stepIndex` is the step that is shown, and `reached` the furthest one
 * opened. A step may ask for a prediction: a question that the learner answers before seeing the result.
 */

import { t } from '@lingui/core/macro';
import { Globe } from 'lucide-react';
import { type JSX, type ReactNode, useEffect, useRef, useState } from 'react';
import { blocksOf, type Goal, type Step } from '../../../course/format/lesson.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import { carriedQuestion } from '../../../course/steps/prediction-timing.ts';
import { ExperimentButton } from '../../actions/experiment-button.tsx';
import { Button } from '../../components/button.tsx';
import { accentNote } from '../../components/surfaces.ts';
import { isDiagnosing } from '../../player/play/incident-state.ts';
import { stepEndOf } from '../../player/play/step-review.ts';
import {
  awaitsAnswer,
  isAnswerRevealed,
  isStepComplete,
  useLesson,
  visitOf,
  workOf,
} from '../../player/store/lesson-store.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { PHONE, SCROLLING } from '../../state/breakpoints.ts';
import { showTab, useDock } from '../../state/dock.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { useMedia } from '../../state/hooks.ts';
import { ScoringRules } from './assigned-parts.tsx';
import { ChallengeNotice } from './challenge-notice.tsx';
import { DiagnosisFooter } from './incident-diagnosis.tsx';
import { KeptFilesNotice } from './kept-files-notice.tsx';
import { MoveCount } from './move-count.tsx';
import { AnswerFeedback } from './question-card.tsx';
import { StepBlock } from './step-block.tsx';
import { StepFooter } from './step-footer.tsx';
import { Goals } from './step-goals.tsx';
import { ScrollIntoView, StepScroller } from './step-scroller.tsx';
import { TestRules } from './test-score.tsx';

export const panelPadding = 'px-4 narrow:px-3.5';

export function LessonStep({ step }: { step: Step }): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  const isSettingUp = useLesson((state) => state.busy === 'beginning');
  const isAwaitingAnswer = useLesson(awaitsAnswer);
  const isDiagnosis = useLesson(isDiagnosing);
  const isAssigned = useLesson((state) => state.assigned !== null);
  const isPastStep = useLesson((state) => state.stepIndex < state.reached);
  const isSkipped = useLesson((state) => state.skipped.includes(state.stepIndex));
  const hasSavedState = useLesson((state) => stepEndOf(state) !== null);
  const hasCluster = useHiddenParts(({ hidden }) => !hidden.includes('cluster'));
  const [wasAwaitingAnswer] = useState(isAwaitingAnswer);
  // Focuses the new step's title, unless the user has moved the focus into the step during the setup.
  useEffect(() => {
    const isInside = heading.current?.parentElement?.contains(document.activeElement);
    if (!isSettingUp && !isInside) heading.current?.focus({ preventScroll: !matchMedia(SCROLLING).matches });
  }, [isSettingUp]);
  const blocks = blocksOf(step);
  // The blocks after a prediction question stay hidden until it is answered.
  // Without a question, `findIndex` gives -1, so `questionEnd` is the end of the step.
  const questionEnd = blocks.findIndex(({ kind }) => kind === 'question') + 1 || blocks.length;
  const rendered = [...blocks.entries()].map(([index, block]) => (
    <StepBlock key={index} block={block} position={index} step={step} />
  ));
  const afterQuestion = isAwaitingAnswer ? [] : rendered.slice(questionEnd);
  const goals = isAwaitingAnswer ? undefined : step.goals;
  // On a phone, several goals with their notes would leave no space for the text.
  const isCrowded = useMedia(PHONE) && (step.kind === 'challenge' || (goals?.length ?? 0) > 1);
  const isInline = useMedia(SCROLLING) || isCrowded;
  return (
    <>
      <StepScroller className={`space-y-2.5 pt-2 pb-2.5 text-large wrap-anywhere phone:pt-0.5 ${panelPadding}`}>
        <h3 ref={heading} tabIndex={-1} className="mb-2 text-title font-bold outline-none">
          {step.title}
        </h3>
        {isAssigned ? <ScoringRules /> : <TestRules step={step} />}
        {isSettingUp && <p role="status" className="text-t2">{t`Setting up the cluster for this lesson…`}</p>}
        {isPastStep && hasCluster && (
          <p className="text-small text-t2">
            {isSkipped && `${t`You have skipped this step.`} `}
            {hasSavedState
              ? t`This is the cluster at the end of this step. What you try here does not change the later steps.`
              : t`The picture shows the cluster as it is now, not as it was in this step.`}
          </p>
        )}
        {rendered.slice(0, questionEnd)}
        {wasAwaitingAnswer && afterQuestion.length > 0 ? (
          <ScrollIntoView className="space-y-2.5">{afterQuestion}</ScrollIntoView>
        ) : (
          afterQuestion
        )}
        {(step.url !== undefined || step.panels?.includes('browser')) && <OpenBrowserButton />}
        {goals && isInline && <InlineGoals goals={goals} />}
        <HintsAndFeedback step={step} />
      </StepScroller>
      {goals && !isInline && (
        <div
          className={`relative max-h-2/5 flex-none overflow-y-auto border-t border-line pt-1 has-[~*_[data-obstacle]]:max-h-1/5 phone:max-h-[16dvh] phone:has-[~*_[data-obstacle]]:hidden ${panelPadding}`}
        >
          <Goals goals={goals} />
        </div>
      )}
      {step.puzzle && <MoveCount step={step} className={panelPadding} />}
      <KeptFilesNotice className={panelPadding} />
      {isAssigned && <ChallengeNotice className={panelPadding} />}
      {isDiagnosis ? <DiagnosisFooter className={panelPadding} /> : <StepFooter step={step} className={panelPadding} />}
    </>
  );
}

/** Shows the goals below the text, and scrolls to them once met. Space is reserved for notes, so nothing shifts. */
function InlineGoals({ goals }: { goals: readonly Goal[] }): JSX.Element {
  const isJustDone = useLesson((state) => isStepComplete(state) && state.stepIndex === state.reached);
  const Box = isJustDone ? ScrollIntoView : 'div';
  return (
    <Box className="relative min-h-[16dvh] border-t border-line pt-2">
      <Goals goals={goals} />
    </Box>
  );
}

/** Opens the Browser tab that the step uses. A phone starts without it, because it would cover the text. */
function OpenBrowserButton(): JSX.Element | null {
  const isOpen = useDock((state) => state.tab === 'browser');
  if (isOpen) return null;
  const open = (): void => showTab('browser');
  return <Button icon={Globe} onClick={open}>{t`Open the Browser`}</Button>;
}

/** Shows hints while the step is open, and the feedback on a prediction once the learner has seen the result. */
function HintsAndFeedback({ step }: { step: Step }): JSX.Element {
  const { isDone, hintsShown } = useLesson(visitOf);
  const { answer } = useLesson(workOf);
  const hasVerdict = useLesson(isAnswerRevealed);
  // The feedback on the previous step's prediction can be carried over to this step.
  const earlierQuestion = useLesson((state) =>
    state.lesson && isStepComplete(state) ? carriedQuestion(state.lesson, state.stepIndex) : undefined,
  );
  const earlierWork = useLesson((state) => workOf(state, state.stepIndex - 1));
  const isAwaitingAnswer = useLesson(awaitsAnswer);
  const isPastStep = useLesson((state) => state.stepIndex < state.reached);
  const mistakeHint = useLesson((state) => state.watched.hint);
  const isScored = useLesson(
    ({ lesson, assigned }) => lesson !== null && (assigned !== null || lesson.pass !== undefined || isIncident(lesson)),
  );
  const requestedHints = (step.clues ?? []).slice(0, hintsShown);
  const hints = isDone || isAwaitingAnswer ? [] : [...requestedHints, ...(mistakeHint ? [mistakeHint] : [])];
  return (
    <div role="status" className="space-y-1.5 text-prominent">
      {hints.map((hint) => (
        <Message key={hint} isNew>
          <b>{isScored && hint === mistakeHint ? t`Free hint:` : t`Hint:`}</b> <InlineText text={hint} />
        </Message>
      ))}
      {earlierQuestion && (
        <Message isNew={!isPastStep}>
          <span className="block text-small font-semibold">
            <InlineText text={earlierQuestion.question} />
          </span>{' '}
          <AnswerFeedback predict={earlierQuestion} answer={earlierWork.answer} />
          <ExperimentButton predict={earlierQuestion} />
        </Message>
      )}
      {step.predict && hasVerdict && (
        <Message isNew={!isPastStep}>
          <AnswerFeedback predict={step.predict} answer={answer} />
          <ExperimentButton predict={step.predict} />
        </Message>
      )}
    </div>
  );
}

function Message({ isNew, children }: { isNew: boolean; children: ReactNode }): JSX.Element {
  const Box = isNew ? ScrollIntoView : 'div';
  return <Box className={`${accentNote} py-2`}>{children}</Box>;
}
