/** The column of the current lesson: its title and progress, then the current step or the closing screen. */
import { plural, t } from '@lingui/core/macro';
import { Pencil, X } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import type { Lesson } from '../../../content/lessons/lesson.ts';
import { Button } from '../../components/button.tsx';
import { usePanels } from '../../state/panels.ts';
import { LessonEditor } from './lesson-editor.tsx';
import { editUserLesson } from './lesson-recorder.ts';
import {
  beginIncident,
  beginLesson,
  isIncident,
  leaveLesson,
  lessonAfter,
  lessonWithId,
  useLesson,
} from './lesson-state.ts';
import { type EvidenceProps, LessonStep } from './lesson-step.tsx';
import { isUserLesson } from './user-lessons.ts';

export default function LessonPanel({ Evidence }: EvidenceProps): JSX.Element | null {
  const lesson = useLesson((state) => state.lesson);
  const stepIndex = useLesson((state) => state.stepIndex);
  const requested = usePanels((state) => state.lesson);
  useEffect(() => {
    const found = requested === null ? undefined : lessonWithId(requested);
    if (found && useLesson.getState().lesson?.id !== found.id) void beginLesson(found);
    // The URL names a lesson that does not exist, so the list of lessons opens instead.
    else if (!found && requested !== null && useLesson.getState().lesson === null)
      usePanels.getState().set({ lesson: null, sheet: 'inspector', dialog: 'lessons' });
  }, [requested]);
  const isEditing = usePanels((state) => state.editingLesson);
  if (isEditing) return <LessonEditor />;
  if (!lesson) return null;
  const step = lesson.steps[stepIndex];
  const [number, total] = [stepIndex + 1, lesson.steps.length];
  return (
    <section aria-label={t`Lesson`} className="flex min-h-0 flex-1 flex-col">
      <header className="flex flex-none items-center gap-1 px-5 pt-2.5 pb-2 max-[720px]:px-3.5 max-[720px]:py-0">
        <div className="min-w-0 flex-1">
          <h2 className="font-semibold wrap-anywhere">{lesson.title}</h2>
          <p className="text-small text-t2">{step ? t`Step ${number} of ${total}` : t`All steps completed`}</p>
        </div>
        {isUserLesson(lesson) && (
          <Button
            variant="quiet"
            icon={Pencil}
            aria-label={t`Edit this lesson`}
            onClick={() => editUserLesson(lesson.id)}
          />
        )}
        <Button variant="quiet" icon={X} aria-label={t`Leave the lesson`} onClick={leaveLesson} className="-mr-2" />
      </header>
      <div aria-hidden="true" className="mx-5 flex flex-none gap-1.5 max-[720px]:mx-3.5">
        {[...lesson.steps.keys()].map((index) => (
          <span key={index} className={`h-1 flex-1 rounded-full ${index <= stepIndex ? 'bg-accent' : 'bg-line'}`} />
        ))}
      </div>
      {step ? (
        <LessonStep key={`${lesson.id} ${stepIndex}`} Evidence={Evidence} step={step} isLast={number === total} />
      ) : (
        <Finished lesson={lesson} />
      )}
    </section>
  );
}

function Finished({ lesson }: { lesson: Lesson }): JSX.Element {
  const next = lessonAfter(lesson);
  const title = next?.title ?? '';
  const result = useLesson((state) => state.result);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const seconds = Math.round(result?.seconds ?? 0);
  const points = result?.points ?? 0;
  return (
    <div className="space-y-3 overflow-y-auto px-5 py-3 text-large max-[720px]:px-3.5">
      <h3 ref={heading} tabIndex={-1} className="text-narrator font-bold outline-none">
        {t`Lesson complete`}
      </h3>
      {result && isIncident(lesson) && (
        <p>
          {points > 0 && <b>{plural(points, { one: '# point.', other: '# points.' })} </b>}
          {result.shown
            ? t`Fixed after ${seconds} s of simulated time, with the solution shown.`
            : t`Fixed after ${seconds} s of simulated time.`}
        </p>
      )}
      <p>{t`The cluster stays as you left it. Keep experimenting, or start another lesson.`}</p>
      <div className="flex flex-wrap gap-2">
        {next && (
          <Button
            variant="primary"
            size="large"
            className="h-auto! min-h-9 w-full py-1.5 whitespace-normal!"
            onClick={() => void beginLesson(next)}
          >
            {t`Next: ${title}`}
          </Button>
        )}
        {isIncident(lesson) && (
          <Button variant="primary" onClick={() => void beginIncident()}>{t`Another incident`}</Button>
        )}
        <Button onClick={() => usePanels.getState().set({ dialog: 'lessons' })}>{t`All lessons`}</Button>
        <Button onClick={() => void beginLesson(lesson)}>{t`Repeat this lesson`}</Button>
      </div>
    </div>
  );
}
