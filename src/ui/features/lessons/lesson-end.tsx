/** The closing screen of a lesson. It offers the next lesson, a retry of a test, or the way back to an assignment. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { scoreOf } from '../../../course/grading/score.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import { Button } from '../../components/button.tsx';
import { singlePress } from '../../components/single-press.ts';
import { useRunningHomework } from '../../player/homework/assigned-work.ts';
import { beginIncident, beginLesson, enterStep, goToStep } from '../../player/play/lesson-controller.ts';
import { openLesson } from '../../player/play/open-lesson.ts';
import { lessonWithId } from '../../player/store/lesson-lookup.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { AssignmentItemEnd } from './assigned-parts.tsx';
import { endTitle } from './end-title.ts';
import { IncidentResult } from './incident-result.tsx';
import { panelPadding } from './lesson-step.tsx';
import { PathEnd } from './path-end.tsx';
import { OtherLessonsNote, ReviewButton } from './review/review-button.tsx';
import { HelpUsed, TestScore } from './test-score.tsx';

export function LessonEnd({ lesson }: { lesson: Lesson }): JSX.Element {
  const title = useLesson((state) => endTitle(lesson, state));
  const homework = useRunningHomework();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <div {...singlePress} className={`space-y-3 overflow-y-auto pt-1.5 pb-3 text-large ${panelPadding}`}>
      <h3 ref={heading} tabIndex={-1} className="text-title font-bold outline-none">
        {title}
      </h3>
      {homework && <AssignmentItemEnd homework={homework} />}
      <IncidentResult />
      {homework ? (
        <>
          {!isIncident(lesson) && <HelpUsed />}
          <Button variant="quiet" onClick={() => enterStep(lesson.steps.length - 1)}>{t`Back`}</Button>
        </>
      ) : (
        <CourseEnd lesson={lesson} />
      )}
    </div>
  );
}

function CourseEnd({ lesson }: { lesson: Lesson }): JSX.Element {
  const work = useLesson((state) => state.work);
  const { isPassed } = scoreOf(lesson, work);
  const hasSkipped = useLesson((state) => state.skipped.length > 0);
  const isTest = lesson.pass !== undefined;
  return (
    <>
      {lesson.pass !== undefined && <TestScore lesson={lesson} pass={lesson.pass} />}
      <SkippedSteps />
      {isPassed && !hasSkipped && <PathEnd lessonId={lesson.id} />}
      {!isIncident(lesson) && <HelpUsed />}
      {!isTest && <p>{t`Keep experimenting with this cluster, or start another lesson.`}</p>}
      {!isIncident(lesson) && <OtherLessonsNote lessonId={lesson.id} />}
      <div className="flex flex-wrap gap-2">
        {isIncident(lesson) && (
          <Button variant="primary" onClick={() => void beginIncident()}>{t`Another exercise`}</Button>
        )}
        {isTest && (
          <Button variant={isPassed ? 'default' : 'primary'} onClick={() => openLesson(lesson.id)}>{t`Retry`}</Button>
        )}
        {!isIncident(lesson) && <ReviewButton />}
        <Button variant="quiet" onClick={() => enterStep(lesson.steps.length - 1)}>{t`Back`}</Button>
        <Button onClick={() => openDialog('lessons')}>{t`All lessons`}</Button>
        {!isTest && (
          <Button
            data-destructive
            onClick={() => void beginLesson(lessonWithId(lesson.id) ?? lesson)}
          >{t`Repeat this lesson`}</Button>
        )}
      </div>
    </>
  );
}

function SkippedSteps(): JSX.Element | null {
  const [first] = useLesson((state) => state.skipped);
  if (first === undefined) return null;
  const number = first + 1;
  return (
    <>
      <p>{t`You have skipped steps, so this lesson does not count as done yet.`}</p>
      <Button variant="primary" onClick={() => goToStep(first)}>{t`Go to step ${number}`}</Button>
    </>
  );
}
