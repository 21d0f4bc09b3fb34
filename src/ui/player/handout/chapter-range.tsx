/** Chooses one chapter of a lesson, or a range of them. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { SelectField } from '../../components/fields.tsx';
import type { Chapters } from '../../state/scene-frame.ts';

interface Props {
  lesson: Lesson;
  chapters: Chapters;
  disabled?: boolean;
  onChange(chapters: Chapters): void;
}

export function ChapterRange({ lesson, chapters: [first, last], disabled, onChange }: Props): JSX.Element {
  const options = lesson.steps.map(({ title }, index) => [String(index), `${index + 1}. ${title}`] as const);
  return (
    <div className="mb-3 grid grid-cols-2 gap-2">
      <SelectField
        label={t`First chapter`}
        {...{ options, disabled }}
        value={first}
        onChange={(index) => onChange([Number(index), Math.max(Number(index), last)])}
      />
      <SelectField
        label={t`Last chapter`}
        {...{ options, disabled }}
        value={last}
        onChange={(index) => onChange([Math.min(first, Number(index)), Number(index)])}
      />
    </div>
  );
}
