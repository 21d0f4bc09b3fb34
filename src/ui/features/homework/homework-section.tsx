/** The student's assignments, in the Learn dialog. */

import { t } from '@lingui/core/macro';
import { type JSX, useId, useState } from 'react';
import { Button, RemoveButton } from '../../components/button.tsx';
import { singlePress } from '../../components/single-press.ts';
import { well } from '../../components/surfaces.ts';
import { homeworkProgress } from '../../player/homework/homework-items.ts';
import { type Homework, removeHomework, studentIdsOf, useHomework } from '../../player/homework/homework-store.ts';
import { originText, pointsText } from '../../player/homework/homework-texts.ts';
import { showHomework } from '../../player/homework/open-assignment.ts';
import { hasStudent, linkedLessonOf } from '../../player/homework/practice.ts';
import { deleteFilesOf } from '../../player/store/stored-files.ts';
import { useUserLessons } from '../../player/store/user-lessons.ts';
import { deleteClustersOf } from '../../state/cluster-owner.ts';
import '../../player/store/whole-course.ts';

export function HomeworkSection(): JSX.Element | null {
  const userLessons = useUserLessons((state) => state.lessons);
  // A lesson that was opened from a URL is listed among the user's lessons instead, until a student enters a name.
  const all = useHomework((state) => state.homework).filter(
    (one) => hasStudent(one) || !linkedLessonOf(one, userLessons),
  );
  const titleId = useId();
  if (all.length === 0) return null;
  return (
    <section aria-labelledby={titleId} className="mb-3">
      <h3 id={titleId} className="mb-1 font-[650]">{t`Your assignments`}</h3>
      <ul {...singlePress} className={`divide-y divide-line ${well}`}>
        {all.map((homework) => (
          <AssignmentRow key={homework.assignment.id} homework={homework} />
        ))}
      </ul>
    </section>
  );
}

function AssignmentRow({ homework }: { homework: Homework }): JSX.Element {
  const { assignment, id, name, others, isOnPlatform } = homework;
  const [isRemoving, setRemoving] = useState(false);
  const { items, grade } = homeworkProgress(homework);
  const { title } = assignment;
  const [done, total] = [items.filter(({ state }) => state === 'done').length, assignment.items.length];
  const details = [name, t`Finished: ${done} of ${total}`, pointsText(grade), originText(homework)];
  const deleteWork = (): void => {
    setRemoving(false);
    removeHomework(assignment.id, id);
    const students = studentIdsOf(homework);
    deleteFilesOf(students);
    void deleteClustersOf(students);
  };
  return (
    <li className="flex flex-wrap items-center gap-x-2 gap-y-1 px-3 py-1.5 wrap-anywhere">
      <p className="min-w-0 flex-1 basis-56">
        <b className="mr-2 font-semibold">{title}</b>{' '}
        <span className="text-small text-t2">{details.filter(Boolean).join(' · ')}</span>
      </p>
      <Button aria-label={t`Open ${title}`} onClick={() => showHomework(assignment.id)}>{t`Open`}</Button>
      {!isOnPlatform && (name !== '' || others.length === 0) && (
        <RemoveButton
          aria-label={t`Remove ${title}`}
          onClick={() => (name === '' ? removeHomework(assignment.id, id) : setRemoving(true))}
        />
      )}
      {isRemoving && (
        <div role="alert" className="flex w-full flex-wrap items-center gap-2">
          <p className="flex-1 basis-56">
            {t`This deletes the work of ${name} on this assignment for good.`}{' '}
            {others.length > 0 && t`The work of the other students stays.`}
          </p>
          <Button data-destructive variant="danger" onClick={deleteWork}>{t`Delete the work`}</Button>
          <Button onClick={() => setRemoving(false)}>{t`Cancel`}</Button>
        </div>
      )}
    </li>
  );
}
