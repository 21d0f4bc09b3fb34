/** The closing screen of a lesson, which offers the next one. */

import { plural, t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef } from 'react';
import type { Lesson } from '../../../content/lessons/lesson.ts';
import { Button } from '../../components/button.tsx';
import { openDialog } from '../../state/dialog.ts';
import { IncidentResult } from './incident-result.tsx';
import { isIncident } from './incident-state.ts';
import { chapterOf, lessonAfter } from './lesson-lookup.ts';
import { beginIncident, beginLesson, enterStep } from './lesson-state.ts';
import { padding } from './lesson-step.tsx';

export function LessonEnd({ lesson }: { lesson: Lesson }): JSX.Element {
  const next = lessonAfter(lesson);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <div className={`space-y-3 overflow-y-auto py-3 text-large ${padding}`}>
      <h3 ref={heading} tabIndex={-1} className="text-narrator font-bold outline-none">
        {isIncident(lesson) ? t`Incident resolved` : t`Lesson complete`}
      </h3>
      <IncidentResult />
      <p>{t`The cluster stays as you left it. Keep experimenting, or start another lesson.`}</p>
      {next && <NextLesson lesson={next} />}
      <div className="flex flex-wrap gap-2">
        {isIncident(lesson) && (
          <Button variant="primary" onClick={() => void beginIncident()}>{t`Another incident`}</Button>
        )}
        <Button onClick={() => enterStep(lesson.steps.length - 1)}>{t`Back`}</Button>
        <Button onClick={() => openDialog('lessons')}>{t`All lessons`}</Button>
        <Button onClick={() => void beginLesson(lesson)}>{t`Repeat this lesson`}</Button>
      </div>
    </div>
  );
}

function NextLesson({ lesson }: { lesson: Lesson }): JSX.Element {
  const { title, about, minutes } = lesson;
  const duration = minutes && plural(minutes, { one: '# minute', other: '# minutes' });
  return (
    <div className="space-y-2 rounded-card border border-line bg-stage p-3">
      <p className="text-small text-t2">{[chapterOf(lesson)?.title, duration].filter(Boolean).join(' · ')}</p>
      <p className="text-lens">{about}</p>
      <Button
        variant="primary"
        size="large"
        className="h-auto! min-h-9 w-full py-1.5 whitespace-normal!"
        onClick={() => void beginLesson(lesson)}
      >
        {t`Next: ${title}`}
      </Button>
    </div>
  );
}
