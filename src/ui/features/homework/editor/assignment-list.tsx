/** Lists the teacher's assignments, with controls to make one and to restore a deleted one. */
import { t } from '@lingui/core/macro';
import { Pencil } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { Button, IconButton, RemoveButton } from '../../../components/button.tsx';
import { lineField } from '../../../components/control-classes.ts';
import { Form } from '../../../components/fields.tsx';
import {
  deleteAssignment,
  deletePermanently,
  saveAssignment,
  useOwnAssignments,
} from '../../../player/homework/own-assignments.ts';
import { MAX_TITLE } from './assignment-editor.tsx';
import { newAssignment } from './assignment-edits.ts';

type Action = (assignment: Assignment) => void;
type Actions = Record<'onEdit' | 'onShare' | 'onGrade', Action>;

export function AssignmentList({ onEdit, ...actions }: Actions): JSX.Element {
  const { assignments, deleted } = useOwnAssignments();
  return (
    <section aria-labelledby="own-assignments">
      <h3 id="own-assignments" className="mb-1 text-large font-bold">{t`Assignments`}</h3>
      <p className="mb-2 text-t2">{t`Hand out lessons, tests and exercises as one link. Each student hands in one file.`}</p>
      <ul className="mb-3 empty:hidden">
        {assignments.map((assignment) => (
          <AssignmentRow key={assignment.id} assignment={assignment} onEdit={onEdit} {...actions} />
        ))}
        {deleted.map((assignment) => (
          <DeletedRow key={`deleted ${assignment.id}`} assignment={assignment} />
        ))}
      </ul>
      <NewAssignmentForm onMade={onEdit} />
    </section>
  );
}

function AssignmentRow({ assignment, onEdit, onShare, onGrade }: Actions & { assignment: Assignment }): JSX.Element {
  const { id, title, items } = assignment;
  const isEmpty = items.length === 0;
  return (
    <Row title={title}>
      <Button disabled={isEmpty} aria-label={t`Share ${title}`} onClick={() => onShare(assignment)}>{t`Share`}</Button>
      <Button disabled={isEmpty} aria-label={t`Grade ${title}`} onClick={() => onGrade(assignment)}>{t`Grade`}</Button>
      <IconButton icon={Pencil} aria-label={t`Edit the assignment ${title}`} onClick={() => onEdit(assignment)} />
      <RemoveButton aria-label={t`Delete ${title}`} onClick={() => deleteAssignment(id)} />
    </Row>
  );
}

/** Restore comes last, where Delete was, so that a double click on Delete does not delete for good. */
function DeletedRow({ assignment }: { assignment: Assignment }): JSX.Element {
  const { id, title } = assignment;
  return (
    <Row title={t`Deleted: ${title}`} isDeleted>
      <Button data-destructive variant="quiet" onClick={() => deletePermanently(id)}>{t`Delete for good`}</Button>
      <Button onClick={() => saveAssignment(assignment)}>{t`Restore it`}</Button>
    </Row>
  );
}

function Row({ title, isDeleted, children }: { title: string; isDeleted?: boolean; children: JSX.Element[] }) {
  return (
    <li className="flex flex-wrap items-center justify-end gap-1 py-1">
      <span className={`min-w-40 flex-1 px-3 wrap-anywhere ${isDeleted ? 'text-t2' : 'font-semibold'}`}>{title}</span>
      <div className="flex gap-1">{children}</div>
    </li>
  );
}

function NewAssignmentForm({ onMade }: { onMade: Action }) {
  const [title, setTitle] = useState('');
  const submit = (): void => {
    const created = newAssignment(title.trim());
    saveAssignment(created);
    onMade(created);
  };
  return (
    <Form onSubmit={submit} className="mb-2 flex flex-wrap gap-2">
      <input
        aria-label={t`Title of a new assignment`}
        placeholder={t`Title of a new assignment`}
        required
        pattern=".*\S.*"
        maxLength={MAX_TITLE}
        value={title}
        onChange={({ target }) => setTitle(target.value)}
        className={`${lineField} flex-1 basis-52`}
      />
      <Button type="submit">{t`Make an assignment`}</Button>
    </Form>
  );
}
