/** A lesson being made, in the place where it will be read: title, texts and goals, step by step. */
import { t } from '@lingui/core/macro';
import { Trash2, X } from 'lucide-react';
import type { Goal } from '../../../scenarios/lessons/lesson.ts';
import { IconButton } from '../../components/icon-button.tsx';
import { CheckField, field, Labelled } from './editor-fields.tsx';
import { Hints, Question } from './hints-and-question.tsx';
import { saveAsFile } from './lesson-files.ts';
import {
  changeGoal,
  changeLesson,
  changeStep,
  closeRecorder,
  goToStep,
  isSame,
  removeStep,
  setRecording,
  tickGoal,
  tryLesson,
  useRecorder,
} from './lesson-recorder.ts';
import { useOwnLessons, whatLacks } from './own-lessons.ts';

const quiet =
  'h-9 rounded-control border border-line2 px-3 text-t1 hover:bg-raise disabled:text-t3 disabled:hover:bg-transparent max-[720px]:h-11';

export function LessonEditor() {
  const { lesson, stepIndex, isRecording, notice } = useRecorder();
  const isLost = useOwnLessons((state) => state.isLost);
  const step = lesson?.steps[stepIndex];
  if (!lesson || !step) return null;
  const lacks = whatLacks(lesson);
  return (
    <section
      aria-label={t`Making a lesson`}
      className="flex max-h-[calc(100%-150px)] min-h-0 flex-none flex-col border-b border-line max-[720px]:max-h-full max-[720px]:flex-1 max-[720px]:border-b-0"
    >
      <header className="flex items-center gap-3 px-5 pt-3 pb-2 max-[720px]:px-[14px] max-[720px]:pt-0">
        <p className="min-w-0 flex-1 text-caption text-t3">
          {t`Step`} {stepIndex + 1} {t`of`} {lesson.steps.length}
        </p>
        <label className="flex items-center gap-2 text-small max-[720px]:min-h-11">
          <input
            type="checkbox"
            checked={isRecording}
            onChange={(event) => setRecording(event.target.checked)}
            className="size-4 accent-(--t1)"
          />
          {t`Record what I do`}
        </label>
        <IconButton
          icon={X}
          name={t`Close the editor; the lesson is kept`}
          onClick={closeRecorder}
          className="-mr-2 size-8 max-[720px]:size-11"
        />
      </header>
      <div className="min-h-0 flex-1 space-y-2 overflow-y-auto px-5 pb-3 text-t2 max-[720px]:px-[14px]">
        {stepIndex === 0 && (
          <>
            <Labelled name={t`Title of the lesson`}>
              {(id) => (
                <input
                  id={id}
                  maxLength={200}
                  value={lesson.title}
                  onChange={(event) => changeLesson({ title: event.target.value })}
                  className={`${field} font-[650]`}
                />
              )}
            </Labelled>
            <Labelled name={t`What it is about, in a line`}>
              {(id) => (
                <input
                  id={id}
                  maxLength={200}
                  value={lesson.about}
                  onChange={(event) => changeLesson({ about: event.target.value })}
                  className={field}
                />
              )}
            </Labelled>
          </>
        )}
        <Labelled name={t`Title of the step`}>
          {(id) => (
            <input
              id={id}
              maxLength={200}
              value={step.title}
              onChange={(event) => changeStep({ title: event.target.value })}
              className={`${field} font-[650]`}
            />
          )}
        </Labelled>
        <Labelled name={t`Text; in brackets what buttons do`}>
          {(id) => (
            <textarea
              id={id}
              rows={Math.min(12, Math.max(3, step.text.length + 1))}
              value={step.text.join('\n')}
              onChange={(event) => changeStep({ text: event.target.value.split('\n') })}
              placeholder={t`Write what is to be done, and do it: each command or fault becomes a button here.`}
              className={`${field} block leading-[21px]`}
            />
          )}
        </Labelled>
        <Goals />
        <Hints />
        <Question />
        <p role="status" className={notice || isLost ? 'border-l-2 border-t1 pl-3 text-t1' : 'sr-only'}>
          {notice || (isLost && t`This browser does not keep the lesson: save it as a file.`)}
        </p>
      </div>
      <footer className="flex flex-none flex-wrap items-center gap-2 border-t border-line px-5 py-[10px] max-[720px]:px-[14px]">
        <button
          type="button"
          onClick={() => goToStep(stepIndex + 1)}
          className="h-9 rounded-control bg-inverse px-4 font-semibold text-on-inverse focus-visible:outline-offset-2 max-[720px]:h-11"
        >
          {t`Next step`}
        </button>
        <button type="button" disabled={lacks !== null} onClick={() => void tryLesson()} className={quiet}>
          {t`Try it`}
        </button>
        <button type="button" disabled={lacks !== null} onClick={() => saveAsFile(lesson)} className={quiet}>
          {t`Save as a file`}
        </button>
        <span className="ml-auto flex">
          {stepIndex > 0 && (
            <button
              type="button"
              onClick={() => goToStep(stepIndex - 1)}
              className="h-9 rounded-control px-2 text-t2 hover:bg-raise max-[720px]:h-11"
            >
              {t`Back`}
            </button>
          )}
          <IconButton
            icon={Trash2}
            name={t`Remove this step`}
            onClick={removeStep}
            className="size-9 max-[720px]:size-11"
          />
        </span>
        {lacks && <p className="basis-full text-small text-t2">{lacks}</p>}
      </footer>
    </section>
  );
}

/** Those of the step, and those that it could have. They keep their places when they are ticked. */
function Goals() {
  const { lesson, stepIndex, proposed } = useRecorder();
  const goals = lesson?.steps[stepIndex]?.goals ?? [];
  const others = proposed.filter(({ check }) => !goals.some((goal) => isSame(goal.check, check)));
  const all = [...goals, ...others].toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return (
    <fieldset>
      <legend className="mb-1 text-caption text-t2">{t`Goals: what has changed since the step began`}</legend>
      {all.length === 0 && (
        <p className="text-small text-t3">{t`Do something. Without a goal the step is only read.`}</p>
      )}
      {all.map((goal) => (
        <GoalLine key={keyOf(goal)} goal={goal} isGoal={goals.includes(goal)} />
      ))}
    </fieldset>
  );
}

const keyOf = ({ check }: Goal): string => JSON.stringify(check);

function GoalLine({ goal, isGoal }: { goal: Goal; isGoal: boolean }) {
  return (
    <div className="flex items-start gap-2 py-[3px] max-[720px]:min-h-11">
      <input
        type="checkbox"
        aria-label={t`Goal: ${goal.say}`}
        checked={isGoal}
        onChange={(event) => tickGoal(goal, event.target.checked)}
        className={`size-4 flex-none accent-(--t1) ${isGoal ? 'mt-[9px]' : 'mt-[2px]'}`}
      />
      {isGoal ? (
        <div className="min-w-0 flex-1">
          <input
            aria-label={t`What the goal says`}
            maxLength={200}
            value={goal.say}
            onChange={(event) => changeGoal(goal, { say: event.target.value })}
            className={field}
          />
          <CheckField check={goal.check} onChange={(check) => changeGoal(goal, { check })} />
        </div>
      ) : (
        <span className="min-w-0">{goal.say}</span>
      )}
    </div>
  );
}
