/** The column of the current lesson: its title and progress, then the current step or the closing screen. */

import { t } from '@lingui/core/macro';
import { ChevronDown, Pencil } from 'lucide-react';
import type { JSX } from 'react';
import { Button, CloseButton } from '../../components/button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { editUserLesson, useEditedLesson } from '../../features/authoring/edited-lesson.ts';
import { AssignmentButton, AssignmentNotes } from '../../features/lessons/assigned-parts.tsx';
import { LessonEnd } from '../../features/lessons/lesson-end.tsx';
import { LessonStep } from '../../features/lessons/lesson-step.tsx';
import { LinkedLessonNote } from '../../features/lessons/linked-lesson-note.tsx';
import { StepStrip } from '../../features/lessons/step-strip.tsx';
import { ResumedNote } from '../../player/controls/resumed-note.tsx';
import { useRunningHomework } from '../../player/homework/assigned-work.ts';
import { chapterOf } from '../../player/store/lesson-lookup.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { leaveActivity } from '../../state/activity/switching.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { setPanelExpanded } from '../../state/dock.ts';
import { useGuide } from '../../state/guide.ts';
import { ColumnLoading } from '../loading.tsx';

const SourceEditor = lazyWithRetry(() => import('../../features/authoring/source-editor.tsx'));

export default function LessonPanel(): JSX.Element {
  const lesson = useLesson((state) => state.lesson);
  const stepIndex = useLesson((state) => state.stepIndex);
  const hasSkipped = useLesson((state) => state.skipped.length > 0);
  const previewed = useEditedLesson((state) => state.previewed);
  // This key resets a step's buttons when its cluster is restored. The page's first cluster is no restore.
  const sessionNumber = useCluster((state) => Math.max(1, state.sessionNumber));
  const homework = useRunningHomework();
  const isEditing = useGuide((state) => state.editingLesson);
  if (isEditing) return <SourceEditor />;
  if (!lesson) return <ColumnLoading />;
  const step = lesson.steps[stepIndex];
  const chapter = chapterOf(lesson);
  const [number, total] = [stepIndex + 1, lesson.steps.length];
  return (
    <section aria-label={t`Lesson`} data-lesson={lesson.id} className="flex min-h-0 flex-1 flex-col">
      <header className="flex flex-none items-center gap-1 px-4 pt-1.5 narrow:px-3.5 phone:py-0 scrolling:py-0.5">
        <div className="min-w-0 flex-1 text-small font-semibold text-t3">
          {homework && homework.assignment.title !== lesson.title && (
            <p className="truncate font-normal">{homework.assignment.title}</p>
          )}
          <div className="flex whitespace-pre">
            <h2 title={chapter && `${chapter.title}: ${lesson.title}`} className="truncate">
              {lesson.title}
            </h2>
            <p>
              {' · '}
              {step ? t`Step ${number} of ${total}` : hasSkipped ? t`Some steps skipped` : t`All steps completed`}
            </p>
          </div>
        </div>
        {homework && <AssignmentButton homework={homework} />}
        {previewed === lesson.id && !homework && (
          <Button
            variant="quiet"
            icon={Pencil}
            aria-label={t`Edit this lesson`}
            onClick={() => editUserLesson(lesson.id)}
          />
        )}
        <Button
          variant="quiet"
          icon={ChevronDown}
          aria-label={t`Collapse the panel`}
          onClick={() => setPanelExpanded(false)}
          data-control="cluster"
          className="desktop:hidden"
        />
        <CloseButton aria-label={t`Leave the lesson`} onClick={() => void leaveActivity()} className="-mr-2" />
      </header>
      <StepStrip lesson={lesson} />
      <ResumedNote />
      {homework ? <AssignmentNotes homework={homework} /> : <LinkedLessonNote />}
      {step ? (
        <LessonStep key={`${lesson.id} ${stepIndex} ${sessionNumber}`} step={step} />
      ) : (
        <LessonEnd lesson={lesson} />
      )}
    </section>
  );
}
