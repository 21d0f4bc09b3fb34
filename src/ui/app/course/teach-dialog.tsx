/** The Teach dialog: presenting, assignments, grading and the teacher's own lessons. */
import { t } from '@lingui/core/macro';
import { ArrowLeft } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { dialogFooter, well } from '../../components/surfaces.ts';
import { LessonsToEdit } from '../../features/authoring/user-lesson-list.tsx';
import { AssignmentEditor } from '../../features/homework/editor/assignment-editor.tsx';
import { currentItem, newAssignment } from '../../features/homework/editor/assignment-edits.ts';
import { AssignmentList } from '../../features/homework/editor/assignment-list.tsx';
import { AssignmentShare } from '../../features/homework/editor/assignment-share.tsx';
import { openClassResults } from '../../features/homework/grading/open-results.ts';
import { ScormExportButton } from '../../features/homework/scorm/export-button.tsx';
import { PresenterSection } from '../../features/presenting/presenter-section.tsx';
import { Failure } from '../../player/controls/failure.tsx';
import { openAssignment } from '../../player/homework/open-assignment.ts';
import { forSharing, markShared, saveAssignment, useOwnAssignments } from '../../player/homework/own-assignments.ts';
import { normalizeLesson } from '../../player/store/user-lessons.ts';
import { closeDialog } from '../../state/dialog.ts';

export default function TeachDialog(): JSX.Element {
  const { assignments, isLost } = useOwnAssignments();
  const [page, setPage] = useState<{ id: string; is: 'edit' | 'share' } | null>(null);
  const edit = ({ id }: Assignment): void => setPage({ id, is: 'edit' });
  const share = ({ id }: Assignment): void => {
    markShared(id);
    setPage({ id, is: 'share' });
  };
  const shown = assignments.find(({ id }) => id === page?.id);
  const lost = isLost && (
    <Failure message={t`This browser cannot store your assignments. Share each one, and download its file.`} />
  );
  if (!shown)
    return (
      <Dialog title={t`Teach`} onClose={closeDialog} width="w-[1180px]">
        {lost}
        <div className="grid gap-x-10 gap-y-4 md:grid-cols-2">
          <div className="min-w-0">
            <PresenterSection />
          </div>
          <div className="min-w-0">
            <LessonsToEdit onShare={(lesson) => share(assignmentOf(lesson))} />
            <AssignmentList onEdit={edit} onShare={share} onGrade={openClassResults} />
            <Grading />
            <p
              className={`${well} mt-4 px-3 py-2 text-t2`}
            >{t`To use your own lab sheet, talk, lesson or assignment, drop its file here or choose it under “Open”.`}</p>
          </div>
        </div>
      </Dialog>
    );
  const { id, title } = shown;
  const isEditing = page?.is === 'edit';
  const isEmpty = shown.items.length === 0;
  // The key makes each page a new dialog, which takes the focus and is announced.
  return (
    <Dialog
      key={`${page?.is} ${id}`}
      title={isEditing ? t`Edit the assignment` : t`Share ${title}`}
      onClose={closeDialog}
      width={isEditing ? 'w-[720px]' : 'w-[940px]'}
    >
      {lost}
      {isEditing ? (
        <AssignmentEditor assignment={shown} onCopied={edit} />
      ) : (
        <AssignmentShare assignment={shown}>
          <h3 className="font-[650]">{t`For a learning platform`}</h3>
          <ScormExportButton assignment={shown} />
        </AssignmentShare>
      )}
      <div className={`${dialogFooter} mt-4 flex flex-wrap gap-2`}>
        <Button icon={ArrowLeft} className="mr-auto" onClick={() => setPage(null)}>{t`Back to Teach`}</Button>
        <Button
          disabled={isEmpty}
          onClick={() => openAssignment(forSharing(shown), null)}
        >{t`Try as a student`}</Button>
        {isEditing ? (
          <Button variant="primary" disabled={isEmpty} onClick={() => share(shown)}>{t`Share`}</Button>
        ) : (
          <Button onClick={() => edit(shown)}>{t`Edit the assignment`}</Button>
        )}
      </div>
    </Dialog>
  );
}

/** Returns the assignment with only this lesson. It is created once, so that all students' results share its id. */
function assignmentOf(lesson: Lesson): Assignment {
  const { assignments } = useOwnAssignments.getState();
  const known = assignments.findLast(({ items }) => items.length === 1 && items[0]!.id === lesson.id);
  const assignment = known ?? newAssignment(normalizeLesson(lesson).title, [currentItem(lesson.id, [lesson])!]);
  saveAssignment(assignment);
  return assignment;
}

function Grading() {
  return (
    <section aria-labelledby="grading" className="mt-4">
      <h3 id="grading" className="mb-1 text-large font-bold">{t`Grading`}</h3>
      <p className="mb-2 text-t2">{t`The page replays your students' files and computes the scores. Nothing is uploaded.`}</p>
      <Button onClick={() => openClassResults()}>{t`Grade results`}</Button>
    </section>
  );
}
