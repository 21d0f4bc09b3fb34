/** The controls that add an item to an assignment: a built-in or user lesson, or a troubleshooting exercise. */
import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import type { AssignmentItem } from '../../../../course/grading/assignment.ts';
import { MAX_ITEMS } from '../../../../course/grading/assignment-file.ts';
import { INCIDENT_COUNT, incident } from '../../../../course/incidents/incident.ts';
import { Button } from '../../../components/button.tsx';
import { lineField } from '../../../components/control-classes.ts';
import { Form } from '../../../components/fields.tsx';
import { Failure } from '../../../player/controls/failure.tsx';
import { levelNames } from '../../../player/store/incident-levels.ts';
import { useUserLessons } from '../../../player/store/user-lessons.ts';
import { currentItem, incidentItem } from './assignment-edits.ts';
import { LessonPicker } from './lesson-picker.tsx';

interface Props {
  items: readonly AssignmentItem[];
  onAdd: (item: AssignmentItem) => void;
}

export function ItemPicker({ items, onAdd }: Props): JSX.Element {
  const userLessons = useUserLessons((state) => state.lessons);
  const [incidentInput, setIncidentInput] = useState('');
  const [failure, setFailure] = useState('');
  if (items.length >= MAX_ITEMS) return <p className="text-t2">{t`An assignment has at most ${MAX_ITEMS} items.`}</p>;
  const isAdded = (id: string): boolean => items.some((item) => item.id === id);
  const add = (item: AssignmentItem | undefined): void => {
    if (!item) setFailure(t`There is no such exercise. An id looks like incident-18-easy.`);
    else if (isAdded(item.id)) setFailure(t`The assignment has this already.`);
    else {
      setFailure('');
      setIncidentInput('');
      onAdd(item);
    }
  };
  const addRandomIncident = (level: number): void =>
    add({ id: incident(Math.floor(Math.random() * INCIDENT_COUNT), level).id });
  return (
    <div className="space-y-2">
      <LessonPicker isAdded={isAdded} onAdd={(id) => add(currentItem(id, userLessons))} />
      <div className="flex flex-wrap items-center gap-2">
        <span className="text-t2">{t`Add a random one:`}</span>
        {levelNames.map((name, index) => (
          <Button key={name} onClick={() => addRandomIncident(index + 1)}>
            {name}
          </Button>
        ))}
      </div>
      <Form onSubmit={() => add(incidentItem(incidentInput))} className="flex gap-2">
        <input
          aria-label={t`Id of an exercise`}
          placeholder={t`Id of an exercise, such as incident-18-easy`}
          value={incidentInput}
          onChange={({ target }) => setIncidentInput(target.value)}
          className={`${lineField} flex-1`}
        />
        <Button type="submit" disabled={incidentInput.trim() === ''}>{t`Add the exercise`}</Button>
      </Form>
      <Failure message={failure} />
    </div>
  );
}
