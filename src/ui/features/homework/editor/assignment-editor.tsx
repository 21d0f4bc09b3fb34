/** Edits an assignment. Edits are saved at once and can be undone. Those that affect students' work ask first. */
import { plural, t } from '@lingui/core/macro';
import { ArrowDown, ArrowUp, Undo2 } from 'lucide-react';
import { type JSX, useState } from 'react';
import { type Assignment, type AssignmentItem, MAX_INSTRUCTIONS } from '../../../../course/grading/assignment.ts';
import { isIncident } from '../../../../course/incidents/incident.ts';
import { Button, IconButton, RemoveButton } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { Labelled, TextField, wideField } from '../../../player/controls/editor-fields.tsx';
import { saveAssignment, useOwnAssignments } from '../../../player/homework/own-assignments.ts';
import { levelNames } from '../../../player/store/incident-levels.ts';
import { useUserLessons } from '../../../player/store/user-lessons.ts';
import {
  editWarnings,
  newAssignment,
  type ParsedItem,
  parsedItemOf,
  pointsFor,
  updatedItem,
  withItems,
} from './assignment-edits.ts';
import { ItemPicker } from './item-picker.tsx';

type Items = readonly AssignmentItem[];

export const MAX_TITLE = 200;

interface Props {
  assignment: Assignment;
  onCopied: (copy: Assignment) => void;
}

export function AssignmentEditor({ assignment, onCopied }: Props): JSX.Element {
  const { id, instructions, items } = assignment;
  const isShared = useOwnAssignments((state) => state.shared.includes(id));
  const [title, setTitle] = useState(assignment.title);
  const [undoStack, setUndoStack] = useState<readonly Items[]>([]);
  const [pending, setPending] = useState<Items | null>(null);
  const points = items.map((item) => pointsFor(item, assignment));
  const total = points.reduce((sum, worth) => sum + worth, 0);
  const apply = (changed: Items): void => {
    setUndoStack([...undoStack, items]);
    setPending(null);
    saveAssignment(withItems(assignment, changed));
  };
  const edit = (changed: Items): void =>
    isShared && editWarnings(items, changed).length > 0 ? setPending(changed) : apply(changed);
  const rename = (typed: string): void => {
    setTitle(typed);
    if (typed.trim()) saveAssignment({ ...assignment, title: typed.trim() });
  };
  const undo = (): void => {
    saveAssignment({ ...assignment, items: undoStack.at(-1)! });
    setUndoStack(undoStack.slice(0, -1));
  };
  const copy = (changed: Items): void => {
    const name = assignment.title;
    const duplicate = { ...newAssignment(t`${name} (copy)`.slice(0, MAX_TITLE), changed), instructions };
    saveAssignment(duplicate);
    onCopied(duplicate);
  };
  return (
    <div className="space-y-3">
      <TextField
        label={t`Title`}
        maxLength={MAX_TITLE}
        value={title}
        onChange={rename}
        onBlur={() => setTitle(assignment.title)}
        isTitle
      />
      <Labelled name={t`Instructions for students`}>
        {(field) => (
          <textarea
            id={field}
            rows={2}
            maxLength={MAX_INSTRUCTIONS}
            placeholder={t`For example, the deadline and where to hand in`}
            value={instructions ?? ''}
            onChange={({ target }) => saveAssignment({ ...assignment, instructions: target.value })}
            className={`${wideField} block`}
          />
        )}
      </Labelled>
      {items.length > 0 && (
        <ol aria-label={t`Items`} className="border-t border-line">
          {items.map((item, index) => (
            <ItemRow key={item.id} items={items} index={index} points={points[index]!} onEdit={edit} />
          ))}
        </ol>
      )}
      <div className="flex items-center justify-between gap-2">
        <p role="status" className="font-semibold">
          {items.length === 0
            ? t`Add a lesson, a test or an exercise.`
            : plural(total, { one: '# point in total', other: '# points in total' })}
        </p>
        <Button
          variant="quiet"
          icon={Undo2}
          disabled={undoStack.length === 0}
          onClick={undo}
        >{t`Undo the last edit`}</Button>
      </div>
      <ItemPicker items={items} onAdd={(item) => edit([...items, item])} />
      {assignment.predictions === 'unscored' && (
        <p className="text-small text-t2">{t`A prediction that comes before its explanation earns no points.`}</p>
      )}
      {isShared && (
        <p className="text-small text-t2">{t`A link or file that you have handed out does not change. After an edit, share the assignment and download its file again. Each result is graded by its own version.`}</p>
      )}
      {pending && (
        <Dialog title={t`Students may have this assignment already`} onClose={() => setPending(null)} width="w-[560px]">
          <p className="mb-4">{editWarnings(items, pending).join(' ')}</p>
          <div className="flex flex-wrap gap-2">
            <Button variant="primary" onClick={() => copy(pending)}>{t`Change a copy`}</Button>
            <Button data-destructive variant="danger" onClick={() => apply(pending)}>{t`Change it anyway`}</Button>
            <Button onClick={() => setPending(null)}>{t`Cancel`}</Button>
          </div>
        </Dialog>
      )}
    </div>
  );
}

function ItemRow(props: { items: Items; index: number; points: number; onEdit: (items: Items) => void }) {
  const { items, index, points, onEdit } = props;
  const item = items[index]!;
  const parsed = parsedItemOf(item);
  const { title } = parsed;
  const userLessons = useUserLessons((state) => state.lessons);
  const update = updatedItem(item, userLessons);
  const moveTo = (other: number): void => onEdit(items.with(index, items[other]!).with(other, item));
  return (
    <li className="flex items-center gap-1 border-b border-line py-1.5">
      <div className="min-w-0 flex-1 wrap-anywhere">
        <p className="font-semibold">{title}</p>
        <p className="text-small text-t2">{itemSummary(parsed, points)}</p>
        {update && (
          <p className="text-small">
            {t`This copy differs from the lesson as it is now.`}{' '}
            <Button size="small" onClick={() => onEdit(items.with(index, update))}>{t`Update the copy`}</Button>
          </p>
        )}
      </div>
      <IconButton
        icon={ArrowUp}
        aria-label={t`Move ${title} up`}
        disabled={index === 0}
        onClick={() => moveTo(index - 1)}
      />
      <IconButton
        icon={ArrowDown}
        aria-label={t`Move ${title} down`}
        disabled={index === items.length - 1}
        onClick={() => moveTo(index + 1)}
      />
      <RemoveButton aria-label={t`Remove ${title}`} onClick={() => onEdit(items.toSpliced(index, 1))} />
    </li>
  );
}

function itemSummary(parsed: ParsedItem, points: number): string {
  if (!parsed.lesson) return parsed.failure;
  const { lesson } = parsed;
  if (points === 0) return t`No points: it has no scored question and no exercise.`;
  const worth = plural(points, { one: '# point', other: '# points' });
  return isIncident(lesson) ? `${worth}. ${levelNames[lesson.level - 1]}: ${lesson.about.replaceAll('`', '')}` : worth;
}
