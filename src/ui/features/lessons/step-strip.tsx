/** The lesson's progress, as one bar per step. Outside graded work, clicking a bar opens its step. */
import { t } from '@lingui/core/macro';
import type { JSX, KeyboardEvent } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { goToStep } from '../../player/play/lesson-controller.ts';
import { isGraded, useLesson } from '../../player/store/lesson-store.ts';

export function StepStrip({ lesson }: { lesson: Lesson }): JSX.Element {
  const stepIndex = useLesson((state) => state.stepIndex);
  const reached = useLesson((state) => state.reached);
  const skipped = useLesson((state) => state.skipped);
  const isReadOnly = useLesson(isGraded) || lesson.steps.length === 1;
  const barClasses = (index: number): string => {
    const isReached = index <= reached && !skipped.includes(index);
    const colour = !isReached ? 'bg-line' : index <= stepIndex ? 'bg-accent' : 'bg-accent/40';
    return `block h-[5px] flex-1 rounded-full ${colour}`;
  };
  if (isReadOnly)
    return (
      <div aria-hidden="true" data-progress="" className="mx-4 mb-1.5 flex flex-none gap-1 narrow:mx-3.5">
        {[...lesson.steps.keys()].map((index) => (
          <span key={index} className={barClasses(index)} />
        ))}
      </div>
    );
  return (
    // The bars are thin, so their buttons reach into the padding of the text below.
    <div
      role="toolbar"
      aria-label={t`Steps`}
      data-progress=""
      data-own-arrows=""
      onKeyDown={moveFocus}
      className="relative z-1 mx-3.5 -mt-1.5 -mb-2 flex flex-none narrow:mx-3"
    >
      {lesson.steps.map(({ title }, index) => {
        const number = index + 1;
        const label = skipped.includes(index) ? t`Step ${number}: ${title} (skipped)` : t`Step ${number}: ${title}`;
        return (
          <button
            key={number}
            type="button"
            title={label}
            aria-label={label}
            aria-current={index === stepIndex ? 'step' : undefined}
            tabIndex={index === Math.min(stepIndex, lesson.steps.length - 1) ? 0 : -1}
            onClick={() => goToStep(index)}
            className="flex h-6 min-w-0 flex-1 items-start rounded-control px-0.5 pt-1.5 -outline-offset-2 *:transition-transform hover:*:scale-y-200"
          >
            <span className={barClasses(index)} />
          </button>
        );
      })}
    </div>
  );
}

function moveFocus({ key, target }: KeyboardEvent): void {
  const { previousElementSibling, nextElementSibling } = target as HTMLElement;
  const next = { ArrowLeft: previousElementSibling, ArrowRight: nextElementSibling }[key];
  if (next instanceof HTMLElement) next.focus();
}
