/** Lists the lessons that the user has written or imported, in the Learn dialog and in the Teach dialog. */

import { t } from '@lingui/core/macro';
import { Download, Pencil } from 'lucide-react';
import { type JSX, type ReactNode, useState } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { withNewFileId } from '../../../course/format/lesson-id.ts';
import { KeepButton } from '../../actions/keep-button.tsx';
import { Button, IconButton, RemoveButton } from '../../components/button.tsx';
import { Form, Select } from '../../components/fields.tsx';
import { ListButton } from '../../components/list-button.tsx';
import { HandOutButton } from '../../player/handout/hand-out-buttons.tsx';
import { presentLesson } from '../../player/handout/present-lesson.ts';
import { useHomework } from '../../player/homework/homework-store.ts';
import { hasStudent, linkedLessonOf } from '../../player/homework/practice.ts';
import { openLesson } from '../../player/play/open-lesson.ts';
import { SavedFileReport } from '../../player/playtest/saved-file-report.tsx';
import { summaries } from '../../player/store/course.ts';
import { downloadLesson } from '../../player/store/download-lesson.ts';
import {
  deleteUserLesson,
  draftProblem,
  normalizeLesson,
  saveUserLesson,
  useUserLessons,
} from '../../player/store/user-lessons.ts';
import { courseSource } from '../../player/store/whole-course.ts';
import { editMarkdown, editUserLesson } from './edited-lesson.ts';

type LessonAction = (lesson: Lesson) => void;

/** The list in the Learn dialog, which omits lessons that a student is taking as an assignment. */
export function LessonsToTake(): JSX.Element {
  const userLessons = useUserLessons((state) => state.lessons);
  // Work on an assigned lesson that is opened from this list would not be handed in.
  const assigned = useHomework((state) => state.homework)
    .filter(hasStudent)
    .map((one) => linkedLessonOf(one, userLessons));
  return <UserLessonList lessons={userLessons.filter((lesson) => !assigned.includes(lesson))} />;
}

/** The list in the Teach dialog, with buttons to present, share, edit and save each lesson. */
export function LessonsToEdit({ onShare }: { onShare: LessonAction }): JSX.Element {
  const lessons = useUserLessons((state) => state.lessons);
  const [saved, setSaved] = useState<Lesson | null>(null);
  const controls = (lesson: Lesson): ReactNode => {
    const { title } = normalizeLesson(lesson);
    return (
      <>
        <Button disabled={draftProblem(lesson) !== null} onClick={() => presentLesson(lesson)}>{t`Present`}</Button>
        <HandOutButton disabled={draftProblem(lesson) !== null} lesson={lesson} />
        <Button disabled={draftProblem(lesson) !== null} onClick={() => onShare(lesson)}>
          {t`Share as an assignment`}
        </Button>
        <IconButton icon={Pencil} aria-label={t`Edit ${title}`} onClick={() => editUserLesson(lesson.id)} />
        <IconButton
          icon={Download}
          aria-label={t`Save ${title} as a file`}
          onClick={() => {
            downloadLesson(lesson);
            setSaved(lesson);
          }}
        />
      </>
    );
  };
  return (
    <UserLessonList lessons={lessons} controls={controls}>
      {saved && (
        <div className="mb-3">
          <SavedFileReport lesson={saved} />
        </div>
      )}
      <p className="mb-2 text-t2">{t`What you have just typed and clicked can become a lesson. Nothing needs to be recorded.`}</p>
      <KeepButton variant="primary" className="mb-2" />
      <CopyForm />
    </UserLessonList>
  );
}

function UserLessonList(props: {
  lessons: readonly Lesson[];
  controls?: (lesson: Lesson) => ReactNode;
  children?: ReactNode;
}) {
  const { lessons, controls, children } = props;
  const [removed, setRemoved] = useState<Lesson | null>(null);
  const title = removed ? normalizeLesson(removed).title : '';
  if (lessons.length === 0 && !removed && !children) return null;
  return (
    <section aria-labelledby="own-lessons" className="mb-4 not-first:mt-3">
      <h3 id="own-lessons" className="mb-1 text-large font-bold">{t`Your lessons`}</h3>
      {lessons.length > 0 && (
        <ul className="mb-3">
          {lessons.map((lesson) => (
            <UserLessonRow key={lesson.id} lesson={lesson} onRemoved={setRemoved}>
              {controls?.(lesson)}
            </UserLessonRow>
          ))}
        </ul>
      )}
      {removed && (
        <p role="status" className="mb-3">
          {t`Removed ${title}.`}{' '}
          <Button
            onClick={() => {
              saveUserLesson(removed);
              setRemoved(null);
            }}
          >
            {t`Undo`}
          </Button>
        </p>
      )}
      {children}
    </section>
  );
}

function UserLessonRow(props: { lesson: Lesson; onRemoved: LessonAction; children: ReactNode }) {
  const { lesson, onRemoved, children } = props;
  const { title } = normalizeLesson(lesson);
  const open = () => (draftProblem(lesson) === null ? openLesson(lesson.id) : editUserLesson(lesson.id));
  const remove = () => {
    deleteUserLesson(lesson.id);
    onRemoved(lesson);
  };
  return (
    <li className="flex flex-wrap items-center justify-end gap-1">
      <ListButton name={title} about={lesson.about} onClick={open} className="-ml-2 min-w-40 flex-1 px-2 py-[7px]" />
      <div className="flex flex-wrap justify-end gap-1 py-1">
        {children}
        <RemoveButton aria-label={t`Remove ${title}`} onClick={remove} />
      </div>
    </li>
  );
}

function CopyForm(): JSX.Element {
  const [original, setOriginal] = useState(summaries[0]!.id);
  return (
    <Form
      onSubmit={() => editMarkdown(withNewFileId(courseSource(original)!))}
      className="flex flex-wrap items-center gap-2"
    >
      <Select
        aria-label={t`Lesson to copy`}
        value={original}
        options={summaries.map(({ id, title }) => [id, title])}
        onChange={setOriginal}
        className="min-w-0"
      />
      <Button type="submit">{t`Edit a copy`}</Button>
    </Form>
  );
}
