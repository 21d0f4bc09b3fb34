/** The items of an assignment, each with its state, its points and the button that opens it. */
import { t } from '@lingui/core/macro';
import { Circle, CircleCheck, CircleDashed } from 'lucide-react';
import { type JSX, useId } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import { Button } from '../../components/button.tsx';
import { well } from '../../components/surfaces.ts';
import type { ItemProgress } from '../../player/homework/homework-items.ts';
import type { Homework } from '../../player/homework/homework-store.ts';
import { pointsText } from '../../player/homework/homework-texts.ts';
import { openHomeworkItem } from '../../player/play/homework-item.ts';
import { returnToLesson } from '../../player/play/open-lesson.ts';
import { useLesson } from '../../player/store/lesson-store.ts';

export function ItemList({ homework, items }: { homework: Homework; items: readonly ItemProgress[] }): JSX.Element {
  const next = items.find(({ state }) => state !== 'done');
  return (
    <ol aria-label={t`Items`} className={`divide-y divide-line ${well}`}>
      {items.map((item) => (
        <Item key={item.id} homework={homework} item={item} isNext={item === next} />
      ))}
    </ol>
  );
}

const icons = { new: Circle, changed: Circle, started: CircleDashed, done: CircleCheck };

function Item({ homework, item, isNext }: { homework: Homework; item: ItemProgress; isNext: boolean }): JSX.Element {
  const { lesson, state, step, grade } = item;
  const titleId = useId();
  const isRunning = useLesson(
    ({ assigned, reached }) =>
      assigned?.assignment === homework.assignment.id && assigned.item === item.id && reached < lesson.steps.length,
  );
  const Icon = icons[state];
  const isOpened = state === 'started' || state === 'done';
  const label = !isOpened ? t`Start` : isRunning || step < lesson.steps.length ? t`Continue` : t`View again`;
  return (
    <li className="flex items-center gap-2.5 px-3 py-2">
      <Icon size={16} aria-hidden="true" className={`flex-none ${isOpened ? 'text-accent' : 'text-t3'}`} />
      <div className="min-w-0 flex-1">
        <p id={titleId} className="font-semibold wrap-anywhere">
          {lesson.title}
        </p>
        <p className="text-small text-t2">
          {`${kindText(lesson)} · ${stateText(state)} · `}
          <span className="whitespace-nowrap">{pointsText(grade)}</span>
        </p>
      </div>
      <Button
        variant={isNext && homework.name !== '' ? 'primary' : 'default'}
        aria-describedby={titleId}
        disabled={homework.name === ''}
        onClick={isRunning ? returnToLesson : () => openHomeworkItem(homework, item)}
        className="min-w-20"
      >
        {label}
      </Button>
    </li>
  );
}

const kindText = (lesson: Lesson): string =>
  isIncident(lesson) ? t`Exercise` : lesson.pass === undefined ? t`Lesson` : t`Test`;

function stateText(state: ItemProgress['state']): string {
  if (state === 'changed') return t`Changed since you took it, so it begins anew`;
  return state === 'new' ? t`Not started` : state === 'started' ? t`In progress` : t`Finished`;
}
