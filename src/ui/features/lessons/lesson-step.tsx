/** One step of a lesson. Its text scrolls, while its goals, feedback and buttons stay in sight below. */
import { t } from '@lingui/core/macro';
import { ArrowLeft, Circle, CircleCheck, CircleX, RotateCcw } from 'lucide-react';
import { type ComponentType, Fragment, type JSX, useEffect, useId, useRef } from 'react';
import { type Goal, type Prediction, piecesOf, type Step } from '../../../content/lessons/lesson.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import { Button } from '../../components/button.tsx';
import { call } from '../../state/worker-client.ts';
import { answerWith, beginStepAgain, enterStep, nextStep, showSolution, useLesson } from './lesson-state.ts';
import { InlineText, LessonText } from './lesson-text.tsx';

export interface EvidenceProps {
  /** Shows the chain of causes behind an event. The shell supplies the inspector's. */
  Evidence: ComponentType<{ event: TraceEvent }>;
}

const padding = 'px-5 max-[720px]:px-3.5';

export function LessonStep({ step, isLast, Evidence }: { step: Step; isLast: boolean } & EvidenceProps): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  const busy = useLesson((state) => state.busy);
  const evidence = useLesson((state) => state.evidence);
  // Keyboard and screen reader users continue at the title of the new step.
  useEffect(() => {
    if (busy === null && !heading.current?.closest('section')?.contains(document.activeElement))
      heading.current?.focus();
  }, [busy]);
  // The prediction comes before the first action, and before the sentence that introduces it.
  const firstAction = step.text.findIndex((paragraph) => piecesOf(paragraph).some(({ kind }) => kind === 'move'));
  const questionAt = Math.max(0, step.text[firstAction - 1]?.endsWith(':') ? firstAction - 1 : firstAction);
  return (
    <>
      {/* A phone has too little height to pin the goals, so they scroll with the text there. */}
      <div className="flex min-h-0 flex-1 flex-col max-[720px]:block max-[720px]:overflow-y-auto">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the text. */}
        <div tabIndex={0} className={`relative min-h-0 flex-1 overflow-y-auto pt-3 pb-1 text-large ${padding}`}>
          <h3 ref={heading} tabIndex={-1} className="mb-2 text-narrator font-bold outline-none wrap-anywhere">
            {step.title}
          </h3>
          {busy === 'beginning' && (
            <p role="status" className="mb-2 text-t2">{t`Setting up the cluster for this lesson…`}</p>
          )}
          {step.predict && step.text.length === 0 && <Question predict={step.predict} />}
          {[...step.text.entries()].map(([index, paragraph]) => (
            <Fragment key={index}>
              {step.predict && index === questionAt && <Question predict={step.predict} />}
              <LessonText paragraph={paragraph} />
            </Fragment>
          ))}
          {evidence && !step.goals && (
            <div className="text-body">
              <Evidence event={evidence} />
            </div>
          )}
        </div>
        <div
          className={`relative flex-none overflow-y-auto min-[721px]:max-h-3/5 ${padding} ${step.goals ? 'border-t border-line pt-2' : ''}`}
        >
          {step.goals && <Goals goals={step.goals} />}
          <Feedback predict={step.predict} />
        </div>
      </div>
      <Footer isLast={isLast} hasGoals={step.goals !== undefined} />
    </>
  );
}

function Goals({ goals }: { goals: readonly Goal[] }): JSX.Element {
  const watched = useLesson((state) => state.watched);
  const isDone = useLesson((state) => state.isDone);
  const title = useId();
  return (
    <>
      <p id={title} className="text-small font-semibold text-accent">{t`Goals`}</p>
      <ul aria-labelledby={title} className="mt-1 space-y-1">
        {goals.map(({ say }, index) => {
          const isMet = isDone || watched.goals[index] === true;
          const isFailed = !isDone && watched.broken[index] === true;
          const Icon = isFailed ? CircleX : isMet ? CircleCheck : Circle;
          const color = isFailed ? 'text-danger' : isMet ? 'text-accent' : 'text-t3';
          return (
            <li key={say} className="flex gap-2">
              <Icon size={18} aria-hidden="true" className={`flex-none ${color}`} />
              <span className="min-w-0 wrap-anywhere">
                {say}
                <span className="sr-only">: {isFailed ? t`failed` : isMet ? t`done` : t`not done yet`}</span>
                {isFailed && (
                  <span className="block text-small text-danger">
                    {t`This goal can no longer be met. Restart the step.`}
                  </span>
                )}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}

/** Shows the hint for a mistake while the step is open, and the answer to the prediction once it is done. */
function Feedback({ predict }: { predict: Prediction | undefined }): JSX.Element {
  const isDone = useLesson((state) => state.isDone);
  const hint = useLesson((state) => state.watched.hint);
  const answer = useLesson((state) => state.answer);
  const text = isDone ? predict?.because : hint;
  const verdict = !isDone ? t`Hint:` : answer === null ? '' : answer === predict?.right ? t`Correct.` : t`Not quite.`;
  return (
    <p role="status" className={text ? 'mt-2 rounded-control bg-accent-soft px-2.5 py-1.5' : 'sr-only'}>
      {typeof text === 'string' && (
        <>
          <b>{verdict}</b> <InlineText text={text} />
        </>
      )}
    </p>
  );
}

function Question({ predict }: { predict: Prediction }): JSX.Element {
  const answer = useLesson((state) => state.answer);
  const isDone = useLesson((state) => state.isDone);
  const name = useId();
  return (
    <fieldset className="mb-2.5 min-w-0 rounded-card border border-line bg-stage px-3 py-2 text-body">
      <legend className="float-left mb-1 w-full font-semibold">
        <span className="text-accent">{t`Predict:`}</span> {predict.question}
      </legend>
      {predict.answers.map((text, index) => (
        <label
          key={text}
          className="clear-both mt-1 flex cursor-pointer items-center gap-2 rounded-control border border-line2 px-2 py-[3px] hover:bg-raise has-checked:border-accent has-checked:bg-accent-soft max-[720px]:min-h-11"
        >
          <input
            type="radio"
            name={name}
            checked={answer === index}
            disabled={isDone && answer !== index}
            onChange={() => answerWith(index)}
            className="size-4 flex-none accent-accent"
          />
          <span className="min-w-0 flex-1">{text}</span>
          {isDone && index === predict.right && (
            <CircleCheck size={16} aria-hidden="true" className="flex-none text-accent" />
          )}
        </label>
      ))}
    </fieldset>
  );
}

function Footer({ isLast, hasGoals }: { isLast: boolean; hasGoals: boolean }): JSX.Element {
  const busy = useLesson((state) => state.busy);
  const isDone = useLesson((state) => state.isDone);
  const stepIndex = useLesson((state) => state.stepIndex);
  const next = useRef<HTMLButtonElement>(null);
  const hadFocus = useRef(false);
  // Show me and Skip disappear when the step is done. If one of them had the focus, it moves to Next.
  useEffect(() => {
    if (isDone && hadFocus.current && document.activeElement === document.body) next.current?.focus();
  }, [isDone]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the handlers only track the focus.
    <div
      onFocus={() => {
        hadFocus.current = true;
      }}
      onBlur={({ relatedTarget }) => {
        hadFocus.current = relatedTarget === null;
      }}
      className={`flex flex-none flex-wrap items-center gap-1.5 py-2.5 max-[720px]:py-1.5 ${padding}`}
    >
      {stepIndex > 0 && <Button icon={ArrowLeft} aria-label={t`Back`} onClick={() => enterStep(stepIndex - 1)} />}
      {hasGoals && <Button icon={RotateCcw} aria-label={t`Restart the step`} onClick={() => void beginStepAgain()} />}
      {hasGoals && !isDone && (
        <>
          <Button disabled={busy !== null} tooltip={t`Run the solution`} onClick={() => void showSolution()}>
            {t`Show me`}
          </Button>
          <Button
            tooltip={t`Advance the simulation by 10 seconds`}
            onClick={() => void call<'advance'>({ call: 'advance', seconds: 10 })}
          >
            {t`Skip 10 s`}
          </Button>
        </>
      )}
      <Button ref={next} variant="primary" disabled={!isDone} onClick={nextStep} className="ml-auto min-w-16">
        {isLast ? t`Finish` : t`Next`}
      </Button>
      <p role="status" className="sr-only">
        {isDone && hasGoals ? t`Step completed.` : ''}
      </p>
    </div>
  );
}
