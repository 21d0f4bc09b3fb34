/** Lists the user's own lessons, with controls to record a new one or open one from a file. */
import { t } from '@lingui/core/macro';
import { Download, Pencil, Trash2 } from 'lucide-react';
import { type ChangeEvent, type FormEvent, useId, useState } from 'react';
import type { Lesson } from '../../../content/lessons/lesson.ts';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import { Button } from '../../components/button.tsx';
import { courseChapters, lessonSources } from './course.ts';
import { openLesson } from './course-map/open-lesson.ts';
import { type FileFailure, openLessonFile, saveAsFile } from './lesson-files.ts';
import { editMarkdown, editUserLesson, recordLesson } from './lesson-recorder.ts';
import { deleteUserLesson, draftProblem, saveUserLesson, tidied, useUserLessons } from './user-lessons.ts';

export function UserLessonList() {
  const lessons = useUserLessons((state) => state.lessons);
  const [failure, setFailure] = useState<FileFailure | null>(null);
  const source = failure?.source;
  const [removed, setRemoved] = useState<Lesson | null>(null);
  const title = removed ? tidied(removed).title : '';
  return (
    <section aria-labelledby="own-lessons" className="mt-4">
      <h3 id="own-lessons" tabIndex={-1} className="mb-1 font-[650] outline-none">
        {t`Your lessons`}
      </h3>
      {lessons.length > 0 && (
        <ul className="mb-3 border-t border-line">
          {lessons.map((lesson) => (
            <UserLesson key={lesson.id} lesson={lesson} onRemoved={setRemoved} />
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
      <RecordForm onFailure={(message) => setFailure({ message })} />
      <TemplateForm />
      <OpenFile onFailure={setFailure} />
      {failure && (
        <p role="alert" className="mt-3 border-l-2 border-danger pl-3 font-semibold text-danger">
          {failure.message}
        </p>
      )}
      {source !== undefined && (
        <Button className="mt-2" onClick={() => editMarkdown(source)}>{t`Fix it in the editor`}</Button>
      )}
    </section>
  );
}

function UserLesson({ lesson, onRemoved }: { lesson: Lesson; onRemoved: (lesson: Lesson) => void }) {
  const { title } = tidied(lesson);
  const remove = () => {
    deleteUserLesson(lesson.id);
    onRemoved(lesson);
  };
  return (
    <li className="flex items-center gap-1 border-b border-line">
      <button
        type="button"
        onClick={() => (draftProblem(lesson) === null ? openLesson(lesson.id) : editUserLesson(lesson.id))}
        className="min-w-0 flex-1 px-3 py-[7px] text-left hover:bg-raise phone:min-h-11"
      >
        <span className="block font-semibold">{title}</span>
        <span className="block text-small text-t2">{lesson.about}</span>
      </button>
      <Button variant="quiet" icon={Pencil} aria-label={t`Edit ${title}`} onClick={() => editUserLesson(lesson.id)} />
      <Button
        variant="quiet"
        icon={Download}
        aria-label={t`Save ${title} as a file`}
        onClick={() => saveAsFile(lesson)}
      />
      <Button variant="quiet" icon={Trash2} aria-label={t`Remove ${title}`} onClick={remove} />
    </li>
  );
}

const here = 'here';

function RecordForm({ onFailure }: { onFailure: (words: string) => void }) {
  const [from, setFrom] = useState(here);
  const id = useId();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    recordLesson(scenarios.find(({ name }) => name === from) ?? null).catch((error: Error) => onFailure(error.message));
  };
  return (
    <form onSubmit={submit} className="flex flex-wrap items-center gap-2">
      <Button type="submit">{t`Make a lesson`}</Button>
      <label htmlFor={id} className="flex h-9 items-center text-t2 phone:h-11">
        {t`Starting from:`}
      </label>
      <select
        id={id}
        value={from}
        onChange={(event) => setFrom(event.target.value)}
        className="h-8 min-w-0 rounded-control border border-line2 bg-stage px-2 phone:h-11"
      >
        <option value={here}>{t`The current cluster`}</option>
        {scenarios.map(({ name, title }) => (
          <option key={name} value={name}>
            {title}
          </option>
        ))}
      </select>
    </form>
  );
}

/** Starts a lesson as a copy of one from the course. */
function TemplateForm() {
  const lessons = courseChapters.flatMap((chapter) => chapter.lessons);
  const [chosen, setChosen] = useState(lessons[0]!.id);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    editMarkdown(lessonSources.get(chosen)!);
  };
  return (
    <form onSubmit={submit} className="mt-2 flex flex-wrap items-center gap-2">
      <Button type="submit">{t`Edit a copy`}</Button>
      <select
        aria-label={t`Lesson to use as a template`}
        value={chosen}
        onChange={(event) => setChosen(event.target.value)}
        className="h-8 max-w-full min-w-0 rounded-control border border-line2 bg-stage px-2 phone:h-11"
      >
        {lessons.map(({ id, title }) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
      </select>
    </form>
  );
}

function OpenFile({ onFailure }: { onFailure: (failure: FileFailure | null) => void }) {
  const open = async ({ target }: ChangeEvent<HTMLInputElement>) => {
    const file = target.files?.[0];
    if (!file) return;
    const failure = await openLessonFile(file);
    target.value = '';
    onFailure(failure);
  };
  return (
    <label className="mt-3 block">
      <span className="mb-1 block text-t2">{t`Open a lesson that came as a file`}</span>
      <input
        type="file"
        accept="text/markdown,.md,.markdown,.txt,application/json,.json"
        onChange={(event) => void open(event)}
        className="block w-full text-small text-t2 file:mr-3 file:h-8 file:rounded-control file:border file:border-solid file:border-line2 file:bg-transparent file:px-3 file:text-t1 phone:file:h-11"
      />
    </label>
  );
}
