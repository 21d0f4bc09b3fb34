/** Asks for the student's name, and lets several students share a browser. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useId, useRef } from 'react';
import { areSimilarNames, nameKey } from '../../../course/grading/assignment.ts';
import { MAX_NAME } from '../../../course/grading/result.ts';
import { Button } from '../../components/button.tsx';
import { Form } from '../../components/fields.tsx';
import { wideField } from '../../player/controls/editor-fields.tsx';
import { recordingsStored, recordUnsolved } from '../../player/homework/graded-challenge.ts';
import {
  type Homework,
  hasBegun,
  nameStudent,
  studentNamed,
  switchStudent,
} from '../../player/homework/homework-store.ts';
import { backUpFiles } from '../../player/play/learner-files.ts';
import { abandonLesson } from '../../player/play/lesson-controller.ts';
import { replaceWithDefaultCluster } from '../../state/cluster-owner.ts';

interface StudentFormProps {
  homework: Homework;
  /** The text of the field while it is not confirmed. */
  draft: string | null;
  setDraft(draft: string | null): void;
}

export function StudentForm({ homework, draft, setDraft }: StudentFormProps): JSX.Element {
  const { assignment, id, name, others } = homework;
  const input = useRef<HTMLInputElement>(null);
  const question = useRef<HTMLParagraphElement>(null);
  // Restores the focus after the button that changed the student or the name has disappeared.
  useEffect(() => {
    if (document.activeElement === document.body) input.current?.focus();
  });
  const fieldId = useId();
  const enteredName = (draft ?? name).trim();
  const isChanged = enteredName !== '' && enteredName !== name;
  // A changed name is either a respelling, a correction that keeps the work, or another student at this browser.
  const isOtherName = isChanged && nameKey(enteredName) !== nameKey(name);
  const existingStudent = isOtherName ? studentNamed(others, enteredName) : undefined;
  const wouldLeaveWork = isOtherName && hasBegun(homework);
  // A correction must not take the name of another student who has work of their own.
  const canCorrect = wouldLeaveWork && !(existingStudent && hasBegun(existingStudent));
  const mayBeTypo = canCorrect && areSimilarNames(name, enteredName);
  const switchToStudent = async (next?: string): Promise<void> => {
    await recordUnsolved();
    await recordingsStored();
    await backUpFiles();
    setDraft(null);
    switchStudent(assignment.id, next);
    if (name === '') return;
    await abandonLesson();
    await replaceWithDefaultCluster();
  };
  const rename = (): void => {
    setDraft(null);
    nameStudent(assignment.id, id, enteredName);
  };
  // Enter never reassigns one student's work. If the new name may be a typo correction, the student must choose.
  const save = (): void => {
    if (mayBeTypo) question.current?.focus();
    else if (wouldLeaveWork || existingStudent) void switchToStudent(enteredName);
    else rename();
  };
  return (
    <Form className="space-y-1.5" onSubmit={() => isChanged && save()}>
      <div className="flex flex-wrap items-center gap-2">
        <label htmlFor={fieldId} className="font-semibold">{t`Your name`}</label>
        <div className="min-w-40 flex-1">
          <input
            ref={input}
            id={fieldId}
            data-begin-here={name === '' ? '' : undefined}
            autoComplete="name"
            maxLength={MAX_NAME}
            value={draft ?? name}
            onChange={(event) => setDraft(event.target.value)}
            className={`${wideField} phone:min-h-11`}
          />
        </div>
        {(name === '' || isChanged) && !wouldLeaveWork && (
          <Button type="submit" variant="primary" disabled={!isChanged}>
            {name === '' ? t`Save the name` : t`Change the name`}
          </Button>
        )}
        {name !== '' && (
          <Button tooltip={t`Start afresh. The work of ${name} is kept.`} onClick={() => void switchToStudent()}>
            {t`Another student`}
          </Button>
        )}
      </div>
      {name === '' && (
        <p className="text-small text-t2">{t`Enter your name as your teacher knows it. It is needed first, because the clusters of your exercises are made from it.`}</p>
      )}
      {draft?.length === MAX_NAME && (
        <p role="alert" className="text-small text-danger">{t`A name ends after ${MAX_NAME} characters.`}</p>
      )}
      {wouldLeaveWork && (
        <div className="flex flex-wrap gap-2 rounded-control bg-accent-soft p-2.5">
          <p ref={question} role="alert" tabIndex={-1} className="w-full text-small">
            {t`The work below belongs to ${name}. It is kept for them if you are someone else.`}{' '}
            {canCorrect && t`If you correct your own name, your teacher sees both names.`}
          </p>
          <Button onClick={() => void switchToStudent(enteredName)}>{t`I am someone else`}</Button>
          {canCorrect && <Button onClick={rename}>{t`Correct my name`}</Button>}
        </div>
      )}
      {others.length > 0 && (
        <div className="flex flex-wrap gap-2">
          {others.map(({ id: other, name }) => (
            <Button key={other} size="small" className="max-w-full" onClick={() => void switchToStudent(name)}>
              <span className="truncate">{t`Continue as ${name}`}</span>
            </Button>
          ))}
        </div>
      )}
    </Form>
  );
}
