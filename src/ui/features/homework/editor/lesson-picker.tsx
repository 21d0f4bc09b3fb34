/** Lists the lessons and tests that an assignment can have, by chapter, each with its length and summary. */
import { plural, t } from '@lingui/core/macro';
import { Check, Plus } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { LessonSummary } from '../../../../course/format/markdown/read-summary.ts';
import { Button } from '../../../components/button.tsx';
import { lineField } from '../../../components/control-classes.ts';
import { well } from '../../../components/surfaces.ts';
import { WithCode } from '../../../components/with-code.tsx';
import { courseChapters } from '../../../player/store/course.ts';
import { draftProblem, normalizeLesson, useUserLessons } from '../../../player/store/user-lessons.ts';
import { durationText } from '../../../player/text/duration-text.ts';

interface Props {
  isAdded(id: string): boolean;
  onAdd(id: string): void;
}

/** A teacher's own lesson may have no `minutes`. */
type Offer = LessonSummary & { steps?: readonly unknown[] };

export function LessonPicker(props: Props): JSX.Element {
  const userLessons = useUserLessons((state) => state.lessons);
  const [filter, setFilter] = useState('');
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const own = userLessons.filter((lesson) => draftProblem(lesson) === null).map(normalizeLesson);
  const groups = [{ id: 'own', title: t`Your lessons`, lessons: own }, ...courseChapters].flatMap((group) => {
    const matches = ({ title, about }: Offer): boolean =>
      words.every((word) => `${group.title} ${title} ${about}`.toLowerCase().includes(word));
    const lessons: Offer[] = group.lessons.filter(matches);
    return lessons.length > 0 ? { ...group, lessons } : [];
  });
  return (
    <section aria-label={t`Lessons and tests to add`} className="space-y-2">
      <input
        type="search"
        aria-label={t`Find a lesson or test`}
        placeholder={t`Find a lesson or test`}
        value={filter}
        onChange={({ target }) => setFilter(target.value)}
        className={`${lineField} w-full`}
      />
      <div className={`${well} h-60 overflow-y-auto px-3 py-1`}>
        {groups.map(({ id, title, lessons }) => (
          <details key={id} open={id === 'own' || words.length > 0}>
            <summary className="cursor-pointer py-1 font-semibold phone:py-3">
              {title}{' '}
              <span className="text-small font-normal text-t2">
                {plural(lessons.length, { one: '# lesson', other: '# lessons' })}
              </span>
            </summary>
            <ul>
              {lessons.map((lesson) => (
                <OfferRow key={lesson.id} lesson={lesson} {...props} />
              ))}
            </ul>
          </details>
        ))}
        {groups.length === 0 && <p role="status" className="py-1 text-t2">{t`No lesson has these words.`}</p>}
      </div>
    </section>
  );
}

function OfferRow({ lesson, isAdded, onAdd }: Props & { lesson: Offer }): JSX.Element {
  const { id, title, about, minutes, steps = [] } = lesson;
  const length =
    minutes === undefined ? plural(steps.length, { one: '# step', other: '# steps' }) : durationText(minutes);
  return (
    <li className="flex items-center gap-3 border-t border-line py-1.5 pl-4">
      <div className="min-w-0 flex-1 wrap-anywhere">
        <p className="font-medium">{title}</p>
        <p className="text-small text-t2">
          <WithCode text={about} />
        </p>
      </div>
      <span className="text-small whitespace-nowrap text-t2">{length}</span>
      <Button
        icon={isAdded(id) ? Check : Plus}
        aria-label={t`Add ${title}`}
        aria-disabled={isAdded(id)}
        onClick={() => isAdded(id) || onAdd(id)}
      />
    </li>
  );
}
